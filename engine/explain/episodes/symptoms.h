#pragma once

#include "engine/explain/episodes/cluster_tracker.h"
#include "engine/explain/episodes/episode_collector.h"

namespace lightcone::explain::episodes {

/// Tells when the symptoms of a real cluster begin and end. Those of one name that come together
/// are one episode. It sees notes and deliveries after the analysis.
class SymptomTracker
{
public:
    SymptomTracker(ClusterTracker&, EpisodeCollector&);

    void handleEvent(EventId, const trace::Event&);

    /// Also marks the silences that are the observer's: of all nodes, or of one that peers hear.
    void appendOpenEpisodes(Instant now, std::vector<Episode>&) const;

    /// Call this after the other trackers.
    void updateStatus(ClusterStatus&) const;

private:
    [[nodiscard]] bool isAbsent(const trace::Symptom&) const;
    void handleContactChange(EventId, const trace::Event&);
    void handleDelivery(const trace::Event&);
    [[nodiscard]] bool wasHeardIn(const Episode& silence) const;
    Episode& add(Episode, const trace::Symptom&);
    void endSymptom(EventId, const trace::Symptom&, bool isSeen);

    ClusterTracker* m_cluster;
    EpisodeCollector* m_findings;
    std::vector<Episode> m_recent; ///< those that last, or that others may still join
    std::set<EventId> m_reported; ///< the symptoms that last and have an episode

    /// From when to when peers have heard a node that was silent to the observer.
    std::map<NodeId, std::map<Instant, Instant>> m_heard;
    std::map<NodeId, EventId> m_heardLate; ///< the note since which a node's record came late
};

/// Real machines and disks stall for a moment now and then. Without a fault, that is routine.
constexpr Duration maxRoutineStall = std::chrono::seconds(1);
bool isRoutineStall(const Episode&);

/// A fault from outside is noticed seconds after its first effects, whose causes were then sought
/// in vain. Places those under it that involve its nodes and begin with it. Joins the
/// silences that begin and end together.
void explainByLateFaults(std::vector<Episode>& findings, Instant now);

} // namespace lightcone::explain::episodes
