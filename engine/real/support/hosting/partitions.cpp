#include "engine/real/support/hosting/partitions.h"

#include <algorithm>
#include <map>
#include <set>

namespace lightcone::real::support::hosting {
namespace {

/// The nodes from which each node receives messages.
using Reachability = std::map<NodeId, std::set<NodeId>>;

std::vector<NodeId> inRandomOrder(std::vector<NodeId> nodes, Dice& dice)
{
    for (auto i = nodes.size(); i > 1; --i) {
        std::swap(nodes[i - 1], nodes[dice.below(i)]);
    }
    return nodes;
}

/// Arranges the nodes in a random ring, in which each node receives from the majority around it. If
/// the majority is an even number, some links work in only one direction.
Reachability ringOfMajorities(const std::vector<NodeId>& nodes, Dice& dice)
{
    const auto ring = inRandomOrder(nodes, dice);
    const auto majority = nodes.size() / 2 + 1;
    Reachability hears;
    for (std::size_t i = 0; i < ring.size(); ++i) {
        for (std::size_t k = 0; k < majority; ++k) {
            hears[ring[(i + majority / 2) % ring.size()]].insert(ring[(i + k) % ring.size()]);
        }
    }
    return hears;
}

/// Repeatedly links the nodes with the fewest links, until each node receives from a majority.
Reachability webOfMajorities(const std::vector<NodeId>& nodes, Dice& dice)
{
    Reachability hears;
    for (const auto node : nodes) {
        hears[node] = {node};
    }
    while (true) {
        auto order = inRandomOrder(nodes, dice);
        std::ranges::stable_sort(order, {}, [&](NodeId node) { return hears[node].size(); });
        auto& first = hears[order.front()];
        if (first.size() > nodes.size() / 2) {
            return hears;
        }
        const auto other =
            *std::ranges::find_if(order, [&](NodeId node) { return !first.contains(node); });
        first.insert(other);
        hears[other].insert(order.front());
    }
}

std::vector<sim::Action> cutsFor(const Reachability& hears)
{
    std::vector<sim::Action> cuts;
    for (const auto& [to, heard] : hears) {
        for (const auto& [from, back] : hears) {
            const bool both = !back.contains(to);
            if (!heard.contains(from) && (!both || from < to)) {
                cuts.emplace_back(faults::network::Cut{
                    from, to, both ? trace::Direction::Both : trace::Direction::OneWay});
            }
        }
    }
    return cuts;
}

} // namespace

std::vector<std::vector<NodeId>> splitAtRandom(std::vector<NodeId> nodes, std::size_t first,
                                               Dice& dice)
{
    nodes = inRandomOrder(std::move(nodes), dice);
    const auto middle = nodes.begin() + static_cast<std::ptrdiff_t>(first);
    std::sort(nodes.begin(), middle);
    std::sort(middle, nodes.end());
    return {{nodes.begin(), middle}, {middle, nodes.end()}};
}

std::vector<sim::Action> drawPartition(const std::vector<NodeId>& nodes, Dice& dice)
{
    const auto count = nodes.size();
    if (count < 2) {
        return {};
    }
    std::vector<std::size_t> sizes{1, count / 2};
    if (count > 3) {
        sizes.push_back((count - 1) / 3);
    }
    const auto shape = dice.below(sizes.size() + (count > 2 ? 1 : 0));
    if (shape < sizes.size()) {
        return {faults::network::Partition{splitAtRandom(nodes, sizes[shape], dice)}};
    }
    return cutsFor(count <= 5 ? ringOfMajorities(nodes, dice) : webOfMajorities(nodes, dice));
}

} // namespace lightcone::real::support::hosting
