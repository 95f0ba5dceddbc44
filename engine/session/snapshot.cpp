#include "engine/core/check.h"
#include "engine/session/session.h"

#include <algorithm>
#include <utility>

namespace lightcone::session {

const Branch& Snapshot::branch() const
{
    const auto found = std::ranges::find(branches, current, &Branch::id);
    check(found != branches.end(), "the current branch is one of the branches");
    return *found;
}

Result<Branch> withEvents(Branch branch, const Progress& progress)
{
    if (const auto run = std::exchange(branch.unsimulated, nullptr)) {
        if (const auto done = run->simulateInto(branch, progress); !done) {
            return done.error();
        }
    }
    return branch;
}

} // namespace lightcone::session
