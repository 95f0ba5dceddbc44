#pragma once

#include "engine/core/ids.h"

#include <cstdint>
#include <map>
#include <mutex>
#include <vector>

namespace lightcone::trace {

/// Simulated clients are numbered from 1. Clients of real nodes choose random numbers above this
/// limit.
constexpr std::uint32_t maxPlannedClients = 4096;

constexpr bool hasRandomId(NodeId client)
{
    return client.value > firstClient + maxPlannedClients;
}

/// The clients of real nodes in the order of their first event; users see them as c1, c2, … Thread-
/// safe.
class ClientNumbering
{
public:
    void add(NodeId);

    /// Its number from 1; 0 if it has no event yet.
    [[nodiscard]] std::uint32_t numberOf(NodeId) const;

    /// none if there are not so many.
    [[nodiscard]] NodeId at(std::uint32_t place) const;

    [[nodiscard]] std::uint32_t count() const;

private:
    mutable std::mutex m_mutex;
    std::map<NodeId, std::uint32_t> m_numbers;
    std::vector<NodeId> m_clients;
};

} // namespace lightcone::trace
