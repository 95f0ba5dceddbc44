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

/// A tactic that holds back messages across an election. It cuts off the leader, holds back a few
/// messages of the following election, may reconnect the old leader, and delivers the held messages
/// in random order. Then it writes at the new leader and reads at the old leader. Independent
/// random faults almost never produce such a run. The tactic relies only on the protocol's roles.
class HeldElectionTactic
{
public:
    /// Returns true if the cluster has members that can replace a leader, and the budget allows the
    /// tactic.
    static bool isPossible(const scenario::parser::Plan&, const FaultBudget&);

    HeldElectionTactic(const scenario::parser::Plan&, const RequestGenerator&);

    /// Returns true if the tactic was waiting for this step. Call next() immediately in that case.
    bool awaits(const node::Observation&);

    struct Move
    {
        std::optional<sim::Action> action{};
        std::string text{}; ///< the action's scenario line, if the action names a message
        Duration pause{}; ///< the time until the next move, unless an awaited step comes first
    };

    /// Returns the next move, and charges it to the budget.
    Move next(const sim::Simulation&, FaultBudget& left, Dice&);
    [[nodiscard]] bool isOver() const { return m_stage == Stage::Over; }

    /// Returns the messages in flight between members whose link is not cut.
    static std::vector<sim::Packet> messagesOnOpenLinks(const sim::Simulation&);
    static Move holdBack(const sim::Packet&, const sim::Simulation&, FaultBudget&);
    static Move deliveryOf(EventId message, const sim::Simulation&, Duration pause);

private:
    enum class Stage : std::uint8_t {
        Depose,
        Campaign, ///< waits for a node that changes its role
        Hold,
        Return,
        Greet, ///< waits until the old leader gets a response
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
    NodeId m_leader{}; ///< the old leader
    std::vector<NodeId> m_minority; ///< the old leader and the nodes that are cut off with it
    NodeId m_sender{}; ///< the node whose messages will be held
    NodeId m_receiver{}; ///< the receiver of the first election message that is held
    Instant m_changed{}; ///< when the sender changed its role
    std::uint64_t m_skips = 0; ///< the number of role changes to skip before holding a message
    std::uint64_t m_steps = 0; ///< the number of role changes whose messages are still to be held
    std::uint32_t m_asked = 0;
    std::vector<EventId> m_held;
    EventId m_old{}; ///< a message that is sent before the election and delivered after it
};

} // namespace lightcone::search::find
