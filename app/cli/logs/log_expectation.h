#pragma once

#include "engine/core/error.h"
#include "engine/real/logs/run/run.h"
#include "engine/scenario/parser/scenario.h"

#include <optional>
#include <string>
#include <vector>

namespace lightcone::cli {

/// A scenario's `expect` line, for a run that is over.
struct LogExpectation
{

    std::string line; ///< without "expect"
    scenario::parser::Expect expect{};
    std::string file{}; ///< and `number`: where it is written, if in a file
    std::size_t number = 0;
};

/// "never QUERY", "always QUERY", "eventually QUERY [within D]" or "QUERY"; "expect" may come
/// first.
Result<LogExpectation> parseLogExpectation(std::string_view line);

/// One for each line that is not empty and no comment.
std::vector<LogExpectation> readLogExpectations(const std::string& path);

} // namespace lightcone::cli
