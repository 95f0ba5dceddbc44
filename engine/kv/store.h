#pragma once

#include "engine/core/ids.h"
#include "engine/kv/entries.h"
#include "engine/kv/operation.h"

#include <boost/container/flat_map.hpp>
#include <boost/container/flat_set.hpp>
#include <boost/describe/class.hpp>

#include <cstdint>
#include <string_view>

namespace lightcone::kv {

/// What the store remembers about a client: its newest operation and the result.
struct Session
{
    std::uint32_t sequence = 0;
    std::uint64_t lastUse = 0; ///< increases with each operation of any client
    Result result;
    friend bool operator==(const Session&, const Session&) = default;
};
BOOST_DESCRIBE_STRUCT(Session, (), (sequence, lastUse, result))

/// A key-value store with client sessions, which ensure that each operation is executed once.
/// Deterministic: the same operations in the same order give the same store and results on every
/// replica.
class Store
{
public:
    static constexpr std::uint32_t defaultMostSessions = 1024;

    Store() = default;

    /// Once `mostSessions` sessions are open, a new client evicts the least recently used session.
    explicit Store(std::uint32_t mostSessions);

    /// Executes the operation unconditionally.
    Result apply(const Operation&);

    /// Executes a client's operation at most once (Raft dissertation §6.3); a retry gets the stored
    /// result. A client has at most one pending operation and numbers its operations in ascending
    /// order. So a session keeps only the newest result, and an older number gets Outcome::Stale.
    /// If the RequestId has no client, the operation is always executed.
    Result apply(RequestId, const Operation&);

    /// Like the overload above, but avoids copying the value into an Operation.
    Result apply(RequestId, const Put&);

    /// Returns the result of Get{key} without using a session, for reads that bypass the log.
    [[nodiscard]] Result get(std::string_view key) const;

    /// Returns true if the store has already executed this operation of the client.
    [[nodiscard]] bool hasExecuted(RequestId) const;

    /// Returns true if apply() would skip this operation: the store has executed this or a newer
    /// operation of the client, or has dropped the client's session.
    [[nodiscard]] bool isPast(RequestId) const;

    [[nodiscard]] std::size_t size() const { return m_entries.size(); }
    [[nodiscard]] std::size_t sessions() const { return m_sessions.size(); }
    [[nodiscard]] const Entries& entries() const { return m_entries; }

    friend bool operator==(const Store&, const Store&) = default;

private:
    template <class Execute>
    Result once(RequestId, Execute);
    Result put(const Put&);
    Result remove(const Delete&);
    Result compareAndSwap(const Cas&);
    void dropOldestSession();

    Entries m_entries;
    boost::container::flat_map<NodeId, Session> m_sessions;
    // Clients whose sessions were dropped, at four bytes each: their retries must not count as
    // operations of new clients.
    boost::container::flat_set<NodeId> m_expired;
    std::uint64_t m_uses = 0;
    std::uint32_t m_mostSessions = defaultMostSessions;

    BOOST_DESCRIBE_CLASS(Store, (), (), (),
                         (m_entries, m_sessions, m_expired, m_uses, m_mostSessions))
};

constexpr auto facets(describe::Tag<Store>)
{
    using describe::Facet;
    using describe::FieldFacet;
    return std::array{FieldFacet{"sessions", Facet::Detail}, FieldFacet{"expired", Facet::Detail},
                      FieldFacet{"uses", Facet::Detail}, FieldFacet{"mostSessions", Facet::Detail}};
}

} // namespace lightcone::kv
