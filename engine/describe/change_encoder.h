#pragma once

#include "engine/describe/layout.h"
#include "engine/describe/piece.h"

#include <memory>
#include <vector>

namespace lightcone::describe {

/// Encodes a value again and again, as encode() does. It skips the unchanged runs of containers
/// that HasSharedRuns, so a long log costs what was appended to it.
class ChangeEncoder final : private PartReader
{
public:
    /// The value's bytes in terms of those of the previous call. Valid until the next call.
    Pieces next(Object object);

private:
    struct Encoded
    {
        std::size_t size = 0; ///< in bytes
        std::shared_ptr<const void> kept{};
    };

    /// A container as it was last seen.
    struct Seen
    {
        std::size_t offset = 0; ///< of its first element's bytes
        std::vector<SharedRun> runs{};
        std::vector<Encoded> encoded{}; ///< one for each run
    };

    void read(const Layout& layout, const void* part) override;
    void follow(Object container, Seen& seen);
    void replace(Object container, Seen& seen, std::size_t at, std::size_t gone, std::size_t come);
    void keep(std::size_t from, std::size_t size);

    std::vector<Seen> m_seen; ///< in the order of their bytes
    std::size_t m_visited = 0;
    std::vector<SharedRun> m_runs; ///< of the current container
    Bytes m_fresh;
    std::size_t m_kept = 0; ///< how many bytes were not encoded again
    std::vector<Piece> m_pieces;
    std::vector<std::size_t> m_freshEnds; ///< for each piece, in m_fresh
};

} // namespace lightcone::describe
