#pragma once

#include "engine/core/ids.h"
#include "engine/core/time.h"

#include <boost/container/flat_map.hpp>
#include <boost/describe/class.hpp>

#include <cstdint>
#include <optional>

namespace lightcone::kv {

struct ConcurrencyLimit
{
    std::uint64_t max = 0; ///< 0 while the peer has only timed out
    bool hasTimedOut = false; ///< true from a timeout until the next late response
    std::optional<Duration> quickest{}; ///< the shortest round trip under the limit
};
BOOST_DESCRIBE_STRUCT(ConcurrencyLimit, (), (max, hasTimedOut, quickest))

/// Limits the operations in flight to peers that are slow but alive, so that their queues fit into
/// a timeout. Only a response that arrives after its timeout starts a limit: lost messages and
/// crashed peers do not.
///
/// A limit starts at 1, and follows the queueing delay as in TCP Vegas. For example, with a timeout
/// of 100 ms and a shortest round trip of 20 ms, a response within 40 ms raises the limit by one, a
/// response after 60 ms lowers it by one, and a late response halves it. The limit ends when it is
/// far above the demand.
struct ConcurrencyLimits
{
    boost::container::flat_map<NodeId, ConcurrencyLimit> of{};

    /// `inFlight` is the number of operations that involve the peer. One operation is no queue.
    void recordTimeout(NodeId peer, std::uint64_t inFlight);

    /// Records a response that nobody waits for any more.
    void recordLate(NodeId peer);

    void recordResponse(NodeId peer, Duration took, Duration timeout, std::uint64_t inFlight);

    /// Returns the peer's limit, or nullopt if it has none.
    [[nodiscard]] std::optional<std::uint64_t> limitOf(NodeId peer) const;
};
BOOST_DESCRIBE_STRUCT(ConcurrencyLimits, (), (of))

} // namespace lightcone::kv
