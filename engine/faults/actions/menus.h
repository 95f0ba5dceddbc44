#pragma once

#include "engine/faults/actions/verbs.h"
#include "engine/language/phrases.h"
#include "engine/trace/state.h"

#include <string>
#include <vector>

namespace lightcone::faults::actions {

/// The verb that stands in for Crash or Pause while the node's life rules that out; otherwise the
/// verb itself.
Verb verbIn(trace::Life, Verb);

/// What a menu is about.
struct MenuTarget
{
    std::string written; ///< as in a line: "n1", "n1 n2", "#812"
    trace::Life life = trace::Life::Up;
    std::string shown{}; ///< the name of a node in a label
};

struct OfferedAct
{
    std::string line;
    std::string label;
};

enum class Surface : std::uint8_t { Window, Page };

/// Whether a line is possible now, only the session knows. `phrases` may be nullptr.
std::vector<OfferedAct> offeredIn(Menu, const MenuTarget&, Surface,
                                  const language::Phrases* phrases);

} // namespace lightcone::faults::actions
