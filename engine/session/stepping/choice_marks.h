#pragma once

#include "engine/render/topology/topology.h"
#include "engine/session/stepping/stepper_state.h"

namespace lightcone::session {

/// Returns the choices that the picture of the nodes marks: single messages and listed timers.
std::vector<render::ChoiceMark> choiceMarksOf(const StepperState&);

} // namespace lightcone::session
