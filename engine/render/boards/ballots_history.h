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
    }; ///< a later kind hides an earlier kind
    enum class DiskState : std::uint8_t { Written, Writing, Lost };
    NodeId node{};
    Kind kind = Kind::Promised;
    std::string value{};
    DiskState disk = DiskState::Written;
    EventId event{}; ///< none if the action is known only from the node's state
};

struct BallotRound
{
    std::set<NodeId> proposers{};
    std::vector<AcceptorAction> actions{}; ///< the newest first

    /// Returns the action that the node's cell shows, or nullptr if the node did nothing.
    [[nodiscard]] const AcceptorAction* shownActionOf(NodeId) const;
    [[nodiscard]] std::set<NodeId> promisers() const;
    /// Returns, for each value, the nodes that have accepted the value and written it to disk.
    [[nodiscard]] std::map<std::string, std::set<NodeId>> acceptors() const;
    [[nodiscard]] bool hasProposal() const;
};

/// The ballots of the newest slot. An acceptor's state has only its last promise and acceptance, so
/// earlier ballots are read from the trace.
struct BallotHistory
{
    std::uint64_t slot = 1;
    std::map<std::uint64_t, BallotRound> rounds{};
    bool complete = false; ///< true if no older ballot was left out
};

BallotHistory ballotHistoryOf(const BoardContext&, const std::vector<NodeId>& acceptors);

/// A value, and the acceptors that chose it in one ballot.
struct ChosenValue
{
    std::uint64_t ballot = 0;
    std::string value;
    std::set<NodeId> nodes;
};

/// Draws a line for each proposer, which climbs through the proposer's newest ballots.
void drawBallotDuel(BoardContext&, const BallotHistory&, const std::vector<ChosenValue>&);

/// Returns the value that the node knows to be chosen in the slot. Returns an empty string if the
/// value is only in the node's snapshot, and nullopt if the node knows of no chosen value.
std::optional<std::string> valueLearnedBy(const BoardContext&, const trace::NodeState&,
                                          std::uint64_t slot);

} // namespace lightcone::render
