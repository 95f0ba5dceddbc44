#pragma once

#include "engine/scenario/parser/scenario.h"

namespace lightcone::scenario::parser {

/// Converts a line and a column to a byte offset in `text`. Columns count code points.
std::size_t byteOffsetOf(SourcePosition, std::string_view text);

/// Rewrites the text of one statement so that it parses as `expected`. Keeps the comments, and the
/// spelling of each unchanged part: the time, the duration, and the words around the nodes.
std::string rewriteStatement(const std::string& text, const Line& expected);

/// Returns the comments in the text of one statement, one per line.
std::string commentsOf(const std::string& text);

} // namespace lightcone::scenario::parser
