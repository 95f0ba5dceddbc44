#pragma once

#include "engine/analysis/checkers/linearizability/fingerprint.h"

#include <array>
#include <cstddef>
#include <cstdint>
#include <vector>

namespace lightcone::analysis::checkers {

/// The configurations that a search has seen, within a memory limit.
class VisitedSet
{
public:
    explicit VisitedSet(std::size_t maxBytes)
        : m_maxBytes(maxBytes)
    {
    }

    enum class AddResult : std::uint8_t {
        New,
        Known,
        Full, ///< the configuration is new, and there is no memory for it
    };

    AddResult add(Fingerprint);

    [[nodiscard]] std::size_t bytes() const { return m_bytes; }

private:
    /// A part of the set. Parts grow one at a time, so that growing needs little extra memory.
    struct Shard
    {
        std::vector<Fingerprint> slots{}; ///< the size is a power of two; zero is an empty slot
        std::size_t used = 0;
    };

    [[nodiscard]] static std::size_t slotOf(const Shard&, const Fingerprint&);
    bool grow(Shard&);

    std::size_t m_maxBytes;
    std::size_t m_bytes = 0;
    std::array<Shard, 16> m_shards;
};

} // namespace lightcone::analysis::checkers
