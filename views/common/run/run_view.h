#pragma once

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

class Selection;
class StagedRun;
class EpisodeWorker;

/// The open run for all views. It is the only object that polls the session, at most 60 times per
/// second, and that requests states. The window never waits for the engine.
///
/// The trace, the states and the cursor always belong together: when the branch or its past
/// changes, all of them change before the first signal. Views keep what they derive from the trace
/// in an TraceScoped.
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

    /// Whether the current branch is a recording. Its end cannot be extended; an act or a fork
    /// continues on a new branch.
    [[nodiscard]] bool isRecorded() const { return !abilities().grow; }

    /// Whether the current branch shows real nodes, not a simulation that continues from them.
    [[nodiscard]] bool showsRealNodes() const { return !abilities().fork; }

    /// Only allowed while isOpen(). Call soon() after an act.
    [[nodiscard]] session::Session& session() const { return *m_session; }

    /// The newest snapshot; without a branch while no run is open.
    [[nodiscard]] const session::Snapshot& snapshot() const { return m_snapshot; }

    /// The current branch's trace; nullptr while no run is open.
    [[nodiscard]] const trace::TracePtr& trace() const { return m_shown.trace; }

    /// The states at any event of trace(), for callers that need many; nullptr if unknown.
    [[nodiscard]] std::shared_ptr<const trace::StateSource> states() const
    {
        return trace() ? m_snapshot.branch().states : nullptr;
    }

    /// How many events of the current branch views may read.
    [[nodiscard]] std::uint64_t eventCount() const { return m_shown.events; }

    /// An event that a view has kept may be gone, because an undo or a new run arrives at any time.
    [[nodiscard]] bool hasEvent(EventId event) const
    {
        return event && event.value <= eventCount();
    }

    /// The time of an event; the start for none, and now() for one that is gone.
    [[nodiscard]] Instant timeOf(EventId event) const
    {
        return hasEvent(event) ? (*trace())[event].at : event ? now() : Instant{};
    }

    /// The current branch's virtual time.
    [[nodiscard]] Instant now() const { return m_shown.now; }

    /// Shows the current branch only up to this event and instant, although it has more: the rest
    /// has not been told yet. Another branch is shown whole.
    void hideAfter(EventId event, Instant instant);
    void showAllEvents();

    /// Requests the state after an event of the current branch; stateChanged() announces it.
    /// EventId{} is before the first.
    void requestState(EventId event);

    /// Requests another state for comparison; the one of lookAt() comes first.
    void requestBeforeState(EventId event);

    /// Requests one state of any branch, with the lowest priority.
    void fetchState(session::BranchId branch, EventId event,
                    std::function<void(const session::StatePtr&)> done);

    /// The state for lookAt(); while it is being found, another one of this trace or
    /// nullptr.
    [[nodiscard]] const session::StatePtr& state() const { return m_shown.state; }

    /// The state for compareWith(); nullptr while it is being found.
    [[nodiscard]] const session::StatePtr& beforeState() const { return m_shown.before; }
    [[nodiscard]] EventId beforeEvent() const { return m_shown.beforeEvent; }

    /// Whether the current branch's client operations are linearizable; nullptr while no run is
    /// open.
    [[nodiscard]] const session::LinearizabilityPtr& linearizability() const
    {
        return m_shown.linearizability;
    }

    /// What has happened on the current branch, as far as it has been read; nullptr before that.
    [[nodiscard]] const std::shared_ptr<const explain::episodes::EpisodeLog>& episodeLog() const
    {
        return m_shown.episodeLog;
    }
    /// The incidents of story(), with the episodes outside of them; nullptr like story().
    [[nodiscard]] const std::shared_ptr<const explain::incidents::RunOutline>& outline() const
    {
        return m_shown.outline;
    }

    /// Whether linearizability() and story() cover all events.
    [[nodiscard]] bool isFullyChecked() const;

    /// The request or the episode that the user has selected.
    [[nodiscard]] Selection& selection() const { return *m_selection; }

    /// What a lesson shows at the cursor, for render::Words::staged(); nullptr: everything.
    [[nodiscard]] const std::shared_ptr<const render::Staging>& staging() const
    {
        return m_staging;
    }
    /// The source of staging(), and of the lesson's gauges.
    [[nodiscard]] StagedRun& staged() const { return *m_staged; }

    /// Why the user cannot execute this line at an event; nothing if it is possible. Before the
    /// end of the run, only missing rights are known.
    [[nodiscard]] std::optional<std::string> whyCannotAct(const std::string& line,
                                                          EventId at) const;

    /// Executes a line of the scenario language at an event. failed() reports syntax errors.
    void act(const std::string& line, EventId at);

    /// The same at the end of the current branch.
    void act(const std::string& line);

    /// Like act() at an event, but returns the error instead of emitting actFailed().
    Result<void> tryAct(const std::string& line, EventId at);

    /// Checks for changes now instead of at the next tick.
    void pollSoon();

    /// Shows another scenario as a new branch. False if the session cannot have one.
    bool addBranch(const std::string& scenario, const QString& name);

    /// Checks for changes only twice a second, because nobody seems to look.
    void setSlowPolling(bool seldom);

    /// Once a second, because the window is minimised or covered.
    void setHidden(bool hidden);

    /// The time between two pictures of a run that plays, in milliseconds.
    [[nodiscard]] int frameInterval() const;
    static constexpr int playingInterval = 33;

