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

/// What a node did. `peer` and `ballot` are members of Fact.
enum class Action : std::uint8_t {
    None, ///< the fact tells the node's state, or only that it was alive
    Boot, ///< it started, and has only what was on its disk
    Gap, ///< facts of the node may be missing before this one, among them a start
    Overlap, ///< like Gap, but the node's facts so far need not have come before this one
    Campaign, ///< it began an election
    RequestVote, ///< it asked `peer` for a vote in `ballot`
    Grant, ///< it gave `peer` its vote in `ballot`
    Refuse, ///< it refused or ignored the request of `peer`
    ReceiveGrant, ///< it received the vote of `peer` in `ballot`
    ReceiveRefusal, ///< it received the refusal of `peer`

};

/// One thing that is known about one node of a Raft cluster: a line of its log, or a message that
/// it sent. A fact holds only what this line or message says. Nothing is carried over from earlier
/// ones, because the judge trusts what is carried over less.
struct NodeFact
{
    NodeId node{};
    std::uint64_t position = 0; ///< the caller's number for it, from 1; findings name it

    std::optional<std::uint64_t> term{}; ///< the node's own
    std::optional<Role> role{};
    NodeId vote{}; ///< for whom it has voted in `term`

    LogEnd log{};
    std::optional<std::uint64_t> commit{};

    Action action = Action::None;
    NodeId peer{};
    std::optional<std::uint64_t> ballot{}; ///< the term that the election is for
    bool preVote = false; ///< the action belongs to a pre-vote, which binds nobody
    LogEnd peerLog{}; ///< Grant and Refuse: the end of the candidate's log

    /// The fact has left the node as a message, so its term and vote had to be on disk.
    bool sent = false;
};

/// What the source of the facts can show.
struct FactSource
{
    /// Each start of a node is a Boot or lies in a Gap. If not, a node may have restarted anywhere.
    bool seesStarts = true;
};

/// The name of a node in sentences.
using NameOf = std::function<std::string(NodeId)>;

} // namespace lightcone::analysis::checkers::raft
