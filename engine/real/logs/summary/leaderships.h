#pragma once

#include "engine/real/logs/run/builder.h"

#include <map>
#include <optional>
#include <vector>

/// Who led and who campaigned by the lines of a log, with the lines that can explain it.
namespace lightcone::real::logs {

/// A line. Without a mark it is none.
struct CitedLine
{
    EventRef event{};
    NodeId node{};
    NodeId peer{};
    ElectionClue clue = ElectionClue::None;
    std::uint32_t rank = 0;
    Duration at{};
    Duration resolution{};
    bool isGuess = false; ///< so a role may have begun before it

    explicit operator bool() const { return static_cast<bool>(event); }
};

/// One node's lines have their order. Of two nodes, the first line may have come first.
bool mayPrecede(const CitedLine&, const CitedLine&);

/// A node's failures to reach a peer, since it last reached it.
struct UnreachablePeer
{
    CitedLine first;
    CitedLine last;
};

struct Campaign
{
    NodeId node{};
    CitedLine line{}; ///< of a voter, if the candidate's own lines are missing
    std::optional<std::uint64_t> ballot{}; ///< only if it is certain
    std::optional<std::uint64_t> term{}; ///< in its lines: the ballot, or one less
    bool preVote = false;
    std::optional<std::size_t> leadership{}; ///< the newest one at that time
    CitedLine trigger{}; ///< NoHeartbeat or TakeOver
    CitedLine boot{}; ///< the node's start, if it has known no leader since
    CitedLine yielded{}; ///< it became a follower
    std::vector<UnreachablePeer> unreached{}; ///< by the node of `line`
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
    bool isImplied = false; ///< a line about its end is the first that names it
    std::optional<std::size_t> election{};
    std::vector<UnreachablePeer> unreached{}; ///< by the node of `begin`

    // The leader's own lines.
    CitedLine end{}; ///< the first that ends it: a clue, or without a clue its next start
    CitedLine beforeEnd{}; ///< the one before `end`
    CitedLine recovery{}; ///< shows that `end` was a crash
    CitedLine transfer{};
    CitedLine stepDown{};
    CitedLine deposedBy{}; ///< the message with a higher term before `stepDown`
};

/// The campaigns between one leader and the next, or some that ended without a known winner.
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
    std::vector<CitedLine> notices; ///< ends of members, changes of membership, full databases
    std::vector<CitedLine> requests;
    std::map<NodeId, std::vector<CitedLine>> removals; ///< by the member that is removed
    std::map<NodeId, std::vector<CitedLine>> delays; ///< slow disks and late heartbeats
    std::map<NodeId, std::vector<CitedLine>> contacts; ///< whether the node has reached a peer
};

LeadershipHistory leadershipsOf(const RunBuilder&);

} // namespace lightcone::real::logs
