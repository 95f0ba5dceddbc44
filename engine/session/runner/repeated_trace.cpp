#include "engine/session/runner/repeated_trace.h"

#include "engine/session/saving/signatures.h"
#include "engine/trace/hash.h"

#include <algorithm>
#include <fmt/format.h>

namespace lightcone::session {

Result<RepeatedTrace> repeatTrace(const trace::Trace& recorded,
                                  const scenario::parser::PlanPtr& plan, const Progress& progress)
{
    constexpr std::uint64_t eventsBetweenReports = 8192;
    RepeatedTrace repeated{std::make_unique<TracedSimulation>(plan)};
    auto& simulation = *repeated.simulation;
    trace::TraceHasher theirs;
    trace::TraceHasher ours;
    // A step makes several events. Events beyond the end of the recording are not a difference.
    for (EventId id(1); id.value <= recorded.size(); ++id.value) {
        while (simulation.run().last() < id && simulation.advance()) { }
        theirs.add(withoutWords(recorded[id]));
        if (simulation.run().last() >= id) {
            ours.add(withoutWords((*simulation.trace())[id]));
        }
        if (theirs.value() != ours.value()) {
            repeated.firstDifference = id;
            break;
        }
        if (id.value % eventsBetweenReports == 0) {
            progress.report(static_cast<double>(id.value) / static_cast<double>(recorded.size()));
            progress.describe(fmt::format("{} of {} events", id.value, recorded.size()));
            if (progress.cancelled()) {
                return fail("cancelled");
            }
        }
    }
    return repeated;
}

} // namespace lightcone::session
