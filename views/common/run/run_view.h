#pragma once

#include "engine/render/drawing/vocabulary.h"
#include "engine/session/runner/linearizability.h"
#include "engine/session/session.h"
#include "views/common/theme/cursor.h"

#include <QMetaMethod>
#include <QObject>
#include <QTimer>

#include <deque>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace lightcone::explain::episodes {
struct EpisodeLog;
}

namespace lightcone::explain::incidents {
struct RunOutline;
}

namespace lightcone::render {
struct Staging;
}

namespace lightcone::common::run {

class ManualStepper;
class PastFaultEditor;
class PerspectiveModel;
class Selection;
class StagedRun;
class EpisodeWorker;
class ValueHistoryModel;

/// The open run, shared by all views. It is the only object that polls the session (at most 60
/// times per second) and that requests states. The window never waits for the engine.
///
/// The trace, the states and the cursor are always consistent: when the branch or its past changes,
/// all three change before the first signal. Views keep what they derive from the trace in a
/// TraceScoped.
class RunView final : public QObject
{
    Q_OBJECT

public:
    explicit RunView(QObject* parent = nullptr);
    ~RunView() override;

    /// Replaces the open run; nullptr closes it.
    void open(std::unique_ptr<session::Session> session);

    [[nodiscard]] bool isOpen() const { return m_session != nullptr; }

    /// The position that all views share. state() follows it.
    [[nodiscard]] theme::Cursor& cursor() { return m_cursor; }
    [[nodiscard]] const theme::Cursor& cursor() const { return m_cursor; }

    /// What the current branch can do.
    [[nodiscard]] session::Abilities abilities() const;

    /// Whether the user can act on the cluster. False for a recording that cannot continue.
    [[nodiscard]] bool acceptsActs() const;

    /// Whether the current branch is a recording. A recording cannot be extended; an action or a
    /// fork continues on a new branch.
    [[nodiscard]] bool isRecorded() const { return !abilities().grow; }

    /// Whether the current branch shows real nodes, not a simulation that continues from them.
    [[nodiscard]] bool showsRealNodes() const { return !abilities().fork; }

    /// Requires isOpen(). Call pollSoon() after executing an action on the session.
    [[nodiscard]] session::Session& session() const { return *m_session; }

    /// Returns the session's newest snapshot, which has no branch while no run is open.
    [[nodiscard]] const session::Snapshot& snapshot() const { return m_snapshot; }

    /// The current branch's trace; nullptr while no run is open.
    [[nodiscard]] const trace::TracePtr& trace() const { return m_shown.trace; }

    /// Returns the source of the states at any event of trace(), for callers that need many states.
    /// nullptr if the states are unknown.
    [[nodiscard]] std::shared_ptr<const trace::StateSource> states() const
    {
        return trace() ? m_snapshot.branch().states : nullptr;
    }

    /// How many events of the current branch views may read.
    [[nodiscard]] std::uint64_t eventCount() const { return m_shown.events; }

    /// Whether the event exists in the shown trace. An event id that a view has stored can become
    /// invalid at any time, through an undo or a new run.
    [[nodiscard]] bool hasEvent(EventId event) const
    {
        return event && event.value <= eventCount();
    }

    /// Returns the time of an event: the run's start for EventId{}, and now() for an event that no
    /// longer exists.
    [[nodiscard]] Instant timeOf(EventId event) const
    {
        return hasEvent(event) ? (*trace())[event].at : event ? now() : Instant{};
    }

    /// The current branch's virtual time.
    [[nodiscard]] Instant now() const { return m_shown.now; }

    /// Hides the part of the current branch after this event and instant, which the narration has
    /// not reached yet. Any other branch is shown in full.
    void hideAfter(EventId event, Instant instant);
    void showAllEvents();

    /// Requests the state after an event of the current branch; stateChanged() announces the
    /// result. EventId{} means before the first event.
    void requestState(EventId event);

    /// Requests a second state for comparison. requestState() has priority.
    void requestBeforeState(EventId event);

    /// Requests one state of any branch, with the lowest priority.
    void fetchState(session::BranchId branch, EventId event,
                    std::function<void(const session::StatePtr&)> done);

