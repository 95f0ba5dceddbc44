#pragma once

#include "engine/faults/actions/menus.h"
#include "engine/render/drawing/vocabulary.h"
#include "engine/trace/trace.h"

namespace lightcone::lessons {

struct MenuGroup
{
    enum class Kind : std::uint8_t { Bar, Life, Protocol, Network, Links, Condition, Requests };
    Kind kind = Kind::Bar; ///< Bar has the actions of Life, with short labels
    std::vector<faults::actions::MenuAction> acts{};
    std::string title{}; ///< of a submenu
    trace::Kind condition{}; ///< for Kind::Condition: the kind of event that sets it
};

/// Returns the menu that the window and playable pages offer for a member, with the names that the
/// picture shows. Only the session knows whether an action is possible right now.
std::vector<MenuGroup> nodeMenuOf(const trace::RunInfo&, const trace::ClusterState&, NodeId,
                                  const render::Vocabulary&);

/// Returns true if the link between the nodes is cut in either direction.
bool isCut(const trace::ClusterState&, NodeId, NodeId);

} // namespace lightcone::lessons
