#pragma once

#include "engine/render/timeline/timeline.h"
#include "views/common/run/run_view.h"

#include <algorithm>
#include <cmath>

namespace lightcone::common::run {

/// Returns the time scale on which the overview and the fault strip show the whole run. The
/// scale also covers the part of the run that is only planned.
inline render::TimeScale wholeRunScale(const RunView& run, render::TimeScale scale,
                                       Instant plannedEnd)
{
    const auto end = std::max({run.now(), plannedEnd, Instant(std::chrono::milliseconds(1))});
    auto length = static_cast<double>(end.time_since_epoch().count());
    // The axis of a growing run grows in steps, so that the picture does not move in between.
    if (!run.isRecorded()) {
        constexpr double step = 1.15;
        length = std::max(length, run.showsRealNodes() ? 10e9 : 0.0);
        length = std::pow(step, std::ceil(std::log(length) / std::log(step)));
    }
    scale.first = {};
    scale.nanosecondsPerPixel = length / std::max(1.0, scale.plotWidth() - 8);
    return scale;
}

} // namespace lightcone::common::run
