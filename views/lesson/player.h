#pragma once

#include "engine/lesson/focus.h"
#include "engine/lesson/pacing.h"
#include "views/lesson/story.h"
#include "views/run/of_trace.h"
#include "views/run/run_view.h"
#include "views/theme/cursor.h"
#include "views/theme/theme.h"

#include <QElapsedTimer>
#include <QObject>
#include <QTimer>

#include <optional>
#include <string>
#include <vector>

namespace lightcone::lessons {

/// Plays a scenario as a lesson. The run pauses at each text until the user or the automatic pace
/// continues. The events up to the next text are shown slowly enough to follow. Playback never
/// changes the run itself.
class Player final : public QObject
{
    Q_OBJECT

public:
    enum class Phase : std::uint8_t {
        Exploring, ///< the person plays freely; texts follow the cursor
        Standing, ///< a text or a verdict is shown
        Asking, ///< a question waits for its answer
        Moving, ///< on the way to the next text
        Over, ///< the lesson has ended
        Trying, ///< the story waits, and the run shows what follows from the person's doing
    };

    Player(const theme::Theme& theme, theme::Cursor& cursor, run::RunView& run,
           QObject* parent = nullptr);

    void setTranslate(Translate translate);
    [[nodiscard]] QString translated(const std::string& text) const { return m_translate(text); }
    [[nodiscard]] const Translate& translate() const { return m_translate; }

    [[nodiscard]] Phase phase() const { return m_phase; }
    [[nodiscard]] bool isNarrating() const { return m_phase != Phase::Exploring; }

    /// Whether the story itself is shown.
    [[nodiscard]] bool isTelling() const { return isNarrating() && m_phase != Phase::Trying; }
    /// Whether the story's branch is awaited.
    [[nodiscard]] bool isReturning() const { return m_return.has_value(); }
    /// Whether the picture moves at the lesson's pace towards a known end, or is about to.
    [[nodiscard]] bool isOnItsWay() const { return m_way || m_variant != 0; }

    /// Whether the run has texts that can be told.
    [[nodiscard]] bool hasTexts() const { return !m_story->texts().empty() || m_left; }

    /// Starts the lesson, or returns to the place where the person left it.
    void tell();
    /// Leaves the lesson; the person plays freely, and the scenario's lines go on.
    void explore();
    /// The same on a new branch without the scenario's lines and questions. It begins to play.
    void exploreFreely();
    /// Whether the run goes on without the scenario's lines.
    [[nodiscard]] bool hasLeftScript() const { return m_left && m_left->script; }
    /// Forgets where the lesson was left, because the run is another one.
    void startOver();
    /// Remembers what the player of a replaced window did.
    void takeOver(const Player& old);

    /// Sets the story aside and lets the run go on; or keeps it from going on by itself.
    void playOn(bool plays = true);
    /// Sets the story aside for a new branch that stands at the lesson's end.
    void branchOff(const QString& name);
    /// Sets the story aside for a variant. It is shown from where it parts from the lesson, or it
    /// plays on from its end.
    void showVariant(session::Variant variant, bool fromItsEnd = false);
    /// Whether the lesson is over, or was when it was set aside.
    [[nodiscard]] bool hasEnded() const;
    /// The story's branch (nullptr if it was removed), its last event so far, and its scenario.
    [[nodiscard]] const session::Branch* storyBranch() const;
    [[nodiscard]] EventId storyEnd() const;
    [[nodiscard]] std::string scenario() const;

    /// Goes to the next text. If the picture is already moving, jumps there at once.
    void goOn();
    void goBack();
    /// Shows a stop that the lesson has already reached.
    void goTo(std::size_t stop);

    /// Shows an earlier event, and keeps the text. None: the text's own moment again.
    void peek(EventId event);
    [[nodiscard]] EventId peeked() const { return *m_peeked; }
    /// The refusal that the present text is about; none if there is none.
    [[nodiscard]] EventId refusal() const { return *m_refusal; }

    /// Whether the present place is a question that waits for its answer.
    [[nodiscard]] bool asksNow() const;
    void answer(const std::string& choice);
    /// Repeats a question that is already decided. The argument is an index into Snapshot::lessons.
    void askAgain(std::size_t line);

    [[nodiscard]] bool isAutomatic() const { return m_automatic; }
    void setAutomatic(bool automatic);

