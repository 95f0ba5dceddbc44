#pragma once

#include "engine/core/dice.h"
#include "engine/node/invariant.h"
#include "engine/scenario/parser/plan.h"
#include "engine/search/find/budget.h"
#include "engine/search/find/request_generator.h"
#include "engine/search/find/scalar_fields.h"
#include "engine/sim/actions.h"
#include "engine/sim/simulation.h"

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace lightcone::search::find {

/// Holds messages across an election. It cuts off the leader, holds back a few messages of the
/// election that follows, may let the old leader return, and delivers them in a random order. Then
/// it writes at the new leader and reads at the old one. Independent random faults almost never
/// make such a run. It knows a protocol only by its roles.
class HeldElectionTactic
{
public:
    /// Whether the cluster has members that can replace a leader, and the budget allows it.
    static bool isPossible(const scenario::parser::Plan&, const FaultBudget&);

    HeldElectionTactic(const scenario::parser::Plan&, const RequestGenerator&);

    /// Whether it has waited for this step. Then next() is due at once.
    bool awaits(const node::Observation&);

    struct Move
    {
        std::optional<sim::Action> action{};
        std::string text{}; ///< the action's line, if it names a message
        Duration pause{}; ///< until the next move, unless an awaited step comes first
    };

    /// Charges the move to the budget.
    Move next(const sim::Simulation&, FaultBudget& left, Dice&);
    [[nodiscard]] bool isOver() const { return m_stage == Stage::Over; }

    /// The messages under way between two members whose link is not cut.
    static std::vector<sim::Packet> messagesOnOpenLinks(const sim::Simulation&);
    static Move holdBack(const sim::Packet&, const sim::Simulation&, FaultBudget&);
    static Move deliveryOf(EventId message, const sim::Simulation&, Duration pause);

private:
    enum class Stage : std::uint8_t {
        Depose,
        Campaign, ///< waits for a node that changes its role
        Hold,
        Return,
        Greet, ///< waits until the old leader gets an answer
        Release,
        Elect, ///< waits for the new leader
        Read,
        Over,
    };

    Move depose(const sim::Simulation&, FaultBudget&, Dice&);
    Move hold(const sim::Simulation&, FaultBudget&, Dice&);
    Move reconnectOldLeader(Dice&);
    Move cutAgain(FaultBudget&, Dice&);
    Move release(const sim::Simulation&, Dice&);
    Move sendRequest(NodeId, bool reads, const sim::Simulation&, FaultBudget&, Dice&);
    [[nodiscard]] bool isLeader(const node::Sight&) const;
    [[nodiscard]] NodeId otherLeader(const sim::Simulation&) const;

    const RequestGenerator* m_requests;
    const describe::Shape* m_roles = nullptr;
    std::size_t m_roleField = 0;
    std::optional<ScalarField> m_role;
    std::vector<std::int64_t> m_memberRoles; ///< the role of each member
    Stage m_stage = Stage::Depose;
    NodeId m_leader{}; ///< the old one
    std::vector<NodeId> m_minority; ///< it and those that are cut off with it
    NodeId m_sender{}; ///< whose messages are to be held
    NodeId m_receiver{}; ///< of the first message of the election that is held
    Instant m_changed{}; ///< when the sender changed its role
    std::uint64_t m_skips = 0; ///< changes of roles that pass before a message is held
    std::uint64_t m_steps = 0; ///< changes of roles whose messages are still to be held
    std::uint32_t m_asked = 0;
    std::vector<EventId> m_held;
    EventId m_old{}; ///< a message from before the election, which arrives after it
};

} // namespace lightcone::search::find
