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
    std::optional<sim::Slot> slot{}; ///< nothing: it changes links
    std::vector<SlotMask> cuts{}; ///< for each sender
    std::vector<SlotMask> heals{};
    std::uint32_t FaultBudget::*cost = nullptr;
    Instant at{}; ///< for the scenario's own acts
};

/// Where a systematic search begins, and what may happen from there.
struct StateSpace
{
    const SearchContext& context;
    const SearchGoal& goal;
    RunSnapshot start;
    std::optional<WalkResult> earlyFailure{}; ///< a run that fails before the start
    std::vector<SpaceAct> scenarioActs{};
    std::vector<SpaceAct> offered{};
};

/// The error says what only a random search can do.
Result<StateSpace> spaceOf(const SearchContext&, const SearchGoal&);

} // namespace lightcone::search::find
