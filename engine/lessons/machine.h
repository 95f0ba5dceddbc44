#pragma once

#include "engine/lessons/outline.h"
#include "engine/lessons/output.h"
#include "engine/render/topology/replay.h"
#include "engine/scenario/pacing/pacing.h"

#include <map>
#include <memory>
#include <optional>
#include <set>
#include <utility>

namespace lightcone::lessons {

class TaskChecker;
struct Grades;

/// The moment that the reader looks at.
struct LessonCursor
{
    EventId event{};
    Instant instant{};
    bool followsEnd = true;
};

/// The reader's language. The names of branches have {} for their arguments.
struct LessonTranslations
{
    Translate translate = [](const std::string& text) { return text; };
    std::string explored = "explored";
    std::string lesson = "lesson";
    std::string task = "task {}";
    std::string solution = "solution {}";
    std::string choice = "{}: {}";
};

/// A place in a lesson that can be found again after its text was edited.
struct Bookmark
{
    std::size_t number = 0; ///< of the text or question, from 0
    std::string text{};
    bool isVerdict = false;
    bool isEnd = false;
    std::map<std::string, std::string> answers{}; ///< by question
};

/// What the reader does with a lesson's tries, tasks and controls.
struct AttemptState
{
    enum class Mode : std::uint8_t { FreePlay, Try, Solution };

    /// The last two choices of a control: the one before, and the present one.
    struct ChoiceComparison
    {
        std::size_t control = 0;
        std::array<std::size_t, 2> choices{};
        std::optional<std::array<ChoiceMetrics, 2>> metrics{}; ///< none while they are measured
    };

    Mode mode = Mode::FreePlay;
    std::size_t tryIndex = 0;
    std::optional<std::size_t> task{};
    bool showsHint = false;
    TaskStatus status{}; ///< of the task on this branch
    bool counts =
        true; ///< false if this branch continues a try or a solution, or leaves the lesson early
    std::string problem{}; ///< why the task cannot be judged
    std::vector<std::size_t> chosen{}; ///< for each control
    std::optional<ChoiceComparison> comparison{};
    /// Controls and their choices that wait until the engine has executed all commands.
    std::vector<std::pair<std::size_t, std::size_t>> deferred{};
};

/// The course of a lesson: its stops, questions, tries, tasks and controls. It has no thread, clock
/// or session. Its host reports what the engine, the reader and the clock have done, and executes
/// takeOutput() after each report.
class LessonMachine // NOLINT(clang-analyzer-optin.performance.Padding): a window has only one
{
public:
    enum class Phase : std::uint8_t {
        Exploring, ///< the reader plays freely; texts follow the cursor
        Reading, ///< a text or a verdict is shown
        Asking, ///< a question waits for its answer
        Moving, ///< on the way to the next text
        Over, ///< the lesson has ended
        Trying, ///< the story waits, and the run shows what follows from the reader's acts
    };

    // From the host

    /// Another session; a snapshot without a branch stands for none.
    void open(const session::Snapshot&);
    /// The snapshot or the cursor has changed. A host without a cursor of its own passes none.
    void updateSnapshot(const session::Snapshot&, const std::optional<LessonCursor>& = {});
    /// Call it after see() whenever the snapshot is new. hasExecutedAll: the snapshot shows the
    /// effects of all commands so far. If it is not running either, the engine has finished.
    void engineReported(bool hasExecutedAll);
    /// Wall-clock time has passed. It matters only while needsTime().
    void advance(Duration);
    void jobDone(const LessonJob&, const LessonJob::Outcome&);
    /// The jobs under way will not be reported, so they are asked for again.
    void jobsLost();
    /// Takes the answers and the solved tasks from the grades of this session.
    void restoreFromGrades(const Grades&);
    void setTranslations(LessonTranslations);
    void setAutoplay(bool automatic);
    /// Without motion, each transition is a jump.
    void setAnimated(bool moves) { m_animated = moves; }
    /// Whether the messages that led to a text repeat while the text stands.
    void setRepeats(bool repeats) { m_repeats = repeats; }

    /// Whether the reader has turned the stage lines off. From the next transition on, the messages
    /// that they hide take time again.
    void setShowsEverything(bool everything) { m_showsEverything = everything; }

