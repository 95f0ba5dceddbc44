#pragma once

#include "engine/core/progress.h"
#include "engine/trace/state_source.h"
#include "engine/trace/trace.h"

#include <string>
#include <vector>

namespace lightcone::analysis::metrics {

/// The total time that elements spent in a list in the nodes' states, such as held locks, in-doubt
/// transactions, or nodes that others waited for.
struct TimeInList
{
    std::string path; ///< "locks"
    Duration time{}; ///< two elements for 10 ms count as 20 ms
    friend bool operator==(const TimeInList&, const TimeInList&) = default;
};

/// The maximum of a level or badge value in the nodes' states (lag, queue length, retries, losses,
/// outage time), and the node that reached it.
struct PeakLevel
{
    std::string path; ///< "lagTime"
    bool isDuration = false; ///< true if `peak` is a duration in nanoseconds
    double peak = 0;
    NodeId node{}; ///< none if the value was always zero
    friend bool operator==(const PeakLevel&, const PeakLevel&) = default;
};

/// The metrics that are computed from the nodes' states.
struct StateMetrics
{
    std::vector<TimeInList> timesInLists{};
    std::vector<PeakLevel> levels{};
};

/// Computes a TimeInList for each list that is shown as a badge or as awaited nodes, and a
/// PeakLevel for each level. Only members that were up count, and only the time from event `first`
/// on. A long run is sampled at a few thousand events. If the work is cancelled, the result is
/// incomplete.
StateMetrics stateMetricsOf(const trace::Trace&, const trace::StateSource&, EventId last,
                            EventId first = {}, const Progress& = {});

} // namespace lightcone::analysis::metrics
