#pragma once

#include "engine/protocols/replication/hash_ring.h"
#include "engine/protocols/replication/versions.h"

#include <array>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <variant>

namespace lightcone::protocols::replication {

/// A tree of hashes over the keys of each range. Two replicas find their differences by comparing
/// the roots, and then only the children that differ (Merkle 1987; Dynamo §4.7). A `place` is a
/// position in a tree, numbered as in a binary heap: the root is 1.
///
/// The trees are derived from the versions, so they are not part of a node's state. They are built
/// on first use. After that, only the hashes above a changed key are recomputed.
class MerkleTrees
{
public:
    MerkleTrees(const HashRing& ring, std::uint32_t depth)
        : m_ring(ring)
        , m_depth(depth)
    {
    }

    /// Marks the hashes above the key as outdated. Call it whenever a key is added or changed.
    void invalidateKey(const std::string& key);

    /// Returns the hash of the subtree at `place`, or 0 if the subtree has no keys.
    [[nodiscard]] std::uint64_t hashAt(const Versions&, std::uint32_t range, std::uint64_t place);
    [[nodiscard]] Versions keysOf(const Versions&, std::uint32_t range, std::uint64_t leaf);

    [[nodiscard]] bool isValidPosition(std::uint64_t place) const
    {
        return place > 0 && place >> m_depth < 2;
    }
    [[nodiscard]] bool isLeaf(std::uint64_t place) const { return place >> m_depth != 0; }
    [[nodiscard]] std::uint64_t leafOf(std::string_view key) const;

private:
    /// A tree node. Apart from the roots, a vertex exists only if its subtree has keys.
    struct Vertex
    {
        std::optional<std::uint64_t> hash{}; ///< nullopt if a key in the subtree has changed
        std::array<std::uint32_t, 2> children{}; ///< indices into m_vertices; 0: no child
        kv::SharedMap<std::string, std::monostate> keys{}; ///< only in a leaf
    };

    [[nodiscard]] std::uint32_t vertexAt(const Versions&, std::uint32_t range, std::uint64_t place);
    [[nodiscard]] std::uint64_t hashOf(const Versions&, std::uint32_t index);

    HashRing m_ring;
    std::uint32_t m_depth;
    /// The vertices by index: an empty placeholder at 0, then the roots, then all others. The map
    /// is empty before first use.
    kv::SharedMap<std::uint32_t, Vertex> m_vertices;
};

} // namespace lightcone::protocols::replication
