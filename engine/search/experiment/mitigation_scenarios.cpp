#include "engine/search/experiment/mitigation_scenarios.h"

#include "engine/session/editing/run_editor.h"
#include "engine/session/replay/resumable_run.h"

namespace lightcone::search::experiment {
namespace {

/// Returns a plan of the user's scenario text with the settings of `cluster`. Adds a `stop` at
/// `end` if the text has none.
Result<scenario::parser::PlanPtr> ownTextWith(const std::string& text,
                                              const scenario::parser::Plan& cluster, Instant end)
{
    using scenario::parser::LineTiming;
    auto parsed = scenario::parser::parseScenario(text);
    if (!parsed) {
        return parsed.error();
    }
    bool stops = false;
    for (const auto& line : parsed->lines) {
        if (line.when && line.when->kind == LineTiming::Kind::Event) {
            return fail("the events have other numbers");
        }
        stops = stops || std::holds_alternative<scenario::parser::Stop>(line.statement);
    }
    parsed->cluster.settings = cluster.scenario.cluster.settings;
    const scenario::parser::Line stop{.when = LineTiming{LineTiming::Kind::At, end - Instant()},
                                      .statement = scenario::parser::Stop{}};
    parsed = scenario::parser::parseScenario(textOf(*parsed, false)
                                             + (stops ? "" : toText(stop) + "\n"));
    return parsed ? scenario::parser::preparePlan(std::move(*parsed)) : parsed.error();
}

} // namespace

void completeScenarios(MitigationResults& found, const session::RunPrefix& run,
                       const TimedRun& timed, const Progress& progress)
{
    const auto editor = session::RunEditor::create(run, progress);
    const auto end = std::max(run.end, timed.end);
    const auto whole = timedRunOf(run, end, progress);
    for (auto& mitigation : found.ranked) {
        const auto cluster =
            clusterWith(mitigation.variable, mitigation.value, *timed.cluster).value();
        if (const auto plan =
                editor ? ownTextWith(editor->text(), *cluster, end) : editor.error()) {
            session::TracedSimulation simulation(*plan);
            if (simulateUntil(simulation, timed.end, progress)
                && simulation.run().failures().empty()
                && impactOf(*simulation.view().trace, found.range, timed.end)
                    == mitigation.scores.impact) {
                mitigation.scenario = (*plan)->scenario.text;
                continue;
            }
        }
        if (whole && end > timed.end) {
            if (const auto made = rerun(*whole, *cluster, 0, FaultMode::Kept, progress)) {
                mitigation.scenario = made->scenario;
            }
        }
    }
}

} // namespace lightcone::search::experiment
