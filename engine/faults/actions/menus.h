#pragma once

#include "engine/faults/actions/verbs.h"
#include "engine/language/phrases.h"
#include "engine/trace/state.h"

#include <string>
#include <vector>

namespace lightcone::faults::actions {

/// The verb that stands in for Crash or Pause while the node's life rules that out; otherwise the
/// verb itself.
Verb applicableVerb(trace::Life, Verb);

/// What a menu is about.
struct MenuTarget
{
    std::string arguments; ///< as in a line: "n1", "n1 n2", "#812"
    trace::Life life = trace::Life::Up;
    std::string displayName{}; ///< the name of a node in a label
};

struct MenuAction
{
    std::string line;
    std::string label;
};

enum class Frontend : std::uint8_t { Window, Page };

/// Whether a line is possible now, only the session knows. `phrases` may be nullptr.
std::vector<MenuAction> menuActions(MenuSection, const MenuTarget&, Frontend,
                                    const language::Phrases* phrases);

} // namespace lightcone::faults::actions
