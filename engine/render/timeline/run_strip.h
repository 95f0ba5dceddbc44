#pragma once

#include "engine/analysis/requests/conditions.h"
#include "engine/render/timeline/overview.h"

/// The run strip shows the overview's faults and responses, without the lanes.
namespace lightcone::render {

/// An OverviewIndex that also knows which action began each fault. Use it on one thread only.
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

    /// Returns the actions that have cut links, in order. Returns an empty list if anything other
    /// than an action has cut a link.
    [[nodiscard]] std::span<const EventId> cutActs() const;

    /// Returns when the cut made by this action ends. Links that a later cut has taken over do not
    /// count.
    [[nodiscard]] Instant endOfCut(EventId act) const;

private:
    OverviewIndex m_overview;
    analysis::requests::FaultConditions m_conditions;
    std::vector<EventId> m_cutActs;
    /// When each cut was first healed, keyed by the action that cut the link.
    std::map<EventId, Instant> m_firstHeals;
    bool m_hasOtherCuts = false;
};

/// The bar of a fault that an action began. Faults that are drawn as one bar have the same
/// HitTarget::count.
struct FaultActBar
{
    EventId act{};
    NodeId node{}; ///< the first affected node; none for a fault of the whole network
    Instant from{};
    std::optional<Instant> to{}; ///< nullopt while the fault lasts
    std::string label{};
    Rect rect{};
    HitTarget hitTarget{}; ///< of the bar's items in the drawing
};

struct RunStrip
{
    static constexpr double faultsTop = 20;
    static constexpr double minFaultsHeight = 62; ///< the ruler and two rows
    static constexpr double responsesTop = 17; ///< within `responses`, below the labels
    static constexpr double responsesHeight = 43;

    TimeScale scale{};
    Drawing faults{};
    Drawing responses{}; ///< is placed below `faults`
    std::vector<FaultActBar> bars{}; ///< ordered by time
    std::vector<NodeId> members{};
    /// Where `responses` shows an outage, errors, or slow or stale responses.
    TimeSpans impactSpans{};
    std::vector<std::string> tips{}; ///< indexed by HitTarget::count
};

RunStrip drawRunStrip(const RunStripIndex&, const TimeScale&, const OverviewOptions&,
                      const TextMeasure&);

} // namespace lightcone::render
