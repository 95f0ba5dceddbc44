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

/// Opens a file. Its content decides whether it is a scenario or a recorded run. A saved session
/// runs to where it was left, with all its branches.
Result<std::unique_ptr<Session>>
openFile(const std::string& path, const std::vector<scenario::parser::Setting>& overrides = {},
         const Progress& = {});

/// The scenario in the file if it begins with `cluster program`; nothing for all other files.
std::optional<scenario::parser::Scenario> programScenarioIn(const std::string& path);

} // namespace lightcone::session
