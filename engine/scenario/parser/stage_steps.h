#pragma once

#include "engine/render/drawing/staging.h"
#include "engine/scenario/parser/stage_gauge.h"

#include <memory>
#include <string>
#include <vector>

namespace lightcone::scenario::parser {

/// The place of one gauge. Consecutive lines with the same name share it: the first that applies
/// is drawn.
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

/// The steps in order; the first has moment 0. Neighbours with equal stagings share one.
Result<std::vector<StageStep>> stageStepsOf(const StageLines&, const trace::RunInfo&,
                                            const StageDirector::Translate&);

} // namespace lightcone::scenario::parser
