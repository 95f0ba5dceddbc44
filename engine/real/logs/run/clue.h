#pragma once

#include <array>
#include <cstdint>
#include <string_view>

namespace lightcone::real::logs {

/// What a line says that can explain an election. "Peer" is RaftFacts::peer.
enum class ElectionClue : std::uint8_t {
    None,
    Shutdown,
    Fatal,
    LeadershipTransfer, ///< the node passes the lead on
    Request, ///< somebody has asked for another leader
    LostQuorum,
    LostLock, ///< in a store that holds the leader's lease
    SlowDisk,
    LateHeartbeats,
    Unreachable, ///< the peer; without one, the node's leader
    Reached, ///< the peer again
    NoHeartbeat,
    Added, ///< the peer, as a member
    Removed, ///< the peer; without one, the node itself
    Full,
    OtherReason, ///< a leader gives up for another reason
    Recovery, ///< the node repairs its data after a crash
    TakeOver, ///< the peer has told the node to campaign
    HigherTerm, ///< in a message of the peer
    ProbeFailed, ///< of the peer, perhaps a while ago; it explains only campaigns without a winner
};

/// The words after `cause` in a mapping, by Clue.
constexpr std::array<std::string_view, 17> clueNames{
    "",         "shutdown", "fatal",          "handOver",    "request", "lostQuorum",
    "lostLock", "slowDisk", "lateHeartbeats", "unreachable", "reached", "noHeartbeat",
    "added",    "removed",  "full",           "other",       "recovery"};

} // namespace lightcone::real::logs
