#include "engine/render/topology/split.h"

namespace lightcone::render {

namespace {

bool isLeftOf(Point from, Point to, Point point)
{
    return (to.x - from.x) * (point.y - from.y) - (to.y - from.y) * (point.x - from.x) < 0;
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
    std::string line = "partition";
    for (const auto& side : sides) {
        std::string names;
        for (const auto node : side) {
            names += (names.empty() ? "" : " ") + about.nameOf(node);
        }
        line += " {" + names + "}";
    }
    return line;
}

} // namespace lightcone::render
