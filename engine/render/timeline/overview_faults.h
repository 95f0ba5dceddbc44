#pragma once

#include "engine/faults/actions/act.h"
#include "engine/render/drawing/drawing.h"

#include <optional>
#include <span>
#include <string>
#include <vector>

/// The rows of faults in the overview and in the run strip.
namespace lightcone::render {

struct OverviewFrame;

/// A fault that a scenario's text injects. The part after the run's end is drawn dashed.
struct ScheduledFault
{
    std::size_t line = 0; ///< the line number in the scenario's text, from 1
    faults::actions::Act act{};
    Instant from{};
    std::optional<Instant> to{}; ///< of the first occurrence; nullopt if no line ends the fault
    std::optional<faults::actions::Repetition> repetition{};
};

/// Where one fault is drawn.
struct FaultBar
{
    EventId fault{}; ///< Fault::id(); unset if the fault is only planned
    std::size_t line = 0; ///< ScheduledFault::line if a part of the fault is planned, otherwise 0
    bool isInjected = true;
    NodeId node{}; ///< the first affected node; none for the whole network or a planned fault
    Instant from{};
    std::optional<Instant> to{}; ///< of the first occurrence; nullopt while that lasts
    std::string label{};
    Rect rect{}; ///< encloses the segments
    /// The visible occurrences, also the planned ones. Occurrences that are too close to be told
    /// apart share a segment.
    std::vector<Rect> segments{};
    /// The target of the bar's items in the drawing. Faults that are drawn as one bar, for lack of
    /// space, have the same HitTarget::count.
    HitTarget hitTarget{};
};

struct FaultRows
{
    double bottom = 0; ///< the y coordinate where the rows end
    std::vector<FaultBar> bars{}; ///< the visible faults by id, then the planned faults by time
};

/// The height of a bar, and the distance from one row to the next.
struct FaultRowSize
{
    double height = 19;
    double pitch = 22;
};

/// Draws the faults in at most `maxRows` rows. Returns the y coordinate where the rows end.
double drawFaultRows(OverviewFrame&, double top, std::size_t maxRows);

/// Draws the rows for editing: nodes that fail together keep a bar each. `schedule` may list all
/// faults of the scenario, in order of time. Those that are over at the run's end are ignored, and
/// those that have begun continue their simulated bars.
FaultRows drawEditableFaultRows(OverviewFrame&, double top, std::size_t maxRows,
                                std::span<const ScheduledFault> schedule, FaultRowSize = {});

} // namespace lightcone::render
