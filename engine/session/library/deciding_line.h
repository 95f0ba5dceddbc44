#pragma once

#include <cstddef>
#include <string_view>

namespace lightcone::session {

/// Returns the first line of the statement that decides the rule which `markLine` marks. That is
/// the condition which leads to the mark, or else the action beside the mark. Lines count from 1.
/// A comment `// Rule: name` in the same function overrides that choice: it selects its own line,
/// or the next line if it stands alone. Blocks are recognised by their indentation; in other code
/// the result is `markLine`.
std::size_t decidingLineOf(std::string_view source, std::size_t markLine, std::string_view rule);

} // namespace lightcone::session
