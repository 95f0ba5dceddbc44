#include "engine/render/diagram/arrow_cutter.h"

#include <algorithm>
#include <array>
#include <map>
#include <set>

namespace lightcone::render {

std::vector<CutArrow> ArrowCutter::cut(std::span<const std::size_t> arrows,
                                       std::span<const CutArrow> passing)
{
    constexpr double letterHeight = 13;
    const auto directionOf = [](const DiagramArrow& arrow) {
        return arrow.fromLane > arrow.toLane || arrow.toLane == 0 ? -1.0 : 1.0;
    };
    const auto channelOf = [&](const DiagramArrow& arrow) {
        return m_lanes.y(arrow.toLane) - directionOf(arrow) * m_lanes.spacing / 2;
    };
    std::map<double, std::size_t> counts;
    for (const auto index : arrows) {
        ++counts[channelOf(m_diagram.arrows[index])];
    }
    std::set<double> heights;
    std::set<double> letters;
    for (const auto& each : passing) {
        heights.insert(each.y);
        if (each.letter != 0) {
            letters.insert(each.y);
        }
    }
    const double reach =
        std::clamp((m_lanes.spacing - m_lanes.boxHeight) / 2 - 3, 0.0, letterHeight);
    // The tracks for one, two and more arrows in a channel. An earlier arrow runs nearer to its
    // receiver's lane, so that the later ones need not cross it.
    constexpr std::array<std::array<double, 5>, 3> tracks{
        {{0, -1, 1, -0.5, 0.5}, {0.5, -0.5, -1, 1, 0}, {1, 0, -1, 0.5, -0.5}}};
    std::vector<CutArrow> cuts;
    for (const auto index : arrows) {
        const auto& arrow = m_diagram.arrows[index];
        const double middle = channelOf(arrow);
        CutArrow chosen{index, middle};
        for (const double track : tracks[std::min(counts[middle], tracks.size()) - 1]) {
            const double y = middle + directionOf(arrow) * track * reach;
            const auto near = letters.upper_bound(y - letterHeight + 0.5);
            if (near == letters.end() || *near > y + letterHeight - 0.5) {
                chosen = {index, y, static_cast<char>('a' + m_letterCount++ % 26)};
                letters.insert(y);
                break;
            }
            chosen.y = heights.contains(chosen.y) ? y : chosen.y;
        }
        heights.insert(chosen.y);
        cuts.push_back(chosen);
    }
    return cuts;
}

} // namespace lightcone::render
