#pragma once

#include "engine/explain/episodes/cluster_tracker.h"
#include "engine/explain/episodes/episode_collector.h"

namespace lightcone::explain::episodes {

/// Reports when the symptoms of a real cluster begin and end. Symptoms with the same name that
/// occur together form one episode. The tracker sees notes and deliveries after the request
/// analysis does.
class SymptomTracker
{
public:
    SymptomTracker(ClusterTracker&, EpisodeCollector&);

    void handleEvent(EventId, const trace::Event&);

    /// Also marks the silences that are the observer's problem: all nodes are silent, or the peers
    /// of a silent node still receive its messages.
    void appendOpenEpisodes(Instant now, std::vector<Episode>&) const;

    /// Call this after the other trackers.
    void updateStatus(ClusterStatus&) const;

private:
    [[nodiscard]] bool isAbsent(const trace::Symptom&) const;
    void handleContactChange(EventId, const trace::Event&);
    void handleDelivery(EventId, const trace::Event&);
    [[nodiscard]] bool wasHeardIn(const Episode& silence) const;
    void handleDrop(const trace::Event&);
    void dateSilences(std::vector<Episode>&) const;
    Episode& add(Episode, const trace::Symptom&);
    void endSymptom(EventId, const trace::Symptom&, bool isSeen);

    ClusterTracker* m_cluster;
    EpisodeCollector* m_findings;
    std::vector<Episode> m_recent; ///< episodes that are open, or that more symptoms may join
    std::set<EventId> m_reported; ///< the active symptoms that have an episode

    /// The intervals (start to last Deliver) in which peers received messages from a node that was
    /// silent to the observer.
    std::map<NodeId, std::map<Instant, EventId>> m_heard;
    /// The times at which a peer first had no connection to a node that was silent to the observer.
    std::map<NodeId, std::set<Instant>> m_lostByPeers;
    /// For each node, the note from which its records arrived late.
    std::map<NodeId, EventId> m_heardLate;
};

/// Real machines and disks stall briefly now and then. Without a fault, a stall up to this length
/// is routine.
constexpr Duration maxRoutineStall = std::chrono::seconds(1);
bool isRoutineStall(const Episode&);

/// Removes the routine stalls from a list. A stall during a change of leader is not routine.
void dropRoutineStalls(std::vector<Episode>&);

/// An external fault is detected seconds after its first effects, so those effects initially have
/// no cause. Nests the effects under the fault if they involve its nodes and begin with it. Also
/// merges silences that begin and end together.
void explainByLateFaults(std::vector<Episode>& findings, Instant now);

} // namespace lightcone::explain::episodes