    [[nodiscard]] LessonOutput takeOutput() { return std::exchange(m_output, {}); }
    [[nodiscard]] bool needsTime() const;
    [[nodiscard]] std::uint64_t requestedJob(LessonJob::Kind kind) const
    {
        return m_jobs.at(static_cast<std::size_t>(kind));
    }

    // From the reader

    /// Starts the lesson, or returns to the place where it was left.
    void startOrResume();
    /// Tells it without transitions up to that place. Questions on the way get the bookmark's
    /// answer, or else the right one.
    void skipTo(Bookmark);
    /// Goes to the next text. If the picture is already moving, jumps there at once.
    void goForward();
    void goBack();
    /// Shows a stop that the lesson has already reached.
    void goTo(std::size_t stop);
    /// Shows an earlier event, and keeps the text. None: the text's own moment again.
    void peek(EventId);
    /// Ends the repetitions of this step, and shows the text's own moment.
    void stopRepeating();
    /// The first answer to a question counts. An empty one passes the question.
    void answer(const std::string& choice);
    /// Repeats a question that is already decided. The argument is an index into lines().
    void askAgain(std::size_t line);

    /// Leaves the lesson; the reader plays freely, and the scenario's lines go on.
    void explore();
    /// The same on a new branch without the scenario's lines and questions. It begins to play.
    void exploreFreely();
    /// Sets the story aside and lets the run go on; or keeps it from going on by itself.
    void setPlaying(bool plays = true);
    /// The session was given an act of the reader.
    void handleUserAct();
    /// Forgets where the lesson was left, because the run is another one.
    void forgetResumePoint();

    /// Tries and tasks begin at the lesson's end. Before it, these do nothing.
    void startTry(std::size_t index);
    void startTask(std::size_t index);
    /// Goes on with an attempt that counted in an earlier session, on the branch that has kept it.
    void resumeTask(std::size_t index, session::BranchId, const std::vector<std::size_t>& chosen);
    /// Shows another run of the lesson, such as one with a mistake, from where it differs.
    void showOtherRun(std::string scenario, std::string name);
    void showSolution();
    void showHint();
    /// Goes on from the present moment with another choice of an offered control.
    void choose(std::size_t control, std::size_t choice);

    // The state

    [[nodiscard]] Phase phase() const { return m_phase; }
    [[nodiscard]] bool isNarrating() const { return m_phase != Phase::Exploring; }
    /// Whether the story itself is shown.
    [[nodiscard]] bool isOnLessonPath() const { return isNarrating() && m_phase != Phase::Trying; }
    /// Whether the story's branch is awaited.
    [[nodiscard]] bool isReturning() const { return m_resumePoint && m_resumePoint->returns; }
    /// Whether the picture moves at the lesson's pace towards a known end, or is about to.
    [[nodiscard]] bool isInTransition() const
    {
        return m_transition || m_variant != PendingVariant::Nothing;
    }
    [[nodiscard]] bool isRepeating() const
    {
        return m_display.repeat && m_display.repeated >= Duration{};
    }
    [[nodiscard]] bool isAutoplay() const { return m_autoplay; }
    /// Whether the run has texts that can be told.
    [[nodiscard]] bool hasTexts() const { return !m_outline.texts().empty() || m_resumePoint; }
    /// Whether the run goes on without the scenario's lines.
    [[nodiscard]] bool hasLeftScript() const { return m_resumePoint && m_resumePoint->script; }
    /// Whether the lesson is over, or was when it was set aside.
    [[nodiscard]] bool hasEnded() const;
    /// The story's branch; nullptr if it was removed.
    [[nodiscard]] const session::Branch* lessonBranch() const;
    [[nodiscard]] const std::string& scenario() const { return m_lesson->text; }
    /// Where the story stands, or stood when it was set aside.
    [[nodiscard]] LessonEnd lessonEnd() const;
    [[nodiscard]] Bookmark bookmark() const;

