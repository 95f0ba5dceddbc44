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

/// A branch of a saved session. The file is the scenario of the current branch, and comments at its
/// end hold the other branches.
namespace lightcone::session {

struct SavedBranch
{
    std::string name;
    std::size_t parent = 0; ///< the parent's position in the list, from 1; 0 for the first branch
    EventId forkedAt{};
    bool current = false;
    std::string scenario{}; ///< replays this branch alone
};

/// Returns the text of a saved session. Parents must come before their children, and exactly one
/// branch must be current.
std::string sessionText(const std::vector<SavedBranch>&);

/// Returns at least one branch. A scenario without saved branches is a single branch.
Result<std::vector<SavedBranch>> readBranches(std::string_view text, const std::string& file);

/// Returns the user's acts and notes in a saved session, without how far the branches have run.
std::string userChangesIn(std::string_view text);

/// A branch that has run to where it was saved.
struct RestoredBranch
{
    SavedBranch saved;
    scenario::parser::PlanPtr plan{};
    std::unique_ptr<TracedSimulation> simulation{};
    bool hasOwnScenario = false; ///< true if the branch runs a different scenario than its parent
    std::string notice{}; ///< why the branch differs from the saved branch; empty if it does not
};

/// Runs all branches of a saved session. The branches share their common past, as they did before
/// saving.
Result<std::vector<RestoredBranch>> restoreBranches(std::string_view text, const std::string& file,
                                                    const Progress& = {});

/// Returns true if a run must stop, so that enough memory remains to view and save it. Queries the
/// system only every few thousand events.
bool isMemoryLow(EventId before, EventId now);

} // namespace lightcone::session
