#pragma once

#include "engine/faults/actions/act.h"

#include <array>
#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace lightcone::faults::actions {

class WordReader;

/// The groups of entries in the menus of the window and of a playable page.
enum class MenuSection : std::uint8_t { NodeBar, Life, Node, Clock, Disk, Link, Message, Cpu };

struct MenuEntry
{
    MenuSection menu;
    std::string_view label;
    std::string_view arguments{}; ///< appended to the line after the node, link or message
    std::string_view pageLabel{}; ///< the label on a playable page; empty if pages omit the entry
};

/// The sentences that narrate an action, depending on its target: `one` node, a link in `both`
/// directions, or a link `oneWay`.
struct NarrationTemplates
{
    std::string_view one{}; ///< for a node or a message
    std::string_view both{};
    std::string_view oneWay{};
};

/// What the actions of a verb do to a run.
enum class VerbRole : std::uint8_t {
    StartsFault, ///< the fault lasts until an action ends it, such as `crash`
    EndsFault, ///< such as `restart`
    MomentaryFault, ///< nothing is left to end, such as `drop` or `close`
    Traffic, ///< a request or a load
    Control, ///< steers the run without harming the cluster, such as `pick` or `reseed`
};

/// A row of the verb table. If several verbs share a word, only the first has `read`, `step` and
/// `entries`.
struct VerbCard
{
    Verb verb;
    std::string_view word;
    VerbRole role;
    Verb inverse = Verb::Other; ///< the verb that undoes this verb; Verb::Other if there is none
    Act (*read)(WordReader&, Verb) = nullptr;
    /// For scenarios that a search writes. If empty, narration.cpp has the sentence.
    NarrationTemplates narrated{};
    std::string_view step{}; ///< the text in a task's solution; if empty, the line itself is shown
    std::vector<MenuEntry> entries{};

    /// For a fault that leaves no event of its own: the titles of its episode if the line names no
    /// member, one member, or several. An empty title falls back to the first.
    std::array<std::string_view, 3> titles{};

    /// Why real nodes, users' programs or real systems refuse this verb; see whyUnsupported().
    const char* notOnRealNodes = nullptr;
    const char* notInPrograms = nullptr;
    const char* notInSystems = nullptr;
};

std::span<const VerbCard> verbCards();

/// Returns the verb's card. The verb must not be Verb::Other.
const VerbCard& cardOf(Verb);

/// Returns the verb's role. Verb::Other, such as a line of Jepsen's nemesis, is VerbRole::Control.
VerbRole roleOf(Verb);

/// What performs actions outside the simulator.
enum class Driver : std::uint8_t { RealNodes, Programs, Systems };

/// Returns why the driver refuses all actions of this action's verb, or nullptr. A verb without a
/// reason of its own has that of the first verb with its word, and `end` has that of its fault. A
/// driver may still refuse an action for its arguments.
const char* whyUnsupported(const Act&, Driver);

/// Returns the first card with this word, or nullptr if there is none.
const VerbCard* findVerb(std::string_view word);

/// Returns the words of all verbs, without duplicates.
std::vector<std::string> verbWords();

/// A line, split into its first word and the text after the following space.
struct VerbAndArguments
{
    std::string_view word;
    std::string_view arguments;
};
VerbAndArguments splitVerb(std::string_view line);

/// Joins a verb's word and its arguments: "crash n1".
std::string lineOf(Verb, std::string_view arguments);

} // namespace lightcone::faults::actions
