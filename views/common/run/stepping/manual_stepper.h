#pragma once

#include "engine/session/stepping/allowed_choices.h"
#include "engine/session/stepping/stepper_state.h"
#include "views/common/run/trace_scoped.h"
#include "views/common/run/worker.h"

#include <QObject>

#include <memory>
#include <optional>
#include <string>
#include <vector>

class QMouseEvent;

namespace lightcone::common::run {

/// Manual stepping, as all views share it. This class keeps a session::StepperState for the
/// cursor's moment, lets a worker compute the list and the previews, and passes choices to the
/// session.
class ManualStepper final : public QObject
{
    Q_OBJECT

public:
    /// How the user has pressed a choice in a list or a picture.
    enum class Click : std::uint8_t {
        Single,
        Repeated, ///< the second click of a double click
        Tap, ///< with a finger, which cannot hover
    };
    /// Classifies a press or a double-click event.
    static Click clickOf(const QMouseEvent& press);

    explicit ManualStepper(RunView& run);

    [[nodiscard]] bool isActive() const { return m_isActive; }
    /// Views call PlaybackController::setManual() instead, which also stops the playback.
    void setActive(bool active);

    /// Whether disk syncs are choices of their own, instead of completing with their step.
    [[nodiscard]] bool showsSyncs() const
    {
        return m_allowed ? m_allowed->stepping() == session::Stepping::ShowsSyncs : m_showsSyncs;
    }
    /// Does nothing in a puzzle.
    void setShowsSyncs(bool shows);

    [[nodiscard]] const session::SteppingOptions& options() const { return m_options; }
    void setOptions(const session::SteppingOptions& options);

    /// Whether previews and the steps after the cursor are hidden, also outside manual stepping.
    [[nodiscard]] bool hidesFuture() const { return m_options.hidesFuture; }
    /// Returns true if the run has events after the cursor, and the user has hidden them.
    [[nodiscard]] bool hidesLaterEvents() const { return hidesFuture() && !isAtEnd(); }
    void setHidesFuture(bool hides);

    /// Returns the choices of the puzzle that is being played; nullptr outside a puzzle.
    [[nodiscard]] const session::AllowedChoices* allowed() const { return m_allowed.get(); }
    /// While the choices are restricted, the run neither plays nor accepts other acts.
    void restrictTo(std::shared_ptr<const session::AllowedChoices> allowed);

    /// Whether entries() lists the choices after the cursor. While an act is executed or the list
    /// is computed, entries() is an earlier list, and choosing from it does nothing.
    [[nodiscard]] bool hasCurrentList() const;

    /// Whether the list for the cursor's moment is being computed. listChanged() follows.
    [[nodiscard]] bool isListing() const;

    /// Like hasCurrentList(), and the selected entry's preview is ready too.
    [[nodiscard]] bool isUpToDate() const;

    /// Whether the cursor is at the end of the branch. Anywhere else, a choice begins a new branch.
    [[nodiscard]] bool isAtEnd() const;

    [[nodiscard]] const session::StepperState& state() const { return m_shown->state; }
    [[nodiscard]] const std::vector<session::ChoiceEntry>& entries() const
    {
        return state().list().entries;
    }
    [[nodiscard]] session::StopRules stopRules() const;

    /// Does nothing for nullopt.
    void select(std::optional<std::size_t> index);

    /// Previews the entry under the mouse. Pass nullopt when the mouse is on no choice.
    void hover(std::optional<std::size_t> index);

    /// Takes an entry at a single click, or at its second tap.
    void click(std::size_t index, Click click);

    /// Selects an entry, and takes it.
    void choose(std::size_t index);

    /// Executes a command for the selected entry, as one step of the Undo history.
    void execute(session::StepCommand);

    /// Chooses the selected entry. If the list is not current, chooses the proposed entry of the
    /// next list, so that no press of a key is lost.
    void chooseSelected();

    /// Executes acts at the moment of the list.
    void act(const std::vector<std::string>& lines);

    /// Computes the texts again, after the language or a lesson's names have changed.
    void refreshTexts();

signals:
    /// isActive(), showsSyncs() or allowed() has changed.
    void modeChanged();
    /// The list, its options or its selected entry has changed.
    void listChanged();
    void hidesFutureChanged();
    /// A further preview is ready.
    void previewAdded();
    /// The user has repeated the choice that the branch makes next, which needs no new branch.
    void recordedChoiceTaken();

private:
    struct Moment
    {
        EventId event{};
        Instant now{};
        bool isAtEnd = false;
        friend bool operator==(const Moment&, const Moment&) = default;
    };

    struct ShownList
    {
        std::optional<Moment> moment{};
        session::StepperState state{};
    };

    struct Job
    {
        session::BranchPoint point{};
        Moment moment{};
        session::StopRules rules{};
        render::Vocabulary vocabulary{};
        std::shared_ptr<const session::SteppingMoment> listed{}; ///< nullptr until it is computed
        std::vector<std::size_t> previews{}; ///< the entries that need a preview, the next one last
    };

    [[nodiscard]] Moment momentAtCursor() const;
    [[nodiscard]] session::Stepping stepping() const;
    [[nodiscard]] Job makeJob() const;
    void applyMode();
    void followRun();
    void showSelection();
    void chooseIfWaiting();
    bool work(Job& job);

    RunView& m_run;
    bool m_isActive = false;
    bool m_showsSyncs = false;
    session::SteppingOptions m_options;
    std::shared_ptr<const session::AllowedChoices> m_allowed;
    int m_waitingChoices = 0; ///< how often chooseSelected() has found no current list
    TraceScoped<ShownList> m_shown{m_run};
    TraceScoped<std::optional<Moment>> m_requested{m_run};
    std::unique_ptr<Worker<Job>> m_worker; ///< last, because its thread calls this object
};

} // namespace lightcone::common::run