    [[nodiscard]] const LessonOutline& outline() const { return m_outline; }
    [[nodiscard]] const LessonOutline::Lines& lines() const { return m_snapshot.lineResults; }
    /// The present place as an index of Story::stops(); its size before the first.
    [[nodiscard]] std::size_t stopIndex() const { return m_stopIndex; }
    [[nodiscard]] const StopPoint* currentStop() const;
    /// The line of the present place; nullptr before the first.
    [[nodiscard]] const session::LineResult* currentLine() const;
    /// The event to show for a text: its own, advanced past the nodes' starts at the same instant.
    [[nodiscard]] EventId eventShownFor(EventId text) const;
    /// Whether the present place is a question that waits for its answer.
    [[nodiscard]] bool isAwaitingAnswer() const;
    /// The reader's newest answer to that line's question.
    [[nodiscard]] std::optional<std::string> latestAnswer(std::size_t line) const;
    [[nodiscard]] QuizScore score() const { return scoreOf(lines(), m_firstAnswers); }
    [[nodiscard]] const Answers& firstAnswers() const { return m_firstAnswers; }
    [[nodiscard]] const session::Snapshot& snapshot() const { return m_snapshot; }

    /// What the present text is about. Nothing while the picture moves.
    [[nodiscard]] const scenario::pacing::Focus& focus() const;
    /// The moment whose messages are repeated now. The cursor stays at the text.
    [[nodiscard]] std::optional<render::ReplayMoment> replay() const;
    [[nodiscard]] EventId peekedEvent() const { return m_display.peeked; }
    /// The refusal that the present text is about; none if there is none.
    [[nodiscard]] EventId refusal() const { return m_display.refusal; }
    /// The state fields that would give the answer to the open question away.
    [[nodiscard]] std::vector<std::string> coveredFields() const;
    /// The idle time that is passing now.
    [[nodiscard]] std::optional<Duration> skippedIdleTime() const;
    [[nodiscard]] Duration readingTime() const;
    /// The share of the reading time that has passed, from 0 to 1; 0 without the automatic pace.
    [[nodiscard]] double readingProgress() const;
    [[nodiscard]] const LessonTranslations& translations() const { return m_translations; }

    [[nodiscard]] const scenario::parser::Exercises& offers() const { return m_lesson->exercises; }
    /// The typos in the offers that can be found without a run.
    [[nodiscard]] std::vector<scenario::parser::ExerciseDiagnostic> typos() const;
    /// Whether a control can be used now: from the text that speaks of it.
    [[nodiscard]] bool isOffered(std::size_t control) const;
    [[nodiscard]] const AttemptState& attempt() const { return m_attempt; }
    /// How much of the time has passed for which the task's step must hold, from 0 to 1.
    [[nodiscard]] std::optional<double> holdProgress() const;
    /// Whether a line of the try did not come true. The lesson's own lines do not count.
    [[nodiscard]] bool hasTryFailed() const;
    /// Whether the reader has ever solved that task in this lesson.
    [[nodiscard]] bool isSolved(std::size_t task) const { return m_solved.contains(task); }

private:
    using Command = LessonCommand::Kind;

    /// How the variant that the engine runs will be shown.
    enum class PendingVariant : std::uint8_t { Nothing, FromWhereItParts, FromItsEnd };

    /// The transition from one stop to the next.
    struct Transition
    {
        EventId from{};
        EventId to{};
        std::optional<std::size_t> targetStop{}; ///< the target stop; none: a new stop
        bool hidden = false; ///< views do not see the events ahead
        std::optional<scenario::pacing::Pacing> pacing{}; ///< none while the engine still runs
    };

    /// Where the reader left the lesson.
    struct ResumePoint
    {
        session::BranchId branch{};
        EventId at{};
        EventId last{}; ///< of the branch
        LessonEnd end{};
        Bookmark bookmark{};
        bool changed = false; ///< the branch has had acts since then, or may have lost its script
        bool script = false; ///< the scenario's lines are left out
        bool returns = false; ///< the branch is asked for again
    };

    struct StopDisplay
    {
        scenario::pacing::Focus focus{};
        EventId peeked{};
        EventId refusal{};
        std::optional<scenario::pacing::Pacing> repeat{};
        Duration repeated{}; ///< negative while the picture rests
    };

    struct SkipTarget
    {
        Bookmark to{};
        std::optional<std::pair<std::size_t, std::size_t>> choice{}; ///< to make there
    };

