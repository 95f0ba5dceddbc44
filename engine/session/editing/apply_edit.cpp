#include "engine/session/editing/apply_edit.h"

#include "engine/faults/actions/verbs.h"
#include "engine/session/native/branching_session.h"
#include "engine/session/replay/resumable_run.h"

#include <algorithm>
#include <utility>

namespace lightcone::session {

bool isEditInThePast(const faults::actions::Act& act)
{
    using faults::actions::VerbRole;
    const auto role = faults::actions::roleOf(faults::actions::verbOf(act));
    // An act on a single message or timer cannot be an edit, because its target exists only in the
    // run that the user sees.
    const bool hasTransientTarget = std::holds_alternative<faults::actions::MessageAction>(act)
        || std::holds_alternative<faults::actions::TimerAction>(act);
    return role != VerbRole::Traffic && role != VerbRole::Control && !hasTransientTarget;
}

std::optional<Instant> timeOfActAfter(const Branch& branch, EventId event, Instant shown)
{
    if (event.value >= branch.events) {
        return std::nullopt;
    }
    // A scenario line runs before all steps of the same instant. To come after the event, the act
    // therefore needs a later time than the event.
    const auto& trace = *branch.trace;
    const auto first = event ? std::max(shown, trace[event].at + Duration(1)) : shown;
    const auto next = trace::eventAt(trace, first - Duration(1)).value + 1;
    if (next > branch.events) {
        return std::nullopt;
    }
    for (Duration unit = std::chrono::milliseconds(1); unit > Duration(1); unit /= 10) {
        const auto round = first + (unit - first.time_since_epoch() % unit) % unit;
        if (round <= trace[EventId(next)].at) {
            return round;
        }
    }
    return first;
}

bool applyEdit(Session& session, const trace::TracePtr& parent, const EditedRun& edited,
               const EditOptions& options)
{
    auto* branching = dynamic_cast<BranchingSession*>(&session);
    const auto source = ResumableRun::fromStates(edited.run.recording.states.get());
    if (branching == nullptr || !source) {
        return false;
    }
    const auto& run = *edited.run.recording.run;
    auto simulation = std::make_unique<TracedSimulation>(
        source->view, std::make_unique<ScenarioRunner>(run), source->view.trace->about().origin);
    RunEdit edit{options.name, edited.fork, options.amends, options.keepsOldBranch};
    for (const auto& each : edited.skipped) {
        edit.skipped.push_back({each.at, each.line, each.why});
    }
    return branching->addEdit(
        std::make_unique<SimulatedSource>(
            std::move(simulation), SimulatedSource::InheritedState{{}, run.interventionsDone()}),
        parent, std::move(edit));
}

} // namespace lightcone::session
