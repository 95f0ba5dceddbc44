#pragma once

#include "engine/analysis/requests/bottleneck.h"
#include "engine/analysis/requests/path_builder.h"
#include "engine/analysis/requests/stale_reads.h"

namespace lightcone::analysis::requests {

/// The delay or failure that a request's client experienced, and the causes.
struct RequestImpact
{
    Duration baseline{}; ///< the baseline latency when the request ended; zero if unknown
    Duration lost{}; ///< the latency above the baseline if the request is slow; otherwise zero
    std::vector<DelayShare> shares{}; ///< the latency by set of faults, largest first
    /// Why the request is slow: the cause of the largest share, if root causes account for a third
    /// of `lost`.
    CausePtr delay{};
    CausePtr failure{}; ///< why the request did not succeed, or why its value was stale
    bool isStale = false;
    /// True if the read is stale, unless an unobserved write explains its value.
    bool mayBeStale = false;

    [[nodiscard]] bool isSlow() const { return lost > Duration::zero(); }

    /// Returns the faults that the request met on its path.
    [[nodiscard]] FaultIds faults() const
    {
        FaultIds all = failure ? failure->faults : FaultIds{};
        for (const auto& share : std::span(shares).first(isSlow() ? shares.size() : 0)) {
            addFaults(all, share.cause->faults);
        }
        return all;
    }
};

/// Analyses a growing trace in one pass: requests, fault conditions and critical paths. Not
/// thread-safe. Results depend neither on the batches in which the events were read, nor on earlier
/// queries.
class RequestAnalysis
{
public:
    /// The trace must outlive this object.
    explicit RequestAnalysis(const trace::Trace&);
    RequestAnalysis(const RequestAnalysis&) = delete;
    RequestAnalysis& operator=(const RequestAnalysis&) = delete;

    /// See RequestTracker::observe() and RequestTracker::readEvents().
    const Request* observe(EventId, const trace::Event&);
    void readEvents(EventId last);
    [[nodiscard]] EventId size() const { return m_requests.size(); }

    [[nodiscard]] const trace::Trace& trace() const { return *m_trace; }
    [[nodiscard]] const RequestTracker& requests() const { return m_requests; }
    [[nodiscard]] const FaultConditions& conditions() const { return m_requests.conditions(); }
    [[nodiscard]] FaultConditions& conditions() { return m_requests.conditions(); }
    /// Returns the same faults as a RequestModel at size().
    [[nodiscard]] std::shared_ptr<const FaultList> faultList() const;
    [[nodiscard]] const DisruptionLog& disruptions() const { return m_disruptions; }
    [[nodiscard]] std::uint64_t staleReads() const { return m_staleCount; }
    [[nodiscard]] const std::vector<RegressedRead>& regressedReads() const
    {
        return m_stale.regressedReads();
    }

    /// Returns true if the protocol marks what its nodes wait for.
    [[nodiscard]] bool hasMarks() const { return !m_trace->about().card.pictures.waits.empty(); }

    [[nodiscard]] Duration baselineLatency() const { return m_requests.baselineLatency(); }
    [[nodiscard]] Duration slowThreshold() const { return m_requests.slowThreshold(); }

    /// Returns the request's critical path. `now` matters only for a pending request.
    [[nodiscard]] CriticalPath pathOf(const Request&, Instant now) const;
    /// Returns the path of the request that has ended last, if it was slow, stale or unsuccessful.
    /// Otherwise returns nullptr.
    [[nodiscard]] const CriticalPath* pathOfLatestEnd() const
    {
        return m_latestPath ? &*m_latestPath : nullptr;
    }
    [[nodiscard]] RequestImpact impactOf(const Request&, Instant now) const;
    /// Returns the bottlenecks on the request's critical path; never nullptr.
    [[nodiscard]] std::shared_ptr<const RequestBottlenecks> bottlenecksOf(const Request&,
                                                                          Instant now) const;

    /// Returns the cause of the subject's wait, failure or belief on the node, right after the
    /// given event.
    [[nodiscard]] CausePtr causeAfter(NodeId, node::Subject, EventId, Instant now) const;

    /// Like causeAfter(), but right before a step, on the step's node. Returns nullptr if the
    /// subject had neither a wait nor a reason then.
    [[nodiscard]] CausePtr causeBefore(EventId step, node::Subject) const;

    /// Returns what blocked the messages from all `senders` to `receiver` for most of [from, to].
    [[nodiscard]] CausePtr whySilent(NodeId receiver, std::vector<NodeId> senders, Instant from,
                                     Instant to) const;

    /// Returns what kept the write from reaching the node before `until`.
    [[nodiscard]] CausePtr whyUnreplicated(const Request& write, NodeId, Instant until) const;

private:
    /// The delays that clients have met since the client queue was last empty. These delays also
    /// hold up the queued requests.
    struct Backlog
    {
        std::vector<DelayShare> ended{};
        std::vector<DelayShare> running{};
        Instant readAt{}; ///< when `running` was computed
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

    const trace::Trace* m_trace;
    trace::Capabilities m_source;
    RequestTracker m_requests;
    DisruptionLog m_disruptions;
    StaleReadDetector m_stale;
    std::uint64_t m_staleCount = 0;
    mutable MarkIndex m_marks; ///< updated only when a path is needed
    ReasonCache m_reasonCache;
    std::optional<CriticalPath> m_latestPath;
    Backlog m_backlog;
    mutable std::tuple<EventId, Instant, std::vector<DelayShare>>
        m_runningNow; ///< caches sharesOfRunning() for queued requests
    // Keyed by Request::number.
    std::map<std::uint32_t, CausePtr> m_queueCauses;
    std::map<std::uint32_t, RequestImpact> m_impacts; ///< only ended requests with an impact
    /// Only ended requests that were slow, stale or unsuccessful.
    std::map<std::uint32_t, std::shared_ptr<const RequestBottlenecks>> m_bottlenecks;
};

} // namespace lightcone::analysis::requests
