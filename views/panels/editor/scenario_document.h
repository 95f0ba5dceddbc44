#pragma once

#include "views/common/run/files/file_watch.h"
#include "views/common/run/run_view.h"
#include "views/common/run/worker.h"

namespace lightcone::session {
struct EditedRun;
}

namespace lightcone::panels::editor {

/// The scenario text of the current branch. The text is updated when the run changes, and the run
/// is updated when the user edits the text. An edit only ever starts a simulation, which runs on
/// another thread.
class ScenarioDocument final : public QObject
{
    Q_OBJECT

public:
    enum class State : std::uint8_t {
        ReadOnly, ///< no simulation reproduces this run
        Current, ///< the text matches the run
        Running, ///< the edited text is being simulated
        Invalid, ///< the text has errors; the last valid run stays
    };

    ScenarioDocument(common::run::RunView&, QObject* parent);

    [[nodiscard]] const QString& text() const { return m_text; }
    [[nodiscard]] State state() const { return m_state; }
    [[nodiscard]] bool hasUnappliedEdits() const
    {
        return m_state == State::Running || m_state == State::Invalid;
    }

    /// Returns the errors in the text, by line. For a valid text, returns the failures and remarks
    /// of its run.
    [[nodiscard]] const std::vector<Error>& errors() const { return m_errors; }

    [[nodiscard]] common::run::FileWatch& file() { return m_file; }

    /// Simulates the text after a pause in typing. Consecutive edits share one branch and one Undo
    /// step.
    void edit(const QString& text);

    /// Like edit(), but creates a separate branch, so that Undo restores the text that was typed
    /// before.
    void replace(const QString& text);

    /// Sets whether the editor is visible. The run's text is read only while it is.
    void setShown(bool shown);

signals:
    void changed();
    /// The run of an edit has become the current branch.
    void applied();

private:
    using Job = std::function<void()>;

    void cancel();
    void handleBranchChange();
    void readRunText();
    void simulate();
    void applyEditedRun(const session::EditedRun&);
    void setState(State, std::vector<Error> = {});
    /// Runs `work` on the worker's thread. The function that `work` returns runs on the GUI thread,
    /// unless it is outdated by then.
    void startJob(std::function<Job(const Progress&)> work);

    common::run::RunView& m_run;
    common::run::FileWatch m_file;
    QString m_text;
    QString m_runText; ///< the last valid text
    State m_state = State::ReadOnly;
    std::vector<Error> m_errors;
    std::optional<std::string> m_awaited; ///< the scenario of the branch that an edit is adding
    session::BranchId m_typed; ///< the branch that the next edit replaces
    /// The value of the counter Snapshot::commands when the text was read.
    std::optional<std::uint64_t> m_readAt;
    std::uint64_t m_generation = 0;
    bool m_isShown = false;
    QTimer m_pause;
    std::unique_ptr<common::run::Worker<Job>>
        m_worker; ///< last, because its thread uses this object
};

} // namespace lightcone::panels::editor
