#pragma once

#include "engine/core/ids.h"
#include "engine/core/time.h"
#include "engine/trace/append_only_array.h"
#include "engine/trace/trace.h"

#include <array>
#include <atomic>
#include <cstdint>
#include <map>
#include <memory>
#include <shared_mutex>
#include <span>
#include <vector>

namespace lightcone::trace {

/// Stands for the newest published event.
constexpr EventId newestEvent(~std::uint64_t{0});

/// An index of a trace: the events of each node, the effects of each cause, and the end of each
/// message. One thread calls readEvents(); any thread may query indexed events at the same time.
/// Takes 12 bytes per event.
class EventIndex
{
public:
    explicit EventIndex(TracePtr);
    ~EventIndex();

    [[nodiscard]] const TracePtr& trace() const { return m_trace; }

    /// Indexes newly published events, at most up to `last`. One thread at a time.
    void readEvents(EventId last = newestEvent);

    /// Returns the number of indexed events. Queries cover the events 1 … size().
    [[nodiscard]] std::uint64_t size() const { return m_size.load(std::memory_order_acquire); }

    /// Returns all nodes that have events so far, ordered by id. NodeId {} stands for events
    /// without a node.
    [[nodiscard]] std::vector<NodeId> nodes() const;

    [[nodiscard]] std::uint64_t countOf(NodeId) const;

    /// Returns the node's event at the given position, from 0, or EventId {} if there is no such
    /// event.
    [[nodiscard]] EventId eventOf(NodeId, std::uint64_t position) const;

    /// Returns how many of the node's events precede the given event.
    [[nodiscard]] std::uint64_t positionOf(NodeId, EventId) const;

    /// Like positionOf(), for a sorted list of events. Much faster than separate calls.
    [[nodiscard]] std::vector<std::uint64_t> positionsOf(NodeId,
                                                         std::span<const EventId> sorted) const;

    /// nextOf() returns the node's first event after the given event, and previousOf() its last
    /// event before the given event. Both return EventId {} if there is no such event.
    [[nodiscard]] EventId nextOf(NodeId, EventId after) const;
    [[nodiscard]] EventId previousOf(NodeId, EventId before) const;

    /// Returns the events that have the given event as their cause, in order.
    [[nodiscard]] std::vector<EventId> effectsOf(EventId) const;

    /// Returns the Deliver or Drop event of a message (a Send or Duplicate), or EventId {} while
    /// the message is in flight.
    [[nodiscard]] EventId endOf(EventId message) const;

    /// Returns the original Send of a Deliver, Drop or Duplicate. Returns a Send itself, and
    /// EventId {} for other events.
    [[nodiscard]] EventId sendOf(EventId) const;

private:
    using Lane = AppendOnlyArray<std::uint32_t>; ///< the numbers of a node's events

    [[nodiscard]] const Lane* find(NodeId) const;
    Lane& lane(NodeId);

    TracePtr m_trace;
    std::atomic<std::uint64_t> m_size{0};
    AppendOnlyArray<std::atomic<std::uint32_t>> m_newestEffect; ///< by cause - 1; 0: none
    AppendOnlyArray<std::uint32_t>
        m_olderEffect; ///< by effect - 1: the previous effect of the same cause
    mutable std::shared_mutex m_lanesMutex;
    std::map<NodeId, std::unique_ptr<Lane>> m_lanes;
    std::array<Lane*, 64> m_nearLanes{}; ///< the writing thread's cache for small node numbers
};

} // namespace lightcone::trace
