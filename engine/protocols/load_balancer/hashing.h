#pragma once

#include "engine/core/ids.h"

#include <cstdint>
#include <string_view>
#include <utility>
#include <vector>

/// Hashes a key for the algorithms that choose by key, which keep a key on the same backend as long
/// as possible.
namespace lightcone::protocols::load_balancer {

std::uint64_t hashOfKey(std::string_view key);

/// A hash ring with many points for each backend (Karger et al. 1997).
class Ring
{
public:
    Ring() = default;
    Ring(const std::vector<NodeId>& backends, std::uint32_t virtualNodes);

    /// Returns the first backend clockwise from the hash for which accepts(backend) is true, or an
    /// empty NodeId if there is none.
    template <class Accepts>
    [[nodiscard]] NodeId find(std::uint64_t hash, Accepts accepts) const
    {
        const auto first = firstAt(hash);
        for (std::size_t i = 0; i < m_points.size(); ++i) {
            const auto backend = m_points[(first + i) % m_points.size()].second;
            if (accepts(backend)) {
                return backend;
            }
        }
        return {};
    }

private:
    [[nodiscard]] std::size_t firstAt(std::uint64_t hash) const;

    std::vector<std::pair<std::uint64_t, NodeId>> m_points; ///< sorted
};

/// The lookup table of Maglev (Eisenbud et al., NSDI 2016, §3.4). Each backend has its own
/// permutation of the table's entries, and the backends fill the table in turns. So their shares
/// differ by at most one entry, and few entries change when a backend comes or goes.
class MaglevTable
{
public:
    MaglevTable() = default;

    /// `size` must be a prime number, and at least the number of backends.
    MaglevTable(const std::vector<NodeId>& backends, std::uint32_t size);

    [[nodiscard]] const std::vector<NodeId>& entries() const { return m_entries; }

    /// Returns the first backend at or after the hash's entry for which accepts(backend) is true,
    /// or an empty NodeId if there is none.
    template <class Accepts>
    [[nodiscard]] NodeId find(std::uint64_t hash, Accepts accepts) const
    {
        for (std::size_t i = 0; i < m_entries.size(); ++i) {
            const auto backend = m_entries[(hash % m_entries.size() + i) % m_entries.size()];
            if (accepts(backend)) {
                return backend;
            }
        }
        return {};
    }

private:
    std::vector<NodeId> m_entries;
};

} // namespace lightcone::protocols::load_balancer
