#pragma once

#include "engine/trace/queues.h"

#include <optional>

/// A simulated node marks the Drop of a request that its admission control has shed. In stored
/// traces up to release 0.8, the mark can be all that distinguishes that Drop from the overflow of
/// a queue.
namespace lightcone::trace {

/// `resource` has the queue that was too long. Resource::None stands for the node's backlog of
/// unanswered requests, which says nothing about the node's CPU or uplink.
void markShed(node::MarkSink&, Resource resource, Instant now);

/// Returns the resource of the Drop's mark, or nullopt if it has none.
std::optional<Resource> shedResourceOf(const Trace&, EventId drop);

} // namespace lightcone::trace
