#pragma once

#include "engine/core/ids.h"

#include <cstddef>
#include <string>

namespace lightcone::scenario::interpreter {

/// Something that a run's author probably wants to know: a lost write, an idle rule, a late line, a
/// mark in a word. It is no event and no failure.
struct RunWarning
{
    std::size_t line = 0; ///< in the scenario's text; 0: it is about no line
    EventId at{}; ///< none: it is about the start
    std::string text; ///< one sentence
    friend bool operator==(const RunWarning&, const RunWarning&) = default;
};

} // namespace lightcone::scenario::interpreter
