#pragma once

#include "engine/core/dice.h"
#include "engine/sim/actions.h"
#include "engine/sim/simulation.h"

#include <cstdint>
#include <deque>
#include <optional>

/// An operator's requests during faults, for SeedPlan::extraAct.
namespace lightcone::protocols::raft {

/// The number of clients for operators, which are the simulation's last clients.
constexpr std::uint32_t operators = 8;

/// Returns a random request that is not for the store, or the start of a spare node. nullopt means
/// no action this time.
std::optional<sim::Action> anyOperation(const sim::Simulation& world, Dice& dice);

/// Like anyOperation(), but mostly returns membership changes.
std::optional<sim::Action> anyChangeOfMembers(const sim::Simulation& world, Dice& dice);

/// Tries to get a second leader elected while the old leader still relies on its followers. It cuts
/// off the old leader, makes a follower campaign, writes to the new leader and reads from the old
/// one. Each call returns one action, with other operations in between.
class Rebellion
{
public:
    std::optional<sim::Action> operator()(const sim::Simulation& world, Dice& dice);

private:
    void begin(const sim::Simulation& world, Dice& dice, NodeId leader);
    void transferAndReturn(const sim::Simulation& world, Dice& dice, NodeId leader, NodeId other);
    void provoke(const sim::Simulation& world, Dice& dice, NodeId leader, NodeId rebel);

    std::deque<std::optional<sim::Action>> m_acts; ///< the remaining actions; nullopt is a pause
};

} // namespace lightcone::protocols::raft
