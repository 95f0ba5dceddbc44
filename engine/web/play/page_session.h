#pragma once

#include "engine/lessons/machine.h"
#include "engine/lessons/tasks/grading.h"
#include "engine/render/drawing/vocabulary.h"
#include "engine/session/core/session_core.h"
#include "engine/session/sources/simulated/restored.h"
#include "engine/session/stepping/choices.h"
#include "engine/session/stepping/stops.h"

#include <string>
#include <vector>

namespace lightcone::web {

/// A run in a page stops at this many events.
constexpr std::uint64_t maxPageEvents = 500'000;

/// Runs a scenario, or a saved session up to where it was saved. The text is untrusted, and must
/// name `protocol` unless that is empty.
Result<session::RestoredTree> restoreForPage(std::string_view text, std::string_view protocol);

/// Fails if a session exceeds the limits of a page, or has another protocol.
Result<void> checkSessionOfPage(std::string_view text, std::string_view protocol);

/// Grades a session within the limits of a page.
Result<lessons::Grades> gradeInPage(const scenario::parser::PlanPtr& lesson, std::string_view text);

/// The session of a playable page, with its lesson and its cursor. It has no thread: a function
/// returns when its work is done, and the run plays only during advance().
class PageSession
{
public:
    explicit PageSession(session::RestoredTree);

    /// Call runPendingCommands() after each input to the machine.
    [[nodiscard]] lessons::LessonMachine& machine() { return m_machine; }
    [[nodiscard]] const lessons::LessonMachine& machine() const { return m_machine; }
    [[nodiscard]] const session::SessionView& view() const { return *m_view; }
    [[nodiscard]] const session::Branch& branch() const { return m_view->snapshot.branch(); }
    [[nodiscard]] const trace::RunInfo& runInfo() const { return branch().trace->about(); }

    /// Returns the end of the run, as far as the lesson has revealed it.
    [[nodiscard]] lessons::LessonCursor end() const;
    [[nodiscard]] lessons::LessonCursor cursor() const;
    /// Returns the cluster's state at the cursor.
    [[nodiscard]] session::StatePtr state() const;
    [[nodiscard]] std::shared_ptr<const trace::StateSource> states() const;

    /// Executes the machine's commands until it has no more.
    void runPendingCommands();
    /// Reports that wall-clock time has passed.
    void advance(Duration);
    [[nodiscard]] bool needsTime() const;
    /// Returns true if the lesson's stop, phase or attempt has changed since the last call.
    bool takeChanged() { return std::exchange(m_changed, false); }
    /// Returns and clears the reason why an input failed; empty if none failed.
    std::string takeProblem() { return std::exchange(m_problem, {}); }

    /// Jumps to the stop with this 0-based index, or to the lesson's end. Records no new answers.
    void jumpTo(std::size_t stop);

    [[nodiscard]] bool isPlaying() const { return m_plays; }
    void play();
    void pause();
    [[nodiscard]] session::Pace pace() const { return m_pace; }
    void setPace(session::Pace);
    void setMoves(bool moves);
    [[nodiscard]] bool moves() const { return m_moves; }

    [[nodiscard]] bool isStepping() const { return m_stepping != session::Stepping::Off; }
    /// Changes the mode of manual stepping. Does nothing in a puzzle, which has its own mode.
    void setStepping(session::Stepping);
    [[nodiscard]] session::StopRules stopRules() const;
    /// Returns the moment at the cursor, for the list of choices.
    [[nodiscard]] session::BranchPoint branchPoint() const;
    [[nodiscard]] bool isInPuzzle() const { return m_allowed != nullptr; }
    /// Returns false if the line is invalid, impossible now, or not among a puzzle's choices.
    [[nodiscard]] bool canAct(const std::string& line) const;
    [[nodiscard]] bool canUndo() const;
    /// Returns the position before which stepping back stops: the beginning of a task or the run.
    [[nodiscard]] EventId firstStop() const;

    /// The following functions pause the run. A step leads to the next instant with an event, or
    /// in manual stepping to the next choice.
    void stepBack();
    void stepForward();
    void runFor(Duration);
    void seek(Instant);
    void seek(EventId);
    void undo();
    void redo();

    /// Executes actions as one choice at the cursor, on a new branch if the cursor is in the past.
    /// The run then plays on, except in manual stepping.
    void act(const std::vector<std::string>& lines, const render::Vocabulary& = {});

private:
    void execute(const lessons::LessonCommand&);
    void finishCommand();
    void applyStepping(session::Stepping);
    void report();
    void runJobs();
    void startPlayback();
    void stopPlayback();
    void replay(Duration);
    /// Returns true, and records the problem, if the run has reached maxPageEvents.
    bool checkEventLimit();

    session::SessionCore m_core;
    session::SessionViewPtr m_view;
    lessons::LessonMachine m_machine;
    lessons::LessonCursor m_cursor;
    std::optional<lessons::LessonCursor> m_limit;
    std::vector<lessons::LessonJob> m_jobs;
    Duration m_sinceJobs{};
    session::Pace m_pace = session::lessonPace;
    session::Stepping m_stepping = session::Stepping::Off;
    std::shared_ptr<const session::AllowedChoices> m_allowed; ///< nullptr outside a puzzle
    bool m_plays = false;
    bool m_moves = true;
    bool m_changed = true;
    std::string m_problem;
};

} // namespace lightcone::web
