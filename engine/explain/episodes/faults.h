#pragma once

#include "engine/explain/episodes/cluster_tracker.h"
#include "engine/explain/episodes/degradations.h"
#include "engine/explain/episodes/episode_collector.h"

#include <functional>

namespace lightcone::explain::episodes {

/// Turns the events of each act into one fault or recovery episode. The tracker sees each event
/// before the request analysis does, and adds silent members to the analysis' fault conditions.
class FaultTracker
{
public:
    /// `changed` is called for each fault and recovery once all its events are known.
    FaultTracker(ClusterTracker&, analysis::requests::FaultConditions&, EpisodeCollector&,
                 std::function<void(const Episode&)> changed);

    void handleEvent(EventId, const trace::Event&);

    /// Call this when a polled member stops or starts responding.
    void handlePollChange(const trace::LaneChange& before, const trace::LaneChange& after);

    /// Adds a fault or recovery that a card's row has detected. A recovery ends such faults on its
    /// node.
    void addProtocolEpisode(Episode);

    void appendOpenEpisodes(Instant now, std::vector<Episode>&) const;
    void updateStatus(ClusterStatus&) const;

private:
    [[nodiscard]] bool joinsCuts(const trace::Event&) const;
    void handleAct(EventId, const trace::Event&);
    void handleEnd(EventId, const trace::Event&);
    void handleCutWithoutEffect(EventId act);
    void handleStopping(const trace::Event&);
    void handleLifecycleEvent(EventId, const trace::Event&);
    void handleRemoval(EventId, const trace::Event&);
    void handleCut(EventId, const trace::Event&);
    void handleDegradation(const Degradation&, EventId, const trace::Event&);
    void handleContactChange(EventId, const trace::Event&);
    void reportSilentNodes(EventId, const trace::Event&);
    void handleAddress(EventId, const trace::Event&);
    void trackUnobserved(EpisodeType, EventId, const std::string& what, bool lasts);

    /// Returns the episode to which the event belongs. Starts a new episode unless the event
    /// continues the current episode.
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
    std::optional<Episode> m_current; ///< the episode that may still receive more events
    EventId m_previousAct{}; ///< set if the previous event was an Act
    std::vector<Episode> m_open;
    /// What a watch cannot see, by address or member name.
    std::map<std::string, Episode> m_unobserved;
    std::map<NodeId, std::string> m_whyStopping;
};

} // namespace lightcone::explain::episodes
