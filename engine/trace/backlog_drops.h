#pragma once

#include "engine/trace/trace.h"

/// A simulated node also drops a request as an overflow if its backlog of unanswered requests is
/// too long. A mark distinguishes such a Drop, which says nothing about the node's CPU or uplink.
namespace lightcone::trace {

void markBacklogDrop(node::MarkSink&);
bool isBacklogDrop(const Trace&, EventId drop);

} // namespace lightcone::trace
