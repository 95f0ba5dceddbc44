#pragma once

#include "engine/analysis/requests/request_model.h"
#include "engine/render/timeline/fault_series.h"

#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

namespace lightcone::render {

/// All links that are cut at one time.
struct CutLinks
{
    /// The members that still reach each other, in the plan's order; empty if all do.
    std::vector<std::vector<NodeId>> sides{};
    std::size_t count = 0; ///< the number of cut links; both directions count as one link
    NodeId from{}; ///< `from` and `to` are the first cut link
    NodeId to{};
    bool isOneWay = false;

    /// Returns the index of the node's side, or sides.size() if the node is on no side.
    [[nodiscard]] std::size_t sideOf(NodeId) const;
};

class OverviewMeters;

/// An index of the roles, faults and responses of a run. Reads each event once, and stores nothing
/// about messages. Use it on one thread only.
class OverviewIndex
{
public:
    explicit OverviewIndex(trace::TracePtr trace);

    /// Reads newly published events, at most up to `last`.
    void grow(EventId last = trace::newestEvent);

    [[nodiscard]] const trace::Trace& trace() const { return *m_trace; }
    [[nodiscard]] const analysis::requests::RequestModel& model() const { return m_model; }
    [[nodiscard]] EventId size() const { return m_size; }

    /// Returns the trace's RunInfo, with long names shortened.
    [[nodiscard]] const trace::RunInfo& about() const
    {
        return m_shortened ? *m_shortened : trace().about();
    }

    /// Returns the members in the plan's order, except for spares that were never started.
    [[nodiscard]] std::vector<NodeId> members() const;

    /// Returns the spans of the node's notable roles. A role that lasts over several epochs is one
    /// span.
    [[nodiscard]] const TimeSpans& rolesOf(NodeId) const;

    /// Returns when the node was down (Life::Crashed) or paused, as its lane shows it. A node also
    /// counts as down while the observer has no contact with it.
    [[nodiscard]] const TimeSpans& absencesOf(NodeId, trace::Life) const;

    /// Returns a span for each state of the network in which links are cut.
    [[nodiscard]] const TimeSpans& cutStates() const { return m_cutStates; }

    /// Returns the cut links of the span with this index in cutStates().
    [[nodiscard]] const CutLinks& cutsOf(std::size_t span) const { return m_cuts[span]; }

    /// Returns the faults as they are known at size().
    [[nodiscard]] const std::shared_ptr<const analysis::requests::FaultList>& faults() const
    {
        return m_series.list();
    }
    [[nodiscard]] const FaultSeriesIndex& faultSeries() const { return m_series; }

    /// Returns the node's absences, and the series of the faults that set one of its conditions.
    [[nodiscard]] std::vector<const TimeSpans*> impairmentsOf(NodeId) const;

    /// Returns the first fault event that an Act has caused, such as its Crash. Returns the given
    /// event if there is none.
    [[nodiscard]] EventId effectOf(EventId) const;

    /// These return spans of zero length.
    [[nodiscard]] const TimeSpans& violations() const { return m_violations; }
    [[nodiscard]] const TimeSpans& gaps() const { return m_gaps; }

    [[nodiscard]] bool hasRequests() const { return !m_model.begun().empty(); }

    /// These return when requests succeeded, were refused, and failed. Failures are grouped by the
    /// card's name for the outcome.
    [[nodiscard]] const std::vector<Instant>& successes() const { return m_successes; }
    [[nodiscard]] const std::vector<Instant>& refusals() const { return m_refusals; }
    [[nodiscard]] const std::map<std::string, std::vector<Instant>>& failures() const
    {
        return m_failures;
    }

    /// Returns when requests timed out.
    [[nodiscard]] const std::vector<Instant>& timeouts() const { return m_timeouts; }

    [[nodiscard]] const OverviewMeters& meters() const { return *m_meters; }

private:
    void indexEvent(EventId, const trace::Event&);
    void indexRequest(const analysis::requests::Request&);
    void indexCut(EventId, const trace::Event&);
    void indexLaneChange(const trace::LaneChange&);
    void indexLifecycleEvent(EventId, NodeId, trace::Life);
    void flushPendingCuts();
    [[nodiscard]] std::vector<std::vector<NodeId>> partitionSides() const;

    trace::TracePtr m_trace;
    std::optional<trace::RunInfo> m_shortened;
    EventId m_size{};
    std::uint64_t m_laneChanges = 0; ///< how many have been read
    std::set<NodeId> m_started;
    std::map<NodeId, TimeSpans> m_roles;
    std::map<std::pair<NodeId, trace::Life>, TimeSpans> m_absences;
    FaultSeriesIndex m_series;
    std::map<EventId, EventId> m_effects; ///< by Act
    TimeSpans m_violations;
    TimeSpans m_gaps;
    TimeSpans m_cutStates;
    std::vector<CutLinks> m_cuts;
    std::set<std::pair<NodeId, NodeId>> m_cutLinks;
    EventId m_unsettledCut{}; ///< the first of the cuts and heals of one instant
    analysis::requests::RequestModel m_model{*m_trace, EventId{}};
    std::vector<Instant> m_successes;
    std::vector<Instant> m_refusals;
    std::map<std::string, std::vector<Instant>> m_failures;
    std::vector<Instant> m_timeouts;
    std::shared_ptr<OverviewMeters> m_meters;
};

/// Returns groups of members that share a lane in the timeline, so that at most `maximum` lanes
/// remain if possible. Members are grouped if they are in the same tier and on the same side of a
/// partition, and have had no fault and no notable role since `since`. The members in `apart` are
/// never grouped.
std::vector<std::vector<NodeId>> groupSimilarMembers(const OverviewIndex&, Instant since,
                                                     Instant now, const std::vector<NodeId>& apart,
                                                     std::size_t maximum);

} // namespace lightcone::render
