#include "engine/session/replay/run_prefix.h"

#include <algorithm>
#include <utility>

namespace lightcone::session {

RunPrefix RunPrefix::from(Recording recording)
{
    RunPrefix run{std::move(recording)};
    run.end = run.last() ? run.trace()[run.last()].at : Instant{};
    if (run.recording.run) {
        run.end = std::max(run.end, run.recording.run->now());
    }
    return run;
}

RunPrefix RunPrefix::from(const Branch& branch)
{
    auto run = from(Recording{branch.trace->fork(EventId(branch.events), branch.trace->about()),
                              branch.states});
    run.end = std::max(run.end, branch.now);
    return run;
}

RunPrefix RunPrefix::cutAfter(EventId event, Instant newEnd) const
{
    return {
        {event < last() ? trace().fork(event, trace().about()) : recording.trace, recording.states},
        newEnd};
}

} // namespace lightcone::session
