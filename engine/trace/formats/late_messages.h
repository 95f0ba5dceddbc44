#pragma once

#include "engine/trace/trace.h"

#include <map>

namespace lightcone::trace::formats {

/// Finds the messages that a sequence diagram must mark, because its arrows are level: an arrow
/// cannot show that a message left before other events, and arrived after them.
///
/// A message is *late* if, while it travelled, its sender crashed, its receiver restarted, a later
/// message overtook it at its receiver, or a later message was delivered and its successor too.
/// Messages of one broadcast, and equal replies from different nodes, do not overtake each other.
class LateMessageFinder
{
public:
    explicit LateMessageFinder(const Trace& trace)
        : m_trace(&trace)
    {
    }

    /// Returns true if the event is the Deliver or Drop of a late message. Pass the events in
    /// order.
    bool read(EventId);

private:
    const Trace* m_trace;
    std::map<NodeId, EventId> m_crashes; ///< each node's newest crash
    std::map<NodeId, EventId> m_restarts; ///< each node's newest restart
    std::map<NodeId, EventId> m_received; ///< the newest message that each node has received
    EventId m_answered{}; ///< the newest message whose successor has been delivered
};

} // namespace lightcone::trace::formats
