#pragma once

#include "engine/real/logs/run/builder.h"

#include <map>
#include <optional>
#include <vector>

/// Who led and who campaigned by the lines of a log, with the lines that can explain it.
namespace lightcone::real::logs {

/// A line. Without a mark it is none.
struct Cited
{
    Mark mark{};
    NodeId node{};
    NodeId peer{};
    Clue clue = Clue::None;
    std::uint32_t rank = 0;
    Duration at{};
    Duration grain{};
    bool isGuess = false; ///< so a role may have begun before it

    explicit operator bool() const { return static_cast<bool>(mark); }
};

/// One node's lines have their order. Of two nodes, the first line may have come first.
bool mayPrecede(const Cited&, const Cited&);

/// A node's failures to reach a peer, since it last reached it.
struct Unreached
{
    Cited first;
    Cited last;
};

struct Campaign
{
    NodeId node{};
    Cited line{}; ///< of a voter, if the candidate's own lines are missing
    std::optional<std::uint64_t> ballot{}; ///< only if it is certain
    std::optional<std::uint64_t> term{}; ///< in its lines: the ballot, or one less
    bool preVote = false;
    std::optional<std::size_t> leadership{}; ///< the newest one at that time
    Cited trigger{}; ///< NoHeartbeat or TakeOver
    Cited boot{}; ///< the node's start, if it has known no leader since
    Cited yielded{}; ///< it became a follower
    std::vector<Unreached> unreached{}; ///< by the node of `line`
    std::vector<NodeId> voters{};
    std::vector<explain::episodes::RefusedVote> refusals{};

    [[nodiscard]] bool isFirstHand() const { return line.node == node; }
};

struct Leadership
{
    NodeId node{};
    std::optional<std::uint64_t> term{};
    Cited begin{};
    bool isFirstHand = false;
    bool isImplied = false; ///< a line about its end is the first that names it
    std::optional<std::size_t> election{};
    std::vector<Unreached> unreached{}; ///< by the node of `begin`

    // The leader's own lines.
    Cited end{}; ///< the first that ends it: a clue, or without a clue its next start
    Cited beforeEnd{}; ///< the one before `end`
    Cited recovery{}; ///< shows that `end` was a crash
    Cited handOver{};
    Cited stepDown{};
    Cited deposedBy{}; ///< the message with a higher term before `stepDown`
};

/// The campaigns between one leader and the next, or some that ended without a known winner.
struct Election
{
    std::vector<std::size_t> campaigns{};
    std::optional<std::size_t> former{};
    std::optional<std::size_t> winner{};
};

struct Leaderships
{
    std::vector<Leadership> all;
    std::vector<Campaign> campaigns;
    std::vector<Election> elections;
    std::vector<Cited> notices; ///< ends of members, changes of membership, full databases
    std::vector<Cited> requests;
    std::map<NodeId, std::vector<Cited>> removals; ///< by the member that is removed
    std::map<NodeId, std::vector<Cited>> delays; ///< slow disks and late heartbeats
    std::map<NodeId, std::vector<Cited>> contacts; ///< whether the node has reached a peer
};

Leaderships leadershipsOf(const Builder&);

} // namespace lightcone::real::logs
