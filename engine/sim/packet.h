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

/// The index of a node or client in the world's lists: members first, then clients.
using Slot = std::uint32_t;

/// A message under way.
struct Packet
{
    EventId id{}; ///< the number of its Send or Duplicate event; none: the slot is free
    Slot from = 0;
    Slot to = 0;
    trace::Channel channel = trace::Channel::Message;
    node::Answer answer = node::Answer::Done; ///< for a reply
    std::optional<trace::DropReason> lost{}; ///< why it will not arrive
    std::uint32_t heldBy = 0; ///< the rule that holds it
    NodeId clientIdAtNodes{}; ///< for a request or reply: the client's id at the nodes
    RequestId request{}; ///< with the client's own id
    node::PayloadPtr payload{};
    Instant sent{};
    Instant due{};
    std::uint64_t order = 0; ///< the order number of its agenda entry; 0: it has none
    Duration timeLeft{}; ///< see node::Deadline

    // Only where a bandwidth applies.
    trace::Resource bottleneck = trace::Resource::None; ///< the last to be done with it
    Instant firstByte{}; ///< when its wait for the bottleneck ends
    Instant lastByte{}; ///< when it has left its sender
    Instant uplinkDone{};

    [[nodiscard]] RequestId requestAtNodes() const { return {clientIdAtNodes, request.sequence}; }
};

} // namespace lightcone::sim
