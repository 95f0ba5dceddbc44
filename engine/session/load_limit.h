#pragma once

#include "engine/scenario/parser/scenario.h"

#include <cstdint>

namespace lightcone::session {

/// Returns an error if the scenario's open loads are certain to send more requests before its last
/// line than fit into `memory` bytes. Time counts only where the text fixes it, so an `until` adds
/// no requests.
Result<void> checkLoadsFit(const scenario::parser::Scenario&, std::uint64_t memory);

/// Checks the loads against the memory that this process may use.
Result<void> checkLoadsFit(const scenario::parser::Scenario&);

} // namespace lightcone::session
