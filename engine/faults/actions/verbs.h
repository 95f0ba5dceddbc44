#pragma once

#include "engine/faults/actions/act.h"

#include <array>
#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace lightcone::faults::actions {

class WordReader;

/// The groups of entries in the menus of window and page.
enum class MenuSection : std::uint8_t { NodeBar, Life, Node, Clock, Disk, Link, Message, Cpu };

struct MenuEntry
{
    MenuSection menu;
    std::string_view label;
    std::string_view arguments{}; ///< what follows the node, link or message
    std::string_view pageLabel{}; ///< its label on a playable page; empty: it is not offered there
};

/// A sentence for each number of ends that an act names.
struct NarrationTemplates
{
    std::string_view one{}; ///< a node or a message
    std::string_view both{};
    std::string_view oneWay{};
};

/// Of the verbs that share a word, the first has the reader, the step and the entries.
struct VerbCard
{
    Verb verb;
    std::string_view word;
    Act (*read)(WordReader&, Verb) = nullptr;
    NarrationTemplates
        narrated{}; ///< in a scenario that a search has written; empty: its form has the words
    std::string_view step{}; ///< in the solution of a task; empty: the line itself
    std::vector<MenuEntry> entries{};

    /// For a fault that leaves no event of its own: the title of its episode, if its line names no
    /// member, one, or more. The first stands in for an empty one.
    std::array<std::string_view, 3> titles{};

    /// Why real nodes or programs never do it. Only for a verb with a sim::plainVerb.
    const char* notOnRealNodes = nullptr;
    const char* notInPrograms = nullptr;
};

std::span<const VerbCard> verbCards();

/// Not for Verb::Other.
const VerbCard& cardOf(Verb);

/// The first verb with that word, or nullptr.
const VerbCard* findVerb(std::string_view word);

/// Each word once.
std::vector<std::string> verbWords();

/// The first word of any line, and what follows its blank.
struct VerbAndArguments
{
    std::string_view word;
    std::string_view arguments;
};
VerbAndArguments splitVerb(std::string_view line);

/// "crash n1"
std::string lineOf(Verb, std::string_view arguments);

} // namespace lightcone::faults::actions
