#pragma once

#include "engine/lessons/puzzles/puzzle_comparison.h"
#include "engine/render/drawing/vocabulary.h"
#include "engine/session/library/rule_code.h"

namespace lightcone::lessons {

/// A PuzzleComparison in the reader's language. Each array has the run with the bug first.
struct PuzzleReview
{
    /// One moment of both runs, and what has just happened in each.
    struct Moment
    {
        std::array<EventId, 2> events{};
        std::array<std::vector<std::string>, 2> outcomes{}; ///< a headline, and then details
    };

    struct ChoiceRow
    {
        std::string name; ///< "Deliver “yes” from n3 to n2"
        std::string remark{}; ///< "impossible" or "another outcome"; empty if the runs agree
        Moment moment{};
    };

    struct Finding
    {
        std::string heading;
        std::string text;
        std::optional<std::size_t> choice{}; ///< the index of the finding's row, if it has one
        Moment moment{};
    };

    std::array<std::string, 2> runNames{};
    std::string verdict{}; ///< whether the choices reach the goal without the bug
    /// Where the bug first acted, and the first choice that is impossible or has another outcome.
    std::vector<Finding> findings{};
    std::vector<ChoiceRow> choices{};
    std::string rule{}; ///< empty if the protocol names no rule that the bug breaks
    std::string purposeOfRule{};
};

/// Computes states, so a window calls this on another thread.
PuzzleReview reviewOf(const PuzzleComparison&, const render::Vocabulary&);

/// Returns the code of the rule that the bug breaks. Of several locations, prefers one in a file
/// that the run has used, and near the bug's own code. Returns nullopt if the source is not among
/// the resources.
std::optional<session::RuleSourceLocation> codeOfBrokenRule(const PuzzleComparison&,
                                                            const std::filesystem::path& resources);

} // namespace lightcone::lessons
