#pragma once

#include "engine/lessons/machine.h"
#include "engine/scenario/parser/plan.h"
#include "engine/session/core/session_core.h"

namespace lightcone::lessons {

/// Hosts a LessonMachine on a simulated session, on the caller's thread. The run never plays by
/// itself: its time passes only in runFor(). Transitions are jumps, unless
/// LessonMachine::setAnimated() turns them on.
class LessonDriver
{
public:
    /// Cancelling the Progress ends runUntilIdle() early.
    explicit LessonDriver(const scenario::parser::PlanPtr&, Progress = {});

    /// Call runUntilIdle() after each input to the machine.
    [[nodiscard]] LessonMachine& machine() { return m_machine; }
    [[nodiscard]] const session::Snapshot& snapshot() const { return m_view->snapshot; }

    /// Executes the machine's commands and jobs until it has no more.
    void runUntilIdle();

    /// Plays the lesson to its end, giving the right answers.
    void finish();
    [[nodiscard]] LessonEnd lessonEnd() const { return m_machine.lessonEnd(); }

    /// Executes a reader's scenario line at the end of the current branch.
    Result<void> executeLine(std::string_view line);
    void runFor(Duration);

    /// Replays an attempt at a task after finish(), and checks it. An action that is impossible in
    /// this run is skipped.
    Result<TaskStatus> replayAttempt(std::size_t task, const LessonVariation&);

private:
    void endCommand();
    void reportToMachine();
    void runTo(const LessonEnd& began, Duration after, std::uint64_t events);
    void applySetting(const scenario::parser::Setting&);

    session::SessionCore m_core;
    Progress m_progress;
    session::SessionViewPtr m_view;
    LessonMachine m_machine;
    bool m_compares = true; ///< true if the metrics of choices are measured
    std::string m_problem; ///< the last problem that the session reported
};

} // namespace lightcone::lessons
