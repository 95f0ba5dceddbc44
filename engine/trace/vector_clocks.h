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

/// Returns true if the event is part of its node's local order. Network events such as drops,
/// narration and the results of checks are not local: only their cause orders them.
bool isLocal(const Event&);

/// For each process, the number of its events in an event's causal past. Indexed by slot (see
/// ProcessSlots); missing slots count as zero. Mattern 1989, Fidge 1988.
using VectorClock = std::vector<std::uint32_t>;
using ClockPtr = std::shared_ptr<const VectorClock>;

/// Numbers the nodes from 0 in the order of their first event.
class ProcessSlots
{
public:
    static constexpr std::uint32_t none = 0xFFFFFFFF;

    /// Returns the node's slot, or `none` if the node has no event yet.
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

    /// Finds the clock of an event or message that the tracker no longer holds.
    using ClockLookup = std::function<ClockPtr(EventId)>;

    VectorClockTracker(ProcessSlots& processes, EventLookup, ClockLookup);

    /// Resumes after some event, given the clocks at that event.
    void restore(const std::vector<ClockPtr>& clocks);

    /// Processes the next event and returns its clock, which is valid until the next call. Returns
    /// nullptr for an event that is not local; such an event has the clock of its cause.
    const VectorClock* advance(EventId, const Event&);

    /// Returns the clock of an event that belongs to no node, which is the clock of its cause, or
    /// nullptr if there is none. Call this before advance() for that event.
    [[nodiscard]] ClockPtr inheritedClock(EventId cause) const { return clockOfCause(cause, {}); }

    /// Returns the current clocks by slot. Clocks that have not changed since the previous call are
    /// shared.
    const std::vector<ClockPtr>& snapshot();

    /// Returns the messages that were sent since the previous call and are still in flight, with
    /// their clocks.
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
