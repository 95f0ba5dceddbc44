#pragma once

#include "engine/describe/layout.h"
#include "engine/describe/piece.h"

#include <memory>
#include <vector>

namespace lightcone::describe {

/// Encodes successive versions of a value, with the same bytes as encode(). In containers that
/// satisfy HasSharedRuns, unchanged runs are not encoded again, so a long log costs only as much as
/// its new entries.
class ChangeEncoder final : private PartReader
{
public:
    /// Returns the object's bytes as a delta against the bytes of the previous call. The result is
    /// valid until the next call.
    Pieces next(Object object);

private:
    struct Encoded
    {
        std::size_t size = 0; ///< in bytes
        std::shared_ptr<const void> kept{};
    };

    /// The state of a container at the previous call of next().
    struct Seen
    {
        std::size_t offset = 0; ///< where the bytes of the first element begin
        std::vector<SharedRun> runs{};
        std::vector<Encoded> encoded{}; ///< one for each run
    };

    void read(const Layout& layout, const void* part) override;
    void follow(Object container, Seen& seen);
    void replace(Object container, Seen& seen, std::size_t at, std::size_t gone, std::size_t come);
    void keep(std::size_t from, std::size_t size);

    std::vector<Seen> m_seen; ///< in the order of their bytes
    std::size_t m_visited = 0;
    std::vector<SharedRun> m_runs; ///< the runs of the current container
    Bytes m_fresh;
    std::size_t m_kept = 0; ///< how many bytes were not encoded again
    std::vector<Piece> m_pieces;
    std::vector<std::size_t> m_freshEnds; ///< where each piece's fresh bytes end in m_fresh
};

} // namespace lightcone::describe
