#include "engine/protocols/replication/hash_ring.h"

#include "engine/core/hash.h"

namespace lightcone::protocols::replication {

std::uint64_t ringPositionOf(std::string_view key)
{
    Hasher hasher;
    hasher.add(key);
    return hasher.value();
}

std::uint32_t HashRing::rangeOf(std::string_view key) const
{
    return static_cast<std::uint32_t>(ringPositionOf(key) % m_nodes);
}

std::vector<NodeId> HashRing::preferenceList(std::uint32_t range) const
{
    std::vector<NodeId> nodes;
    for (std::uint32_t i = 0; i < m_nodes; ++i) {
        nodes.emplace_back((range + i) % m_nodes + 1);
    }
    return nodes;
}

std::vector<NodeId> HashRing::replicasOf(std::uint32_t range) const
{
    auto nodes = preferenceList(range);
    nodes.resize(m_replicas);
    return nodes;
}

bool HashRing::isReplica(NodeId node, std::uint32_t range) const
{
    return (node.value - 1 + m_nodes - range) % m_nodes < m_replicas;
}

} // namespace lightcone::protocols::replication
