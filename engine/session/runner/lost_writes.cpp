#include "engine/session/runner/lost_writes.h"

#include <algorithm>
#include <fmt/format.h>

namespace lightcone::session {
namespace {

/// Formats the keys as " x, y". A long list is cut off and shows its length: " a, b, c, d, e, …
/// (12)".
std::string someKeysOf(const std::vector<std::string>& keys)
{
    constexpr std::size_t maximum = 5;
    std::string text;
    for (std::size_t i = 0; i < std::min(keys.size(), maximum); ++i) {
        text += (i == 0 ? " " : ", ") + keys[i];
    }
    return keys.size() > maximum ? fmt::format("{}, … ({})", text, keys.size()) : text;
}

} // namespace

void addIfAcknowledged(const node::Loss& loss, const std::function<bool(RequestId)>& wasDone,
                       std::vector<trace::WriteLoss>& list)
{
    std::vector<RequestId> writes;
    std::vector<std::string> keys;
    for (const auto& write : loss.writes) {
        if (!wasDone(write.request)) {
            continue;
        }
        writes.push_back(write.request);
        if (!write.key.empty() && (keys.empty() || keys.back() != write.key)) {
            keys.push_back(write.key);
        }
    }
    // One request can write several keys.
    std::sort(writes.begin(), writes.end());
    writes.erase(std::unique(writes.begin(), writes.end()), writes.end());
    if (loss.writes.empty() || !writes.empty()) {
        list.push_back({loss.at, loss.text + someKeysOf(keys), std::move(writes)});
    }
}

LostWrites lostWritesOf(const analysis::checkers::InvariantMonitor& monitor,
                        const sim::Simulation& world)
{
    const auto wasDone = [&](RequestId request) { return world.clients().wasDone(request); };
    LostWrites found{{},
                     analysis::checkers::Verdict::holds(monitor.steps(), "no step was observed")};
    for (std::size_t i = 0; i < monitor.invariants().size(); ++i) {
        const auto* witness = dynamic_cast<const node::LossWitness*>(monitor.invariants()[i].get());
        if (witness == nullptr) {
            continue;
        }
        for (const auto& loss : witness->losses()) {
            addIfAcknowledged(loss, wasDone, found.losses);
        }
        const auto verdict = monitor.checkAt(i).verdict;
        const bool isSuspended = verdict.status() == analysis::checkers::VerdictStatus::NotChecked
            && !verdict.isVacuous();
        auto why = verdict.isViolated() ? "'" + verdict.rule + "' is violated"
            : isSuspended               ? verdict.text
                                        : witness->whyBlind();
        if (!why.empty()) {
            found.verdict = analysis::checkers::Verdict::notChecked(std::move(why));
        }
    }
    if (!found.losses.empty()) {
        found.verdict = analysis::checkers::Verdict::violated(found.losses.front().text,
                                                              found.losses.front().at);
    }
    return found;
}

} // namespace lightcone::session
