#include "engine/session/stepping/complete_step.h"

#include "engine/scenario/interpreter/statement.h"
#include "engine/sim/lines.h"

#include <algorithm>

namespace lightcone::session {
namespace {

/// Advances the clock to a round time before the next event, so that the line of the following act
/// is short. Paced playback can leave the clock at any nanosecond between two events.
void waitForRoundTime(TracedSimulation& simulation)
{
    const auto& run = simulation.run();
    if (!run.last() || (*simulation.trace())[run.last()].at == run.now()) {
        return;
    }
    for (Duration unit = std::chrono::milliseconds(1); unit > Duration(1); unit /= 10) {
        const auto round = run.now() + (unit - run.now().time_since_epoch() % unit) % unit;
        if (round < simulation.nextAt().value_or(Instant::max())) {
            simulation.waitUntil(round);
            return;
        }
    }
}

/// Returns true if the plan has `say` or `ask` lines. In such a lesson, the reader decides when the
/// lines run.
bool isNarratedPlan(const scenario::parser::Plan& plan)
{
    using scenario::interpreter::statementOf;
    return std::ranges::any_of(plan.lines, [](const auto& line) {
        return statementOf<scenario::parser::Say>(line) != nullptr
            || statementOf<scenario::parser::Ask>(line) != nullptr;
    });
}

bool finishSync(TracedSimulation& simulation, const sim::PendingEvent& sync, bool isFirst)
{
    const auto& run = simulation.run();
    if (isFirst && sync.due > run.now() && simulation.nextAt() == sync.due && !run.openQuestion()) {
        return simulation.advance();
    }
    const sim::FinishSync finish{sync.node, sim::EventTiming::Due};
    return performUserAct(simulation, toLine(finish, run.plan().about.names(), {})).has_value();
}

} // namespace

Result<void> performUserAct(TracedSimulation& simulation, std::string_view line)
{
    const auto planned = readAct(simulation.run().plan(), line);
    waitForRoundTime(simulation);
    return planned ? simulation.intervene(*planned) : planned.error();
}

void completeStep(TracedSimulation& simulation, Stepping stepping)
{
    using Kind = sim::PendingEvent::Kind;
    const auto& run = simulation.run();
    const bool runsLines = !isNarratedPlan(run.plan());
    for (bool goesOn = stepping != Stepping::Off; goesOn;) {
        const auto pending = run.simulation().pendingEvents();
        const auto firstOf = [&pending](Kind kind) {
            return std::ranges::find_if(
                pending, [kind](const auto& each) { return each.kind == kind && !each.waits; });
        };
        const bool boots =
            firstOf(Kind::Boot) != pending.end() && run.simulation().nextDue() == run.now();
        if (!run.openQuestion() && (boots || (runsLines && run.hasDueLine(simulation.output())))) {
            goesOn = simulation.advance();
        } else {
            const auto sync = firstOf(Kind::Sync);
            goesOn = stepping == Stepping::CompletesSyncs && sync != pending.end()
                && finishSync(simulation, *sync, sync == pending.begin());
        }
    }
}

} // namespace lightcone::session
