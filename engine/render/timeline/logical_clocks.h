#pragma once

#include "engine/render/drawing/staging.h"
#include "engine/render/timeline/timeline_index.h"

#include <cstdint>
#include <map>
#include <span>
#include <vector>

namespace lightcone::render {

/// Lamport clocks (Lamport 1978) and vector clocks (Fidge 1988, Mattern 1989) over the messages of
/// a timeline, so that people can check each number by the arrows.
///
/// What a node receives and sends in one step and at one instant is one event. A hidden message is
/// no event, but it carries the clocks: an event still has all its causes in its past.
class LogicalClocks
{
public:
    /// `columns`: the nodes that a vector has counters for.
    LogicalClocks(std::vector<NodeId> columns, StagingPtr);

    [[nodiscard]] bool matchesConfiguration(const std::vector<NodeId>& columns,
                                            const StagingPtr&) const;

    /// Counts the events that the index has gained.
    void grow(const TimelineIndex&);

    struct Timestamp
    {
        EventId event{}; ///< the first one with this stamp; none if there is no stamp
        std::uint32_t lamport = 0;
        std::span<const std::uint32_t> vector{}; ///< valid until grow()
    };
    /// Only a Send or Deliver that is not hidden has one.
    [[nodiscard]] Timestamp timestampOf(EventId) const;

private:
    /// The Lamport clock, then the vector.
    using Counters = std::vector<std::uint32_t>;

    struct Process
    {
        Counters counters;
        EventId stamped{}; ///< its newest event, while more sends may join it
    };

    void handleEvent(const TimelineIndex&, EventId);
    void receive(const trace::Trace&, EventId arrival, Process&) const;
    [[nodiscard]] std::span<const std::uint32_t> rowOf(EventId) const;

    std::vector<NodeId> m_columns;
    StagingPtr m_staging;
    std::uint64_t m_size = 0;
    std::map<NodeId, Process> m_processes;
    std::vector<std::uint32_t> m_events; ///< the sends and arrivals, in order
    std::vector<std::uint32_t> m_rows; ///< for each of them: Timestamp::event, then its counters
};

} // namespace lightcone::render