    struct TaskCheckState
    {
        trace::TracePtr trace{};
        std::shared_ptr<TaskChecker> checker{}; ///< while isBusy, only its job uses it
        EventId after{};
        std::optional<std::pair<EventId, Instant>> checkedUpTo{};
        Instant awaited{}; ///< up to here, time was let pass in an idle cluster
        bool isBusy = false;
    };

    // machine.cpp: the story
    void runToNextStop();
    void startTransition(Transition);
    void prepareTransition();
    void finishTransition();
    void cancelTransition();
    void cancelRepeatedQuestion();
    void enterStop(std::size_t place);
    void startNodes();
    void endLesson();
    void showCurrentStop();
    void prepareRepeat();
    void advanceRepeat(Duration);
    [[nodiscard]] scenario::pacing::Pacing pacingOf(EventId from, EventId to) const;
    void continueSkipping();
    [[nodiscard]] bool isAt(const Bookmark&) const;
    [[nodiscard]] EventId currentStopEvent() const;

    // machine_run.cpp: the run, and what is shown of it
    void send(LessonCommand);
    void setPhase(Phase);
    void syncWithOutline();
    void handleBranchChange();
    void selectStopAtCursor();
    void hideAfter(EventId, Instant);
    void hideNothing();
    void moveCursor(EventId, Instant);
    void followEnd();
    void moveCursorToStop(EventId);
    void rebuildOutline() { m_outline = LessonOutline(lines(), lastEvent().value); }
    [[nodiscard]] const session::Branch& branch() const;
    [[nodiscard]] EventId lastEvent() const;
    [[nodiscard]] Instant now() const;
    [[nodiscard]] Instant timeOf(EventId) const;
    [[nodiscard]] bool hasFinished() const { return !m_waits && !m_snapshot.running; }

    // machine_suspend.cpp: leaving the story, and coming back
    void saveResumePoint();
    void suspendLesson();
    void showVariant(std::string scenario, std::string name, PendingVariant);
    void updateWhileSuspended();
    void enterVariant();
    void returnToLesson();
    void finishReturn();

    // machine_offers.cpp: tries, tasks and controls
    void resetAttempt();
    void compareChoices();
    void dropChecker();
    void createChecker();
    [[nodiscard]] bool forksBefore(EventId) const;
    void checkTask();
    void runUntilHoldEnds();
    void speedUpDuringHold();

    LessonTranslations m_translations;
    bool m_autoplay = false;
    bool m_animated = true;
    bool m_repeats = false;
    bool m_showsEverything = false;
    LessonOutput m_output;

    session::Snapshot m_snapshot;
    bool m_waits = false; ///< the engine has not executed all commands
    LessonCursor m_cursor;
    std::optional<std::pair<EventId, Instant>> m_limit; ///< of what views see

    std::shared_ptr<const scenario::parser::Scenario> m_lesson =
        std::make_shared<scenario::parser::Scenario>();
    LessonOutline m_outline;
    std::size_t m_stopIndex = 0;
    Phase m_phase = Phase::Exploring;
    StopDisplay m_display;
    EventId m_stopCursor{}; ///< where the cursor was put for this place
    Duration m_elapsed{}; ///< on the way, or at the text
    std::optional<Transition> m_transition;
    std::optional<SkipTarget> m_skip;
    std::optional<std::size_t> m_asked; ///< the line that is asked again
    Answers m_firstAnswers; ///< on any branch
    Answers m_repeatedAnswers;
    bool m_starting = false; ///< the nodes were asked to start
    EventId m_stepped{}; ///< the end of the run at that time

    std::optional<ResumePoint> m_resumePoint;
    PendingVariant m_variant = PendingVariant::Nothing;
    bool m_plays = false; ///< set aside, the run goes on, also on another branch
    bool m_wantsPlay = false; ///< as soon as the engine has executed all commands

    AttemptState m_attempt;
    session::BranchId m_resumed{}; ///< it shares no events with the story, but has the same ones
    bool m_hurries = false;
    std::set<std::size_t> m_solved;
    LessonVariation m_compared; ///< the run up to the newest choice
    TaskCheckState m_taskCheck;
    std::array<std::uint64_t, 2> m_jobs{};
};

} // namespace lightcone::lessons
