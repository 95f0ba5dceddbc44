#pragma once

#include "engine/lessons/variation.h"
#include "engine/session/saving/saved_branches.h"

#include <cstddef>
#include <optional>
#include <set>
#include <string>
#include <vector>

/// What a student did in a saved branch, separated from the lesson that the branch continues.
namespace lightcone::lessons {

struct StudentBranch
{
    std::string name;
    LessonVariation variation{}; ///< its actions refer to no event by number
    Instant lessonEndsAt{};
    /// The tasks whose solution the branch plays or continues.
    std::set<std::size_t> solutionsShown{};
    bool continuesTry = false;
    /// True if the branch's lines are not the lesson's, so only manual actions count.
    bool isOtherRun = false;
};

/// Returns the settings that turn the lesson's cluster into the branch's. Returns nullopt if the
/// settings in effect differ in a way that no control of the lesson offers.
std::optional<std::vector<scenario::parser::Setting>>
choicesIn(const scenario::parser::Plan& branch, const scenario::parser::Plan& lesson);

/// Returns nullopt if the branch shows no solution, and the student has done nothing in it after
/// the lesson's end.
std::optional<StudentBranch> studentBranchOf(const session::RestoredBranch&,
                                             const scenario::parser::Plan& lesson,
                                             std::vector<scenario::parser::Setting> choices);

} // namespace lightcone::lessons
