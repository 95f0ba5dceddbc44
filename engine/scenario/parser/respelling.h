#pragma once

#include "engine/scenario/parser/scenario.h"

namespace lightcone::scenario::parser {

/// Changes the text of one statement so that it means `wanted`. Its comments stay, and so does the
/// spelling of each part that is the same: its time, its length, and the words around its nodes.
std::string rewriteStatement(const std::string& text, const Line& expected);

/// The comments in the text of one statement, each on a line of its own.
std::string commentsOf(const std::string& text);

} // namespace lightcone::scenario::parser
