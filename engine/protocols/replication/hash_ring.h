#pragma once

#include "engine/core/ids.h"

#include <cstdint>
#include <string_view>
#include <vector>

namespace lightcone::protocols::replication {

/// Maps keys to nodes. The ring is divided into equal ranges, one for each node. A range is stored
/// on the N nodes that follow it (Dynamo §4.2 and §6.2, strategy 3).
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

    /// Returns all nodes in the order in which a coordinator tries them: first the range's N
    /// replicas, then the fallback nodes.
    [[nodiscard]] std::vector<NodeId> preferenceList(std::uint32_t range) const;

    /// Returns the N nodes that store the range.
    [[nodiscard]] std::vector<NodeId> replicasOf(std::uint32_t range) const;
    [[nodiscard]] bool isReplica(NodeId node, std::uint32_t range) const;

private:
    std::uint32_t m_nodes = 1;
    std::uint32_t m_replicas = 1;
};

/// Returns the hash that positions a key on the ring. It is the same on all platforms.
std::uint64_t ringPositionOf(std::string_view key);

} // namespace lightcone::protocols::replication
