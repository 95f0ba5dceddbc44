#pragma once

#include "engine/real/systems/etcd/state.h"

#include <boost/json/value.hpp>

namespace lightcone::real::systems::etcd {

/// Reads the oldest keys of a member's own replica, whichever client wrote them. The reads are
/// serializable, so they need no leader and cause no message between members.
class StoreReader
{
public:
    /// Returns the request body for /v3/kv/txn.
    [[nodiscard]] std::string requestBody() const;

    /// Updates the store from the response to requestBody(). Any other value makes the store
    /// unknown.
    void handleResponse(const boost::json::value& answer);

    [[nodiscard]] const std::optional<Store>& store() const { return m_store; }

    /// Returns etcd's revision, which increases by one with each request that changes a key.
    /// Returns 0 if the revision is unknown.
    [[nodiscard]] std::uint64_t revision() const { return m_revision; }

private:
    std::optional<Store> m_store;
    std::vector<std::string> m_keys; ///< not truncated
    std::uint64_t m_revision = 0;
};

} // namespace lightcone::real::systems::etcd
