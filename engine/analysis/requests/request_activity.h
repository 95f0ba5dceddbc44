#pragma once

#include "engine/analysis/requests/request_analysis.h"

namespace lightcone::analysis::requests {

/// What the nodes did for one request.
struct RequestActivity
{
    /// The request's start and end, and its messages, writes and notes, in order. A long list keeps
    /// only its first and last events.
    std::vector<EventId> events{};
    bool isComplete = true; ///< true if `events` omits nothing
    /// The transactions or sagas that the request became, in order.
    std::vector<std::uint64_t> work{};
    /// The steps in which a node gave up a wait for the request.
    std::vector<EventId> abandonedWaits{};
};

/// Returns the node's crash or pause at the instant as a cause, or nullptr if the node is running.
CausePtr crashOrPauseOf(NodeId, Instant, const FaultConditions&);

/// If the cause's innermost wait is for a single peer that is down or paused, adds that fault as an
/// incidental root cause.
CausePtr withStoppedPeer(const CausePtr&, Instant, const FaultConditions&);

/// Collects the request's activity. An event is included if it names one of the request's
/// transactions or sagas, satisfies trace::belongsToRequest(), or lies on the critical path.
RequestActivity activityOf(const RequestAnalysis&, const Request&, const CriticalPath&);

LateOutcome lateOutcomeOf(const RequestAnalysis&, const Request&);

} // namespace lightcone::analysis::requests
