#pragma once

#include "engine/render/drawing/staging.h"
#include "engine/render/timeline/timeline_index.h"

#include <cstdint>
#include <map>
#include <span>
#include <vector>

namespace lightcone::render {

/// Lamport clocks (Lamport 1978) and vector clocks (Fidge 1988, Mattern 1989) over the messages of
/// a timeline, so that users can check each number against the arrows.
///
/// Everything that a node receives and sends in one step and at one instant counts as one event. A
/// hidden message is not counted, but still carries the clocks, so every event has all its causes
/// in its past.
class LogicalClocks
{
public:
    /// `columns`: the nodes that a vector has counters for.
    LogicalClocks(std::vector<NodeId> columns, StagingPtr);

    [[nodiscard]] bool matchesConfiguration(const std::vector<NodeId>& columns,
                                            const StagingPtr&) const;

    /// Stamps the events that were added to the index since the last call.
    void grow(const TimelineIndex&);

    struct Timestamp
    {
        EventId event{}; ///< the first event with this stamp; none if there is no stamp
        std::uint32_t lamport = 0;
        std::span<const std::uint32_t> vector{}; ///< valid until grow()
    };
    /// Returns the event's stamp. Only a Send or Deliver that is not hidden has a stamp.
    [[nodiscard]] Timestamp timestampOf(EventId) const;

private:
    /// The Lamport clock, then the vector.
    using Counters = std::vector<std::uint32_t>;

    struct Process
    {
        Counters counters;
        /// The node's newest stamped event, while more sends may share its stamp.
        EventId stamped{};
    };

    void handleEvent(const TimelineIndex&, EventId);
    void receive(const trace::Trace&, EventId arrival, Process&) const;
    [[nodiscard]] std::span<const std::uint32_t> rowOf(EventId) const;

    std::vector<NodeId> m_columns;
    StagingPtr m_staging;
    std::uint64_t m_size = 0;
    std::map<NodeId, Process> m_processes;
    std::vector<std::uint32_t> m_events; ///< the sends and arrivals, in order
    /// For each of m_events: Timestamp::event, then the counters.
    std::vector<std::uint32_t> m_rows;
};

} // namespace lightcone::render
