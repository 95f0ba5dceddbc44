#pragma once

#include "engine/core/error.h"
#include "engine/session/runner/traced_simulation.h"
#include "engine/session/session.h"

#include <string_view>

namespace lightcone::session {

/// Executes a line that the user has entered. If the line is invalid or impossible, returns an
/// error and records no event.
Result<void> performUserAct(TracedSimulation&, std::string_view line);

/// Does all that Stepping leaves to the simulation, so that the next event is the user's choice.
/// A sync that is not the next event anyway is finished by an act, so a scenario can repeat it.
void completeStep(TracedSimulation&, Stepping);

} // namespace lightcone::session
