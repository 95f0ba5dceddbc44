#pragma once

#include "engine/explain/episodes/cluster.h"
#include "engine/explain/episodes/findings.h"

namespace lightcone::explain::episodes {

/// Finds the start, elections, failovers and failed campaigns in the changes of roles.
class ElectionTracker
{
public:
    ElectionTracker(Cluster&, Findings&);

    /// The first event.
    void begin(EventId, Instant);
    /// A fault has happened, so a first leader is no longer part of the start.
    void seeChange(const Episode&);
    void seeUnrecordedSend(const trace::Event&);
    void seeTimer(EventId, const trace::Event&);
    /// The cluster has `after` already. Returns whether its node has replaced another leader.
    bool seeLane(const trace::LaneChange& before, const trace::LaneChange& after);
    void tick(Instant now);

    void report(Instant now, std::vector<Episode>&) const;
    void describe(Present&) const;

private:
    /// A node's campaigns that follow each other closely.
    struct Series
    {
        Episode episode; ///< open while the node campaigns; amount: the campaigns
        EventId newest{};
        Instant newestAt{};
        std::optional<std::uint16_t> timer{}; ///< that began a campaign
        analysis::requests::CausePtr beginning{}; ///< why its first campaign began
        analysis::requests::CausePtr hindrance{}; ///< why its newest failed campaign has failed
        std::optional<Instant> recoveredAt{}; ///< when a recovery ended that
        EventId recovery{};
        bool hasFollowed = false;
    };

    void campaign(const trace::LaneChange&, const trace::Event&);
    void noteHindrance(NodeId, Series&, EventId, Instant);
    [[nodiscard]] Explained whyCampaign(NodeId, EventId, const trace::Event&) const;
    [[nodiscard]] Explained whySilent(NodeId receiver, Instant now) const;
    [[nodiscard]] bool isNewLeader(const trace::LaneChange& before,
                                   const trace::LaneChange& after) const;
    void win(const trace::LaneChange&, Instant at, bool isFirstSight);
    void explainTakeover(Episode&) const;
    void takeCampaigns(Episode& election);
    void stepDown(const trace::LaneChange&, Instant at);
    void endStepDown(Instant at);

    Cluster* m_cluster;
    Findings* m_findings;
    Episode m_start;
    bool m_isDisturbed = false;
    std::uint64_t m_unrecordedEpoch =
        0; ///< the newest in which a node without a record may have led
    std::map<NodeId, Series> m_series;
    std::optional<Episode> m_stepDown; ///< while nobody leads after it
};

} // namespace lightcone::explain::episodes