signals:
    /// Another run was opened, or the run was closed.
    void opened();
    /// The current branch or its past has changed: start over.
    void branchChanged();
    /// The current branch has new events.
    void eventsAppended(quint64 from, quint64 to);
    /// Any member of the snapshot has changed.
    void changed();
    /// state() has changed.
    void stateChanged();
    /// before() has changed.
    void beforeStateChanged();
    /// linearizability() has changed.
    void linearizabilityChanged();
    /// story() has changed.
    void episodeLogChanged();
    /// selection() has changed, or more is known of it.
    void selectionChanged();
    /// The user has picked a request, maybe the selected one again.
    void requestPicked();
    /// staging() has changed.
    void stagingChanged();
    /// An act was accepted. grew() or branchChanged() announces its results.
    void actAccepted();
    /// An act has a syntax error.
    void actFailed(const QString& sentence);
    /// A signal has one more receiver. Tests use this to paint between any two receivers.
    void receiverAdded(const QMetaMethod& signal);

protected:
    void connectNotify(const QMetaMethod& signal) override { emit receiverAdded(signal); }

private:
    friend class Selection;
    friend class StagedRun;

    /// One trace, and everything that names its events.
    struct ShownTrace
    {
        session::BranchId branchId{};
        trace::TracePtr trace{};
        std::uint64_t events = 0;
        Instant now{};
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
    void applySnapshot();
    void setShownTrace(ShownTrace next, bool anotherRun);
    void clampCursor();
    void sendStateRequest();
    void updateLinearizability();
    void receiveState(bool mine, EventId event, const session::StatePtr& state);

    std::unique_ptr<session::Session> m_session;
    session::Snapshot m_snapshot;
    ShownTrace m_shown;
    theme::Cursor m_cursor;
    std::optional<std::pair<EventId, Instant>> m_limit; ///< of hideAfter()
    QTimer m_timer;
    bool m_slowPolling = false;
    bool m_hidden = false;

    bool m_awaitsState = false;
    struct StateFetch
    {
        session::BranchId branch;
        EventId event;
        std::function<void(const session::StatePtr&)> done;
    };
    std::deque<StateFetch> m_fetches;
    std::uint64_t m_generation = 0; ///< increases with each change of branch, to ignore outdated
                                    ///< answers
    std::unique_ptr<session::LinearizabilityChecker>
        m_linearizabilityChecker; ///< exists while a run is open
    std::shared_ptr<EpisodeWorker> m_episodeWorker; ///< exists while a run is open
    std::shared_ptr<const render::Staging> m_staging;
    std::shared_ptr<StagedRun> m_staged;
    std::shared_ptr<Selection> m_selection;
};

} // namespace lightcone::common::run
