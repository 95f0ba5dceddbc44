#pragma once

#include "engine/core/error.h"
#include "engine/core/progress.h"
#include "engine/session/runner/traced_simulation.h"

#include <cstddef>
#include <map>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

/// A saved session is the scenario of its current branch. Comments at its end hold the others.
namespace lightcone::session {

struct SavedBranch
{
    std::string name;
    std::size_t parent = 0; ///< its place among the branches, from 1; 0 for the first branch
    EventId forkedAt{};
    bool current = false;
    std::string scenario{}; ///< replays this branch alone
};

/// Parents come before their children, and exactly one branch is current.
std::string sessionText(const std::vector<SavedBranch>&);

/// At least one branch. A scenario that names none is its own only branch.
Result<std::vector<SavedBranch>> readBranches(std::string_view text, const std::string& file);

/// What people did and wrote in a saved session, without how far its branches have run.
std::string userChangesIn(std::string_view text);

/// A branch that has run to where it was saved.
struct RestoredBranch
{
    SavedBranch saved;
    scenario::parser::PlanPtr plan{};
    std::unique_ptr<TracedSimulation> simulation{};
    bool hasOwnScenario = false; ///< it runs another scenario than its parent
    std::string notice{}; ///< why it is not as it was saved; empty if it is
};

/// Runs all branches of a saved session. They share their common past, as they did before.
Result<std::vector<RestoredBranch>> restoreBranches(std::string_view text, const std::string& file,
                                                    const Progress& = {});

/// Whether a run must stop so that enough memory stays to look at it and to save it. Asks the
/// system only every few thousand events.
bool isMemoryLow(EventId before, EventId now);

} // namespace lightcone::session
