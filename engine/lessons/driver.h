#pragma once

#include "engine/lessons/machine.h"
#include "engine/scenario/parser/plan.h"
#include "engine/session/core/session_core.h"

namespace lightcone::lessons {

/// Hosts a LessonMachine on a simulated session, on the caller's thread. The run never plays by
/// itself: its time passes only in runFor(). Transitions are jumps, unless setMoves() says
/// otherwise.
class LessonDriver
{
public:
    /// Cancelling ends settle() early.
    explicit LessonDriver(const scenario::parser::PlanPtr&, Progress = {});

    /// Call settle() after an input.
    [[nodiscard]] LessonMachine& machine() { return m_machine; }
    [[nodiscard]] const session::Snapshot& snapshot() const { return m_view->snapshot; }

    /// Executes the machine's commands and jobs until it has no more.
    void runUntilIdle();

    /// Tells the lesson to its end, with the right answers.
    void finish();
    [[nodiscard]] LessonEnd lessonEnd() const { return m_machine.lessonEnd(); }

    /// Executes a line of the reader at the end of the current branch.
    Result<void> executeLine(std::string_view line);
    void runFor(Duration);

    /// Replays an attempt at a task after finish(), and judges it. An act that is impossible here
    /// does nothing.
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
    bool m_compares = true; ///< a choice's figures are measured
    std::string m_problem; ///< the session's, when it last had one
};

} // namespace lightcone::lessons
