#pragma once

#include "engine/core/ids.h"

#include <algorithm>
#include <string>
#include <vector>

namespace lightcone::render {

/// A request that boards should show instead of the newest or the most urgent request.
struct FocusedRequest
{
    RequestId id{};
    std::vector<EventId> events{}; ///< the request's events, in order; the first is the Request
    std::vector<std::uint64_t> work{}; ///< the request's transactions or sagas, the newest last
    std::vector<NodeId> nodes{}; ///< the nodes that were asked on behalf of the request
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
