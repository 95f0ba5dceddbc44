#pragma once

#include "engine/analysis/requests/request_analysis.h"

namespace lightcone::analysis::requests {

/// What the nodes did for one request.
struct RequestActivity
{
    /// Its beginning and end, messages, writes and notes, in order. Of very many, the first and the
    /// last ones.
    std::vector<EventId> events{};
    bool isComplete = true; ///< none is left out
    std::vector<std::uint64_t> work{}; ///< the transactions or sagas that it became, in order
    std::vector<EventId> abandonedWaits{}; ///< the steps in which a node gave up one of its waits
};

/// The crash or pause of that node at that instant; nullptr if it runs.
CausePtr crashOrPauseOf(NodeId, Instant, const FaultConditions&);

/// With the stop of the one node that it waits for.
CausePtr withStoppedPeer(const CausePtr&, Instant, const FaultConditions&);

/// An event is a request's if it names its work, was made for it, or lies on its path.
RequestActivity activityOf(const RequestAnalysis&, const Request&, const CriticalPath&);

LateOutcome lateOutcomeOf(const RequestAnalysis&, const Request&);

} // namespace lightcone::analysis::requests