    /// Returns the state that requestState() asked for. While that state is being computed, returns
    /// another state of this trace, or nullptr.
    [[nodiscard]] const session::StatePtr& state() const { return m_shown.state; }

    /// Returns the state that requestBeforeState() asked for, or nullptr while it is being
    /// computed.
    [[nodiscard]] const session::StatePtr& beforeState() const { return m_shown.before; }
    [[nodiscard]] EventId beforeEvent() const { return m_shown.beforeEvent; }

    /// Returns the result of the linearizability check of the current branch's client operations,
    /// or nullptr while no run is open.
    [[nodiscard]] const session::LinearizabilityPtr& linearizability() const
    {
        return m_shown.linearizability;
    }

    /// Returns the episodes of the current branch, as far as the worker has read the trace. nullptr
    /// before the first result.
    [[nodiscard]] const std::shared_ptr<const explain::episodes::EpisodeLog>& episodeLog() const
    {
        return m_shown.episodeLog;
    }
    /// Returns the incidents of episodeLog(), and the episodes outside any incident. nullptr
    /// whenever episodeLog() is nullptr.
    [[nodiscard]] const std::shared_ptr<const explain::incidents::RunOutline>& outline() const
    {
        return m_shown.outline;
    }

    /// Whether linearizability() and episodeLog() cover all events.
    [[nodiscard]] bool isFullyChecked() const;

    /// The request or the episode that the user has selected.
    [[nodiscard]] Selection& selection() const { return *m_selection; }

    /// Returns what a lesson shows at the cursor, for render::Vocabulary::withStaging(). nullptr
    /// means that everything is shown.
    [[nodiscard]] const std::shared_ptr<const render::Staging>& staging() const
    {
        return m_staging;
    }
    /// The source of staging(), and of the lesson's gauges.
    [[nodiscard]] StagedRun& staged() const { return *m_staged; }

    /// Returns why the user cannot execute this scenario line at an event, or nullopt if the line
    /// can be executed. Before the end of the run, only missing rights are detected.
    [[nodiscard]] std::optional<std::string> whyCannotAct(const std::string& line,
                                                          EventId at) const;

    /// Executes a line of the scenario language at an event. actFailed() reports syntax errors. In
    /// the past of a free simulation, a fault or a repair edits the run; other past acts fork it.
    void act(const std::string& line, EventId at);

    /// Like act(), for several lines that one undo reverts.
    void act(const std::vector<std::string>& lines, EventId at);

    /// Sets a function that is asked before lines are executed, and cancels them by returning
    /// false.
    void setActConfirmation(std::function<bool(const std::vector<std::string>&)> confirm);

    /// Executes a scenario line at the end of the current branch.
    void act(const std::string& line);

    /// Like act() at an event, but returns the error instead of emitting actFailed().
    Result<void> tryAct(const std::string& line, EventId at);

    /// Like tryAct(), for several lines that repair faults. One undo reverts all of them.
    Result<void> tryRepair(const std::vector<std::string>& lines, EventId at);

    /// Simulates the edits that act() starts.
    [[nodiscard]] PastFaultEditor& pastFaults() const { return *m_pastFaults; }

    /// Manual stepping: the possible next events, and their previews.
    [[nodiscard]] ManualStepper& stepper() const { return *m_stepper; }

    /// *As seen by*: the cluster as far as one node's causal past reaches.
    [[nodiscard]] PerspectiveModel& perspective() const { return *m_perspective; }

    /// *Why this value?*: the changes of one value, and what triggered them.
    [[nodiscard]] ValueHistoryModel& valueHistory() const { return *m_valueHistory; }

    /// Returns the words of the run's protocol in the window's language, with a lesson's names.
    [[nodiscard]] render::Vocabulary vocabulary() const;

    /// Executes acts as one choice, and never as an edit of the past. A new branch is named after
    /// the choice.
    Result<void> actOnSession(const std::vector<std::string>& lines, EventId at);

    /// Returns true if real nodes go on while the window shows them as they were at a pause.
    [[nodiscard]] bool isBehindRealNodes() const;
    /// Reads the events that real nodes have recorded since the pause. The cursor stays.
    void catchUp();

    /// Checks for changes now instead of at the next tick.
    void pollSoon();

    /// Shows another scenario as a new branch. Returns false if the session cannot add a branch.
    bool addBranch(const std::string& scenario, const QString& name);

