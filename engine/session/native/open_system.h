#pragma once

#include "engine/scenario/parser/scenario.h"

#include <optional>
#include <string>

namespace lightcone::session {

/// The scenario in the file if it starts a real system; nothing for all other files.
std::optional<scenario::parser::Scenario> systemScenarioIn(const std::string& path);

} // namespace lightcone::session
