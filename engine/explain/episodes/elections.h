#pragma once

#include "engine/explain/episodes/cluster_tracker.h"
#include "engine/explain/episodes/episode_collector.h"

namespace lightcone::explain::episodes {

/// Finds the start, elections, failovers and failed campaigns in the changes of roles.
class ElectionTracker
{
public:
    ElectionTracker(ClusterTracker&, EpisodeCollector&);

    /// The first event.
    void handleFirstEvent(EventId, Instant);
    /// A fault has happened, so a first leader is no longer part of the start.
    void handleFaultOrRecovery(const Episode&);
    void handleUnrecordedSend(const trace::Event&);
    void handleTimer(EventId, const trace::Event&);
    /// The cluster has `after` already. Returns whether its node has replaced another leader.
    bool handleLaneChange(const trace::LaneChange& before, const trace::LaneChange& after);
    void tick(Instant now);

    void appendOpenEpisodes(Instant now, std::vector<Episode>&) const;
    void updateStatus(ClusterStatus&) const;

private:
    /// A node's campaigns that follow each other closely.
    struct CampaignSeries
    {
        Episode episode; ///< open while the node campaigns; amount: the campaigns
        EventId newest{};
        Instant newestAt{};
        std::optional<std::uint16_t> timer{}; ///< that began a campaign
        analysis::requests::CausePtr startCause{}; ///< why its first campaign began
        analysis::requests::CausePtr failureCause{}; ///< why its newest failed campaign has failed
        std::optional<Instant> recoveredAt{}; ///< when a recovery ended that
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
        0; ///< the newest in which a node without a record may have led
    std::map<NodeId, CampaignSeries> m_series;
    std::optional<Episode> m_stepDown; ///< while nobody leads after it
};

} // namespace lightcone::explain::episodes
