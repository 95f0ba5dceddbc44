#include "engine/session/watching/live_saving.h"

#include "engine/session/native/branching_session.h"

namespace lightcone::session {

Result<void> saveLiveBranch(Session& session, BranchId branch, const std::string& path,
                            const Progress& progress)
{
    return dynamic_cast<BranchingSession&>(session).saveLive(branch, path, progress);
}

} // namespace lightcone::session
