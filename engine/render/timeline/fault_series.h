#pragma once

#include "engine/analysis/requests/fault_list.h"
#include "engine/describe/facet.h"
#include "engine/trace/trace.h"

#include <map>
#include <memory>
#include <span>
#include <vector>

namespace lightcone::render {

/// The interval for which a fault, a state or a role lasted.
struct TimeSpan
{
    Instant from{};
    Instant to = Instant::max(); ///< Instant::max() while the span is open
    EventId event{}; ///< the event that began the span
    std::uint16_t role = 0;
    describe::Tone tone = describe::Tone::Neutral;
    std::uint64_t firstEpoch = 0;
    std::uint64_t lastEpoch = 0;

    [[nodiscard]] bool isOpen() const { return to == Instant::max(); }
};

/// Spans in time order, without overlaps.
using TimeSpans = std::vector<TimeSpan>;

/// The occurrences of one repeated fault, or successive faults of one kind on the same nodes.
struct FaultSeries
{
    TimeSpans spans{}; ///< TimeSpan::event is FaultOccurrence::start
    std::vector<const faults::actions::Fault*> faults{}; ///< for each span
};

/// Sorts a FaultList into series, so that a picture can search the faults by pixel.
class FaultSeriesIndex
{
public:
    FaultSeriesIndex() = default;
    /// Omits the observer's loss of contact with a node, which only the node's lane shows.
    FaultSeriesIndex(const trace::Trace&, std::shared_ptr<const analysis::requests::FaultList>);

    [[nodiscard]] const std::shared_ptr<const analysis::requests::FaultList>& list() const
    {
        return m_list;
    }
    [[nodiscard]] std::span<const FaultSeries> all() const { return m_series; }

    /// Returns the indexes of the series that set a condition of the node, such as a slow disk.
    [[nodiscard]] std::span<const std::size_t> conditionsOf(NodeId) const;

    /// Returns how many cuts, isolations and partitions are active at the instant.
    [[nodiscard]] std::size_t cutCountAt(Instant at) const { return m_cuts.countAt(at); }

    /// Returns how many faults change the settings of links at the instant.
    [[nodiscard]] std::size_t linkChangeCountAt(Instant at) const
    {
        return m_linkChanges.countAt(at);
    }

private:
    struct Intervals
    {
        std::vector<Instant> starts{};
        std::vector<Instant> ends{};

        [[nodiscard]] std::size_t countAt(Instant) const;
    };

    std::size_t addSeries(const faults::actions::Fault&);
    void addFault(std::size_t series, const faults::actions::Fault&);

    std::shared_ptr<const analysis::requests::FaultList> m_list =
        std::make_shared<analysis::requests::FaultList>();
    std::vector<FaultSeries> m_series;
    std::map<NodeId, std::vector<std::size_t>> m_conditions;
    Intervals m_cuts;
    Intervals m_linkChanges;
};

/// Returns the nodes that any occurrence of the fault hits, in order.
std::vector<NodeId> allNodesOf(const faults::actions::Fault&);

/// Returns true for the verbs that cut links.
bool cutsLinks(faults::actions::Verb);

} // namespace lightcone::render
