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

/// Numbers the clients of real nodes in the order of their first event, so that users see them as
/// c1, c2, and so on. Thread-safe.
class ClientNumbering
{
public:
    void add(NodeId);

    /// Returns the client's number, from 1, or 0 if the client has no event yet.
    [[nodiscard]] std::uint32_t numberOf(NodeId) const;

    /// Returns the client with the given number, or NodeId {} if there are fewer clients.
    [[nodiscard]] NodeId at(std::uint32_t place) const;

    [[nodiscard]] std::uint32_t count() const;

private:
    mutable std::mutex m_mutex;
    std::map<NodeId, std::uint32_t> m_numbers;
    std::vector<NodeId> m_clients;
};

} // namespace lightcone::trace
