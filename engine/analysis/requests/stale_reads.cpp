#include "engine/analysis/requests/stale_reads.h"

#include "engine/analysis/history/trace_history.h"
#include "engine/trace/card_evaluator.h"

#include <algorithm>

namespace lightcone::analysis::requests {
namespace {

/// Extends an FNV-1a hash by a string. A missing value leaves the hash unchanged.
std::uint64_t hashOfText(std::uint64_t hash, const describe::Value* value)
{
    if (value == nullptr || !value->held().exists()
        || value->held().kind() != describe::ShapeKind::Text) {
        return hash;
    }
    constexpr std::uint64_t prime = 0x100000001b3;
    for (const unsigned char letter : value->held().asText()) {
        hash = (hash ^ letter) * prime;
    }
    return (hash ^ 0x100) * prime;
}

} // namespace

StaleReadDetector::StaleReadDetector(const trace::Trace& trace)
    : m_trace(&trace)
    , m_isOn(history::hasHistory(trace.about()))
    , m_coverage(trace.about())
{
}

void StaleReadDetector::begin(const Request& request)
{
    const auto& payload = (*m_trace)[request.begin].payload;
    if (!m_isOn || !payload) {
        return;
    }
    const auto type = payload->name();
    const bool writes = type.starts_with("Put") || type == "Cas" || type.starts_with("Delete");
    const auto body = payload->describe();
    const auto* key = body.exists() ? body.find("key") : nullptr;
    if (key == nullptr) {
        return;
    }
    PendingOperation running{hashOfText(0xcbf29ce484222325, key)};
    if (writes) {
        running.written = hashOfText(running.key, body.find(type == "Cas" ? "desired" : "value"));
        auto& known = m_values[*running.written];
        known.begun = known.begun ? known.begun : request.begin;
        ++known.undecided;
    } else if (type.starts_with("Get")) {
        const auto known = m_keys.find(running.key);
        running.before = known != m_keys.end() ? known->second : KeyReplacements();
    } else {
        return;
    }
    m_running.emplace(request.number, running);
}

std::optional<StaleReadDetector::MissedWrite> StaleReadDetector::end(const Request& request)
{
    const auto entry = m_running.extract(request.number);
    const auto& payload = (*m_trace)[request.end].payload;
    if (!m_isOn || entry.empty() || !request.isDone() || !payload) {
        return std::nullopt;
    }
    const auto& running = entry.mapped();
    const auto reply = payload->describe();
    const auto* result = reply.exists() ? reply.find("outcome") : nullptr;
    const auto outcome = result != nullptr ? result->name() : std::string_view();
    // A store with siblings returns all concurrent values. In such a store, a delete can leave a
    // sibling behind, so it does not count as the key's newest write.
    const auto* siblings = result != nullptr ? reply.find("values") : nullptr;
    if (running.written) {
        auto& writes = m_values[*running.written];
        writes.undecided -=
            outcome == "done" || outcome == "mismatch" || outcome == "notFound" ? 1 : 0;
        if (outcome == "done") {
            writes.ended = request.end;
        }
        if (outcome == "done" && (siblings == nullptr || running.written != running.key)) {
            auto& newest = m_keys[running.key].write;
            newest =
                request.begin > newest.begun ? Replacement{request.begin, request.number} : newest;
        }
        return std::nullopt;
    }
    if ((outcome != "found" && outcome != "notFound") || trace::elementsOf(siblings).size() > 1) {
        return std::nullopt;
    }
    return endRead(request, running, reply.find("value"), outcome == "found");
}

std::optional<StaleReadDetector::MissedWrite>
StaleReadDetector::endRead(const Request& request, const PendingOperation& running,
                           const describe::Value* value, bool isFound)
{
    const auto writes = m_values.find(hashOfText(running.key, value));
    // A key starts without a value, so "not found" can be stale even if nothing was deleted. Any
    // other value without a known write is not known to be old.
    const auto isReplacedBy = [&](const Replacement& newer) {
        return newer.begun
            && (writes == m_values.end()
                    ? !isFound
                    : writes->second.undecided == 0 && writes->second.ended <= newer.begun);
    };
    const auto& [write, read] = running.before;
    if (isReplacedBy(read) && m_coverage.isCompleteSince(read.begun)) {
        m_regressed.push_back({read.number, request.number});
    }
    // A value can have several writes, so only the first one dates it. "Not found" has no date.
    if (isFound && writes != m_values.end()) {
        auto& newest = m_keys[running.key].read;
        const auto begun = std::min(writes->second.begun, request.begin);
        newest = begun > newest.begun ? Replacement{begun, request.number} : newest;
    }
    return isReplacedBy(write)
        ? std::optional(MissedWrite{write.number, m_coverage.isCompleteSince(write.begun)})
        : std::nullopt;
}

} // namespace lightcone::analysis::requests
