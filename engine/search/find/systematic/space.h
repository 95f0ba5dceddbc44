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
    std::uint32_t Budget::*cost = nullptr;
    Instant at{}; ///< for the scenario's own acts
};

/// Where a systematic search begins, and what may happen from there.
struct Space
{
    const SearchContext& context;
    const Search& goal;
    Moment start;
    std::optional<WalkResult> early{}; ///< a run that fails before the start
    std::vector<SpaceAct> own{};
    std::vector<SpaceAct> offered{};
};

/// The error says what only a random search can do.
Result<Space> spaceOf(const SearchContext&, const Search&);

} // namespace lightcone::search::find
