#pragma once

#include "engine/render/drawing/staging.h"
#include "engine/scenario/parser/stage_gauge.h"

#include <memory>
#include <string>
#include <vector>

namespace lightcone::scenario::parser {

/// The position of one gauge. Consecutive `draw` lines with the same name share a slot, and the
/// first line that applies is drawn.
struct GaugeSlot
{
    std::string name;
    std::vector<std::shared_ptr<BoundGauge>> choices;
};

/// What the stage shows from one moment on; see StageLine::moment.
struct StageStep
{
    std::size_t moment = 0;
    render::StagingPtr staging{};
    std::vector<GaugeSlot> gauges{};
};

/// Returns the steps in order; the first step has moment 0. Consecutive steps with equal stagings
/// share the pointer.
Result<std::vector<StageStep>> stageStepsOf(const StageLines&, const trace::RunInfo&,
                                            const StageDirector::Translate&);

} // namespace lightcone::scenario::parser
