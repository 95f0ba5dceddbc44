#pragma once

#include "engine/core/dice.h"
#include "engine/sim/actions.h"
#include "engine/sim/simulation.h"

#include <cstdint>
#include <deque>
#include <optional>

/// An operator's requests during faults, for SeedPlan::extraAct.
namespace lightcone::protocols::raft {

/// The number of clients for operators: the last ones of the world.
constexpr std::uint32_t operators = 8;

/// Any request that is not for the store, or the start of a spare; nothing: not now.
std::optional<sim::Action> anyOperation(const sim::Simulation& world, Dice& dice);

/// The same, mostly with changes of members.
std::optional<sim::Action> anyChangeOfMembers(const sim::Simulation& world, Dice& dice);

/// Tries to get a second leader elected while the old one still relies on its followers: cuts it
/// off, makes a follower campaign, writes there and reads from the old leader. One act at a time,
/// with other operations in between.
class Rebellion
{
public:
    std::optional<sim::Action> operator()(const sim::Simulation& world, Dice& dice);

private:
    void begin(const sim::Simulation& world, Dice& dice, NodeId leader);
    void transferAndReturn(const sim::Simulation& world, Dice& dice, NodeId leader, NodeId other);
    void provoke(const sim::Simulation& world, Dice& dice, NodeId leader, NodeId rebel);

    std::deque<std::optional<sim::Action>> m_acts; ///< the remaining acts; nothing: a pause
};

} // namespace lightcone::protocols::raft
