#include "engine/protocols/partitioning/history.h"

#include <boost/container/small_vector.hpp>

#include <algorithm>
#include <utility>

namespace lightcone::protocols::partitioning {
namespace {

constexpr std::size_t maxVersions = 256; ///< versions remembered for each key

KeyHistory::Value valueAfter(const kv::Operation& operation)
{
    if (const auto* put = std::get_if<kv::Put>(&operation)) {
        return put->value;
    }
    const auto* swap = std::get_if<kv::Cas>(&operation);
    return swap != nullptr ? KeyHistory::Value(swap->desired) : std::nullopt;
}

} // namespace

std::optional<ObservedValue> observedValueOf(const kv::Operation& operation,
                                             const kv::Result& result)
{
    switch (result.outcome) {
    case kv::Outcome::Found:
    case kv::Outcome::Mismatch:
        return ObservedValue{false, result.value};
    case kv::Outcome::NotFound:
        return ObservedValue{};
    case kv::Outcome::Done:
        if (const auto* swap = std::get_if<kv::Cas>(&operation)) {
            return ObservedValue{false, swap->expected};
        }
        return std::holds_alternative<kv::Delete>(operation)
            ? std::optional(ObservedValue{true, {}})
            : std::nullopt;
    default:
        return std::nullopt;
    }
}

ObservedValue observedValueOf(const Found& found, const std::string& key)
{
    const auto cell = std::ranges::lower_bound(found.cells, key, {}, &Cell::key);
    return cell != found.cells.end() && cell->key == key ? ObservedValue{false, cell->value}
                                                         : ObservedValue{};
}

void KeyHistory::write(RequestId request, Value value, Tick begun)
{
    const auto known = std::ranges::find(m_versions, request, &Version::request);
    if (known != m_versions.end()) {
        return;
    }
    m_versions.push_back({request, std::move(value), never, begun});
    if (m_versions.size() > maxVersions) {
        m_versions.erase(m_versions.begin(), m_versions.begin() + maxVersions / 2);
        m_forgets = true;
    }
}

void KeyHistory::acknowledge(RequestId request, Tick now)
{
    const auto known = std::ranges::find(m_versions, request, &Version::request);
    if (known != m_versions.end()) {
        known->ended = std::min(known->ended, now);
    }
}

/// Returns the versions that an operation may have seen if it began at `begun`.
KeyHistory::Indexes KeyHistory::candidates(const ObservedValue& value, Tick begun) const
{
    Indexes found;
    for (std::size_t i = 0; i < m_versions.size(); ++i) {
        const auto& version = m_versions[i];
        const auto newest = std::max(version.begun, begun);
        // A version is ruled out if another version has certainly replaced it. That is usually a
        // later version, so search from the end.
        const bool fits =
            value.matches(version.value)
            && std::none_of(m_versions.rbegin(), m_versions.rend(), [&](const Version& other) {
                   return &other != &version && other.ended < newest && version.ended < other.begun;
               });
        if (fits) {
            found.push_back(i);
        }
    }
    return found;
}

bool KeyHistory::allows(const ObservedValue& value, Tick begun) const
{
    const bool isKnown = std::ranges::any_of(
        m_versions, [&](const Version& version) { return value.matches(version.value); });
    // A value that matches no known version cannot be checked once old versions have been removed,
    // so it is allowed then.
    return isKnown ? !candidates(value, begun).empty() : m_forgets;
}

void KeyHistory::read(const ObservedValue& value, Tick begun, Tick now)
{
    const auto found = candidates(value, begun);
    if (found.size() != 1) {
        // The response does not identify a single write. For example, two writes stored the same
        // value.
        return;
    }
    auto& version = m_versions[found.front()];
    version.ended = std::min(version.ended, now);
    version.begun = std::max(version.begun, begun);
}

std::string KeyHistory::valueBefore(Tick begun) const
{
    const Version* newest = nullptr;
    for (const auto& version : m_versions) {
        const bool isNewer = newest == nullptr || version.begun >= newest->begun;
        newest = version.ended < begun && isNewer ? &version : newest;
    }
    return newest == nullptr ? "nothing" : newest->value.value_or("nothing");
}

std::vector<RequestId> KeyHistory::missingWrites(const Value& value) const
{
    std::optional<Tick> latest; // the latest time at which this value may have been written
    for (const auto& version : m_versions) {
        if (version.value == value) {
            latest = std::max(latest.value_or(0), version.ended);
        }
    }
    std::vector<RequestId> writes;
    for (const auto& version : m_versions) {
        if (version.request && version.value != value && (!latest || *latest < version.begun)) {
            writes.push_back(version.request);
        }
    }
    return writes;
}

void KeyHistory::resetAfterLoss(Value value, Tick now)
{
    for (auto& version : m_versions) {
        version.request = {}; // The sessions are lost too, so a retry is executed again.
    }
    m_versions.push_back({{}, std::move(value), now, now});
}

bool queryIncludes(const Query& query, const std::string& key)
{
    const auto row = rowOf(key);
    const bool inside =
        query.to ? row >= query.from && (query.to->empty() || row < *query.to) : row == query.from;
    return inside && (query.columns.empty() || query.columns.contains(std::string(columnOf(key))));
}

void ClientHistory::observe(const Step& step, EventId event)
{
    ++m_now;
    recordInvocations(step);
    recordExecutions(step);
    recordResponses(step);
    forgetLost(step, event);
}

const ClientHistory::Invocation* ClientHistory::find(RequestId id) const
{
    const auto found = m_invocations.find(id.client);
    return found != m_invocations.end() && found->second.sequence == id.sequence ? &found->second
                                                                                 : nullptr;
}

const KeyHistory& ClientHistory::history(const std::string& key) const
{
    static const KeyHistory untouched;
    const auto found = m_keys.find(key);
    return found == m_keys.end() ? untouched : found->second;
}

void ClientHistory::recordInvocations(const Step& step)
{
    step.forEachSent<Do>([&](NodeId, const Do& ask) {
        auto& asked = m_invocations[ask.request.client];
        if (asked.sequence < ask.request.sequence) {
            asked = {ask.request.sequence, m_now, ask.operation, {}};
        }
    });
    step.forEachSent<Gather>([&](NodeId, const Gather& gather) {
        auto& asked = m_invocations[gather.request.client];
        if (asked.sequence < gather.request.sequence) {
            asked = {
                gather.request.sequence, m_now, {}, Query{gather.from, gather.to, gather.columns}};
        }
    });
}

void ClientHistory::recordExecutions(const Step& step)
{
    boost::container::small_vector<RequestId, 4> changed;
    step.forEachSent<Done>([&](NodeId, const Done& done) {
        if (done.result.outcome == kv::Outcome::Done) {
            changed.push_back(done.request);
        }
    });
    step.forEachWritten<Execute>([&](const Execute& write) {
        // Record only the writes that took effect. A delete of an absent key and a failed
        // compare-and-swap change nothing.
        if (std::ranges::find(changed, write.request) != changed.end()) {
            // If the client has abandoned the operation, its start is unknown.
            const auto* asked = find(write.request);
            m_keys[kv::keyOf(write.operation)].write(write.request, valueAfter(write.operation),
                                                     asked == nullptr ? 0 : asked->begun);
            m_losses.forget(write.request);
        }
    });
}

void ClientHistory::recordResponses(const Step& step)
{
    step.forEachReply<kv::Result>([&](RequestId id, const kv::Result& result) {
        const auto* asked = find(id);
        if (asked == nullptr || !asked->operation) {
            return;
        }
        auto& history = m_keys[kv::keyOf(*asked->operation)];
        history.acknowledge(id, m_now);
        if (const auto claim = observedValueOf(*asked->operation, result)) {
            history.read(*claim, asked->begun, m_now);
        }
    });
    step.forEachReply<Found>([&](RequestId id, const Found& found) {
        const auto* asked = find(id);
        if (asked == nullptr || !asked->query) {
            return;
        }
        for (auto& [key, history] : m_keys) {
            if (queryIncludes(*asked->query, key)) {
                history.read(observedValueOf(found, key), asked->begun, m_now);
            }
        }
    });
}

/// Handles a node's takeover of a lost node's shard: records the writes that were lost, and resets
/// the histories of the shard's keys.
void ClientHistory::forgetLost(const Step& step, EventId event)
{
    step.forEachWritten<TakeOver>([&](const TakeOver& write) {
        auto& newest = m_granted[write.grant.shard];
        if (write.grant.number < newest) {
            // An old Grant has reached a node that was since declared lost. That node has no lease,
            // so it does not serve.
            return;
        }
        newest = write.grant.number;
        const auto& machine = step.machine();
        const Span span{write.grant.begin, write.grant.end};
        const auto& shard = machine.holdings().shards.at(write.grant.shard);
        std::vector<node::Loss::Write> lost;
        for (auto& [key, history] : m_keys) {
            if (const auto point = machine.placement().pointOf(key); span.contains(*point)) {
                const auto* kept = shard.entries.find(key);
                const auto value = kept == nullptr ? KeyHistory::Value() : *kept;
                for (const auto request : history.missingWrites(value)) {
                    lost.push_back({request, key});
                }
                history.resetAfterLoss(value, m_now);
            }
        }
        if (!lost.empty()) {
            m_losses.list.push_back(
                {event,
                 fmt::format("acknowledged writes were lost with their node: {} "
                             "takes shard {} over without the writes of",
                             step.name(), write.grant.shard),
                 std::move(lost)});
        }
    });
}

} // namespace lightcone::protocols::partitioning
