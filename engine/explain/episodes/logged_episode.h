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

/// A line of a log.
struct Quote
{
    NodeId node{};
    std::string time{}; ///< as exact as its stamp: "10:00:09.250"; empty without one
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
    Leads, ///< the first leader that the lines name, without its election
    Unwon,
    StepDown,
    Stop,
    Crash,
    Added,
    Removed,
    Full,
    FailedSpan, ///< in a trace whose operation did not fail
};
BOOST_DESCRIBE_ENUM(LoggedKind, Elected, Leads, Unwon, StepDown, Stop, Crash, Added, Removed, Full,
                    FailedSpan)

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
    Unreachable, ///< for the witness
    HeartbeatsStopped, ///< for the witness
    HigherTerm, ///< of the witness, which had campaigned alone
    Stated, ///< only the quoted line says what it is
};
BOOST_DESCRIBE_ENUM(LoggedReason, Unknown, Start, Shutdown, ShutdownAndHandOver, HandOver, Request,
                    Removed, Fatal, Restart, LostQuorum, LostLock, SlowDisk, LateHeartbeats,
                    Unreachable, HeartbeatsStopped, HigherTerm, Stated)

/// What the log has that could say more than the reason does.
enum class LogGap : std::uint8_t {
    None,
    Missing, ///< no line of that time
    Silent,
    Ends, ///< before the election
    Restarts, ///< it goes on with a start
};
BOOST_DESCRIBE_ENUM(LogGap, None, Missing, Silent, Ends, Restarts)

/// An episode that an import has found in the lines of logs. Events do not show all that these
/// say, so the import stores it in a Say event, in the field `loggedEpisodeField`.
struct LoggedEpisode
{
    LoggedKind kind = LoggedKind::Elected;
    NodeId node{};
    std::optional<std::uint64_t> term{}; ///< only one that a line states
    NodeId former{};
    std::optional<std::uint64_t> formerTerm{};
    bool skipsTerms = false; ///< other leaders may have come between

    LoggedReason reason = LoggedReason::Unknown;
    NodeId witness{};
    std::vector<Quote> quotes{};
    LogGap gap = LogGap::None;
    NodeId gapOf{};
    std::string gapTime{}; ///< of that log's end, or of its start

    std::uint64_t campaigns = 0; ///< 1 also for several that cannot be counted
    std::vector<NodeId> candidates{};
    std::vector<NodeId> voters{};
    std::vector<RefusedVote> refusals{};
    std::optional<Duration> leaderless{}; ///< from the former leader's own line
    std::optional<Duration> campaigned{}; ///< by the winner
    Duration grain{}; ///< of these two
    std::vector<EventId> evidence{};

    // Of Unwon: the peers that the candidate could not reach.
    std::vector<NodeId> refusedConnections{};
    std::vector<NodeId> unreached{}; ///< for other reasons

    // Of FailedSpan.
    std::string span{};
    std::uint64_t failures = 0;

    friend bool operator==(const LoggedEpisode&, const LoggedEpisode&) = default;
};
BOOST_DESCRIBE_STRUCT(LoggedEpisode, (),
                      (kind, node, term, former, formerTerm, skipsTerms, reason, witness, quotes,
                       gap, gapOf, gapTime, campaigns, candidates, voters, refusals, leaderless,
                       campaigned, grain, evidence, refusedConnections, unreached, span, failures))

constexpr std::string_view loggedEpisodeField = "episode";

} // namespace lightcone::explain::episodes
