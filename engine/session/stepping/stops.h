#pragma once

#include "engine/session/session.h"

#include <set>

/// A *stop* is a position at which the step keys halt: the last event before something visible
/// happens. For example, a delivery, its disk write and its replies lie between two stops.
namespace lightcone::session {

/// What the trace alone does not say about the stops of a branch.
struct StopRules
{
    Stepping stepping = Stepping::Off;
    std::set<EventId> joinedActs{}; ///< the acts that continue the choice of an earlier act
};

/// Returns the joined acts of a branch, including the acts that the branch has inherited.
std::set<EventId> joinedActsOf(const std::vector<Branch>&, BranchId);

/// Returns the rules for the snapshot's current branch.
StopRules stopRulesOf(const Snapshot&, Stepping);

/// Returns true if there is a stop directly before the event.
bool followsStop(const trace::Trace&, EventId, const StopRules&);

/// Returns the last stop before the position `at`. EventId{} is the start of the run.
EventId previousStop(const trace::Trace&, EventId at, const StopRules&);

/// Returns the first stop after the position `at`, or else `last`.
EventId nextStop(const trace::Trace&, EventId at, EventId last, const StopRules&);

/// Returns how many choices have begun up to and including the event.
std::size_t choiceCountAt(const trace::Trace&, EventId, const StopRules&);

} // namespace lightcone::session
