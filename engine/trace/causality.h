#pragma once

#include "engine/core/ids.h"
#include "engine/trace/trace.h"
#include "engine/trace/vector_clocks.h"

#include <cstdint>
#include <functional>
#include <mutex>
#include <unordered_map>
#include <utility>
#include <vector>

namespace lightcone::trace {

/// The causal relation of two events: Lamport's happened-before (1978), from the events' causes and
/// the order on each node.
enum class Order : std::uint8_t { Same, Before, After, Concurrent };
BOOST_DESCRIBE_ENUM(Order, Same, Before, After, Concurrent)

/// A set of events of one trace.
class EventSet
{
public:
    EventSet() = default;
    EventSet(EventId first, EventId last);

    [[nodiscard]] bool contains(EventId id) const
    {
        const auto place = id.value - m_first.value;
        return id >= m_first && place / 64 < m_bits.size()
            && (m_bits[place / 64] >> (place % 64) & 1) != 0;
    }

    void insert(EventId);
    [[nodiscard]] std::uint64_t count() const;
    [[nodiscard]] EventId first() const { return m_first; } ///< the first event of its range
    [[nodiscard]] EventId last() const { return m_last; }

private:
    EventId m_first{1};
    EventId m_last{};
    std::vector<std::uint64_t> m_bits;
};

/// Answers queries about causality: which events influenced an event, and which events it
/// influenced. Processes the trace once as it grows, at about ten million events per second. Vector
/// clocks are stored every few thousand events, and recomputed from these checkpoints. Thread-safe;
/// queries run one at a time.
class Causality
{
public:
    explicit Causality(TracePtr);

    [[nodiscard]] const TracePtr& trace() const { return m_trace; }

    /// Processes newly published events, to make later queries faster.
    void readEvents();

    /// Returns the event's Lamport clock, which is larger than the clock of every event in its
    /// causal past.
    [[nodiscard]] std::uint32_t lamport(EventId);

    /// Returns the event's vector clock: for each node, how many of the node's events happened
    /// before the event, including the event itself. Nodes with a count of zero are omitted. An
    /// event that belongs to no node has the clock of its cause.
    [[nodiscard]] std::vector<std::pair<NodeId, std::uint32_t>> vectorClock(EventId);

    [[nodiscard]] Order order(EventId, EventId other);

    /// Returns the causal past of the event from `first` on, excluding the event itself.
    [[nodiscard]] EventSet past(EventId, EventId first = EventId(1));

    /// Returns the causal future of the event up to `last`, excluding the event itself.
    [[nodiscard]] EventSet future(EventId, EventId last);

    /// Returns the events in [first, last] that are concurrent with the event, excluding the event
    /// itself.
    [[nodiscard]] EventSet concurrent(EventId, EventId first, EventId last);

    /// Visits the vector clocks of first … last in order.
    using ClockVisitor =
        std::function<void(EventId, const std::vector<std::pair<NodeId, std::uint32_t>>&)>;
    void forEachClock(EventId first, EventId last, const ClockVisitor&);

    static constexpr std::uint64_t stride = 2048;

private:
    [[nodiscard]] VectorClockTracker walkFrom(std::uint64_t checkpoint);
    [[nodiscard]] ClockPtr clockOf(EventId);
    [[nodiscard]] ClockPtr cachedClockOf(EventId);
    [[nodiscard]] EventId localCause(EventId) const;
    void readUpTo(std::uint64_t);
    void addEvent(EventId, const Event&);
    [[nodiscard]] std::vector<std::pair<NodeId, std::uint32_t>>
    clockEntries(const VectorClock&) const;
    [[nodiscard]] bool happenedBefore(EventId, EventId later);
    [[nodiscard]] EventSet pastOf(EventId, EventId first) const;
    [[nodiscard]] EventSet futureOf(EventId, EventId last) const;

    TracePtr m_trace;
    std::mutex m_mutex;
    ProcessSlots m_processes;
    VectorClockTracker m_walk;
    std::vector<std::uint32_t> m_lamport; ///< by event number - 1
    /// For each local event, its position among its node's events, from 1.
    std::vector<std::uint32_t> m_position;
    std::vector<std::uint32_t> m_newestLamport; ///< by slot
    std::vector<std::uint32_t> m_count; ///< by slot
    std::vector<std::vector<ClockPtr>> m_checkpoints; ///< after stride, 2·stride, … events
    std::unordered_map<std::uint64_t, ClockPtr>
        m_crossing; ///< clocks of messages in flight at a checkpoint, and cached clocks
};

} // namespace lightcone::trace
