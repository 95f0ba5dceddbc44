#pragma once

#include "engine/core/bytes.h"

#include <utility>
#include <vector>

namespace lightcone::trace::formats {

/// A long byte string that is stored in chunks, so that a change in the middle moves only one
/// chunk.
class Rope
{
public:
    explicit Rope(BytesView);

    // The ranges must lie within the rope.
    void replace(std::size_t from, std::size_t size, BytesView with);
    void appendTo(Bytes& out, std::size_t from, std::size_t size) const;

private:
    /// Returns the index of the chunk that contains the given byte, and the offset within that
    /// chunk. The end position belongs to the last chunk.
    [[nodiscard]] std::pair<std::size_t, std::size_t> find(std::size_t place) const;
    void replaceIn(std::size_t chunk, std::size_t from, std::size_t size, BytesView with);
    void split(std::size_t chunk, std::size_t place, BytesView inserted);

    std::vector<Bytes> m_chunks; ///< at least one
    std::vector<std::size_t> m_sums; ///< a Fenwick tree of the chunks' sizes
};

} // namespace lightcone::trace::formats
