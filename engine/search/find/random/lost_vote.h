#pragma once

#include "engine/search/find/random/held_election.h"

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace lightcone::search::find {

/// A tactic that replaces a voter's disk during an election. It cuts off the leader with a
/// minority, and pauses a candidate that lacks one vote. A node that has voted gets a new disk and
/// joins the old leader, which accepts a write. Then the candidate gets its last vote. The tactic
/// relies only on the protocol's positions and on the state field that holds the votes.
class LostVoteTactic
{
public:
    using Move = HeldElectionTactic::Move;

    static bool isPossible(const scenario::parser::Plan&, const FaultBudget&);

    LostVoteTactic(const scenario::parser::Plan&, const RequestGenerator&);

    /// Returns the next move, and charges it to the budget.
    Move next(const sim::Simulation&, FaultBudget& left, Dice&);
    [[nodiscard]] bool isOver() const { return m_stage == Stage::Over; }

private:
    enum class Stage : std::uint8_t {
        Depose,
        Hold,
        Pause,
        Replace,
        Join,
        WriteAtLeader,
        Release,
        Resume,
        WriteAtCandidate,
        Over,
    };

    std::optional<Move> moveIfDue(const sim::Simulation&, FaultBudget&, Dice&);
    std::optional<Move> depose(const sim::Simulation&, FaultBudget&, Dice&);
    std::optional<Move> hold(const sim::Simulation&, FaultBudget&, Dice&);
    std::optional<Move> pause(const sim::Simulation&, FaultBudget&, Dice&);
    Move write(NodeId, const sim::Simulation&, FaultBudget&, Dice&) const;
    [[nodiscard]] std::vector<NodeId> votesOf(const sim::Simulation&, NodeId) const;

    const RequestGenerator* m_requests;
    const node::Rescue* m_rescue;
    std::string m_votesField;
    Stage m_stage = Stage::Depose;
    std::uint32_t m_polls = 0; ///< the number of polls in this stage
    std::uint64_t m_epoch = 0; ///< the old leader's epoch
    std::vector<NodeId> m_minority; ///< the old leader is first
    std::vector<NodeId> m_majority;
    std::size_t m_joined = 0; ///< the number of minority nodes that are reconnected to the voter
    NodeId m_candidate{};
    NodeId m_voter{};
    EventId m_held{};
};

} // namespace lightcone::search::find
