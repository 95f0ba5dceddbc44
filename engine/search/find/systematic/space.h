#pragma once

#include "engine/faults/network/links.h"
#include "engine/search/find/random/walk.h"
#include "engine/search/find/search.h"
#include "engine/search/find/systematic/state.h"

#include <optional>
#include <vector>

namespace lightcone::search::find {

/// A fault, a repair or a request.
struct SpaceAct
{
    sim::Action action{};
    std::optional<sim::Slot> slot{}; ///< nullopt if the act changes links
    std::vector<SlotMask> cuts{}; ///< for each sender, the receivers that the act cuts off
    std::vector<SlotMask> heals{};
    std::uint32_t FaultBudget::* cost = nullptr;
    Instant at{}; ///< set only for the scenario's own acts
};

/// The start state of a systematic search, and the acts that are possible from there.
struct StateSpace
{
    const SearchContext& context;
    const SearchGoal& goal;
    RunSnapshot start;
    std::optional<WalkResult> earlyFailure{}; ///< set if the run fails before the start state
    std::vector<SpaceAct> scenarioActs{};
    std::vector<SpaceAct> offered{};
    std::size_t actsUpToLastRepair = 0; ///< a count of `scenarioActs`
};

/// Returns an error if the goal needs something that only a random search supports.
Result<StateSpace> spaceOf(const SearchContext&, const SearchGoal&);

} // namespace lightcone::search::find
