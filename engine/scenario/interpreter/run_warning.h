#pragma once

#include "engine/core/ids.h"

#include <cstddef>
#include <string>

namespace lightcone::scenario::interpreter {

/// A warning for a scenario's author: a lost write, a rule that matched no message, a late line, or
/// stray punctuation in a word. A warning is not an event, and does not fail the run.
struct RunWarning
{
    std::size_t line = 0; ///< the line number in the scenario's text; 0 if no line is concerned
    EventId at{}; ///< unset if the warning concerns the start of the run
    std::string text; ///< one sentence
    /// True if the line has an `at`, and earlier lines delay it or stop the run before it.
    bool isOutOfOrder = false;
    friend bool operator==(const RunWarning&, const RunWarning&) = default;
};

} // namespace lightcone::scenario::interpreter
