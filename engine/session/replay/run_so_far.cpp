#include "engine/session/replay/run_so_far.h"

#include <algorithm>
#include <utility>

namespace lightcone::session {

RunSoFar RunSoFar::of(Recording recording)
{
    RunSoFar run{std::move(recording)};
    run.end = run.last() ? run.trace()[run.last()].at : Instant{};
    if (run.recording.run) {
        run.end = std::max(run.end, run.recording.run->now());
    }
    return run;
}

RunSoFar RunSoFar::of(const Branch& branch)
{
    auto run = of(Recording{branch.trace->fork(EventId(branch.events), branch.trace->about()),
                            branch.states});
    run.end = std::max(run.end, branch.now);
    return run;
}

RunSoFar RunSoFar::cutAfter(EventId event, Instant newEnd) const
{
    return {
        {event < last() ? trace().fork(event, trace().about()) : recording.trace, recording.states},
        newEnd};
}

} // namespace lightcone::session
