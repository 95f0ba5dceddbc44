#pragma once

#include "engine/analysis/query/query.h"
#include "engine/core/error.h"
#include "engine/core/ids.h"
#include "engine/core/progress.h"
#include "engine/trace/state_source.h"
#include "engine/trace/trace.h"

#include <functional>
#include <optional>
#include <vector>

/// When was it true? Finds moments in the recorded part of a run without moving the run.
namespace lightcone::analysis::query {

/// A recorded run. `states` may be null for a query that only asks about events.
struct RecordedRun
{
    trace::TracePtr trace;
    const trace::StateSource* states = nullptr;
    EventId last{}; ///< the newest event to look at
};

/// The next moment after an event; EventId{} finds the first one. A moment is an event at which the
/// nodes' states begin to fulfil the query. For a query that asks about events, it is an event that
/// fits. Nothing if there is none. The error says why the query cannot be evaluated, or that the
/// work was cancelled.
Result<std::optional<EventId>> findNextMatch(const Query&, const RecordedRun&, EventId after,
                                             const Progress& = {});

/// The last moment before an event.
Result<std::optional<EventId>> findPreviousMatch(const Query&, const RecordedRun&, EventId before,
                                                 const Progress& = {});

/// Calls `see` after each event with the nodes as far as the query reads them, and with whether its
/// answer about them may have changed, until that returns false.
void forEachEvent(const Query&, const RecordedRun&,
                  const std::function<bool(EventId, const ClusterView&, bool changed)>& see);

/// A query about states holds from `begin` until `end`. For a query about events, both are an event
/// that fits.
struct MatchInterval
{
    EventId begin{};
    EventId end{}; ///< none: it still holds
    friend bool operator==(const MatchInterval&, const MatchInterval&) = default;
};

/// Extends the periods that were found up to the event `after` to the end of the past.
Result<void> extendMatchIntervals(const Query&, const RecordedRun&, EventId after,
                                  std::vector<MatchInterval>& periods);

} // namespace lightcone::analysis::query
