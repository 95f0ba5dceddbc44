#pragma once

#include "engine/core/ids.h"

#include <cstdint>
#include <functional>
#include <optional>
#include <string>

namespace lightcone::analysis::checkers::raft {

enum class Role : std::uint8_t { Follower, PreCandidate, Candidate, Leader };

/// The last entry of a log, as far as it is known.
struct LogEnd
{
    std::optional<std::uint64_t> term{};
    std::optional<std::uint64_t> index{};
};

/// What a node did. `peer` and `ballot` are members of NodeFact.
enum class Action : std::uint8_t {
    None, ///< the fact only reports the node's state, or that the node was alive
    Boot, ///< the node started, with only the state on its disk
    Gap, ///< earlier facts of the node may be missing, including a Boot
    Overlap, ///< like Gap, but the node's previous facts may also have happened after this one
    Campaign, ///< the node began an election
    RequestVote, ///< the node asked `peer` for a vote in `ballot`
    Grant, ///< the node voted for `peer` in `ballot`
    Refuse, ///< the node refused or ignored the request of `peer`
    ReceiveGrant, ///< the node received the vote of `peer` in `ballot`
    ReceiveRefusal, ///< the node received the refusal of `peer`

};

/// What one log line or one sent message says about one node of a Raft cluster, such as "n2 voted
/// for n1 in term 3". Fill in only what that line or message states. Do not carry values over from
/// earlier facts, because the checker trusts such values less.
struct NodeFact
{
    NodeId node{};
    std::uint64_t position = 0; ///< the caller's number for the fact, from 1; verdicts refer to it

    std::optional<std::uint64_t> term{}; ///< the node's own term
    std::optional<Role> role{};
    NodeId vote{}; ///< the candidate that the node voted for in `term`

    LogEnd log{};
    std::optional<std::uint64_t> commit{};

    Action action = Action::None;
    NodeId peer{};
    std::optional<std::uint64_t> ballot{}; ///< the term that the election is for
    bool preVote = false; ///< true if the action belongs to a non-binding pre-vote
    LogEnd peerLog{}; ///< Grant and Refuse: the end of the candidate's log

    /// True if the fact comes from a message that the node sent, so its term and vote had to be on
    /// disk.
    bool sent = false;
};

/// What the source of the facts can show.
struct FactSource
{
    /// True if each start of a node is reported as a Boot or lies in a Gap. Otherwise a node may
    /// have restarted at any point.
    bool seesStarts = true;
};

/// Returns the name of a node, for the texts of verdicts.
using NameOf = std::function<std::string(NodeId)>;

} // namespace lightcone::analysis::checkers::raft
