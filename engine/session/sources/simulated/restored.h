#pragma once

#include "engine/session/branches/branch_tree.h"
#include "engine/session/saving/saved_branches.h"

namespace lightcone::session {

/// What a SessionCore needs to continue a saved session.
struct RestoredTree
{
    BranchTree branches{};
    std::string problem{}; ///< why a branch differs from the saved branch
    EventId opensAt{};
};

RestoredTree treeOf(std::vector<RestoredBranch>);

} // namespace lightcone::session
