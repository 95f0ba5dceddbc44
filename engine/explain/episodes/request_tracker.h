#pragma once

#include "engine/explain/episodes/cluster_tracker.h"
#include "engine/explain/episodes/episode_collector.h"

#include <set>

namespace lightcone::explain::episodes {

/// Returns the reason that the reply gives for a refusal; empty if it gives none.
std::string reasonOfRefusal(const trace::Event& reply);

/// Turns the results of the request analysis into episodes: outages, and failed, slow or queued
/// requests. Each request is reported at most once.
class RequestTracker
{
public:
    RequestTracker(const ClusterTracker&, EpisodeCollector&);

    /// `request` is the analysis' result for the event. `failure` is the result of
    /// CardEpisodeTracker::handleEvent().
    void handleEvent(EventId, const trace::Event&, const analysis::requests::Request* request,
                     std::optional<Episode> failure);
    void handleFaultOrRecovery(const Episode&);

    [[nodiscard]] TriggerWithCause causeWithoutMarks(const analysis::requests::Request*,
                                                     Instant from, Instant to) const;

    void appendOpenEpisodes(Instant now, std::vector<Episode>&) const;
    void updateEpisodeLog(Instant now, EpisodeLog&) const;

private:
    /// An interval in which the request queue has not been empty.
    struct Backlog
    {
        Episode episode;
        std::uint32_t longest = 0; ///< the request that has waited longest
    };

    void trackWrites(const analysis::requests::Request&);
    void addToBacklog(EventId, const analysis::requests::Request&);
    void handleRequestEnd(const analysis::requests::Request&, std::optional<Episode> failure);
    void attributeRequest(Episode&, const analysis::requests::Request&,
                          const analysis::requests::RequestImpact&,
                          analysis::requests::CausePtr) const;
    [[nodiscard]] std::optional<std::string> keyOf(const analysis::requests::Request&) const;
    void recordKeyOwner(const analysis::requests::Request&);
    [[nodiscard]] Episode episodeOf(const Outage&) const;
    [[nodiscard]] std::vector<analysis::requests::PathSegment> segmentsIn(const Outage&) const;
    [[nodiscard]] std::optional<Episode> episodeOfBacklog(Instant now) const;
    [[nodiscard]] Duration outageTimeout() const
    {
        return m_requests->outageDetector().outageThreshold();
    }

    static constexpr std::size_t maxKeys = 1000;

    const ClusterTracker* m_cluster;
    const analysis::requests::RequestTracker* m_requests;
    EpisodeCollector* m_findings;
    std::set<NodeId> m_owners; ///< the nodes that own keys
    std::size_t m_outages = 0; ///< the number of outages reported so far
    std::optional<Backlog> m_backlog;
    std::vector<Instant> m_slow;
    std::vector<Instant> m_stale;
    std::map<std::string, NodeId> m_keys; ///< the owner that has last responded for each key
    std::map<EventId, KeyShare> m_keysAtFaults;
    std::optional<Instant> m_servedAt;
    std::optional<Instant> m_failedAt;
    Instant m_writableAt{}; ///< when a write was last executed, or a fault last ended
    /// The begin of the first write since then that has timed out.
    std::optional<Instant> m_writesWaitSince;
    EventId m_untestedFault{}; ///< the latest fault, until a request that began after it succeeds
};

} // namespace lightcone::explain::episodes
