#pragma once

#include "engine/explain/episodes/cluster_tracker.h"
#include "engine/explain/episodes/episode_collector.h"
#include "engine/trace/state_source.h"

#include <deque>

namespace lightcone::explain::episodes {

/// Finds in samples of the states which nodes lag or catch up, and which entries a failover loses.
class ReplicaTracker
{
public:
    ReplicaTracker(ClusterTracker&, EpisodeCollector&);

    /// Whether the states have anything for it.
    [[nodiscard]] bool needsStates() const { return !m_position.empty(); }

    void handleFaultOrRecovery(const Episode&);
    void sample(EventId, Instant, const trace::MemberFields&);
    void readQuorum(Instant, const trace::MemberFields&);

    /// Whether a node lags, or may have entries that will be replaced.
    [[nodiscard]] bool mayLagOrDiverge() const;
    /// A copy that adds to other findings.
    [[nodiscard]] ReplicaTracker copyFor(EpisodeCollector&) const;

    /// The cluster's leader has just replaced `former`.
    void handleFailover(EventId, NodeId former, const trace::StateSource&);

    void appendOpenEpisodes(Instant now, std::vector<Episode>&) const;

private:
    struct Replica
    {
        std::optional<std::uint64_t> position{}; ///< the highest that it has had
        std::optional<Episode> episode{}; ///< it lags, or catches up
        std::uint64_t target = 0; ///< where that ends
        bool mayDiverge = false; ///< it has not committed an entry of the newest leader
        std::optional<Episode> divergence{}; ///< its `epoch` is that of the leader who lacks them
        std::uint64_t common = 0; ///< the last entry before that divergence
        std::uint64_t behind = 0; ///< in the newest sample
    };

    void trackPosition(NodeId, Replica&, std::uint64_t position, EventId, Instant);
    void closeEpisode(std::optional<Episode>&, Instant);
    void compareLogs(EventId, Instant, const trace::MemberFields&);
    [[nodiscard]] std::optional<std::uint64_t> entriesMissedBefore(const Episode& change,
                                                                   NodeId) const;
    [[nodiscard]] std::uint64_t maxPositionBefore(Instant) const;
    [[nodiscard]] bool isReplica(NodeId) const;

    ClusterTracker* m_cluster;
    EpisodeCollector* m_findings;
    std::string m_position; ///< the names of fields
    std::string m_log;
    std::string m_logStart;
    std::string m_quorum;
    bool m_reportsDivergence = false;
    std::map<NodeId, Replica> m_replicas;
    EventId m_sample{};
    std::deque<std::pair<Instant, std::uint64_t>>
        m_maxPositions; ///< the highest position, by sample
    analysis::requests::CausePtr m_failover; ///< why the newest leader has replaced another
    std::optional<std::uint64_t> m_inherited; ///< the leader's last entry of an earlier epoch
};

} // namespace lightcone::explain::episodes
