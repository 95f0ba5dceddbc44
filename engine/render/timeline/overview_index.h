#pragma once

#include "engine/analysis/requests/request_model.h"

#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

namespace lightcone::render {

/// The time for which a fault or a role lasted.
struct TimeSpan
{
    Instant from{};
    Instant to = Instant::max(); ///< the maximum while it lasts
    EventId event{}; ///< where it began
    std::uint16_t role = 0;
    describe::Tone tone = describe::Tone::Neutral;
    std::uint64_t firstEpoch = 0;
    std::uint64_t lastEpoch = 0;

    [[nodiscard]] bool isOpen() const { return to == Instant::max(); }
};

/// In order, and without overlaps.
using TimeSpans = std::vector<TimeSpan>;

/// What a series of faults is about.
struct FaultTarget
{
    trace::Kind kind = trace::Kind::Crash; ///< of the events that begin them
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
    std::size_t count = 0; ///< both directions count as one
    NodeId from{}; ///< the first link
    NodeId to{};
    bool isOneWay = false;

    /// The index of the node's side; the number of sides if it is on none.
    [[nodiscard]] std::size_t sideOf(NodeId) const;
};

class OverviewMeters;

/// The roles, faults and answers of a run. It reads each event once, and keeps nothing of
/// messages. Used on one thread.
class OverviewIndex
{
public:
    explicit OverviewIndex(trace::TracePtr trace);

    /// Reads newly published events, at most up to `last`.
    void grow(EventId last = trace::newestEvent);

    [[nodiscard]] const trace::Trace& trace() const { return *m_trace; }
    [[nodiscard]] const analysis::requests::RequestModel& model() const { return m_model; }
    [[nodiscard]] EventId size() const { return m_size; }

    /// The trace's, with short names for long ones.
    [[nodiscard]] const trace::RunInfo& about() const
    {
        return m_shortened ? *m_shortened : trace().about();
    }

    /// The members in the plan's order, without spares that were never started.
    [[nodiscard]] std::vector<NodeId> members() const;

    /// The roles that stand out. A role that lasts over several epochs is one span.
    [[nodiscard]] const TimeSpans& rolesOf(NodeId) const;

    /// All cuts are one series, with a span for each state of the network. Broken checks and
    /// missing events are spans without a length.
    [[nodiscard]] const std::map<FaultTarget, TimeSpans>& faults() const { return m_faults; }
    [[nodiscard]] const TimeSpans& faultsOf(trace::Kind, NodeId = {}) const;

    /// For the span with this index in faultsOf(Kind::Cut).
    [[nodiscard]] const CutLinks& cutsOf(std::size_t span) const { return m_cuts[span]; }

    [[nodiscard]] bool hasRequests() const { return !m_model.begun().empty(); }

    /// When requests succeeded, were refused, and failed. Failures are by the card's word.
    [[nodiscard]] const std::vector<Instant>& successes() const { return m_successes; }
    [[nodiscard]] const std::vector<Instant>& refusals() const { return m_refusals; }
    [[nodiscard]] const std::map<std::string, std::vector<Instant>>& failures() const
    {
        return m_failures;
    }

    /// When clients gave up.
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

/// For the timeline's messages: groups of members that share a lane, so that at most `most` lanes
/// remain if that is possible. Members fold if they are in the same tier and on the same side of a
/// partition, and have had no fault and no role of their own since `since`. `apart` never fold.
std::vector<std::vector<NodeId>> groupSimilarMembers(const OverviewIndex&, Instant since,
                                                     Instant now, const std::vector<NodeId>& apart,
                                                     std::size_t maximum);

} // namespace lightcone::render
