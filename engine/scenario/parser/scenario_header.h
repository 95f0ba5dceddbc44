#pragma once

#include "engine/faults/actions/logical_line.h"
#include "engine/scenario/parser/exercises.h"

#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

namespace lightcone::scenario::parser {

using faults::actions::CommentLine;

/// What the comment lines at the beginning of a scenario say.
struct ScenarioHeader
{
    std::string title; ///< the first line
    std::string summary; ///< the lines below it
    std::vector<std::string> learned; ///< the lines "learned: …"
    std::vector<std::string> toTry; ///< the lines "try: …"
    std::vector<std::string> topics; ///< the line "topics: …; …"
    Exercises exercises;
};

/// A line that is indented deeper than "learned:", "try:" or such a word above it continues that
/// text, or is one of its parts. An offer among the `later` comments counts only as a typo.
ScenarioHeader parseHeader(const std::vector<CommentLine>&,
                           const std::vector<CommentLine>& later = {});

} // namespace lightcone::scenario::parser
