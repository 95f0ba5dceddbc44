#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace lightcone::real::logs {

/// A pattern to put after a number. It fails if the number is the start of a date or a time of day.
constexpr std::string_view beginsNoStamp = R"((?!:\d\d:\d\d(?!:)|[-/]\d\d[-/]\d\d))";

/// The text in front of a number in log lines: "S", "term: ", "[".
struct NumberLabel
{
    enum class Kind : std::uint8_t { Anything, Term, Group, Other };

    std::string word{}; ///< in lower case, unless it is a single letter
    std::string pattern{}; ///< matches the label, up to the number
    Kind kind = Kind::Anything;
};

/// Returns the labels that occur in many of the texts, the most frequent first.
std::vector<NumberLabel> labelsIn(const std::vector<std::string_view>& texts);

} // namespace lightcone::real::logs
