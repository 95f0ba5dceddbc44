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

/// What a saved session has made of one task.
struct TaskGrade
{
    /// From the worst to the best. A session gets the best of its branches.
    enum class Outcome : std::uint8_t {
        NotTried,
        AfterTry,
        OtherRun,
        NotSolved,
        SolutionShown,
        Solved
    };
    Outcome outcome = Outcome::NotTried;
    std::string branch{}; ///< its name may be empty
    TaskStatus status{}; ///< in the teacher's run
    Instant at{}; ///< of the event of the status
    bool sawSolution = false; ///< in any branch
    std::size_t branchIndex = 0; ///< of the branch in the session
    std::size_t solutionBranchIndex = 0;
};

struct AnswerGrade
{
    std::string question;
    std::optional<std::string> answer{}; ///< the student's first one
    std::optional<bool> isRight{}; ///< nothing without an answer, or if none is the right one
};

/// One grade for each task and each question of the lesson.
struct Grades
{
    std::vector<TaskGrade> tasks{};
    std::vector<AnswerGrade> answers{};
};

/// The questions of a lesson, without answers.
std::vector<AnswerGrade> questionsOf(const scenario::parser::Plan&);

/// Replays the lesson with the acts and choices of each branch of the session, placed by their time
/// from the lesson's end. The session's own goals and lines decide nothing.
Result<Grades> grade(const scenario::parser::PlanPtr& lesson, std::string_view session,
                     const std::string& file, const Progress& = {});

/// A session that stands at the lesson's beginning, and gets the same grades as this one. It keeps
/// the answers, and the branches that decide a grade. keepsCurrent: the current branch stays too,
/// as the last but one.
std::string restartedSession(const scenario::parser::Plan& lesson, std::string_view session,
                             const Grades&, bool keepsCurrent = false);

} // namespace lightcone::lessons