    [[nodiscard]] const Story& story() const { return *m_story; }
    /// The present place as an index of Story::stops(); its size before the first.
    [[nodiscard]] std::size_t place() const { return m_place; }
    [[nodiscard]] const Stop* stop() const;
    /// The line of the present place; nullptr before the first.
    [[nodiscard]] const session::LineResult* line() const;
    [[nodiscard]] const Story::Lines& lines() const { return m_run.snapshot().lessons; }
    /// The person's newest answer to that line's question.
    [[nodiscard]] std::optional<std::string> given(std::size_t line) const;
    [[nodiscard]] Score score() const { return scoreOf(lines(), m_again); }

    /// What the present text is about. Nothing while the picture moves.
    [[nodiscard]] const lesson::Focus& focus() const { return *m_focus; }
    /// The state fields that would give the answer to the open question away.
    [[nodiscard]] std::vector<std::string> covered() const;

    /// The idle time that is passing now.
    [[nodiscard]] std::optional<Duration> skipping() const;
    /// The share of the reading time that has passed, from 0 to 1; 0 without the automatic pace.
    [[nodiscard]] double read() const;

signals:
    /// The stop, the text or the mode has changed.
    void changed();
    /// skipping() or read() has changed.
    void ticked();
    /// The run shall play from the cursor on.
    void playWanted();
    void pauseWanted();
    /// The person has done something to the run while the lesson is open.
    void acted();

private:
    /// The transition from one stop to the next.
    struct Way
    {
        EventId from{};
        EventId to{};
        std::optional<std::size_t> place{}; ///< the target stop; none: a new stop
        bool hidden = false; ///< views do not see the events ahead
        std::optional<lesson::Pacing> pacing{}; ///< none while the engine still runs
    };

    /// Where the person left the lesson.
    struct Left
    {
        session::BranchId branch{};
        EventId at{};
        EventId end{}; ///< of the branch
        bool over = false;
        bool changed = false; ///< the branch has had acts since then, or may have lost its script
        bool script = false; ///< the scenario's lines are left out
    };

    /// The way back to the lesson, while its branch is not shown yet.
    struct Return
    {
        Left left;
        session::BranchId newest{}; ///< before the fork that is awaited, if the branch has changed
    };

    // player_aside.cpp
    void leave();
    void setAside();
    void takeAct();
    void lookAside();
    void takeVariant();
    void comeBack();
    void land();

    // player.cpp
    void runOn();
    void move(Way way);
    void await();
    void tick();
    void arrive();
    void leaveWay();
    void leaveQuestion();
    void stand(std::size_t place);
    void startNodes();
    void end();
    void showPlace();
    void setPhase(Phase phase);
    void look();
    void takeBranch();
    void settleOnCursor();
    void startReading();
    void hideAfter(EventId event, Instant instant);
    void putCursor(EventId event);
    [[nodiscard]] Duration readingTime() const;
    [[nodiscard]] EventId here() const;
    [[nodiscard]] EventId shownAt(EventId text) const;

    const theme::Theme& m_theme;
    theme::Cursor& m_cursor;
    run::RunView& m_run;
    Translate m_translate;
    run::OfTrace<Story> m_story{m_run};
    std::size_t m_place = 0;
    Phase m_phase = Phase::Exploring;
    bool m_automatic = false;
    bool m_starting = false; ///< the nodes were asked to start
    bool m_plays = false; ///< set aside, the run goes on, also on another branch
    bool m_wantsPlay = false; ///< as soon as the engine has caught up
    bool m_hides = false; ///< the events ahead are still hidden, although the way was left
    bool m_replays = false; ///< the awaited variant is shown at the lesson's pace
    bool m_returns = false; ///< the person went back while a variant was awaited
    std::uint64_t m_variant = 0; ///< the number of the one that is awaited
    const session::Session* m_session = nullptr; ///< only to tell it from the next one
    std::weak_ptr<const trace::Trace> m_trace; ///< likewise
    run::OfTrace<EventId> m_put{m_run}; ///< where this object has put the cursor
    run::OfTrace<EventId> m_peeked{m_run};
    run::OfTrace<EventId> m_refusal{m_run};
    bool m_mine = false; ///< this object itself moves the cursor or the run
    std::optional<Way> m_way;
    std::optional<Left> m_left;
    std::optional<Return> m_return;
    std::optional<std::size_t> m_asked; ///< the line that is asked again
    Answers m_again;
    EventId m_stepped{}; ///< the end of the run when the nodes were last asked to start
    run::OfTrace<lesson::Focus> m_focus{m_run};
    QTimer m_timer;
    QElapsedTimer m_since; ///< of the way, or of the text
    QElapsedTimer m_quiet; ///< since the run's last change
    std::uint64_t m_revision = 0; ///< of the snapshot when the engine was asked to go on
    Duration m_reading{};
};

} // namespace lightcone::lessons
