#include "engine/session/editing/apply_edit.h"

#include "engine/session/native/branching_session.h"
#include "engine/session/replay/resumable_run.h"

namespace lightcone::session {
namespace {

/// Whether views can keep what they know of the nodes and of the lesson.
bool continuesScenario(const trace::RunInfo& old, const scenario::parser::Scenario& edited)
{
    const auto narrates = [](const scenario::parser::Scenario& scenario) {
        return scenario.stage || std::ranges::any_of(scenario.lines, [](const auto& line) {
                   return std::holds_alternative<scenario::parser::Say>(line.statement)
                       || std::holds_alternative<scenario::parser::Ask>(line.statement);
               });
    };
    const auto before = scenario::parser::parseScenario(old.scenario);
    return before && before->cluster == edited.cluster && !narrates(*before) && !narrates(edited);
}

} // namespace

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
    return branching->addEdit(
        std::make_unique<SimulatedSource>(
            std::move(simulation), SimulatedSource::InheritedState{{}, run.interventionsDone()}),
        parent,
        {options.name, edited.fork, !continuesScenario(parent->about(), run.plan().scenario),
         options.amends});
}

} // namespace lightcone::session
