#pragma once

#include "engine/core/ids.h"
#include "engine/core/time.h"

#include <string>
#include <string_view>
#include <vector>

namespace lightcone::trace {

/// A geographic location of nodes and clients.
struct Region
{
    std::string name;
    std::vector<NodeId> nodes{}; ///< members, then clients
    /// The one-way latency to each region, added to a link's own latency.
    std::vector<Duration> latencies{};
};

/// Returns nullptr if no region has that name.
inline const Region* findRegion(const std::vector<Region>& regions, std::string_view name)
{
    for (const auto& region : regions) {
        if (region.name == name) {
            return &region;
        }
    }
    return nullptr;
}

} // namespace lightcone::trace
