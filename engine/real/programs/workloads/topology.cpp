#include "engine/real/programs/run.h"

#include <cmath>

namespace lightcone::real::programs {

namespace {

std::uint32_t branchesOf(std::string_view topology)
{
    return topology == "tree" || topology == "tree2" ? 2
        : topology == "tree3"                        ? 3
        : topology == "tree4"                        ? 4
                                                     : 0;
}

} // namespace

std::vector<std::vector<std::uint32_t>> neighboursOf(std::string_view topology, std::uint32_t nodes)
{
    std::vector<std::vector<std::uint32_t>> neighbours(nodes);
    const auto join = [&](std::uint32_t one, std::uint32_t other) {
        if (one < nodes && other < nodes) {
            neighbours[one].push_back(other);
            neighbours[other].push_back(one);
        }
    };
    const auto branches = branchesOf(topology);
    const auto side = static_cast<std::uint32_t>(std::ceil(std::sqrt(nodes)));
    for (std::uint32_t i = 0; i < nodes; ++i) {
        if (topology == "grid") {
            // Maelstrom's order: below, above, right, left.
            const auto column = i % side;
            for (const auto other :
                 {i + side, i >= side ? i - side : nodes, column + 1 < side ? i + 1 : nodes,
                  column > 0 ? i - 1 : nodes}) {
                if (other < nodes) {
                    neighbours[i].push_back(other);
                }
            }
        } else if (topology == "line") {
            join(i, i + 1);
        } else if (topology == "total") {
            for (auto other = i + 1; other < nodes; ++other) {
                join(i, other);
            }
        } else if (branches != 0) {
            if (i > 0) {
                join((i - 1) / branches, i);
            }
        } else {
            return {};
        }
    }
    return neighbours;
}

} // namespace lightcone::real::programs
