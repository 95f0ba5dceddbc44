#pragma once

#include "engine/render/boards/board_context.h"

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

namespace lightcone::render {

/// What one acceptor did in one ballot.
struct AcceptorAction
{
    enum class Kind : std::uint8_t {
        Promised,
        Refused,
        Accepted
    }; ///< a later one hides the earlier
    enum class DiskState : std::uint8_t { Written, Writing, Lost };
    NodeId node{};
    Kind kind = Kind::Promised;
    std::string value{};
    DiskState disk = DiskState::Written;
    EventId event{}; ///< none if only the node's state tells of it
};

struct BallotRound
{
    std::set<NodeId> proposers{};
    std::vector<AcceptorAction> actions{}; ///< the newest first

    /// The deed that the node's cell shows; nullptr if it did nothing.
    [[nodiscard]] const AcceptorAction* shownActionOf(NodeId) const;
    [[nodiscard]] std::set<NodeId> promisers() const;
    /// For each value, the nodes that have accepted it on their disks.
    [[nodiscard]] std::map<std::string, std::set<NodeId>> acceptors() const;
    [[nodiscard]] bool hasProposal() const;
};

/// The ballots of the newest slot. An acceptor's state has only its last promise and acceptance, so
/// the earlier ones come from the trace.
struct BallotHistory
{
    std::uint64_t slot = 1;
    std::map<std::uint64_t, BallotRound> rounds{};
    bool complete = false; ///< nothing older was left out
};

BallotHistory ballotHistoryOf(const BoardContext&, const std::vector<NodeId>& acceptors);

/// A value, and the acceptors that chose it in one ballot.
struct ChosenValue
{
    std::uint64_t ballot = 0;
    std::string value;
    std::set<NodeId> nodes;
};

/// A line for each proposer, which climbs through its newest ballots.
void drawBallotDuel(BoardContext&, const BallotHistory&, const std::vector<ChosenValue>&);

/// The value that the node knows to be chosen in the slot; empty if only its snapshot has it.
std::optional<std::string> valueLearnedBy(const BoardContext&, const trace::NodeState&,
                                          std::uint64_t slot);

} // namespace lightcone::render
