#pragma once

#include "engine/search/find/systematic/space.h"

#include <optional>

/// Keeps the scenario's repairs from ending the faults that a systematic search has added.
namespace lightcone::search::find {

/// Returns true if the act ends a fault.
bool isRepair(const SpaceAct&);

/// Records whose faults are active after an act that has taken effect.
void recordFaultOwners(SearchState&, const SpaceAct&, bool isAdded);

/// Returns the part of a scenario's act that leaves the added faults active, which may be nothing.
/// Returns nullopt if the whole act does so.
std::optional<SpaceAct> narrowedAct(const SearchState&, const SpaceAct&);

} // namespace lightcone::search::find
