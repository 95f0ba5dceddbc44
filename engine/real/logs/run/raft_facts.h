#pragma once

#include "engine/analysis/checkers/raft/fact.h"
#include "engine/core/ids.h"
#include "engine/real/logs/run/clue.h"

#include <cstdint>
#include <optional>
#include <string>

namespace lightcone::real::logs {

enum class RaftRole : std::uint8_t { Unknown, Follower, PreCandidate, Candidate, Leader, Learner };

/// What one log line states about the node that wrote it. Members that the line does not state stay
/// empty.
struct RaftFacts
{
    // These members also set the node's state fields role, term, votedFor, leader, lastLogIndex,
    // lastLogTerm and commitIndex. A higher term clears votedFor and leader.
    std::optional<RaftRole> role{};
    std::optional<std::uint64_t> term{};
    std::optional<NodeId> vote{}; ///< a real vote, never a pre-vote; NodeId {} means no vote
    std::optional<NodeId> leader{};
    std::optional<std::uint64_t> lastIndex{};
    std::optional<std::uint64_t> lastTerm{};
    std::optional<std::uint64_t> commit{};

    // These members are only for the rules and the summaries of elections.
    /// The last log index of the candidate that asks for the vote.
    std::optional<std::uint64_t> candidateIndex{};
    std::optional<std::uint64_t> candidateTerm{};
    NodeId refused{}; ///< the candidate whose vote request is refused
    std::string why{}; ///< the reason for the refusal
    bool timedOut = false; ///< true if the node begins an election
    bool restarted = false; ///< true if the node has restarted, or may have

    // Facts that an importer can state but a mapping cannot. `action` replaces the last three
    // members above.
    analysis::checkers::raft::Action action = analysis::checkers::raft::Action::None;
    NodeId peer{};
    std::optional<std::uint64_t> ballot{};
    bool preVote = false;
    analysis::checkers::raft::Action seam =
        analysis::checkers::raft::Action::None; ///< Gap or Overlap if the line begins another
                                                ///< excerpt

    bool stops = false; ///< true if the process ends, so that a leader's role becomes unknown
    ElectionClue clue = ElectionClue::None;
    NodeId lostLeader{}; ///< the leader that the node followed until this line

    // A fact from an inferred part of a mapping can make a rule suspect, but never violated.
    bool isGuess = false; ///< true if the node or the role is inferred
    bool termIsGuess = false;
    bool termIsKey = false; ///< true if the mapping takes the term from a key of a JSON object
    bool termIsPrefix = false; ///< true for a line such as "[term=3] became follower"
};

} // namespace lightcone::real::logs