    /// Polls the session only twice a second. Used while the user seems to be away.
    void setSlowPolling(bool seldom);

    /// Polls the session only once a second. Used while the window is minimised or covered.
    void setHidden(bool hidden);

    /// Returns the time between two frames during playback, in milliseconds.
    [[nodiscard]] int frameInterval() const;
    static constexpr int playingInterval = 33;

signals:
    /// Another run was opened, or the run was closed.
    void opened();
    /// The current branch or its past has changed, so views must rebuild their content.
    void branchChanged();
    /// The current branch has new events.
    void eventsAppended(quint64 from, quint64 to);
    /// Any member of the snapshot has changed.
    void changed();
    /// state() has changed.
    void stateChanged();
    /// beforeState() has changed.
    void beforeStateChanged();
    /// linearizability() has changed.
    void linearizabilityChanged();
    /// episodeLog() has changed.
    void episodeLogChanged();
    /// selection() has changed, or more details of the selected item have arrived.
    void selectionChanged();
    /// The user has picked a request, which may be the one that was already selected.
    void requestPicked();
    /// The user has asked for a request, which requestPicked() will announce.
    void requestAsked();
    /// The user has gone back from the selected request.
    void requestLeft();
    /// staging() has changed.
    void stagingChanged();
    /// An action was accepted. eventsAppended() or branchChanged() announces its results.
    void actAccepted();
    /// An action has a syntax error, or its edit is impossible.
    void actFailed(const QString& sentence);
    /// A receiver was connected to a signal. Tests use this to paint between any two receivers.
    void receiverAdded(const QMetaMethod& signal);

protected:
    void connectNotify(const QMetaMethod& signal) override { emit receiverAdded(signal); }

private:
    friend class Selection;
    friend class StagedRun;

    /// A trace, with all data that refers to its events.
    struct ShownTrace
    {
        session::BranchId scenarioRoot{};
        trace::TracePtr trace{};
        std::uint64_t events = 0;
        Instant now{};
        session::BranchId branch{};
        session::StatePtr state{};
        session::StatePtr before{};
        session::LinearizabilityPtr linearizability{};
        std::shared_ptr<const explain::episodes::EpisodeLog> episodeLog{};
        std::shared_ptr<const explain::incidents::RunOutline> outline{};
        EventId stateEvent{};
        EventId beforeEvent{};
        bool haveState = false;
        bool haveBefore = true;
    };

    void poll();
    Result<void> actTogether(const std::vector<std::string>& lines, EventId at, bool areRepairs);
    void applySnapshot();
    void setShownTrace(ShownTrace next, bool anotherRun);
    void keepCursorTime(const session::Branch&);
    void clampCursor();
    void sendStateRequest();
    void updateLinearizability();
    void receiveState(bool mine, EventId event, const session::StatePtr& state);

    std::unique_ptr<session::Session> m_session;
    session::Snapshot m_snapshot;
    ShownTrace m_shown;
    theme::Cursor m_cursor;
    std::optional<std::pair<EventId, Instant>> m_limit; ///< set by hideAfter()
    QTimer m_timer;
    bool m_slowPolling = false;
    bool m_hidden = false;
    std::function<bool(const std::vector<std::string>&)> m_confirmActs;

    bool m_awaitsState = false;
    struct StateFetch
    {
        session::BranchId branch;
        EventId event;
        std::function<void(const session::StatePtr&)> done;
    };
    std::deque<StateFetch> m_fetches;
    /// Increases with each change of branch, so that outdated results are ignored.
    std::uint64_t m_generation = 0;
    std::unique_ptr<session::LinearizabilityChecker>
        m_linearizabilityChecker; ///< exists while a run is open
    std::shared_ptr<EpisodeWorker> m_episodeWorker; ///< exists while a run is open
    std::shared_ptr<const render::Staging> m_staging;
    std::shared_ptr<StagedRun> m_staged;
    std::shared_ptr<Selection> m_selection;
    std::unique_ptr<PastFaultEditor> m_pastFaults;
    std::shared_ptr<ManualStepper> m_stepper;
    std::shared_ptr<PerspectiveModel> m_perspective;
    std::shared_ptr<ValueHistoryModel> m_valueHistory;
};

} // namespace lightcone::common::run
