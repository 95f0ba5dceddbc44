#include "engine/real/programs/source/programs.h"

#include "engine/real/programs/source/program_source.h"
#include "engine/scenario/parser/plan.h"
#include "engine/session/native/branching_session.h"

namespace lightcone::real::programs {

std::vector<WorkloadCard> workloadCards()
{
    std::vector<WorkloadCard> cards;
    for (const auto& each : workloads()) {
        cards.push_back({std::string(each.name), std::string(each.text)});
    }
    return cards;
}

Result<ProgramPlan> planPrograms(scenario::parser::Scenario scenario)
{
    auto read = settingsOf(std::move(scenario));
    if (!read) {
        return read.error();
    }
    const auto settings = std::make_shared<const ProgramSettings>(std::move(*read));
    const auto& program = settings->program;
    return ProgramPlan{program.file.string(), program.arguments, program.folder.string(),
                       settings->nodes,       settings,          settings->repeats};
}

std::unique_ptr<session::Session> startPrograms(const ProgramPlan& plan)
{
    return std::make_unique<session::BranchingSession>(session::InitialSessionState::withBranch(
        "main", std::make_unique<ProgramSource>(plan.settings)));
}

std::unique_ptr<session::Session> openReplayableRun(const ProgramPlan& plan,
                                                    const ReplayableRun& run)
{
    auto shared = std::make_shared<ProgramSource::SharedProcesses>();
    shared->settings = plan.settings;
    ProgramSource::BranchHistory past;
    past.states = run.result.states;
    past.tape = run.tape;
    past.inputs = run.tape->size();
    past.last = EventId(run.result.trace->size());
    past.now = run.end;
    past.performed = run.acts;
    past.lines = run.result.lines;
    past.remarks = run.result.remarks;
    past.result = std::make_shared<const ProgramRunResult>(run.result);
    return std::make_unique<session::BranchingSession>(session::InitialSessionState::withBranch(
        "main", std::make_unique<ProgramSource>(std::move(shared), std::move(past))));
}

} // namespace lightcone::real::programs
