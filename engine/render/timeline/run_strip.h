#pragma once

#include "engine/analysis/requests/conditions.h"
#include "engine/render/timeline/overview.h"

/// The overview's faults and answers without its lanes.
namespace lightcone::render {

/// An OverviewIndex that also knows which act began each fault. Used on one thread.
class RunStripIndex
{
public:
    explicit RunStripIndex(const trace::TracePtr&);

    void grow(EventId last);

    [[nodiscard]] const OverviewIndex& overview() const { return m_overview; }
    [[nodiscard]] const analysis::requests::FaultConditions& conditions() const
    {
        return m_conditions;
    }

    /// The acts that have cut links, in order. Empty if anything else has cut one.
    [[nodiscard]] std::span<const EventId> cutActs() const;

    /// When a cut ends. Links that a later cut has taken over do not count.
    [[nodiscard]] Instant endOfCut(EventId act) const;

private:
    OverviewIndex m_overview;
    analysis::requests::FaultConditions m_conditions;
    std::vector<EventId> m_cutActs;
    std::map<EventId, Instant> m_firstHeals; ///< by the act that has cut the link
    bool m_hasOtherCuts = false;
};

/// A fault that an act began. Those that are drawn as one have the same Subject::count.
struct FaultActBar
{
    EventId act{};
    NodeId node{}; ///< the first that it is about; none for a fault of the whole network
    Instant from{};
    std::optional<Instant> to{}; ///< nothing while it lasts
    std::string label{};
    Rect rect{};
    HitTarget hitTarget{}; ///< of its items in the drawing
};

struct RunStrip
{
    static constexpr double faultsTop = 20;
    static constexpr double minFaultsHeight = 62; ///< the ruler and two rows
    static constexpr double responsesTop = 17; ///< within `answers`, below their labels
    static constexpr double responsesHeight = 43;

    TimeScale scale{};
    Drawing faults{};
    Drawing responses{}; ///< belongs below `faults`
    std::vector<FaultActBar> bars{}; ///< by time
    std::vector<NodeId> members{};
    TimeSpans impactSpans{}; ///< where `answers` shows a gap, errors, or slow or stale answers
    std::vector<std::string> tips{}; ///< by Subject::count
};

RunStrip drawRunStrip(const RunStripIndex&, const TimeScale&, const OverviewOptions&,
                      const TextMeasure&);

} // namespace lightcone::render
