#pragma once

#include "engine/session/playback/playback.h"
#include "views/common/run/run_view.h"
#include "views/common/run/trace_scoped.h"
#include "views/common/theme/cursor.h"

#include <QElapsedTimer>
#include <QObject>
#include <QString>
#include <QTimer>

#include <map>

namespace lightcone::common::run {

/// Playing and stepping. At the end of a run the engine continues it; before the end, the cursor
/// moves through the recorded events at the same speed.
class PlaybackController final : public QObject
{
    Q_OBJECT

public:
    PlaybackController(theme::Cursor& cursor, RunView& run, QObject* parent = nullptr);

    /// The speeds range from 1/1000 to as fast as possible. The pace of lessons stands among them.
    static constexpr int paceCount = 15;
    static constexpr int defaultPace = 4; ///< that of lessons
    static constexpr int realPace = 10; ///< ×1
    static session::Pace paceAt(int place);
    static QString paceText(int place);

    /// The instant that recorded runs reach at a speed when `wall` has passed; at most `end`.
    static Instant replayedInstant(int place, const std::vector<trace::TracePtr>&, Instant now,
                                   Instant end, Duration wall);

    [[nodiscard]] int pace() const { return m_pace; }
    void setPace(int place);

    /// Replaces the default speed until another run is opened. Any other speed stays.
    void proposePace(int place);
    [[nodiscard]] int chosenPace() const { return m_isProposed ? defaultPace : m_pace; }

    [[nodiscard]] bool isManual() const { return m_manual; }
    void setManual(bool byHand);

    /// Whether time is passing, in the engine or for the cursor.
    [[nodiscard]] bool isPlaying() const;
    [[nodiscard]] bool atEnd() const;

    /// Whether the end of a live run is shown, which has no adjustable speed.
    [[nodiscard]] bool followsRealNodes() const;

    /// Why nothing can be played; empty if it can.
    [[nodiscard]] QString whyCannotPlay() const;

    /// Why requests cannot be sent; empty if they can.
    [[nodiscard]] QString whyCannotRequest() const;

    void playPause();
    void play();
    void pause();
    void stepForward();
    void stepBack();
    void goToStart();
    void goToEnd();
    void goTo(EventId event);

    /// Goes to the next or previous event of the selected node.
    void goToNextOfNode();
    void goToPreviousOfNode();

signals:
    /// The user starts to play.
    void started();
    /// Playing, speed or by-hand mode has changed.
    void changed();

private:
    void changePace(int place, bool isProposed);
    void followEnd();
    void tick();
    [[nodiscard]] session::Pace requestedPace() const;
    [[nodiscard]] EventId lastEventAtOrBefore(Instant instant) const;

    theme::Cursor& m_cursor;
    RunView& m_run;
    int m_pace = defaultPace;
    bool m_manual = false;
    bool m_acted = false; ///< the result of an act has not been shown yet
    bool m_isStepping = false; ///< the events of the newest step have not come yet
    bool m_isProposed = false; ///< m_pace
    /// A step of the engine makes several events. From and to, so that a step back undoes it.
    TraceScoped<std::map<EventId, EventId>> m_steps{m_run};
    QTimer m_replay;
    QElapsedTimer m_since;
};

} // namespace lightcone::common::run
