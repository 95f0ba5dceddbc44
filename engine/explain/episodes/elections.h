#pragma once

#include "engine/explain/episodes/cluster_tracker.h"
#include "engine/explain/episodes/episode_collector.h"

namespace lightcone::explain::episodes {

/// Detects the cluster's start, elections, failovers and failed campaigns from role changes.
class ElectionTracker
{
public:
    ElectionTracker(ClusterTracker&, EpisodeCollector&);

    void handleFirstEvent(EventId, Instant);
    /// Records a fault or a recovery. After a fault, the first election is no longer part of the
    /// start episode.
    void handleFaultOrRecovery(const Episode&);
    void handleUnrecordedSend(const trace::Event&);
    void handleTimer(EventId, const trace::Event&);
    /// Call this after the ClusterTracker has applied `after`. Returns true if the node has
    /// replaced another leader.
    bool handleLaneChange(const trace::LaneChange& before, const trace::LaneChange& after);
    void tick(Instant now);

    void appendOpenEpisodes(Instant now, std::vector<Episode>&) const;
    void updateStatus(ClusterStatus&) const;

private:
    /// The campaigns of one node that follow each other closely.
    struct CampaignSeries
    {
        Episode episode; ///< open while the node campaigns; `amount` counts the campaigns
        EventId newest{};
        Instant newestAt{};
        std::optional<std::uint16_t> timer{}; ///< the timer that started a campaign
        analysis::requests::CausePtr startCause{}; ///< why the first campaign began
        analysis::requests::CausePtr failureCause{}; ///< why the latest failed campaign failed
        std::optional<Instant> recoveredAt{}; ///< when a recovery removed the failure's cause
        EventId recovery{};
        bool hasFollowed = false;
    };

    void recordCampaign(const trace::LaneChange&, const trace::Event&);
    void recordCampaignFailure(NodeId, CampaignSeries&, EventId, Instant);
    [[nodiscard]] TriggerWithCause whyCampaign(NodeId, EventId, const trace::Event&) const;
    [[nodiscard]] TriggerWithCause whySilent(NodeId receiver, Instant now) const;
    [[nodiscard]] bool isNewLeader(const trace::LaneChange& before,
                                   const trace::LaneChange& after) const;
    void recordWin(const trace::LaneChange&, Instant at, bool isFirstSight);
    void explainTakeover(Episode&) const;
    void mergeCampaignsInto(Episode& election);
    void recordStepDown(const trace::LaneChange&, Instant at);
    void endStepDown(Instant at);

    ClusterTracker* m_cluster;
    EpisodeCollector* m_findings;
    Episode m_start;
    bool m_isDisturbed = false;
    std::uint64_t m_unrecordedEpoch =
        0; ///< the latest epoch in which an unrecorded node may have led
    std::map<NodeId, CampaignSeries> m_series;
    std::optional<Episode> m_stepDown; ///< set from a step-down until there is a leader again
};

} // namespace lightcone::explain::episodes
