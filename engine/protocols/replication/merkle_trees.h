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
/// the roots, and then only the children that differ (Merkle 1987; Dynamo §4.7). Places are
/// numbered as in a heap; the root is 1.
///
/// The trees follow from the versions, so they are not part of a node's state. They are built on
/// first use. After that, only the hashes above a changed key are computed again.
class MerkleTrees
{
public:
    MerkleTrees(const HashRing& ring, std::uint32_t depth)
        : m_ring(ring)
        , m_depth(depth)
    {
    }

    /// Call it for each key that is added to the versions or changed in them.
    void invalidateKey(const std::string& key);

    /// 0 if no key is below that place.
    [[nodiscard]] std::uint64_t hashAt(const Versions&, std::uint32_t range, std::uint64_t place);
    [[nodiscard]] Versions keysOf(const Versions&, std::uint32_t range, std::uint64_t leaf);

    [[nodiscard]] bool isValidPosition(std::uint64_t place) const
    {
        return place > 0 && place >> m_depth < 2;
    }
    [[nodiscard]] bool isLeaf(std::uint64_t place) const { return place >> m_depth != 0; }
    [[nodiscard]] std::uint64_t leafOf(std::string_view key) const;

private:
    /// Exists only if there are keys below it, or if it is a root.
    struct Vertex
    {
        std::optional<std::uint64_t> hash{}; ///< none: a key below it has changed
        std::array<std::uint32_t, 2> children{}; ///< indexes of vertices; 0: none
        kv::SharedMap<std::string, std::monostate> keys{}; ///< of a leaf
    };

    [[nodiscard]] std::uint32_t vertexAt(const Versions&, std::uint32_t range, std::uint64_t place);
    [[nodiscard]] std::uint64_t hashOf(const Versions&, std::uint32_t index);

    HashRing m_ring;
    std::uint32_t m_depth;
    /// By index: an empty one, the roots, and the rest; none before first use.
    kv::SharedMap<std::uint32_t, Vertex> m_vertices;
};

} // namespace lightcone::protocols::replication
