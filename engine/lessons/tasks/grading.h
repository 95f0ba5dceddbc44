#pragma once

#include "engine/core/progress.h"
#include "engine/lessons/tasks/task_status.h"
#include "engine/scenario/parser/plan.h"

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace lightcone::lessons {

/// The grade of one task in a saved session.
struct TaskGrade
{
    /// Ordered from worst to best. A session gets the best outcome of its branches.
    enum class Outcome : std::uint8_t {
        NotTried,
        AfterTry,
        OtherRun,
        NotSolved,
        SolutionShown,
        Solved
    };
    Outcome outcome = Outcome::NotTried;
    std::string branch{}; ///< the name of the deciding branch; may be empty
    TaskStatus status{}; ///< as replayed on the teacher's lesson
    Instant at{}; ///< the time of status.event
    bool sawSolution = false; ///< true if any branch shows the solution
    std::size_t branchIndex = 0; ///< the deciding branch's index in the session
    std::size_t solutionBranchIndex = 0;
};

struct AnswerGrade
{
    std::string question;
    std::optional<std::string> answer{}; ///< the student's first answer
    std::optional<bool> isRight{}; ///< nullopt if unanswered, or if no choice is the right one
};

/// One grade for each task and each question of the lesson.
struct Grades
{
    std::vector<TaskGrade> tasks{};
    std::vector<AnswerGrade> answers{};
};

/// Returns the questions of a lesson, without answers.
std::vector<AnswerGrade> questionsOf(const scenario::parser::Plan&);

/// Grades a saved session. Replays the lesson with the actions and choices of each branch, each at
/// its time after the lesson's end. The goals and lines stored in the session do not affect the
/// grade.
Result<Grades> grade(const scenario::parser::PlanPtr& lesson, std::string_view session,
                     const std::string& file, const Progress& = {});

/// Returns a session that is at the lesson's beginning, but gets the same grades as `session`. The
/// result keeps the answers, and the branches that decide a grade. With `keepsCurrent`, it also
/// keeps the current branch, as the last but one.
std::string restartedSession(const scenario::parser::Plan& lesson, std::string_view session,
                             const Grades&, bool keepsCurrent = false);

} // namespace lightcone::lessons
