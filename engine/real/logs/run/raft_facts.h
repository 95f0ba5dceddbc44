#pragma once

#include "engine/analysis/checkers/raft/fact.h"
#include "engine/core/ids.h"
#include "engine/real/logs/run/clue.h"

#include <cstdint>
#include <optional>
#include <string>

namespace lightcone::real::logs {

enum class RaftRole : std::uint8_t { Unknown, Follower, PreCandidate, Candidate, Leader, Learner };

/// What one line says of its own node. What it does not say stays empty.
struct RaftFacts
{
    // These are also the node's state: role, term, votedFor, leader, lastLogIndex, lastLogTerm and
    // commitIndex. A higher term empties votedFor and leader.
    std::optional<RaftRole> role{};
    std::optional<std::uint64_t> term{};
    std::optional<NodeId> vote{}; ///< a real vote, never a pre-vote; NodeId {}: for nobody
    std::optional<NodeId> leader{};
    std::optional<std::uint64_t> lastIndex{};
    std::optional<std::uint64_t> lastTerm{};
    std::optional<std::uint64_t> commit{};

    // These are only for the rules and the summaries of elections.
    std::optional<std::uint64_t> candidateIndex{}; ///< the log's end of the one that asks
    std::optional<std::uint64_t> candidateTerm{};
    NodeId refused{}; ///< the candidate that does not get the vote
    std::string why{}; ///< it does not
    bool timedOut = false; ///< the node begins an election
    bool restarted = false; ///< the node has started again, or may have

    // What an importer knows beyond a mapping's words. An action takes the place of the last three.
    analysis::checkers::raft::Action action = analysis::checkers::raft::Action::None;
    NodeId peer{};
    std::optional<std::uint64_t> ballot{};
    bool preVote = false;
    analysis::checkers::raft::Action seam =
        analysis::checkers::raft::Action::None; ///< Gap or Overlap: the line begins another excerpt

    ElectionClue clue = ElectionClue::None;
    NodeId lostLeader{}; ///< whom the node followed until this line

    // What an inferred part of a mapping says gives at most a suspicion.
    bool isGuess = false; ///< the node or the role
    bool termIsGuess = false;
};

} // namespace lightcone::real::logs
