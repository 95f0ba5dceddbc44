#include "engine/session/library/twin.h"

#include "engine/faults/actions/stored_act.h"

#include <utility>

namespace lightcone::session {
namespace {

/// Returns the first act with this verb after the event `after`, or an unset id.
EventId nextActWith(faults::actions::Verb verb, const trace::Trace& trace, EventId after)
{
    for (EventId id(after.value + 1); id.value <= trace.size(); ++id.value) {
        if (faults::actions::actOf(trace.about(), trace[id]).verb == verb) {
            return id;
        }
    }
    return {};
}

} // namespace

Result<Recording> recordTwin(const std::string& path, const trace::Trace& real,
                             const Progress& progress)
{
    const auto text = scenarioTextOf(path);
    auto twin = text ? scenario::parser::parseScenario(*text, path) : text.error();
    if (!twin) {
        return twin.error();
    }
    EventId matched;
    for (auto& line : twin->lines) {
        const auto* act = std::get_if<scenario::parser::Act>(&line.statement);
        const auto same = act != nullptr && !line.when
            ? nextActWith(faults::actions::verbOf(*act), real, matched)
            : EventId();
        if (same) {
            matched = same;
            line.when.emplace();
            line.when->kind = scenario::parser::LineTiming::Kind::At;
            line.when->time = real[same].at - Instant();
        }
    }
    const auto plan = scenario::parser::preparePlan(std::move(*twin));
    return plan ? recordScenario(*plan, progress) : plan.error();
}

} // namespace lightcone::session
