#pragma once

#include "engine/node/pictures.h"

#include <algorithm>
#include <cstdint>
#include <span>
#include <string_view>

/// Describes an algorithm's rules as constant tables. The same data as hundreds of std::strings in
/// braces takes seconds to compile.
namespace lightcone::node {

/// A RuleCard as a row of a constant table.
struct RuleRow
{
    const char* name;
    const char* text;
    const char* purpose;
    const char* source; ///< empty if the sources do not specify the rule
    const char* told;
    const char* when = "";
    std::string_view mistakes{}; ///< names of injected bugs, separated by spaces
    Rank rank = Rank::Notable;
    Decision decision = Decision::Usual;
};

/// Ranks a row as routine. A row without a rank is notable.
consteval RuleRow routine(RuleRow row)
{
    row.rank = Rank::Routine;
    return row;
}

/// Ranks a row as decisive: `decisive(Decision::Loss, {"discards", …})`.
consteval RuleRow decisive(Decision decision, RuleRow row)
{
    row.rank = Rank::Decisive;
    row.decision = decision;
    return row;
}

enum class Shown : std::uint8_t { Open, Folded };

/// A RuleGroupCard as a row of a constant table.
struct GroupRow
{
    const char* title;
    std::span<const RuleRow> rules;
    Shown shown = Shown::Open;
    const char* when = "";
};

/// An element of Pictures::meanings as a row of a constant table.
struct MeaningRow
{
    const char* type;
    const char* when;
    const char* words;
};

[[gnu::cold]] inline void addAlgorithm(Pictures& pictures, std::span<const GroupRow> groups,
                                       std::span<const MeaningRow> meanings)
{
    for (const auto& group : groups) {
        pictures.algorithm.push_back({group.title, {}, group.when, group.shown == Shown::Folded});
        auto& rules = pictures.algorithm.back().rules;
        for (const auto& row : group.rules) {
            rules.push_back({row.name, row.text, row.purpose, row.source, row.told, row.when});
            rules.back().rank = row.rank;
            rules.back().decision = row.decision;
            for (std::size_t begin = 0; begin < row.mistakes.size();) {
                const auto end = std::min(row.mistakes.find(' ', begin), row.mistakes.size());
                rules.back().mistakes.emplace_back(row.mistakes.substr(begin, end - begin));
                begin = end + 1;
            }
        }
    }
    for (const auto& row : meanings) {
        pictures.meanings.push_back({row.type, row.when, row.words});
    }
}

} // namespace lightcone::node
