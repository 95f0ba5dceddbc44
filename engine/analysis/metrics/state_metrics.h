#pragma once

#include "engine/core/progress.h"
#include "engine/trace/state_source.h"
#include "engine/trace/trace.h"

#include <string>
#include <vector>

namespace lightcone::analysis::metrics {

/// How long the elements of a list in the nodes' states stayed there in total: held locks,
/// transactions in doubt, nodes that others waited for.
struct TimeInList
{
    std::string path; ///< "locks"
    Duration time{}; ///< two elements for 10 ms are 20 ms
    friend bool operator==(const TimeInList&, const TimeInList&) = default;
};

/// The maximum of a level or a badge's number in the nodes' states (lag, queue, retries, losses,
/// time without service), and the node that had it.
struct PeakLevel
{
    std::string path; ///< "lagTime"
    bool isDuration = false; ///< in nanoseconds
    double peak = 0;
    NodeId node{}; ///< none: it was always zero
    friend bool operator==(const PeakLevel&, const PeakLevel&) = default;
};

/// Measures from the nodes' states.
struct StateMetrics
{
    std::vector<TimeInList> timesInLists{};
    std::vector<PeakLevel> levels{};
};

/// The standings of all lists that are shown as badges or as nodes waited for, and all levels, for
/// members that were up. In a long run, some thousand moments represent the time between them.
/// The time before the event `first` is left out. If it is cancelled, the result is incomplete.
StateMetrics stateMetricsOf(const trace::Trace&, const trace::StateSource&, EventId last,
                            EventId first = {}, const Progress& = {});

} // namespace lightcone::analysis::metrics
