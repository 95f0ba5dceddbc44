#pragma once

#include "views/common/run/stepping/choice_list.h"
#include "views/common/run/stepping/step_summary.h"
#include "views/common/run/trace_scoped.h"
#include "views/common/run/worker.h"

#include <QObject>

#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace lightcone::common::run {

/// Manual stepping, as all views share it: what can happen after the cursor, which of these choices
/// is selected, and what each would do. A worker computes the list and the previews.
class ManualStepper final : public QObject
{
    Q_OBJECT

public:
    explicit ManualStepper(RunView& run);

    [[nodiscard]] bool isActive() const { return m_isActive; }
    /// Views call PlaybackController::setManual() instead, which also stops the playback.
    void setActive(bool active);

    /// Whether disk syncs are choices of their own, instead of completing with their step.
    [[nodiscard]] bool showsSyncs() const { return m_showsSyncs; }
    void setShowsSyncs(bool shows);

    /// Whether entries() lists the choices after the cursor. While an act is executed or the list
    /// is computed, entries() is an earlier list, and choosing from it does nothing.
    [[nodiscard]] bool hasCurrentList() const;

    /// Whether the list for the cursor's moment is being computed. listChanged() follows.
    [[nodiscard]] bool isListing() const;

    /// Like hasCurrentList(), and the selected entry's preview is ready too.
    [[nodiscard]] bool isUpToDate() const;

    /// Whether the cursor is at the end of the branch. Anywhere else, a choice begins a new branch.
    [[nodiscard]] bool isAtEnd() const;

    [[nodiscard]] const std::vector<ChoiceEntry>& entries() const;
    [[nodiscard]] const EventHeadline& lastStep() const { return m_list->lastStep; }

    /// The index of the selected entry. Each new list begins with its first entry selected.
    [[nodiscard]] std::size_t selected() const { return m_list->selected; }
    void select(std::size_t index);
    void selectMessage(EventId message);

    /// Returns nullptr until the entry's preview is ready, and if the run is not a simulation.
    [[nodiscard]] const PreviewSummary* previewOf(std::size_t index) const;

    void choose(std::size_t index);

    /// Chooses the selected entry. If the list is not current, chooses the first entry of the next
    /// list, so that no press of a key is lost.
    void chooseSelected();

    /// Delivers all messages in flight that can arrive, as one step of the Undo history.
    void deliverAll();
    [[nodiscard]] std::vector<std::string> deliverableLines() const;

    /// Executes acts at the moment of the list.
    void act(const std::vector<std::string>& lines);

    /// Computes the texts again, after the language or a lesson's names have changed.
    void refreshTexts();

signals:
    /// isActive() or showsSyncs() has changed.
    void modeChanged();
    /// entries(), lastStep() or selected() has changed.
    void listChanged();
    /// A further previewOf() is ready.
    void previewAdded();

private:
    using Entries = std::shared_ptr<const std::vector<ChoiceEntry>>;

    struct Moment
    {
        EventId event{};
        Instant now{};
        bool isAtEnd = false;
        friend bool operator==(const Moment&, const Moment&) = default;
    };

    struct ShownList
    {
        Moment moment{};
        Entries entries{};
        EventHeadline lastStep{};
        std::size_t selected = 0;
        std::map<std::size_t, std::optional<PreviewSummary>> previews{};
    };

    struct Job
    {
        session::BranchPoint point{};
        Moment moment{};
        session::Stepping stepping{};
        render::Vocabulary vocabulary{};
        Entries entries{}; ///< nullptr until the job has computed the list
        std::vector<std::size_t> previews{}; ///< the entries that need a preview, the next one last
    };

    [[nodiscard]] Moment momentAtCursor() const;
    [[nodiscard]] session::Stepping stepping() const;
    [[nodiscard]] Job makeJob() const;
    void applyMode();
    void followRun();
    void chooseIfWaiting();
    bool work(Job& job);
    void addPreview(std::size_t index, std::optional<PreviewSummary> summary,
                    const trace::TracePtr& trace, const render::Vocabulary& vocabulary);

    RunView& m_run;
    bool m_isActive = false;
    bool m_showsSyncs = false;
    int m_waitingChoices = 0; ///< how often chooseSelected() has found no current list
    TraceScoped<ShownList> m_list{m_run};
    TraceScoped<std::optional<Moment>> m_requested{m_run};
    std::unique_ptr<Worker<Job>> m_worker; ///< last, because its thread calls this object
};

} // namespace lightcone::common::run
