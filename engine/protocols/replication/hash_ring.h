#pragma once

#include "engine/core/ids.h"

#include <cstdint>
#include <string_view>
#include <vector>

namespace lightcone::protocols::replication {

/// Maps keys to nodes: a ring with as many equal ranges as there are nodes. The N nodes that follow
/// a range keep it (Dynamo §4.2 and §6.2, strategy 3).
class HashRing
{
public:
    HashRing() = default;
    HashRing(std::uint32_t nodes, std::uint32_t replicas)
        : m_nodes(nodes)
        , m_replicas(replicas)
    {
    }

    [[nodiscard]] std::uint32_t ranges() const { return m_nodes; }
    [[nodiscard]] std::uint32_t rangeOf(std::string_view key) const;

    /// All nodes in the order in which they are asked: first the key's N nodes, then their stand-
    /// ins.
    [[nodiscard]] std::vector<NodeId> preferenceList(std::uint32_t range) const;

    /// The N nodes that keep the range.
    [[nodiscard]] std::vector<NodeId> replicasOf(std::uint32_t range) const;
    [[nodiscard]] bool isReplica(NodeId node, std::uint32_t range) const;

private:
    std::uint32_t m_nodes = 1;
    std::uint32_t m_replicas = 1;
};

/// The hash that gives a key its position on the ring; the same on all platforms.
std::uint64_t ringPositionOf(std::string_view key);

} // namespace lightcone::protocols::replication
