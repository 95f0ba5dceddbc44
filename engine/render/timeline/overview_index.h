#pragma once

#include "engine/analysis/requests/request_model.h"

#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

namespace lightcone::render {

/// The interval for which a fault or a role lasted.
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

/// Identifies a series of faults by their kind and by the node, link or rule that they affect.
struct FaultTarget
{
    trace::Kind kind = trace::Kind::Crash; ///< the kind of event that begins each fault
    NodeId node{};
    NodeId peer{};
    std::string rule{};

    friend auto operator<=>(const FaultTarget&, const FaultTarget&) = default;
};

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

    /// Returns the spans of all faults. All cuts form one series, with a span for each state of the
    /// network. Violations and missing events are spans of zero length.
    [[nodiscard]] const std::map<FaultTarget, TimeSpans>& faults() const { return m_faults; }
    [[nodiscard]] const TimeSpans& faultsOf(trace::Kind, NodeId = {}) const;

    /// Returns the cut links of the span with this index in faultsOf(Kind::Cut).
    [[nodiscard]] const CutLinks& cutsOf(std::size_t span) const { return m_cuts[span]; }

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
    void indexLinkChange(EventId, const trace::Event&);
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
    std::map<FaultTarget, TimeSpans> m_faults;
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
