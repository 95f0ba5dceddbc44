#pragma once

#include "engine/explain/episodes/cluster_tracker.h"
#include "engine/explain/episodes/episode_collector.h"

#include <functional>

namespace lightcone::explain::episodes {

/// Faults that are mended one by one, and disturb for as long as they last.
bool isDegradingFault(const Episode&);

/// Turns the events of each act into one fault or recovery. It sees each event before the
/// analysis does, and adds the silences of members to its conditions.
class FaultTracker
{
public:
    /// `changed` hears of each fault and recovery when all its events are known.
    FaultTracker(ClusterTracker&, analysis::requests::FaultConditions&, EpisodeCollector&,
                 std::function<void(const Episode&)> changed);

    void handleEvent(EventId, const trace::Event&);

    /// A polled member has stopped or begun to answer.
    void handlePollChange(const trace::LaneChange& before, const trace::LaneChange& after);

    /// A fault or recovery that a card's row has found. A recovery mends those of its node.
    void addProtocolEpisode(Episode);

    void appendOpenEpisodes(Instant now, std::vector<Episode>&) const;
    void updateStatus(ClusterStatus&) const;

private:
    [[nodiscard]] bool joinsCuts(const trace::Event&) const;
    void handleAct(EventId, const trace::Event&);
    void handleStopping(const trace::Event&);
    void handleLifecycleEvent(EventId, const trace::Event&);
    void handleRemoval(EventId, const trace::Event&);
    void handleCut(EventId, const trace::Event&);
    void handleConditionChange(EventId, const trace::Event&);
    void handleContactChange(EventId, const trace::Event&);
    void reportSilentNodes(EventId, const trace::Event&);
    void handleAddress(EventId, const trace::Event&);
    void trackUnobserved(EpisodeType, EventId, const std::string& what, bool lasts);

    /// The episode to which the event belongs; a new one unless it continues the current one.
    Episode& currentEpisode(EpisodeKind, EpisodeType, EventId, const trace::Event&);
    [[nodiscard]] Episode withFinalDetails(Episode) const;
    void finishCurrentEpisode();
    void closeRepairedFaults(Episode& change);
    void setSilent(NodeId, EventId, bool);
    [[nodiscard]] bool isStillActive(const Episode& fault) const;

    ClusterTracker* m_cluster;
    analysis::requests::FaultConditions* m_conditions;
    EpisodeCollector* m_findings;
    std::function<void(const Episode&)> m_changed;
    std::optional<Episode> m_current; ///< more of its events may follow
    std::vector<Episode> m_open;
    std::map<std::string, Episode> m_unobserved; ///< of a watch: by address, or by member's name
    std::map<NodeId, std::string> m_whyStopping;
};

} // namespace lightcone::explain::episodes
