#pragma once

#include "engine/scenario/parser/scenario.h"

#include <optional>
#include <string>

namespace lightcone::session {

/// Returns the file's scenario if it starts a real system; nullopt for all other files.
std::optional<scenario::parser::Scenario> systemScenarioIn(const std::string& path);

} // namespace lightcone::session
