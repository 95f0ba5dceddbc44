#pragma once

#include "engine/core/error.h"
#include "engine/scenario/parser/scenario.h"
#include "engine/session/session.h"

#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace lightcone::session {

/// Opens a scenario from its text. Overrides replace settings of its cluster line (--seed, --set).
/// The error names file, line and column.
Result<std::unique_ptr<Session>>
openScenario(std::string_view text, std::string file = {},
             const std::vector<scenario::parser::Setting>& overrides = {});

/// Opens a file, and detects from its content whether it is a scenario or a trace. A saved session
/// runs its current branch up to where it was saved.
Result<std::unique_ptr<Session>>
openFile(const std::string& path, const std::vector<scenario::parser::Setting>& overrides = {},
         const Progress& = {});

/// Returns the file's scenario if it begins with `cluster program`; nullopt for all other files.
std::optional<scenario::parser::Scenario> programScenarioIn(const std::string& path);

} // namespace lightcone::session
