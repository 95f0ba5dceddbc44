#pragma once

#include "engine/protocols/partitioning/partitioning.h"

namespace lightcone::protocols::partitioning {

inline double inSeconds(Duration duration)
{
    return static_cast<double>(duration.count()) / 1e9;
}

/// Computes where shards should go, for the map service, and avoids nodes that have stopped
/// reporting. The planner only reads the node's state.
class Planner
{
public:
    /// A node is overloaded if it gets this many times the mean load.
    static constexpr double maxSkew = 1.5;

    /// A shard with its owner and its weight for balancing.
    struct WeightedShard
    {
        ShardId shard;
        NodeId owner;
        double weight;
        double variance; ///< of the weight
    };
    enum class BalanceMode : std::uint8_t {
        Displaced, ///< moves only the shards that must leave their node
        ToOne,
        All,
        Lasting, ///< like All, but by average load, and only if the gain exceeds the noise
    };

    explicit Planner(const Partitioning& node)
        : m_node(node)
    {
    }

    [[nodiscard]] bool isSilent(NodeId) const;
    [[nodiscard]] bool isStalled(const Change&) const;
    [[nodiscard]] bool isPostponed(ShardId) const;
    [[nodiscard]] NodeId fallbackOwnerOf(const Place&) const;
    [[nodiscard]] std::vector<Wish> movesForResize(const Stores& after, NodeId changed) const;
    [[nodiscard]] double minShareToMove(const Stores& after, NodeId changed) const;
    [[nodiscard]] AverageLoad averageOf(ShardId) const;
    [[nodiscard]] bool isHot(ShardId, std::uint64_t rate) const;
    [[nodiscard]] bool isSkewLasting() const;
    [[nodiscard]] std::vector<Wish> movesForLastingSkew() const;
    [[nodiscard]] std::vector<Wish> balancingMoves(const Stores& stores, BalanceMode,
                                                   NodeId joins = {}) const;
    [[nodiscard]] double keySpaceShareOf(const Place&) const;
    [[nodiscard]] NodeId destinationOf(const Place&) const;

private:
    [[nodiscard]] Stores eligibleStores(const Stores&) const;
    [[nodiscard]] double gainOf(const std::vector<Wish>&) const;
    static WeightedShard* bestToMove(std::vector<WeightedShard>&, NodeId from, NodeId to,
                                     double gap);
    [[nodiscard]] std::vector<WeightedShard> weightedShards(BalanceMode) const;
    [[nodiscard]] NodeId emptiestStore(const Stores& stores) const;

    [[nodiscard]] const Parameters& parameters() const { return m_node.parameters(); }

    const Partitioning& m_node;
    const Placement& m_placement = m_node.placement();
    const Directory& m_directory = m_node.m_directory;
    const std::map<ShardId, KnownLoad>& m_known = m_node.m_known;
    const PerNode<Duration>& m_silences = m_node.m_silences;
    const std::map<ShardId, AverageLoad>& m_averages = m_node.m_averages;
};

} // namespace lightcone::protocols::partitioning
