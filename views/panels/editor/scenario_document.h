#pragma once

#include "views/common/run/files/file_watch.h"
#include "views/common/run/run_view.h"
#include "views/common/run/worker.h"

namespace lightcone::session {
struct EditedRun;
}

namespace lightcone::panels::editor {

/// The text of the current branch. It follows the run, and the run follows what is typed. It only
/// ever simulates, and does that on another thread.
class ScenarioDocument final : public QObject
{
    Q_OBJECT

public:
    enum class State : std::uint8_t {
        ReadOnly, ///< no simulation repeats this run
        Current, ///< the text is that of the run
        Running, ///< the run of the text is on its way
        Invalid, ///< the last good run stays
    };

    ScenarioDocument(common::run::RunView&, QObject* parent);

    [[nodiscard]] const QString& text() const { return m_text; }
    [[nodiscard]] State state() const { return m_state; }
    [[nodiscard]] bool hasUnappliedEdits() const
    {
        return m_state == State::Running || m_state == State::Invalid;
    }

    /// By line: why the text is wrong, or else the failures and remarks of its run.
    [[nodiscard]] const std::vector<Error>& errors() const { return m_errors; }

    [[nodiscard]] common::run::FileWatch& file() { return m_file; }

    /// Runs the text after a pause in typing. Edits in a row are one branch, and one Undo.
    void edit(const QString& text);

    /// The same as a branch of its own, so that Undo brings back what was typed.
    void replace(const QString& text);

    /// The run's text is read only while somebody looks at it.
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
    /// `work` runs on the worker. What it returns runs here, unless it is outdated by then.
    void startJob(std::function<Job(const Progress&)> work);

    common::run::RunView& m_run;
    common::run::FileWatch m_file;
    QString m_text;
    QString m_runText; ///< the last good one
    State m_state = State::ReadOnly;
    std::vector<Error> m_errors;
    std::optional<std::string> m_awaited; ///< the scenario of the branch that an edit is adding
    session::BranchId m_typed; ///< the branch that the next edit replaces
    std::optional<std::uint64_t> m_readAt; ///< Snapshot::commands when the text was read
    std::uint64_t m_generation = 0;
    bool m_isShown = false;
    QTimer m_pause;
    std::unique_ptr<common::run::Worker<Job>>
        m_worker; ///< last, because its thread uses this object
};

} // namespace lightcone::panels::editor
