#pragma once

#include "engine/explain/episodes/cluster_tracker.h"
#include "engine/explain/episodes/episode_collector.h"

#include <set>

namespace lightcone::explain::episodes {

/// Empty if the reply gives none.
std::string reasonOfRefusal(const trace::Event& reply);

/// Turns what the analysis knows of requests into episodes: outages, requests that fail or are
/// slow, and those that wait in line. Each request is told at most once.
class RequestTracker
{
public:
    RequestTracker(const ClusterTracker&, EpisodeCollector&);

    /// `request` is what the analysis has returned for the event. `failure` is the card's episode.
    void handleEvent(EventId, const trace::Event&, const analysis::requests::Request* request,
                     std::optional<Episode> failure);
    void handleFaultOrRecovery(const Episode&);

    [[nodiscard]] TriggerWithCause causeWithoutMarks(const analysis::requests::Request*,
                                                     Instant from, Instant to) const;

    void appendOpenEpisodes(Instant now, std::vector<Episode>&) const;
    void updateEpisodeLog(Instant now, EpisodeLog&) const;

private:
    /// The time for which the line has not been empty.
    struct Backlog
    {
        Episode episode;
        std::uint32_t longest = 0; ///< the request that has waited longest
    };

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
    std::set<NodeId> m_owners; ///< of keys
    std::size_t m_outages = 0; ///< that are told
    std::optional<Backlog> m_backlog;
    std::vector<Instant> m_slow;
    std::vector<Instant> m_stale;
    std::map<std::string, std::vector<NodeId>> m_keys; ///< with the owners that have answered
    std::optional<Instant> m_servedAt;
    std::optional<Instant> m_failedAt;
    EventId m_untestedFault{}; ///< the newest one, until a request that began after it succeeds
};

} // namespace lightcone::explain::episodes
