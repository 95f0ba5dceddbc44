#pragma once

#include "engine/core/ids.h"
#include "engine/trace/event.h"

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <unordered_map>
#include <vector>

namespace lightcone::trace {

/// Whether the event belongs to its node's own order. What the network does to messages, narration
/// and judgements do not: they only follow from their cause.
bool isLocal(const Event&);

/// How many events of each process an event knows. Indexed by slot (see Processes); missing slots
/// count as zero. Mattern 1989, Fidge 1988.
using VectorClock = std::vector<std::uint32_t>;
using ClockPtr = std::shared_ptr<const VectorClock>;

/// Numbers the nodes from 0 in the order of their first event.
class ProcessSlots
{
public:
    static constexpr std::uint32_t none = 0xFFFFFFFF;

    /// none if the node has no event yet.
    [[nodiscard]] std::uint32_t find(NodeId) const;
    std::uint32_t add(NodeId);
    [[nodiscard]] const std::vector<NodeId>& nodes() const { return m_nodes; }

private:
    std::vector<std::uint32_t> m_members; ///< by small node numbers
    std::vector<std::uint32_t> m_clients; ///< by small client numbers
    std::map<NodeId, std::uint32_t> m_others;
    std::vector<NodeId> m_nodes;
};

/// Walks through a trace and maintains the vector clock of each process.
class VectorClockTracker
{
public:
    using EventLookup = std::function<const Event&(EventId)>;

    /// Finds the clock of an event or message that the walk no longer holds.
    using ClockLookup = std::function<ClockPtr(EventId)>;

    VectorClockTracker(ProcessSlots& processes, EventLookup, ClockLookup);

    /// Starts after some event, with the clocks of that moment.
    void restore(const std::vector<ClockPtr>& clocks);

    /// Processes the next event. Its clock is valid until the next call; nullptr for an event that
    /// is not local: it has its cause's clock.
    const VectorClock* advance(EventId, const Event&);

    /// The clock of an event that belongs to no node: its cause's clock. Call this before take()
    /// for that event. nullptr: none.
    [[nodiscard]] ClockPtr inheritedClock(EventId cause) const { return clockOfCause(cause, {}); }

    /// The current clocks by slot. Clocks that have not changed since the last call are shared.
    const std::vector<ClockPtr>& snapshot();

    /// Messages that were sent since the last call and are under way.
    std::vector<std::pair<EventId, ClockPtr>> newFlights();

private:
    [[nodiscard]] ClockPtr clockOfCause(EventId cause, NodeId here) const;
    void merge(VectorClock& into, EventId cause, NodeId here) const;

    ProcessSlots* m_processes;
    EventLookup m_lookup;
    ClockLookup m_clockLookup;
    std::vector<VectorClock> m_clocks;
    std::vector<bool> m_changed;
    std::vector<ClockPtr> m_snapshot;
    std::unordered_map<std::uint64_t, ClockPtr> m_flights; ///< by Send or Duplicate
    std::vector<EventId> m_sent;
};

} // namespace lightcone::trace
