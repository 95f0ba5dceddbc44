#pragma once

#include "engine/scenario/parser/plan.h"

#include <string>
#include <string_view>
#include <vector>

/// A saved run keeps the settings that it had, also those that it left to their defaults.
namespace lightcone::session {

/// Returns the settings that the plan's cluster line leaves to their defaults, as a few lines of
/// `name=value` for SessionMetadata::defaults.
std::vector<std::string> defaultsInEffect(const scenario::parser::Plan&);

/// Returns the text of one saved branch, with each default written out that has changed since it
/// was saved. Any other text, such as a plain scenario, is returned unchanged.
std::string migratedSession(std::string_view text);

/// Like migratedSession(), for the scenario in a trace.
std::string migratedScenarioOf(const trace::RunInfo&);

/// Returns the migrated scenario of a recorded simulation as a session that ends at `end`.
std::string sessionOfTrace(const trace::Trace&, EventId end);

} // namespace lightcone::session
