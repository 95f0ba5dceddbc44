#pragma once

#include "engine/core/ids.h"

#include <algorithm>
#include <string>
#include <vector>

namespace lightcone::render {

/// What boards need to show one request, instead of the newest or the most urgent.
struct FocusedRequest
{
    RequestId id{};
    std::vector<EventId> events{}; ///< that were made for it, in order; the first is its Request
    std::vector<std::uint64_t> work{}; ///< its transactions or sagas, the newest last
    std::vector<NodeId> nodes{}; ///< that were asked for it
    std::string key{};

    [[nodiscard]] bool hasEvent(EventId event) const
    {
        return std::ranges::binary_search(events, event);
    }
    [[nodiscard]] bool involvesNode(NodeId node) const
    {
        return std::ranges::count(nodes, node) > 0;
    }
};

} // namespace lightcone::render
