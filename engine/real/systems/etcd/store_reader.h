#pragma once

#include "engine/real/systems/etcd/state.h"

#include <boost/json/value.hpp>

namespace lightcone::real::systems::etcd {

/// Reads the oldest keys of a member's own copy, whoever has written them. Its questions are
/// serializable, so they need no leader and cause no message.
class StoreReader
{
public:
    /// The body for /v3/kv/txn.
    [[nodiscard]] std::string requestBody() const;

    /// Anything but an answer to it makes the store unknown.
    void handleResponse(const boost::json::value& answer);

    [[nodiscard]] const std::optional<Store>& store() const { return m_store; }

    /// It grows by one with each request that changes a key; 0 if it is unknown.
    [[nodiscard]] std::uint64_t revision() const { return m_revision; }

private:
    std::optional<Store> m_store;
    std::vector<std::string> m_keys; ///< whole
    std::uint64_t m_revision = 0;
};

} // namespace lightcone::real::systems::etcd
