#include "engine/render/topology/split.h"

#include <algorithm>
#include <set>
#include <span>

namespace lightcone::render {

namespace {

bool isLeftOf(Point from, Point to, Point point)
{
    return (to.x - from.x) * (point.y - from.y) - (to.y - from.y) * (point.x - from.x) < 0;
}

using DirectedLinks = std::set<std::pair<NodeId, NodeId>>;

std::string lineOfGroups(const trace::RunInfo& about, std::span<const std::vector<NodeId>> groups)
{
    std::string line = "partition";
    for (const auto& group : groups) {
        std::string names;
        for (const auto node : group) {
            names += (names.empty() ? "" : " ") + about.nameOf(node);
        }
        line += " {" + names + "}";
    }
    return line;
}

/// Splits a side into the groups that earlier cuts have already separated completely.
void addGroupsOfSide(std::vector<std::vector<NodeId>>& groups, std::vector<NodeId> side,
                     const DirectedLinks& cuts)
{
    while (!side.empty()) {
        auto& group = groups.emplace_back(1, side.front());
        side.erase(side.begin());
        for (std::size_t i = 0; i < group.size(); ++i) {
            const auto reached = std::stable_partition(side.begin(), side.end(), [&](NodeId node) {
                return cuts.contains({group[i], node}) && cuts.contains({node, group[i]});
            });
            group.insert(group.end(), reached, side.end());
            side.erase(reached, side.end());
        }
        std::ranges::sort(group);
    }
}

} // namespace

std::optional<PartitionSides> splitAlong(const TopologyLayout& layout, Point from, Point to)
{
    PartitionSides sides;
    bool passesBetween = false;
    for (const auto& [node, card] : layout.nodes) {
        const auto centre = card.centre();
        const bool isLeft = isLeftOf(from, to, centre);
        auto& side = sides.at(isLeft ? 0 : 1);
        side.push_back(node);
        for (const auto& [member, first] : layout.folded) {
            if (first == node && member != node) {
                side.push_back(member);
            }
        }
        for (const auto& each : layout.nodes) {
            const auto other = each.second.centre();
            passesBetween = passesBetween
                || (isLeftOf(from, to, other) != isLeft
                    && isLeftOf(centre, other, from) != isLeftOf(centre, other, to));
        }
    }
    return passesBetween ? std::optional(sides) : std::nullopt;
}

std::string partitionLine(const trace::RunInfo& about, const PartitionSides& sides)
{
    return lineOfGroups(about, sides);
}

std::vector<std::string> wallLines(const trace::RunInfo& about, const trace::ClusterState& state,
                                   const PartitionSides& sides)
{
    DirectedLinks cuts;
    for (const auto& link : state.links) {
        if (link.cut && !isClient(link.from) && !isClient(link.to)) {
            cuts.emplace(link.from, link.to);
        }
    }
    const auto& smaller = sides[0].size() <= sides[1].size() ? sides[0] : sides[1];
    if (!cuts.empty() && smaller.size() == 1) {
        return {"isolate " + about.nameOf(smaller.front())};
    }
    std::vector<std::vector<NodeId>> groups;
    for (const auto& side : sides) {
        addGroupsOfSide(groups, side, cuts);
    }
    std::map<NodeId, std::size_t> groupOf; // 0 is the group of the members that no side names
    for (std::size_t i = 0; i < groups.size(); ++i) {
        for (const auto node : groups[i]) {
            groupOf[node] = i + 1;
        }
    }
    std::vector lines{lineOfGroups(about, groups)};
    for (const auto& [from, to] : cuts) {
        const bool isBothWays = cuts.contains({to, from});
        if (groupOf[from] == groupOf[to] && (!isBothWays || from < to)) {
            lines.push_back("cut " + about.nameOf(from) + (isBothWays ? " " : " -> ")
                            + about.nameOf(to));
        }
    }
    return lines;
}

} // namespace lightcone::render
