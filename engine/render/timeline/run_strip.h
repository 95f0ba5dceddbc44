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

struct RunStrip
{
    static constexpr double faultsTop = 20;
    static constexpr double minFaultsHeight = 62; ///< the ruler and two rows
    static constexpr double responsesTop = 17; ///< within `responses`, below the labels
    static constexpr double responsesHeight = 43;

    TimeScale scale{};
    Drawing faults{};
    Drawing responses{}; ///< is placed below `faults`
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

} // namespace lightcone::render
