#pragma once

#include "engine/core/ids.h"
#include "engine/render/timeline/timeline_index.h"

#include <cstdint>
#include <map>

namespace lightcone::render {

/// The causal past and future of an event. On each node the past contains all events up to some
/// event, and the future all events from some event on. So two numbers for each node are enough
/// (Mattern 1989: consistent cuts).
class CausalCone
{
public:
    CausalCone() = default;

    /// Computes the cone of an event. Reads the trace only until the cone has reached every node.
    /// The cone of a client's request or reply contains only what was done for that request.
    static CausalCone of(const TimelineIndex&, EventId);

    /// Computes only the causal past of an event, and reads no later event.
    static CausalCone pastOf(const TimelineIndex&, EventId);

    /// Returns the whole causal past, even for a request's cone, without the future.
    [[nodiscard]] CausalCone past() const;

    [[nodiscard]] bool inPast(NodeId, EventId) const;
    [[nodiscard]] bool inFuture(NodeId, EventId) const;

    /// Returns true if the event is in the cone. An event without a node, such as the loss of a
    /// message, is in the cone if its cause is.
    [[nodiscard]] bool contains(const trace::Trace&, EventId) const;

    /// Returns true if an event of that node is in the cone. The apex belongs to both past and
    /// future.
    [[nodiscard]] bool contains(NodeId node, EventId id) const
    {
        return inPast(node, id) || inFuture(node, id);
    }

    /// These return the node's last event in the past and its first event in the future; none if
    /// there is no such event.
    [[nodiscard]] EventId endOfPast(NodeId) const;
    [[nodiscard]] EventId beginOfFuture(NodeId) const;

    [[nodiscard]] EventId apex() const { return m_apex; }

private:
    EventId m_apex{};
    RequestId m_request{};
    std::map<NodeId, std::uint64_t> m_pastTo;
    std::map<NodeId, std::uint64_t> m_futureFrom;
};

} // namespace lightcone::render
