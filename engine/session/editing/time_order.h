#pragma once

#include "engine/scenario/parser/scenario.h"

namespace lightcone::session {

struct ReorderedText
{
    std::string text{};
    std::size_t line = 0; ///< the new number of the line that was moved, from 1
};

/// Moves a line that follows `stop`, or that runs later than its `at`, up into time order. `line`
/// counts from 1. The line takes its comments along, and all other lines keep their times.
///
/// The text does not say how long an `until` takes, so a line passes only one `until` per call.
/// Returns an error that says why if no position lets the line run on time.
Result<ReorderedText> moveIntoTimeOrder(const scenario::parser::Scenario&, std::size_t line);

} // namespace lightcone::session
