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
    /// The late responses in a row while `max` is 0, and then the slow ones since `max` changed.
    std::uint32_t responses = 0;
};
BOOST_DESCRIBE_STRUCT(ConcurrencyLimit, (), (max, hasTimedOut, quickest, responses))

/// Limits the operations in flight to peers that are slow but alive, so that their queues fit into
/// a timeout. Only a response that arrives after its timeout starts a limit: lost messages and
/// crashed peers do not.
///
/// A limit starts at 1, and follows the queueing delay. For example, with a timeout of 100 ms and a
/// shortest round trip of 20 ms, each response within 40 ms raises the limit by one. Of the slower
/// responses, every 16th does, because their delay may be jitter. A late response halves the limit.
/// The limit ends when it is far above the demand.
struct ConcurrencyLimits
{
    boost::container::flat_map<NodeId, ConcurrencyLimit> of{};

    /// `inFlight` is the number of operations that involve the peer. One operation is no queue.
    void recordTimeout(NodeId peer, std::uint64_t inFlight);

    /// Records a response that nobody waits for any more. A limit starts when `inRow` late
    /// responses have come without a timely one.
    void recordLate(NodeId peer, std::uint32_t inRow = 1);

    void recordResponse(NodeId peer, Duration took, Duration timeout, std::uint64_t inFlight);

    /// Returns the peer's limit, or nullopt if it has none.
    [[nodiscard]] std::optional<std::uint64_t> limitOf(NodeId peer) const;
};
BOOST_DESCRIBE_STRUCT(ConcurrencyLimits, (), (of))

} // namespace lightcone::kv
