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

/// An index of a trace: the events of a node, the effects of a cause, the end of a message. One
/// thread calls grow(); any thread may ask about indexed events at the same time. Takes 12 bytes
/// per event.
class EventIndex
{
public:
    explicit EventIndex(TracePtr);
    ~EventIndex();

    [[nodiscard]] const TracePtr& trace() const { return m_trace; }

    /// Indexes newly published events, at most up to `last`. One thread at a time.
    void readEvents(EventId last = newestEvent);

    /// The number of indexed events; answers are about 1 … size().
    [[nodiscard]] std::uint64_t size() const { return m_size.load(std::memory_order_acquire); }

    /// All nodes with events so far, by number. NodeId {} stands for events without a node.
    [[nodiscard]] std::vector<NodeId> nodes() const;

    [[nodiscard]] std::uint64_t countOf(NodeId) const;

    /// The node's event with that index, from 0; none if there is no such event.
    [[nodiscard]] EventId eventOf(NodeId, std::uint64_t position) const;

    /// The number of events of the node before that event.
    [[nodiscard]] std::uint64_t positionOf(NodeId, EventId) const;

    /// The same for an ordered list of events, much faster than single calls.
    [[nodiscard]] std::vector<std::uint64_t> positionsOf(NodeId,
                                                         std::span<const EventId> sorted) const;

    /// The node's first event after the given one, and its last one before; none if there is none.
    [[nodiscard]] EventId nextOf(NodeId, EventId after) const;
    [[nodiscard]] EventId previousOf(NodeId, EventId before) const;

    /// The effects of an event in order: the events that have it as their cause.
    [[nodiscard]] std::vector<EventId> effectsOf(EventId) const;

    /// The event at which a message (a Send or Duplicate) was delivered or lost; none while it is
    /// under way.
    [[nodiscard]] EventId endOf(EventId message) const;

    /// The Send of a Deliver, Drop or Duplicate; for a Send, itself; none for others.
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
