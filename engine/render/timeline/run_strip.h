#pragma once

#include "engine/render/timeline/overview.h"
#include "engine/render/timeline/overview_faults.h"

/// The run strip shows the overview's faults and responses, without the lanes.
namespace lightcone::render {

/// The bar of a fault, with the values that an edit starts from. If the end of the first occurrence
/// is only planned, `to` is the planned time.
struct StripBar : FaultBar
{
    faults::actions::Act act{};
    bool closesConnections = false; ///< true for a killed process
    std::optional<faults::actions::Repetition> repetition{};
};

/// The strip as the scrubber of the window's bar. Its height is fixed, so that a new fault moves
/// nothing. Faults that find no free row are drawn as one bar.
struct RunStrip
{
    static constexpr double faultsTop = 4;
    static constexpr std::size_t faultRows = 3;
    static constexpr FaultRowSize rowSize{.height = 13, .pitch = 14};
    static constexpr double responsesTop = 47;
    static constexpr double trackY = 61; ///< the line on which the responses stand
    static constexpr double height = 67;

    TimeScale scale{};
    Drawing faults{};
    /// Has the same coordinates as `faults`. Its labels use the space that the faults leave free.
    Drawing responses{};
    std::vector<StripBar> bars{}; ///< the simulated faults by time, then the planned faults
    std::vector<NodeId> members{};
    /// Where `responses` shows an outage, errors, or slow or stale responses.
    TimeSpans impactSpans{};
    std::vector<std::string> tips{}; ///< indexed by HitTarget::count
    std::shared_ptr<const analysis::requests::FaultList> faultList{};

    /// Returns the bar of the fault that a picture's event shows, such as a Crash; nullptr if there
    /// is none.
    [[nodiscard]] const StripBar* barOf(const trace::Trace&, EventId) const;
};

/// `schedule` lists the faults of the scenario's text, in order of time and of lines.
RunStrip drawRunStrip(const OverviewIndex&, const TimeScale&, const OverviewOptions&,
                      const TextMeasure&, std::span<const ScheduledFault> schedule = {});

/// Draws the strip for a figure: with a ruler, titles, and as many rows as the faults need.
Drawing drawRunStripFigure(const OverviewIndex&, const TimeScale&, const OverviewOptions&,
                           const TextMeasure&);

} // namespace lightcone::render
