#pragma once

#include "engine/core/ids.h"
#include "engine/core/time.h"

#include <boost/describe.hpp>

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace lightcone::explain::episodes {

/// A line quoted from a log.
struct Quote
{
    NodeId node{};
    /// With the precision of the timestamp: "10:00:09.250"; empty if the line has none.
    std::string time{};
    std::string text{};
    std::string place{}; ///< "n1.log:57"

    friend bool operator==(const Quote&, const Quote&) = default;
};
BOOST_DESCRIBE_STRUCT(Quote, (), (node, time, text, place))

struct RefusedVote
{
    NodeId voter{};
    NodeId candidate{};
    std::string why{};

    friend bool operator==(const RefusedVote&, const RefusedVote&) = default;
};
BOOST_DESCRIBE_STRUCT(RefusedVote, (), (voter, candidate, why))

enum class LoggedKind : std::uint8_t {
    Elected,
    Leads, ///< the first leader that the log names, without its election
    Unwon,
    StepDown,
    Stop,
    Crash,
    Added,
    Removed,
    Full,
    FailedSpan, ///< a failed span in a trace whose operation did not fail
    FatalError, ///< a line with the level "fatal", after which the node has written further lines
    UnitFailed, ///< systemd reports the failure of a service that may not be the node's own
};
BOOST_DESCRIBE_ENUM(LoggedKind, Elected, Leads, Unwon, StepDown, Stop, Crash, Added, Removed, Full,
                    FailedSpan, FatalError, UnitFailed)

/// Why the former leader was replaced.
enum class LoggedReason : std::uint8_t {
    Unknown,
    Start, ///< the witness had just started
    Shutdown,
    ShutdownAndHandOver,
    HandOver,
    Request,
    Removed,
    Fatal,
    Restart,
    LostQuorum,
    LostLock,
    SlowDisk,
    LateHeartbeats,
    Unreachable, ///< the witness logged a peer as unreachable
    HeartbeatsStopped, ///< as seen by the witness
    HigherTerm, ///< the witness had campaigned alone, and has a higher term
    Stated, ///< only the former leader's quoted line gives the reason
    StatedByCandidate, ///< only the quoted line of the witness gives the reason
};
BOOST_DESCRIBE_ENUM(LoggedReason, Unknown, Start, Shutdown, ShutdownAndHandOver, HandOver, Request,
                    Removed, Fatal, Restart, LostQuorum, LostLock, SlowDisk, LateHeartbeats,
                    Unreachable, HeartbeatsStopped, HigherTerm, Stated, StatedByCandidate)

/// Why a node's log, which could explain more than the LoggedReason, yielded no cause.
enum class LogGap : std::uint8_t {
    None,
    Missing, ///< the log has no line from that time
    Silent,
    Ends, ///< the log ends before the election
    Restarts, ///< the log continues with a restart
};
BOOST_DESCRIBE_ENUM(LogGap, None, Missing, Silent, Ends, Restarts)

/// An episode that an import found in log lines. The trace's events carry less information than the
/// lines, so the import stores the episode in the field `loggedEpisodeField` of a Say event.
struct LoggedEpisode
{
    LoggedKind kind = LoggedKind::Elected;
    NodeId node{};
    std::optional<std::uint64_t> term{}; ///< set only if a log line states the term
    NodeId former{};
    std::optional<std::uint64_t> formerTerm{};
    bool skipsTerms = false; ///< true if other leaders may have come in between

    LoggedReason reason = LoggedReason::Unknown;
    NodeId witness{};
    std::vector<Quote> quotes{};
    LogGap gap = LogGap::None;
    NodeId gapOf{};
    std::string gapTime{}; ///< when the log of `gapOf` ends or restarts

    std::uint64_t campaigns = 0; ///< the number of campaigns; also 1 if they cannot be counted
    std::vector<NodeId> candidates{};
    std::vector<NodeId> voters{};
    std::vector<RefusedVote> refusals{};
    std::optional<Duration> leaderless{}; ///< counted from the former leader's own log line
    std::optional<Duration> campaigned{}; ///< how long the winner campaigned
    Duration grain{}; ///< the precision of `leaderless` and `campaigned`
    std::vector<EventId> evidence{};

    // For Unwon: the peers that the candidate could not reach.
    std::vector<NodeId> refusedConnections{};
    std::vector<NodeId> unreached{}; ///< unreachable for other reasons than a refused connection

    // For FailedSpan.
    std::string span{};
    std::uint64_t failures = 0;

    std::string unit{}; ///< for UnitFailed: "backup.service"

    friend bool operator==(const LoggedEpisode&, const LoggedEpisode&) = default;
};
BOOST_DESCRIBE_STRUCT(LoggedEpisode, (),
                      (kind, node, term, former, formerTerm, skipsTerms, reason, witness, quotes,
                       gap, gapOf, gapTime, campaigns, candidates, voters, refusals, leaderless,
                       campaigned, grain, evidence, refusedConnections, unreached, span, failures,
                       unit))

constexpr std::string_view loggedEpisodeField = "episode";

} // namespace lightcone::explain::episodes
