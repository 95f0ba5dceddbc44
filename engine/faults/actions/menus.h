#pragma once

#include "engine/faults/actions/verbs.h"
#include "engine/language/phrases.h"
#include "engine/trace/state.h"

#include <string>
#include <vector>

namespace lightcone::faults::actions {

/// Returns the verb that fits the node's state: Restart or Start instead of Crash for a node that
/// is down, and Resume instead of Pause for a paused node. Otherwise returns the given verb.
Verb applicableVerb(trace::Life, Verb);

/// The node, link or message that a menu acts on.
struct MenuTarget
{
    std::string arguments; ///< as in a line: "n1", "n1 n2", "#812"
    trace::Life life = trace::Life::Up;
    std::string displayName{}; ///< the node's name in labels
};

struct MenuAction
{
    std::string line;
    std::string label;
};

enum class Frontend : std::uint8_t { Window, Page };

/// Returns the entries of a menu section for the target. The list may include actions that are
/// impossible right now, which only the session can tell. `phrases` may be nullptr.
std::vector<MenuAction> menuActions(MenuSection, const MenuTarget&, Frontend,
                                    const language::Phrases* phrases);

} // namespace lightcone::faults::actions
