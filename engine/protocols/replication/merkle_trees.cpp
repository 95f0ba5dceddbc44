#include "engine/protocols/replication/merkle_trees.h"

#include "engine/core/hash.h"
#include "engine/describe/described.h"

#include <bit>
#include <utility>

namespace lightcone::protocols::replication {

std::uint64_t MerkleTrees::leafOf(std::string_view key) const
{
    // Choose the leaf by the upper 32 bits of the hash, so that it is independent of the key's
    // range.
    const auto bits = ringPositionOf(key) >> 32U;
    return (std::uint64_t{1} << m_depth) + (bits & ((std::uint64_t{1} << m_depth) - 1));
}

void MerkleTrees::invalidateKey(const std::string& key)
{
    if (m_vertices.empty()) {
        return;
    }
    const auto leaf = leafOf(key);
    auto index = 1 + m_ring.rangeOf(key);
    for (auto level = m_depth; level > 0; --level) {
        auto& vertex = m_vertices[index]; // creates the vertex if it is new
        vertex.hash.reset();
        auto& child = vertex.children.at((leaf >> (level - 1)) & 1U);
        if (child == 0) {
            child = static_cast<std::uint32_t>(m_vertices.size());
        }
        index = child;
    }
    auto& vertex = m_vertices[index];
    vertex.hash.reset();
    if (!vertex.keys.contains(key)) {
        vertex.keys[key] = {};
    }
}

std::uint32_t MerkleTrees::vertexAt(const Versions& versions, std::uint32_t range,
                                    std::uint64_t place)
{
    if (m_vertices.empty()) {
        for (std::uint32_t index = 0; index <= m_ring.ranges(); ++index) {
            m_vertices[index].hash = 0;
        }
        for (const auto& [key, siblings] : versions) {
            invalidateKey(key);
        }
    }
    if (range >= m_ring.ranges() || !isValidPosition(place)) {
        return 0;
    }
    auto index = 1 + range;
    for (auto level = std::bit_width(place) - 1; level > 0; --level) {
        index = m_vertices.at(index).children.at((place >> (level - 1)) & 1U);
    }
    return index;
}

std::uint64_t MerkleTrees::hashOf(const Versions& versions, std::uint32_t index)
{
    const auto& vertex = m_vertices.at(index);
    if (vertex.hash) {
        return *vertex.hash;
    }
    if (vertex.keys.empty()) {
        const auto [left, right] = vertex.children;
        const std::pair below(hashOf(versions, left), hashOf(versions, right));
        return m_vertices[index].hash.emplace(describe::hashOf(below));
    }
    Hasher hasher;
    for (const auto& [key, none] : vertex.keys) {
        hasher.add(describe::toBytes(std::pair(key, versions.at(key))));
    }
    return m_vertices[index].hash.emplace(hasher.value());
}

std::uint64_t MerkleTrees::hashAt(const Versions& versions, std::uint32_t range,
                                  std::uint64_t place)
{
    return hashOf(versions, vertexAt(versions, range, place));
}

Versions MerkleTrees::keysOf(const Versions& versions, std::uint32_t range, std::uint64_t leaf)
{
    const auto index = vertexAt(versions, range, leaf);
    Versions keys;
    for (const auto& [key, none] : m_vertices.at(index).keys) {
        keys[key] = versions.at(key);
    }
    return keys;
}

} // namespace lightcone::protocols::replication
