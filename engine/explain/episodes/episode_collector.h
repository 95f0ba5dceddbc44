#pragma once

#include "engine/explain/episodes/episode.h"

#include <deque>
#include <map>

namespace lightcone::explain::episodes {

/// Merges a repeat into an episode of the same kind and name. `into` keeps its trigger and texts.
void mergeRepeat(Episode& into, const Episode& repeat);

/// Adds a weighted cause, unless `cause` is nullptr. Episode::follows then becomes the latest fault
/// of the heaviest cause, which is the fault that completed a joint cause.
void addCause(Episode&, const analysis::requests::CausePtr& cause, Duration weight = Duration(1));

/// Returns an episode that begins at the given event, with that event as its first evidence.
Episode episodeAt(EpisodeKind, EpisodeType, EventId, Instant from, Instant to);

void addImpact(ClientImpact& into, const ClientImpact&);

/// Adds the impact, the clients and the keys of another episode to `into`.
void addRequestsOf(Episode& into, const Episode&);

/// Inserts the node into a sorted list, unless the list contains it.
void addNode(std::vector<NodeId>& nodes, NodeId);

/// Returns true for faults and recoveries, under which other episodes are nested.
inline bool isFaultOrRecovery(const Episode& episode)
{
    return episode.kind == EpisodeKind::Fault || episode.kind == EpisodeKind::Recovery;
}

inline bool isClientImpact(const Episode& episode)
{
    return episode.kind == EpisodeKind::Outage || episode.kind == EpisodeKind::LostWrite
        || (episode.impact.failed > 0 && !isFaultOrRecovery(episode));
}

inline std::uint64_t failuresIn(const ClientImpact& cost)
{
    return cost.failed + cost.refused + cost.timedOut;
}

inline bool isRepeatOf(const Episode& first, const Episode& second)
{
    return first.kind == second.kind && first.type == second.type && first.label == second.label;
}

/// Adds an episode and its consequences to a digest, folding them by kind and name.
void addToDigest(Episode& digest, const Episode&);

/// Collects the episodes that have ended (the findings), before they are nested. The number of
/// stored episodes is bounded.
class EpisodeCollector
{
public:
    void add(Episode);

    /// Folds the episode into the previous episode with the same name and fault, if that episode
    /// has just ended and no fault or recovery came between them. Otherwise adds it.
    void addRepeat(Episode);
    void stopMergingRepeats() { m_repeats.clear(); }

    [[nodiscard]] const std::vector<Episode>& all() const { return m_all; }

    /// See EpisodeLog::nodeStates.
    void addNodeState(const Episode&);
    [[nodiscard]] const std::deque<Episode>& nodeStates() const { return m_nodeStates; }

    static constexpr Duration repeatGap = std::chrono::seconds(2);

private:
    static constexpr std::size_t maxEpisodes = 8192;

    std::vector<Episode> m_all;
    std::deque<Episode> m_nodeStates;
    /// Indices into m_all. The key is the episode's type and label, Episode::follows, and the
    /// faults behind its impact.
    std::map<std::tuple<EpisodeType, std::string, EventId, analysis::requests::FaultIds>,
             std::size_t>
        m_repeats;
};

} // namespace lightcone::explain::episodes
