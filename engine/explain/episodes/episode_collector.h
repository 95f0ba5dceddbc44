#pragma once

#include "engine/explain/episodes/episode.h"

#include <deque>
#include <map>

namespace lightcone::explain::episodes {

/// Adds a repeat to an episode of the same kind and name. The first one's trigger and words stay.
void mergeRepeat(Episode& into, const Episode& repeat);

/// Adds a reason, unless `cause` is nullptr. The episode then follows the newest fault of its
/// largest reason: the one that completed a joint cause.
void addCause(Episode&, const analysis::requests::CausePtr& cause, Duration weight = Duration(1));

/// An episode that begins at that event, which is its first evidence.
Episode episodeAt(EpisodeKind, EpisodeType, EventId, Instant from, Instant to);

void addImpact(ClientImpact& into, const ClientImpact&);

/// Adds the cost, the clients and the keys of another episode.
void addRequestsOf(Episode& into, const Episode&);

/// Inserts into an ordered list without duplicates.
void addNode(std::vector<NodeId>& nodes, NodeId);

/// Faults and recoveries, under which other episodes are told.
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

/// Adds an episode and its consequences to a digest, folded by kind and name.
void addToDigest(Episode& digest, const Episode&);

/// The episodes that have ended, not yet nested. Its size is bounded.
class EpisodeCollector
{
public:
    void add(Episode);

    /// Folds it into the previous one of its name and fault, if that has just ended and no fault or
    /// recovery came between.
    void addRepeat(Episode);
    void stopMergingRepeats() { m_repeats.clear(); }

    [[nodiscard]] const std::vector<Episode>& all() const { return m_all; }

    /// See Story::spells.
    void addNodeState(const Episode&);
    [[nodiscard]] const std::deque<Episode>& nodeStates() const { return m_nodeStates; }

    static constexpr Duration repeatGap = std::chrono::seconds(2);

private:
    static constexpr std::size_t maxEpisodes = 8192;

    std::vector<Episode> m_all;
    std::deque<Episode> m_nodeStates;
    /// Indices of m_all, by name, by what they follow, and by the faults that a cost has met.
    std::map<std::tuple<EpisodeType, std::string, EventId, analysis::requests::FaultIds>,
             std::size_t>
        m_repeats;
};

} // namespace lightcone::explain::episodes
