#include "engine/render/topology/topology_regions.h"

#include "engine/render/topology/topology_card.h"

#include <algorithm>

namespace lightcone::render {

bool hasClientsInRegions(const trace::RunInfo& about, const TopologyOptions& options)
{
    std::size_t count = 0;
    for (const auto& region : about.regions) {
        const auto own = static_cast<std::size_t>(std::ranges::count_if(region.nodes, isClient));
        if (own > 0 && own == region.nodes.size()) {
            return false; // a region without members has no frame
        }
        count += own;
    }
    return !options.vocabulary.staging && count > 0 && count == about.clients.size();
}

void layOutClientsInRegions(TopologyLayout& layout, const trace::RunInfo& about,
                            std::span<const NodeId> clients)
{
    constexpr double tagWidth = 66;
    for (const auto& region : about.regions) {
        std::optional<Point> corner;
        for (const auto node : region.nodes) {
            if (const auto card = layout.nodes.find(node); card != layout.nodes.end()) {
                const Point own{card->second.x, card->second.y};
                corner = Point{std::min(own.x, corner.value_or(own).x),
                               std::min(own.y, corner.value_or(own).y)};
            }
        }
        NodeId first;
        for (const auto client : corner ? clients : std::span<const NodeId>()) {
            if (std::ranges::contains(region.nodes, client)) {
                first = first ? first : client;
                layout.clients[client] = {corner->x, corner->y - regionHeading + 3, tagWidth, 15};
                layout.clientTags[client] = first;
            }
        }
    }
    layout.sharedClientCount = layout.clients.size();
}

} // namespace lightcone::render
