#pragma once

#include "engine/faults/actions/menus.h"
#include "engine/render/drawing/vocabulary.h"
#include "engine/trace/trace.h"

namespace lightcone::lessons {

struct MenuGroup
{
    enum class Kind : std::uint8_t {
        Bar,
        Life,
        Protocol,
        Network,
        Links,
        Clock,
        Disk,
        Requests,
        Cpu
    };
    Kind kind = Kind::Bar; ///< the bar has the acts of Life with short labels
    std::vector<faults::actions::MenuAction> acts{};
    std::string title{}; ///< of a submenu
};

/// What the window and playable pages offer for a member, in the words of its picture. Whether a
/// line is possible now, only the session knows.
std::vector<MenuGroup> nodeMenuOf(const trace::RunInfo&, const trace::ClusterState&, NodeId,
                                  const render::Vocabulary&);

/// In either direction.
bool isCut(const trace::ClusterState&, NodeId, NodeId);

} // namespace lightcone::lessons
