#include "engine/faults/network/links.h"

#include <map>
#include <optional>

namespace lightcone::faults::network {

namespace {

std::vector<NodeId> allOf(const Endpoints& ends)
{
    std::vector<NodeId> all(ends.members.begin(), ends.members.end());
    all.insert(all.end(), ends.clients.begin(), ends.clients.end());
    return all;
}

/// Returns the links between the node and each of the other nodes.
std::vector<LinkCut> linksTo(NodeId node, std::span<const NodeId> others, bool cut)
{
    std::vector<LinkCut> links;
    for (const auto other : others) {
        if (other != node) {
            links.push_back({node, other, cut});
        }
    }
    return links;
}

} // namespace

std::vector<LinkCut> linksOf(const Cut& cut, const Endpoints& /*ends*/)
{
    return {{cut.from, cut.to, true, cut.direction}};
}

std::vector<LinkCut> linksOf(const Heal& heal, const Endpoints& /*ends*/)
{
    return {{heal.from, heal.to, false, heal.direction}};
}

std::vector<LinkCut> linksOf(const Partition& partition, const Endpoints& ends)
{
    // A client that the partition does not name has no group (nullopt), and reaches all groups.
    std::map<NodeId, std::optional<std::size_t>> groups;
    for (const auto member : ends.members) {
        groups[member] = partition.groups.size();
    }
    for (std::size_t group = 0; group < partition.groups.size(); ++group) {
        for (const auto node : partition.groups[group]) {
            groups[node] = group;
        }
    }
    const auto all = allOf(ends);
    std::vector<LinkCut> links;
    for (std::size_t a = 0; a < all.size(); ++a) {
        for (std::size_t b = a + 1; b < all.size(); ++b) {
            const auto& one = groups[all[a]];
            const auto& other = groups[all[b]];
            if (one && other) {
                links.push_back({all[a], all[b], *one != *other});
            }
        }
    }
    return links;
}

std::vector<LinkCut> linksOf(const Isolate& isolate, const Endpoints& ends)
{
    return linksTo(isolate.node, ends.members, true);
}

std::vector<LinkCut> linksOf(const Rejoin& rejoin, const Endpoints& ends)
{
    return linksTo(rejoin.node, allOf(ends), false);
}

std::vector<LinkCut> linksOf(const HealAll&, const Endpoints& ends)
{
    const auto all = allOf(ends);
    std::vector<LinkCut> links;
    for (std::size_t a = 0; a < all.size(); ++a) {
        for (std::size_t b = a + 1; b < all.size(); ++b) {
            links.push_back({all[a], all[b], false});
        }
    }
    return links;
}

} // namespace lightcone::faults::network
