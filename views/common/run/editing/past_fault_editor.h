#pragma once

#include "engine/session/editing/apply_edit.h"
#include "views/common/run/worker.h"

#include <QObject>
#include <QString>

#include <cstdint>
#include <deque>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace lightcone::common::run {

class RunView;

/// Turns the faults and repairs that the user performs in the past of a free simulation into edits,
/// which keep the later faults and the end of the run. The edits are simulated on another thread,
/// one after the other.
class PastFaultEditor final : public QObject
{
    Q_OBJECT

public:
    explicit PastFaultEditor(RunView& run);

    /// Pauses the run and adds the lines after an event, as one edit. Returns false and does
    /// nothing if the session must execute the lines as acts instead. With `areRepairs`, a request
    /// such as `request slow 1 to b3` counts as a repair too.
    bool tryEdit(const std::vector<std::string>& lines, EventId at, bool areRepairs);

    /// Drops all edits that have not reached the session.
    void cancel();

    [[nodiscard]] bool isBusy() const { return !m_requests.empty(); }
    [[nodiscard]] bool canCancel() const { return isBusy() && m_phase != Phase::Applying; }

    /// Returns the name of the edit in progress: "crash n3 at 4.6s". Requires isBusy().
    [[nodiscard]] const QString& name() const { return m_requests.front().name; }
    [[nodiscard]] int percent() const { return m_percent; }

signals:
    /// An edit was requested, so playback must pause.
    void started();
    /// isBusy(), canCancel(), name() or percent() has changed.
    void changed();

private:
    enum class Phase : std::uint8_t {
        Pausing, ///< the session has not executed all commands yet
        Simulating,
        Simulated, ///< the result waits until the session has executed all commands
        Applying, ///< the session has the result, but the views do not show it yet
    };

    struct EditRequest
    {
        session::AddFault edit;
        QString name;
    };

    void advance();
    void simulate();
    void apply();
    void finishRequest();

    RunView& m_run;
    std::deque<EditRequest> m_requests; ///< the first request is in progress
    Phase m_phase = Phase::Pausing;
    session::Branch m_base; ///< the run that is being edited
    std::optional<Result<session::EditedRun>> m_result;
    int m_percent = 0;
    std::uint64_t m_generation = 0; ///< increases with each job, so that late results are ignored
    std::unique_ptr<Worker<std::function<void()>>> m_worker; ///< last: its jobs post to this object
};

} // namespace lightcone::common::run
