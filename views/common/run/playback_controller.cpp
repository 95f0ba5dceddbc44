#include "views/common/run/playback_controller.h"

#include "engine/scenario/pacing/pacing.h"
#include "views/common/run/editing/past_fault_editor.h"
#include "views/common/run/event_formatter.h"
#include "views/common/run/event_provenance.h"
#include "views/common/run/selection.h"
#include "views/common/run/stepping/manual_stepper.h"

#include <algorithm>
#include <array>
#include <cmath>

namespace lightcone::common::run {

using session::Pace;

namespace {

struct SpeedStep
{
    double factor;
    const char* text;
};

constexpr std::array steps{SpeedStep{0.001, "1/1000"},
                           SpeedStep{0.002, "1/500"},
                           SpeedStep{0.005, "1/200"},
                           SpeedStep{0.01, "1/100"},
                           SpeedStep{session::lessonPace.factor, ""},
                           SpeedStep{0.02, "1/50"},
                           SpeedStep{0.05, "1/20"},
                           SpeedStep{0.1, "1/10"},
                           SpeedStep{0.2, "1/5"},
                           SpeedStep{0.5, "1/2"},
                           SpeedStep{1.0, "1"},
                           SpeedStep{2.0, "2"},
                           SpeedStep{5.0, "5"},
                           SpeedStep{10.0, "10"}};
static_assert(steps.size() + 1 == PlaybackController::paceCount);
static_assert(steps[PlaybackController::defaultPace].factor == session::lessonPace.factor);
static_assert(steps[PlaybackController::realPace].factor == 1);

} // namespace

PlaybackController::PlaybackController(theme::Cursor& cursor, RunView& run, QObject* parent)
    : QObject(parent)
    , m_cursor(cursor)
    , m_run(run)
{
    m_replay.setTimerType(Qt::PreciseTimer);
    connect(&m_replay, &QTimer::timeout, this, &PlaybackController::tick);
    const session::Session* shownSession = nullptr;
    connect(&run, &RunView::opened, this, [this, shownSession]() mutable {
        m_replay.stop();
        // A lesson's switch opens another run in the same session, which keeps its mode.
        const auto* session = m_run.isOpen() ? &m_run.session() : nullptr;
        if (std::exchange(shownSession, session) != session) {
            m_run.stepper().setActive(false);
        }
        m_acted = false;
        m_pace = chosenPace();
        m_isProposed = false;
        m_cursor.setFollowsEnd(true);
        followEnd();
        emit changed();
    });
    connect(&run, &RunView::branchChanged, this, [this] {
        m_replay.stop();
        if (m_acted) {
            m_acted = false;
            m_cursor.setFollowsEnd(true);
        }
        followEnd();
    });
    // After an act, the user wants to see its result at the end of the run.
    connect(&run, &RunView::actAccepted, this, [this] { m_acted = true; });
    // After an edit of a past fault, the cursor stays at that fault instead of moving to the end.
    connect(&run.pastFaults(), &PastFaultEditor::started, this, [this] {
        m_acted = false;
        pause();
    });
    connect(&run, &RunView::eventsAppended, this, [this] {
        if (m_acted) {
            m_acted = false;
            m_replay.stop();
            m_cursor.setFollowsEnd(true);
        }
    });
    connect(&run.stepper(), &ManualStepper::recordedChoiceTaken, this,
            &PlaybackController::stepForward);
    connect(&run, &RunView::changed, this, [this] {
        followEnd();
        continueStep();
        emit changed();
    });
}

Pace PlaybackController::paceAt(int place)
{
    if (place >= paceCount - 1) {
        return {Pace::Kind::Unbounded, 1.0};
    }
    const auto index = static_cast<std::size_t>(std::max(place, 0));
    return {Pace::Kind::Scaled, steps[index].factor};
}

QString PlaybackController::paceText(int place)
{
    if (place >= paceCount - 1) {
        return tr("as fast as possible");
    }
    const auto index = static_cast<std::size_t>(std::max(place, 0));
    return place == defaultPace ? tr("lesson speed")
                                : tr("×%1 speed").arg(QString::fromLatin1(steps[index].text));
}

std::set<int> PlaybackController::listedPaces(int current)
{
    constexpr int tenth = 7;
    constexpr int tenfold = 13;
    static_assert(steps[tenth].factor == 0.1 && steps[tenfold].factor == 10);
    return {0, defaultPace, tenth, realPace, tenfold, paceCount - 1, current};
}

Instant PlaybackController::replayedInstant(int place, const std::vector<trace::TracePtr>& traces,
                                            Instant now, Instant end, Duration wall)
{
    const auto pace = paceAt(place);
    if (pace == session::lessonPace) {
        return scenario::pacing::replayedUntil(traces, now, end, wall);
    }
    const auto step = Duration(std::llround(static_cast<double>(wall.count()) * pace.factor));
    return pace.kind == Pace::Kind::Unbounded ? end : std::min(now + step, end);
}

void PlaybackController::setPace(int place)
{
    changePace(std::clamp(place, 0, paceCount - 1), false);
}

void PlaybackController::proposePace(int place)
{
    if (chosenPace() == defaultPace) {
        changePace(place, true);
    }
}

void PlaybackController::changePace(int place, bool isProposed)
{
    if (place == m_pace) {
        return;
    }
    m_isProposed = isProposed;
    m_pace = place;
    if (m_run.isOpen() && m_run.snapshot().running && !isManual()) {
        m_run.session().play(paceAt(m_pace));
        m_run.pollSoon();
    }
    emit changed();
}

bool PlaybackController::isManual() const
{
    return m_run.stepper().isActive();
}

void PlaybackController::setManual(bool byHand)
{
    if (byHand == isManual() || (!byHand && m_run.stepper().allowed() != nullptr)) {
        return;
    }
    m_replay.stop();
    if (m_run.isOpen() && byHand) {
        m_run.session().play({Pace::Kind::Manual, 1.0});
    } else if (m_run.isOpen()) {
        m_run.session().pause();
    }
    m_run.stepper().setActive(byHand);
    emit changed();
}

bool PlaybackController::atEnd() const
{
    return m_cursor.event().value >= m_run.eventCount();
}

bool PlaybackController::followsRealNodes() const
{
    return atEnd() && !m_run.abilities().changePace && !isManual();
}

bool PlaybackController::isPlaying() const
{
    return m_replay.isActive() || (m_run.isOpen() && m_run.snapshot().running && !isManual());
}

QString PlaybackController::whyCannotPlay() const
{
    if (!m_run.isOpen()) {
        return tr("Open a run first.");
    }
    if (m_run.stepper().allowed() != nullptr) {
        return tr("A puzzle advances only by your choices.");
    }
    const auto& snapshot = m_run.snapshot();
    if (!atEnd()) {
        return {};
    }
    if (snapshot.question) {
        return tr("Answer the question first.");
    }
    if (m_run.isRecorded()) {
        return tr("This is the end of the trace.");
    }
    if (snapshot.finished && m_run.abilities().checkAtEnd) {
        return tr("The run has finished: step back and fork, or run it again.");
    }
    return snapshot.finished ? tr("No further events are possible: send a request or step back.")
                             : QString();
}

QString PlaybackController::whyCannotRequest() const
{
    if (!m_run.isOpen() || !m_run.trace()) {
        return tr("Open a run first.");
    }
    if (auto why = EventProvenance::readOnlyReason(m_run.trace()); !why.isEmpty()) {
        return why;
    }
    const auto& requests = m_run.trace()->about().card.requests;
    if (requests.empty()) {
        return tr("This protocol accepts no client requests.");
    }
    const auto why = m_run.session().whyNot("request " + requests.front().sample);
    return why ? EventFormatter::protocolText(m_run.trace()->about(), *why) : QString();
}

void PlaybackController::playPause()
{
    if (isPlaying()) {
        pause();
    } else {
        play();
    }
}

void PlaybackController::play()
{
    if (!m_run.isOpen() || m_run.stepper().allowed() != nullptr) {
        return;
    }
    m_steppedFrom->reset();
    emit started();
    if (!atEnd() && paceAt(m_pace).kind != Pace::Kind::Unbounded) {
        m_cursor.setFollowsEnd(false);
        m_since.start();
        m_replay.start(m_run.frameInterval());
    } else {
        m_cursor.setFollowsEnd(true);
        followEnd();
        if (!m_run.isRecorded() && !m_run.snapshot().question) {
            m_run.stepper().setActive(false);
            m_run.session().play(paceAt(m_pace));
            m_run.pollSoon();
        }
    }
    emit changed();
}

void PlaybackController::pause()
{
    m_replay.stop();
    m_steppedFrom->reset();
    if (m_run.isOpen() && m_run.snapshot().running) {
        m_run.session().pause();
        m_run.pollSoon();
    }
    emit changed();
}

// Advances the cursor through the events that are already recorded. When the cursor reaches the
// last event, the engine continues the run.
void PlaybackController::tick()
{
    // The cursor follows the end again once the user has deselected the step.
    if (m_cursor.followsEnd()) {
        return goToEnd();
    }
    const auto passed = std::chrono::nanoseconds(m_since.nsecsElapsed());
    m_since.restart();
    m_replay.setInterval(std::max(m_run.frameInterval(), RunView::playingInterval));
    const auto next =
        replayedInstant(m_pace, {m_run.trace()}, m_cursor.instant(), m_run.now(), passed);
    if (next >= m_run.now() || m_run.eventCount() == 0) {
        m_replay.stop();
        m_cursor.setFollowsEnd(true);
        followEnd();
        play();
        return;
    }
    m_cursor.setInstant(std::max(m_cursor.event(), lastEventAtOrBefore(next)), next);
}

EventId PlaybackController::lastEventAtOrBefore(Instant instant) const
{
    const auto& trace = *m_run.trace();
    auto low = std::uint64_t{0};
    auto high = m_run.eventCount();
    while (low < high) {
        const auto middle = low + (high - low + 1) / 2;
        if (trace[EventId(middle)].at <= instant) {
            low = middle;
        } else {
            high = middle - 1;
        }
    }
    return EventId(low);
}

void PlaybackController::followEnd()
{
    if (m_cursor.followsEnd()) {
        m_cursor.setInstant(EventId(m_run.eventCount()), m_run.now());
    }
}

void PlaybackController::goTo(EventId event)
{
    if (!m_run.trace()) {
        return;
    }
    m_replay.stop();
    event = std::min(event, EventId(m_run.eventCount()));
    m_cursor.setEvent(event, event ? (*m_run.trace())[event].at : Instant{});
    emit changed();
}

void PlaybackController::stepForward()
{
    if (!m_run.isOpen()) {
        return;
    }
    if (isPlaying()) {
        pause();
    }
    const auto event = m_cursor.event();
    if (const auto own = m_run.selection().stepTarget(true)) {
        m_run.selection().selectStep(own);
        emit changed();
    } else if (!atEnd()) {
        const EventId last(m_run.eventCount());
        const auto stop = nextStop(*m_run.trace(), event, last, m_run.stepper().stopRules());
        stop == last&& isManual() ? goToEnd() : goTo(stop);
    } else if (isManual()) {
        m_run.stepper().chooseSelected();
    } else if (!m_run.isRecorded() && !m_run.snapshot().question) {
        m_cursor.setFollowsEnd(true);
        *m_steppedFrom = m_run.abilities().changePace ? std::optional(event) : std::nullopt;
        m_invisibleSteps = 0;
        m_run.session().step(1);
        m_run.pollSoon();
    }
}

/// Runs another engine step if the last step had no visible effect, as with a disk sync.
void PlaybackController::continueStep()
{
    constexpr int maxInvisibleSteps = 100;
    const auto& snapshot = m_run.snapshot();
    const auto from = *m_steppedFrom;
    if (!from || snapshot.running || snapshot.commands < m_run.session().commandsQueued()) {
        return;
    }
    const auto stop =
        previousStop(*m_run.trace(), EventId(m_run.eventCount()), m_run.stepper().stopRules());
    const bool isVisible = m_run.eventCount() > from->value && stop >= *from;
    if (isVisible || snapshot.finished || snapshot.question
        || ++m_invisibleSteps > maxInvisibleSteps) {
        m_steppedFrom->reset();
    } else {
        m_run.session().step(1);
        m_run.pollSoon();
    }
}

void PlaybackController::takeSelectedStep()
{
    auto& stepper = m_run.stepper();
    const auto& state = stepper.state();
    if (stepper.hasCurrentList() && state.selected() != state.list().proposed) {
        stepper.chooseSelected();
    } else {
        stepForward();
    }
}

void PlaybackController::stepBack()
{
    if (isPlaying()) {
        pause();
    }
    const auto event = m_cursor.event();
    if (const auto own = m_run.selection().stepTarget(false)) {
        m_run.selection().selectStep(own);
        emit changed();
    } else if (event) {
        const auto shown = std::min(event, EventId(m_run.eventCount()));
        goTo(previousStop(*m_run.trace(), shown, m_run.stepper().stopRules()));
    }
}

void PlaybackController::goToStart()
{
    pause();
    goTo({});
}

void PlaybackController::goToEnd()
{
    m_replay.stop();
    m_cursor.setFollowsEnd(true);
    followEnd();
    emit changed();
}

void PlaybackController::goToLatestEvent()
{
    m_run.catchUp();
    goToEnd();
}

void PlaybackController::goToNextOfNode()
{
    for (auto id = m_cursor.event().value + 1; m_run.trace() && id <= m_run.eventCount(); ++id) {
        if ((*m_run.trace())[EventId(id)].node == m_cursor.node()) {
            return goTo(EventId(id));
        }
    }
}

void PlaybackController::goToPreviousOfNode()
{
    for (auto id = m_cursor.event().value; m_run.trace() && id > 1; --id) {
        if ((*m_run.trace())[EventId(id - 1)].node == m_cursor.node()) {
            return goTo(EventId(id - 1));
        }
    }
}

} // namespace lightcone::common::run
