#pragma once

#include "engine/core/ids.h"

#include <utility>
#include <vector>

namespace lightcone::render {

/// The elements that a text is about. They are highlighted while the text is shown, and the rest of
/// the picture is dimmed.
struct Highlight
{
    std::vector<NodeId> nodes{};
    std::vector<std::pair<NodeId, NodeId>> links{}; ///< in either direction
    std::vector<EventId> messages{}; ///< Send events; also highlights the log entries they carry

    [[nodiscard]] bool empty() const { return nodes.empty() && links.empty() && messages.empty(); }
    friend bool operator==(const Highlight&, const Highlight&) = default;
};

} // namespace lightcone::render
