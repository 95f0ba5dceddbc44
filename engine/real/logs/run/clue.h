#pragma once

#include <array>
#include <cstdint>
#include <string_view>

namespace lightcone::real::logs {

/// Something that a log line reports and that can explain an election. "The peer" is
/// RaftFacts::peer.
enum class ElectionClue : std::uint8_t {
    None,
    Shutdown,
    Fatal,
    LeadershipTransfer, ///< the node transfers its leadership
    Request, ///< a change of leader was requested
    LostQuorum,
    LostLock, ///< the node lost its lock in the store that holds the leader's lease
    SlowDisk,
    LateHeartbeats,
    Unreachable, ///< the node cannot reach the peer or, without a peer, its leader
    Reached, ///< the node has reached the peer again
    NoHeartbeat,
    Added, ///< the peer was added as a member
    Removed, ///< the peer was removed or, without a peer, the node itself
    Full,
    OtherReason, ///< a leader steps down for another reason
    Recovery, ///< the node repairs its data after a crash
    TakeOver, ///< the peer has told the node to campaign
    HigherTerm, ///< a message from the peer has a higher term
    /// A probe of the peer failed, perhaps a while ago; explains only campaigns without a winner.
    ProbeFailed,
    FatalError, ///< the line has the level "fatal", but the node writes further lines
};

/// The keywords that follow `cause` in a mapping, indexed by ElectionClue.
constexpr std::array<std::string_view, 17> clueNames{
    "",         "shutdown", "fatal",          "handOver",    "request", "lostQuorum",
    "lostLock", "slowDisk", "lateHeartbeats", "unreachable", "reached", "noHeartbeat",
    "added",    "removed",  "full",           "other",       "recovery"};

} // namespace lightcone::real::logs
