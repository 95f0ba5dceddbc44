#pragma once

#include "engine/render/drawing/drawing.h"
#include "engine/render/drawing/vocabulary.h"
#include "engine/session/stepping/choices.h"
#include "engine/session/stepping/stops.h"

#include <optional>
#include <string>
#include <vector>

namespace lightcone::session {

/// Choices that belong together, such as the messages of one round.
struct ChoiceGroup
{
    enum class Kind : std::uint8_t {
        Nodes, ///< boots and disk syncs
        Messages,
        Heartbeats,
        Timers,
        RoutineTimers,
        Blocked, ///< messages that wait for a node, a link or the user
        Requests,
        Restarts,
        Crashes,
    };

    Kind kind = Kind::Messages;
    std::string title{}; ///< "RequestVote, term 2"; may be empty
    render::ColorRole color = render::ColorRole::Muted;
    /// The acts that deliver or drop the group's messages, in the order in which they were sent.
    std::vector<std::string> deliverLines{};
    std::vector<std::string> dropLines{};

    [[nodiscard]] bool hasTimers() const
    {
        return kind == Kind::Timers || kind == Kind::RoutineTimers;
    }
    /// Returns true if the group's choices are short, and stand side by side as chips.
    [[nodiscard]] bool hasChips() const { return hasTimers() || kind >= Kind::Restarts; }
};

/// One choice, or a *bundle* that stands for all heartbeats in flight.
struct ChoiceEntry
{
    Choice choice{}; ///< for a bundle: its first message
    std::vector<std::string> lines{}; ///< the acts that choosing the entry executes
    std::string label{}; ///< "RequestVote, term 2"
    std::string route{}; ///< "n3 → n2"
    std::string sentence{}; ///< "Deliver “yes” from n3 to n2"
    std::string remark{}; ///< why the event would not simply happen: "held"
    /// What tells the entry from the others of its group: "n1 → n3" and "yes".
    std::string head{};
    std::string detail{};
    render::ColorRole color = render::ColorRole::Calm;
    std::size_t group = 0;
    std::size_t number = 0; ///< the digit that takes the choice; 0 if there is none
    bool isBundle = false;
    std::optional<std::size_t> bundle{}; ///< the index of the bundle that contains this entry

    [[nodiscard]] bool isPossible() const { return choice.blocker != Choice::Blocker::Paused; }
    [[nodiscard]] bool isSingleMessage() const { return choice.message && !isBundle; }
};

/// All that can happen after one moment of a run, ordered and labelled. The entries of a group are
/// consecutive.
struct ChoiceList
{
    std::vector<ChoiceGroup> groups{};
    std::vector<ChoiceEntry> entries{};
    /// The entry that is selected at first. Always taking this entry gives a run without faults.
    std::size_t proposed = 0;
    /// Before the end of the branch: the entry that was chosen at this moment, if any.
    std::optional<std::size_t> recorded{};
    /// The acts that deliver all messages that can arrive, in the order in which they were sent.
    std::vector<std::string> deliverLines{};
    /// Set in a puzzle. Each message and timer then counts as a choice, so nothing is routine, and
    /// the list has no acts for several messages.
    std::shared_ptr<const AllowedChoices> allowed{};
};

/// Returns the list for a moment: syncs, messages by round with the oldest first, heartbeats,
/// timers, routine timers, messages that cannot arrive, requests, restarts and crashes.
ChoiceList listChoices(const BranchPoint&, const StopRules&, const render::Vocabulary&);

} // namespace lightcone::session
