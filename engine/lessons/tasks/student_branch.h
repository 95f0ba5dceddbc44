#pragma once

#include "engine/lessons/variation.h"
#include "engine/session/saving/saved_branches.h"

#include <cstddef>
#include <optional>
#include <set>
#include <string>
#include <vector>

/// Separates what a student did in a saved branch from the lesson that it continues.
namespace lightcone::lessons {

struct StudentBranch
{
    std::string name;
    LessonVariation variation{}; ///< its acts name no event by its number
    Instant lessonEndsAt{};
    std::set<std::size_t> solutionsShown{}; ///< the tasks whose solution it plays or continues
    bool continuesTry = false;
    bool isOtherRun = false; ///< its lines are not the lesson's, so only acts by hand count
};

/// The settings that turn the lesson's cluster into this one. Nothing if it differs in a way that
/// no control of the lesson offers.
std::optional<std::vector<scenario::parser::Setting>>
choicesIn(const scenario::parser::ClusterLine&, const scenario::parser::Scenario& lesson);

/// Nothing if the branch shows no solution, and the student has done nothing in it after the
/// lesson's end.
std::optional<StudentBranch> studentBranchOf(const session::RestoredBranch&,
                                             const scenario::parser::Plan& lesson,
                                             std::vector<scenario::parser::Setting> choices);

} // namespace lightcone::lessons
