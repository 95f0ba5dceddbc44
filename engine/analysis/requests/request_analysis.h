#pragma once

#include "engine/analysis/requests/path_builder.h"
#include "engine/analysis/requests/stale_reads.h"

namespace lightcone::analysis::requests {

/// What a request has cost its client, and why.
struct RequestImpact
{
    Duration baseline{}; ///< the usual latency at its end; zero: not known
    Duration lost{}; ///< its latency beyond that, if it is slow; otherwise zero
    std::vector<DelayShare> shares{}; ///< of its latency, the largest first
    CausePtr delay{}; ///< why it is slow: the largest share, if obstacles took a third of `lost`
    CausePtr failure{}; ///< why it did not succeed, or why its value was stale
    bool isStale = false;
    bool mayBeStale = false; ///< it is, unless a write that was not seen explains its value

    [[nodiscard]] bool isSlow() const { return lost > Duration::zero(); }

    /// The faults that it met on its path.
    [[nodiscard]] FaultIds faults() const
    {
        FaultIds all = failure ? failure->faults : FaultIds{};
        for (const auto& share : std::span(shares).first(isSlow() ? shares.size() : 0)) {
            addFaults(all, share.cause->faults);
        }
        return all;
    }
};

/// Reads a trace once, while it grows: requests, conditions, and where time went. Use it on one
/// thread. No answer depends on the portions in which it has read, or on earlier questions.
class RequestAnalysis
{
public:
    /// The trace must outlive it.
    explicit RequestAnalysis(const trace::Trace&);
    RequestAnalysis(const RequestAnalysis&) = delete;
    RequestAnalysis& operator=(const RequestAnalysis&) = delete;

    /// As Requests::see() and Requests::grow().
    const Request* observe(EventId, const trace::Event&);
    void readEvents(EventId last);
    [[nodiscard]] EventId size() const { return m_requests.size(); }

    [[nodiscard]] const trace::Trace& trace() const { return *m_trace; }
    [[nodiscard]] const RequestTracker& requests() const { return m_requests; }
    [[nodiscard]] const FaultConditions& conditions() const { return m_conditions; }
    [[nodiscard]] FaultConditions& conditions() { return m_conditions; }
    [[nodiscard]] const DisruptionLog& disruptions() const { return m_disruptions; }
    [[nodiscard]] std::uint64_t staleReads() const { return m_staleCount; }

    /// Whether the protocol says what its nodes wait for.
    [[nodiscard]] bool hasMarks() const { return !m_trace->about().card.pictures.waits.empty(); }

    /// The median last try of the first successes without a fault; README.md has the definition.
    /// Zero: not known.
    [[nodiscard]] Duration baselineLatency() const;

    /// A request that takes longer than this is slow.
    [[nodiscard]] Duration slowThreshold() const;

    /// `now` matters only for a request that is under way.
    [[nodiscard]] CriticalPath pathOf(const Request&, Instant now) const;
    [[nodiscard]] RequestImpact impactOf(const Request&, Instant now) const;

    /// Why a subject of that node waits, has failed or is believed after that event.
    [[nodiscard]] CausePtr causeAfter(NodeId, node::Subject, EventId, Instant now) const;

    /// The same just before a step; nullptr if the subject had no wait and no ground then.
    [[nodiscard]] CausePtr causeBefore(EventId step, node::Subject) const;

    /// What kept the messages of all these senders from the receiver, for most of that time.
    [[nodiscard]] CausePtr whySilent(NodeId receiver, std::vector<NodeId> senders, Instant from,
                                     Instant to) const;

    /// What kept a write from that node, up to that instant.
    [[nodiscard]] CausePtr whyUnreplicated(const Request& write, NodeId, Instant until) const;

private:
    /// What has held up the clients since the line was last empty. All of it delays those in line.
    struct Backlog
    {
        std::vector<DelayShare> ended{};
        std::vector<DelayShare> running{};
        Instant readAt{}; ///< when `running` was
        bool isOn = false;
    };

    [[nodiscard]] PathBuilder makePathBuilder() const;
    [[nodiscard]] CriticalPath pathOf(const Request&, Instant now, PathBuilder&) const;
    [[nodiscard]] RequestImpact impactOf(const Request&, Instant now, const CriticalPath&) const;
    [[nodiscard]] std::vector<DelayShare> sharesOfRunning(Instant now) const;
    [[nodiscard]] CausePtr whyQueued(Instant from, Instant to,
                                     const std::vector<DelayShare>& running) const;
    void handleBegin(const Request&);
    void handleEnd(const Request&);
    void updateBaseline(const Request& success);

    const trace::Trace* m_trace;
    trace::Capabilities m_source;
    RequestTracker m_requests;
    FaultConditions m_conditions;
    DisruptionLog m_disruptions;
    StaleReadDetector m_stale;
    std::uint64_t m_staleCount = 0;
    mutable MarkIndex m_marks; ///< read only when a path is needed
    ReasonCache m_reasonCache;
    RecentMedian<25> m_baseline;
    RecentMedian<25> m_early; ///< of requests that were wanted before the first success
    std::optional<Instant> m_firstSuccess;
    std::optional<Instant> m_firstBaselineAt; ///< when the request of the first sample began
    Backlog m_backlog;
    mutable std::tuple<EventId, Instant, std::vector<DelayShare>>
        m_runningNow; ///< for those in line
    // By the request's number.
    std::map<std::uint32_t, CausePtr> m_queueCauses;
    std::map<std::uint32_t, RequestImpact> m_impacts; ///< of those that have ended with any
};

} // namespace lightcone::analysis::requests
