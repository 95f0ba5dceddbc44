#pragma once

#include "engine/explain/episodes/cluster_tracker.h"
#include "engine/explain/episodes/episode_collector.h"
#include "engine/trace/state_source.h"

#include <deque>

namespace lightcone::explain::episodes {

/// Uses state samples to detect which nodes lag or catch up, and which entries a failover loses.
class ReplicaTracker
{
public:
    ReplicaTracker(ClusterTracker&, EpisodeCollector&);

    /// Returns true if the nodes' states have a position field to track.
    [[nodiscard]] bool needsStates() const { return !m_position.empty(); }

    void handleFaultOrRecovery(const Episode&);
    void sample(EventId, Instant, const trace::MemberFields&);
    void readQuorum(Instant, const trace::MemberFields&);

    /// Returns true if a node lags, or may have entries that will be replaced.
    [[nodiscard]] bool mayLagOrDiverge() const;
    /// Returns a copy of this tracker that adds its episodes to the given collector.
    [[nodiscard]] ReplicaTracker copyFor(EpisodeCollector&) const;

    /// Call this when the cluster's leader has just replaced `former`.
    void handleFailover(EventId, NodeId former, const trace::StateSource&);

    void appendOpenEpisodes(Instant now, std::vector<Episode>&) const;

private:
    struct Replica
    {
        std::optional<std::uint64_t> position{}; ///< the highest position seen so far
        std::optional<Episode> episode{}; ///< the open lag or catch-up episode
        std::uint64_t target = 0; ///< the position at which the catch-up ends
        bool mayDiverge = false; ///< true until the replica commits an entry of the latest leader
        /// `epoch` is the epoch of the leader that lacks the entries.
        std::optional<Episode> divergence{};
        std::uint64_t common = 0; ///< the last entry before the divergence
        std::uint64_t behind = 0; ///< the lag in the latest sample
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
    std::string m_position; ///< this member and the next three are names of state fields
    std::string m_log;
    std::string m_logStart;
    std::string m_quorum;
    bool m_reportsDivergence = false;
    std::map<NodeId, Replica> m_replicas;
    EventId m_sample{};
    std::deque<std::pair<Instant, std::uint64_t>>
        m_maxPositions; ///< the highest position in each sample
    analysis::requests::CausePtr m_failover; ///< why the latest leader replaced its predecessor
    std::optional<std::uint64_t> m_inherited; ///< the leader's last entry from an earlier epoch
};

} // namespace lightcone::explain::episodes
