#include "engine/session/native/branching_session.h"
#include "engine/session/saving/session_metadata.h"
#include "engine/session/sources/simulated/restored.h"
#include "engine/session/sources/simulated/simulated_source.h"

#include <algorithm>
#include <utility>

namespace lightcone::session {

std::unique_ptr<Session> simulatedSession(const scenario::parser::PlanPtr& plan)
{
    auto opening = InitialSessionState::withBranch(
        "main",
        std::make_unique<SimulatedSource>(openedSimulation(plan),
                                          SimulatedSource::InheritedState{}));
    opening.problem = plan->notice;
    opening.opensAt = readMetadata(plan->scenario.text).opensAt;
    return std::make_unique<BranchingSession>(std::move(opening));
}

std::unique_ptr<Session> restoredSession(std::vector<RestoredBranch> branches)
{
    auto tree = treeOf(std::move(branches));
    return std::make_unique<BranchingSession>(
        InitialSessionState{std::move(tree.branches), std::move(tree.problem), tree.opensAt});
}

} // namespace lightcone::session
