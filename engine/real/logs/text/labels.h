#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace lightcone::real::logs {

/// A pattern that follows a number, and fails if that begins a date or a time of day.
constexpr std::string_view beginsNoStamp = R"((?!:\d\d:\d\d(?!:)|[-/]\d\d[-/]\d\d))";

/// What stands before a number in the lines of a log: "S", "term: ", "[".
struct NumberLabel
{
    enum class Kind : std::uint8_t { Anything, Term, Group, Other };

    std::string word{}; ///< in lower case, unless it is one letter
    std::string pattern{}; ///< up to the number
    Kind kind = Kind::Anything;
};

/// The labels that many of the texts have, the most frequent first.
std::vector<NumberLabel> labelsIn(const std::vector<std::string_view>& texts);

} // namespace lightcone::real::logs
