#include "views/common/run/files/file_access.h"

#include "engine/trace/file_access.h"
#include "views/common/run/run_view.h"

#include <algorithm>

namespace lightcone::common::run {

FileAccess fileAccessOf(const RunView& run)
{
    const auto isPrivate = [](const session::Branch& branch) {
        return branch.trace && trace::fileAccessOf(branch.trace->about()) == FileAccess::Private;
    };
    return run.isOpen() && std::ranges::any_of(run.snapshot().branches, isPrivate)
        ? FileAccess::Private
        : FileAccess::Ordinary;
}

} // namespace lightcone::common::run
