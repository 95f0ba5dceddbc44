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

/// Searches the recorded part of a run for the events at which a query becomes true, without
/// changing the run.
namespace lightcone::analysis::query {

/// A recorded run. `states` may be null for a query that only asks about events.
struct RecordedRun
{
    trace::TracePtr trace;
    const trace::StateSource* states = nullptr;
    EventId last{}; ///< the last event to search
};

/// Returns the first match after the event `after`, or nullopt if there is none. Pass EventId {} to
/// search from the start. For a query about states, a match is an event at which the query becomes
/// true; for a query about events, it is an event that satisfies the query. Returns an error if the
/// query cannot be evaluated or the search was cancelled.
Result<std::optional<EventId>> findNextMatch(const Query&, const RecordedRun&, EventId after,
                                             const Progress& = {});

/// Like findNextMatch(), but returns the last match before the event `before`.
Result<std::optional<EventId>> findPreviousMatch(const Query&, const RecordedRun&, EventId before,
                                                 const Progress& = {});

/// Calls `see` after each event, until `see` returns false. The ClusterView contains only the
/// fields that the query reads, and `changed` is true if the query's result may have changed.
void forEachEvent(const Query&, const RecordedRun&,
                  const std::function<bool(EventId, const ClusterView&, bool changed)>& see);

/// An interval in which a query holds. A query about states holds from `begin` until `end`. For a
/// query about events, both are the same matching event.
struct MatchInterval
{
    EventId begin{};
    EventId end{}; ///< none if the query still holds
    friend bool operator==(const MatchInterval&, const MatchInterval&) = default;
};

/// Extends `periods`, which covers the events up to `after`, to RecordedRun::last.
Result<void> extendMatchIntervals(const Query&, const RecordedRun&, EventId after,
                                  std::vector<MatchInterval>& periods);

} // namespace lightcone::analysis::query
