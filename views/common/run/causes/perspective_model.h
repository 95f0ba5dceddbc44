#pragma once

#include "engine/render/causes/perspective.h"
#include "views/common/run/trace_scoped.h"
#include "views/common/run/worker.h"

#include <QObject>

#include <memory>

namespace lightcone::common::run {

/// *As seen by*, as all views share it: the observer, and its perspective at the cursor. The user
/// or a lesson chooses the observer. A worker computes the perspective.
class PerspectiveModel final : public QObject
{
    Q_OBJECT

public:
    explicit PerspectiveModel(RunView& run);

    /// Whether the run has messages and states.
    [[nodiscard]] bool isAvailable() const;

    /// Returns the user's observer, or else the lesson's; none while the true states are shown.
    [[nodiscard]] NodeId observer() const;
    [[nodiscard]] NodeId chosenObserver() const { return m_chosen; }
    void setObserver(NodeId observer);

    /// Returns the newest perspective of the observer, which may be of an earlier position of the
    /// cursor. Returns nullptr if there is no observer, and before the first result.
    [[nodiscard]] std::shared_ptr<const render::Perspective> current() const;

    /// Returns the state of current(), or else RunView::state().
    [[nodiscard]] session::StatePtr shownState() const;

    [[nodiscard]] bool isUpToDate() const;

signals:
    /// observer() or current() has changed.
    void changed();
    /// The user has asked for an observer's perspective.
    void requested();

private:
    struct Job
    {
        trace::TracePtr trace;
        std::shared_ptr<const trace::StateSource> states;
        NodeId observer;
        session::StatePtr actual;
    };

    void followState();
    void work(const Job& job);

    RunView& m_run;
    NodeId m_chosen{};
    TraceScoped<std::shared_ptr<const render::Perspective>> m_current{m_run};
    std::unique_ptr<render::TimelineIndex> m_index; ///< used only by the worker's thread
    std::unique_ptr<Worker<Job>> m_worker; ///< last, because its thread calls this object
};

} // namespace lightcone::common::run
