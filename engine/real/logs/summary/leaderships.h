#pragma once

#include "engine/real/logs/run/builder.h"

#include <map>
#include <optional>
#include <vector>

/// The leaderships and campaigns that a log shows, with the lines that can explain them.
namespace lightcone::real::logs {

/// A log line that serves as evidence. Converts to false if it has no event.
struct CitedLine
{
    EventRef event{};
    NodeId node{};
    NodeId peer{};
    ElectionClue clue = ElectionClue::None;
    std::uint32_t rank = 0;
    Duration at{};
    Duration resolution{};
    bool isGuess = false; ///< true if the role is inferred, so it may have begun before this line

    explicit operator bool() const { return static_cast<bool>(event); }
};

/// Returns true if the first line may have been written before the second. Lines of one node have a
/// definite order; lines of different nodes are compared within the resolution of their timestamps.
bool mayPrecede(const CitedLine&, const CitedLine&);

/// Returns the node's last line before `line`. The result converts to false if there is none.
CitedLine lineBefore(const RunBuilder&, NodeId, const CitedLine& line);

/// A node's first and last failure to reach a peer since its last contact with that peer.
struct UnreachablePeer
{
    CitedLine first;
    CitedLine last;
};

struct Campaign
{
    NodeId node{};
    CitedLine line{}; ///< a voter's line, if the candidate's own lines are missing
    std::optional<std::uint64_t> ballot{}; ///< set only if the ballot is certain
    /// The term in the campaign's lines: the ballot, or one less.
    std::optional<std::uint64_t> term{};
    bool preVote = false;
    std::optional<std::size_t> leadership{}; ///< the newest leadership at the time of the campaign
    CitedLine trigger{}; ///< NoHeartbeat or TakeOver
    CitedLine boot{}; ///< the node's start, if the node has known no leader since
    CitedLine yielded{}; ///< the line in which the candidate became a follower
    std::vector<UnreachablePeer> unreached{}; ///< peers that the node of `line` could not reach
    std::vector<NodeId> voters{};
    std::vector<explain::episodes::RefusedVote> refusals{};

    [[nodiscard]] bool isFirstHand() const { return line.node == node; }
};

struct Leadership
{
    NodeId node{};
    std::optional<std::uint64_t> term{};
    CitedLine begin{};
    bool isFirstHand = false;
    bool isImplied = false; ///< true if the leadership is first mentioned in a line about its end
    std::optional<std::size_t> election{};
    std::vector<UnreachablePeer> unreached{}; ///< peers that the node of `begin` could not reach

    // The leader's own lines.
    /// The first line that ends the leadership: a clue, or else the node's next start.
    CitedLine end{};
    CitedLine beforeEnd{}; ///< the line before `end`
    CitedLine recovery{}; ///< shows that `end` was a crash
    CitedLine fatalError{}; ///< the last one, after which the leader has written further lines
    CitedLine transfer{};
    CitedLine stepDown{};
    CitedLine deposedBy{}; ///< the message with a higher term before `stepDown`
};

/// The campaigns between one leader and the next, or campaigns that ended without a known winner.
struct Election
{
    std::vector<std::size_t> campaigns{};
    std::optional<std::size_t> former{};
    std::optional<std::size_t> winner{};
};

struct LeadershipHistory
{
    std::vector<Leadership> all;
    std::vector<Campaign> campaigns;
    std::vector<Election> elections;
    std::vector<CitedLine> notices; ///< stops, fatal errors, membership changes, full databases
    std::vector<CitedLine> requests;
    std::map<NodeId, std::vector<CitedLine>> removals; ///< keyed by the removed member
    std::map<NodeId, std::vector<CitedLine>> delays; ///< slow disks and late heartbeats
    /// The lines that show whether the node has reached a peer.
    std::map<NodeId, std::vector<CitedLine>> contacts;
};

LeadershipHistory leadershipsOf(const RunBuilder&);

} // namespace lightcone::real::logs
