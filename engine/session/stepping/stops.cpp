#include "engine/session/stepping/stops.h"

#include "engine/trace/capabilities.h"

#include <algorithm>

namespace lightcone::session {
namespace {

/// Returns true for the kinds of event that are side effects of an earlier event at the same
/// instant.
bool isSideEffect(const trace::Event& event)
{
    using trace::Kind;
    switch (event.kind) {
    case Kind::Send:
    case Kind::Write:
    case Kind::Note:
    case Kind::Violation:
    case Kind::Expect:
    case Kind::Reply:
    case Kind::Drop:
    case Kind::Cut:
    case Kind::Heal:
    case Kind::Start:
        return true;
    default:
        return false;
    }
}

} // namespace

std::set<EventId> joinedActsOf(const std::vector<Branch>& branches, BranchId id)
{
    std::set<EventId> acts;
    auto shared = trace::newestEvent;
    for (auto branch = std::ranges::find(branches, id, &Branch::id);
         branch != branches.end() && shared;
         branch = std::ranges::find(branches, branch->parent, &Branch::id)) {
        acts.insert(branch->joinedActs.begin(),
                    std::ranges::upper_bound(branch->joinedActs, shared));
        shared = std::min(shared, branch->forkedAt);
    }
    return acts;
}

StopRules stopRulesOf(const Snapshot& snapshot, Stepping stepping)
{
    return {stepping, joinedActsOf(snapshot.branches, snapshot.current)};
}

bool followsStop(const trace::Trace& trace, EventId id, const StopRules& rules)
{
    using trace::Kind;
    // In a trace that was read from a log, stepping stops at every line.
    if (id.value <= 1 || trace::capabilitiesOf(trace.about()).readsLines) {
        return true;
    }
    const auto& event = trace[id];
    const auto& previous = trace[EventId(id.value - 1)];
    if (event.kind == Kind::Act) {
        const bool isSync =
            id.value < trace.size() && trace[EventId(id.value + 1)].kind == Kind::Sync;
        return !rules.joinedActs.contains(id)
            && (!isSync || rules.stepping == Stepping::ShowsSyncs);
    }
    if (event.kind == Kind::Sync || previous.kind == Kind::Act
        || (event.cause && trace[event.cause].kind == Kind::Act && event.at == previous.at)) {
        return false;
    }
    // In manual stepping, one choice includes all events that are due at the same instant, so there
    // is no stop between them.
    return event.at != previous.at || (rules.stepping == Stepping::Off && !isSideEffect(event));
}

EventId previousStop(const trace::Trace& trace, EventId at, const StopRules& rules)
{
    while (at && !followsStop(trace, at, rules)) {
        --at.value;
    }
    return at ? EventId(at.value - 1) : at;
}

EventId nextStop(const trace::Trace& trace, EventId at, EventId last, const StopRules& rules)
{
    auto stop = std::min(EventId(at.value + 1), last);
    while (stop < last && !followsStop(trace, EventId(stop.value + 1), rules)) {
        ++stop.value;
    }
    return stop;
}

std::size_t choiceCountAt(const trace::Trace& trace, EventId at, const StopRules& rules)
{
    std::size_t count = 0;
    trace::forEach(trace, EventId(1), at, [&](EventId id, const trace::Event& event) {
        count += event.kind == trace::Kind::Act && followsStop(trace, id, rules) ? 1 : 0;
    });
    return count;
}

} // namespace lightcone::session
