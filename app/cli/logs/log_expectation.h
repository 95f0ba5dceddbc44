#pragma once

#include "engine/core/error.h"
#include "engine/real/logs/run/run.h"
#include "engine/scenario/parser/scenario.h"

#include <optional>
#include <string>
#include <vector>

namespace lightcone::cli {

/// A scenario's `expect` line, to be checked against a finished run.
struct LogExpectation
{

    std::string line; ///< without "expect"
    scenario::parser::Expect expect{};
    std::string file{}; ///< `file` and `number` locate the line, if it is from a file
    std::size_t number = 0;
};

/// Parses "never QUERY", "always QUERY", "eventually QUERY [within D]" or "QUERY", with an optional
/// leading "expect".
Result<LogExpectation> parseLogExpectation(std::string_view line);

/// Reads an expectation from each line of the file, except for empty lines and comments.
std::vector<LogExpectation> readLogExpectations(const std::string& path);

} // namespace lightcone::cli
