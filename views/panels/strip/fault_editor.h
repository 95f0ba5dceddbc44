#pragma once

#include "engine/explain/incidents/incident_text.h"
#include "engine/explain/incidents/range_summary.h"
#include "engine/session/editing/run_editor.h"
#include "views/common/run/run_view.h"
#include "views/common/run/worker.h"
#include "views/panels/strip/fault_draft.h"

namespace lightcone::panels::strip {

/// The result of simulating the run with a FaultDraft.
struct DraftResult
{
    FaultDraft draft{};
    session::EditedRun edited{};
    explain::incidents::RunImpact cost{};
    std::string costChange{}; ///< "outage 3.3 s → 212 ms · errors 57 → 0"; may be empty
    std::string error{}; ///< if not empty, the simulation produced no run
    session::StatePtr state{}; ///< the state at the cursor's time
};
using DraftResultPtr = std::shared_ptr<const DraftResult>;

/// Edits one fault at a time, by mouse, keys or inspector. Another thread simulates each draft.
/// Only commit() changes the session, so an edit is one Undo step.
class FaultEditor final : public QObject
{
    Q_OBJECT

public:
    enum class State : std::uint8_t {
        Idle,
        Editing,
        Committing,
        Committed, ///< the edited run is shown, and has not changed since
    };

    /// What happens if the committed draft cannot be simulated.
    enum class OnError : std::uint8_t { Cancel, KeepEditing };

    FaultEditor(common::run::RunView& run, QObject* parent);
    ~FaultEditor() override;

    [[nodiscard]] bool canEdit() const;
    [[nodiscard]] bool canEdit(const render::StripBar&) const;

    /// Starts to edit the bar's fault, and pauses the run. A bar without a fault starts a new
    /// fault. Returns false while another edit is active, or if the run cannot be edited.
    bool begin(const render::StripBar&);
    void update(const FaultDraft&);
    void commit(OnError = OnError::Cancel);
    void cancel();

    [[nodiscard]] State state() const { return m_state; }
    [[nodiscard]] bool isEditing() const { return m_state == State::Editing; }
    [[nodiscard]] bool isActive() const { return isEditing() || m_state == State::Committing; }
    [[nodiscard]] const render::StripBar& bar() const { return m_bar; }
    [[nodiscard]] FaultDraft original() const;
    [[nodiscard]] const FaultDraft& draft() const { return m_draft; }

    /// Returns the nodes to which the bar's fault can move.
    [[nodiscard]] std::vector<NodeId> replacementNodes(const render::StripBar&) const;
    /// Returns the draft moved to `node`, or on its old nodes if `node` is not a valid target.
    [[nodiscard]] FaultDraft assignedTo(FaultDraft, NodeId node) const;

    /// Returns the newest result, which may belong to an earlier draft. nullptr before the first
    /// result.
    [[nodiscard]] const DraftResultPtr& result() const { return m_result; }
    /// Returns the translated error of result(); an empty string if there is none.
    [[nodiscard]] QString errorText() const;
    /// Returns result() while its run should be drawn instead of the current branch; otherwise
    /// nullptr.
    [[nodiscard]] DraftResultPtr preview() const;
    /// Returns the progress of a simulation that is too slow to follow the mouse.
    [[nodiscard]] std::optional<int> progressPercent() const { return m_percent; }

signals:
    void editStarted();
    void changed();
    void previewChanged();
    void failed(const QString& sentence);

private:
    struct EditContext;
    struct DraftJob
    {
        std::shared_ptr<EditContext> editContext{}; ///< nullptr: the job only frees `outdated`
        FaultDraft draft{};
        bool isFinal = false;
        DraftResultPtr outdated{}; ///< freeing a long run takes too long for the GUI thread
    };

    bool runJob(const DraftJob&);
    void receiveResult(const DraftResultPtr&, bool isFinal);
    void followRun();
    [[nodiscard]] QString stepName() const;
    [[nodiscard]] session::FaultFormModel modelOf(session::FaultValues) const;

    common::run::RunView& m_run;
    State m_state = State::Idle;
    render::StripBar m_bar;
    std::vector<NodeId> m_replacementNodes;
    FaultDraft m_draft;
    OnError m_onError = OnError::Cancel;
    DraftResultPtr m_result;
    DraftResultPtr m_outdated;
    std::optional<int> m_percent;
    bool m_awaitsBranch = false;
    std::shared_ptr<EditContext> m_editContext;
    common::run::Worker<DraftJob> m_worker; ///< last, because its thread uses this object
};

} // namespace lightcone::panels::strip
