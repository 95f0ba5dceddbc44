#pragma once

#include "engine/core/ids.h"

#include <utility>
#include <vector>

namespace lightcone::render {

/// What a text is about. It lights up while people read the text, and the rest of the picture dims.
struct Highlight
{
    std::vector<NodeId> nodes{};
    std::vector<std::pair<NodeId, NodeId>> links{}; ///< in either direction
    std::vector<EventId> messages{}; ///< Sends: the message, and the log entry that it carries

    [[nodiscard]] bool empty() const { return nodes.empty() && links.empty() && messages.empty(); }
    friend bool operator==(const Highlight&, const Highlight&) = default;
};

} // namespace lightcone::render
