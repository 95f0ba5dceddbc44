#pragma once

#include "engine/session/stepping/choice_list.h"
#include "engine/session/stepping/step_summary.h"

#include <map>
#include <memory>

namespace lightcone::session {

/// What a user can do with the selected choice.
enum class StepCommand : std::uint8_t {
    Take,
    Drop,
    Duplicate,
    Delay, ///< by 100 ms
    Hold,
    DeliverGroup,
    DropGroup,
    DeliverAll,
};

/// Returns the command of a key. `key` is an upper-case letter, or '\n' for Enter.
std::optional<StepCommand> stepCommandOfKey(char key, bool hasShift);

/// Returns the label of StepCommand::Take for a choice: "Deliver" or "Fire".
std::string verbOfChoice(const Choice&, const render::Vocabulary&);

/// All that manual stepping shows for one moment, except the previews.
struct SteppingMoment
{
    ChoiceList list{};
    StepHeadline lastStep{};
    std::size_t choicesMade = 0;
};

/// Replays the simulation, so a window calls this on another thread.
SteppingMoment steppingMomentAt(const BranchPoint&, const StopRules&, const render::Vocabulary&);

/// The state of manual stepping at one moment: the list, the selected entry and the known previews.
/// The host computes the moment and the previews, and executes the lines of a command.
class StepperState
{
public:
    /// Begins with the proposed entry selected.
    explicit StepperState(
        std::shared_ptr<const SteppingMoment> = std::make_shared<SteppingMoment>());

    [[nodiscard]] const std::shared_ptr<const SteppingMoment>& moment() const { return m_moment; }
    [[nodiscard]] const ChoiceList& list() const { return m_moment->list; }

    [[nodiscard]] std::size_t selected() const { return m_selected; }
    /// Returns nullptr if the list is empty.
    [[nodiscard]] const ChoiceEntry* selectedEntry() const;
    /// Returns false if the entry was selected already, or does not exist.
    bool select(std::size_t index);

    /// Returns the entries that have a row. The members of a bundle have none unless the bundle is
    /// unfolded, or one of them is selected.
    [[nodiscard]] std::vector<std::size_t> listedEntries(bool unfoldsBundle) const;
    /// Returns the listed entry that is `distance` entries after the selected one, if any.
    [[nodiscard]] std::optional<std::size_t> neighbour(int distance, bool unfoldsBundle) const;
    [[nodiscard]] std::optional<std::size_t> entryOfMessage(EventId message) const;
    [[nodiscard]] std::optional<std::size_t> entryWithNumber(std::size_t number) const;

    /// Returns the acts of a command; none if the command does not apply to the selected entry, or
    /// if a puzzle does not allow it.
    [[nodiscard]] std::vector<std::string> linesOf(StepCommand) const;

    /// Returns the entries that should get a preview next, the most urgent one last.
    [[nodiscard]] std::vector<std::size_t> missingPreviews() const;
    /// Pass nullopt if the entry has no preview, as in a run that is not a simulation.
    void setPreview(std::size_t index, std::optional<PreviewSummary>);
    /// Returns nullptr if the entry has no preview, or none yet.
    [[nodiscard]] const PreviewSummary* previewOf(std::size_t index) const;
    [[nodiscard]] bool awaitsPreview() const;

private:
    [[nodiscard]] std::vector<std::string> unrestrictedLinesOf(StepCommand) const;

    std::shared_ptr<const SteppingMoment> m_moment;
    std::size_t m_selected;
    std::map<std::size_t, std::optional<PreviewSummary>> m_previews;
};

} // namespace lightcone::session
