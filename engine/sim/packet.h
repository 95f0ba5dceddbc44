#pragma once

#include "engine/core/ids.h"
#include "engine/core/time.h"
#include "engine/node/effects.h"
#include "engine/node/payload.h"
#include "engine/trace/event.h"
#include "engine/trace/queues.h"

#include <cstdint>
#include <optional>

namespace lightcone::sim {

/// The index of a member or client in the simulation's lists: members first, then clients.
using Slot = std::uint32_t;

/// A message, request or reply in flight.
struct Packet
{
    /// A value of `heldBy` that no rule has, so that removing a rule does not release the packet.
    static constexpr std::uint32_t heldManually = ~std::uint32_t{0};

    EventId id{}; ///< the packet's Send or Duplicate event; unset if this storage is unused
    Slot from = 0;
    Slot to = 0;
    trace::Channel channel = trace::Channel::Message;
    node::Answer answer = node::Answer::Done; ///< for a reply
    std::optional<trace::DropReason> lost{}; ///< if set, why the packet will not arrive
    std::uint32_t heldBy = 0; ///< the id of the rule that holds the packet; 0 if none does
    NodeId clientIdAtNodes{}; ///< for a request or reply: the id by which the nodes know the client
    RequestId request{}; ///< with the client's own id
    node::PayloadPtr payload{};
    Instant sent{};
    Instant due{};
    std::uint64_t order = 0; ///< the order number of the packet's queue entry; 0 if it has none
    Duration timeLeft{}; ///< see node::Deadline

    // These members are set only where a bandwidth limit applies.
    /// The resource that finishes sending the packet last.
    trace::Resource bottleneck = trace::Resource::None;
    Instant firstByte{}; ///< when the packet stops waiting for the bottleneck
    Instant lastByte{}; ///< when the last byte has left the sender
    Instant uplinkDone{};

    [[nodiscard]] RequestId requestAtNodes() const { return {clientIdAtNodes, request.sequence}; }
};

} // namespace lightcone::sim
