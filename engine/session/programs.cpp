#include "engine/session/programs.h"

#include "engine/scenario/plan.h"
#include "engine/session/branching_session.h"
#include "engine/session/sources/programs/program_source.h"

#include <filesystem>
#include <fstream>

namespace lightcone::session {

std::vector<WorkloadCard> workloadCards()
{
    std::vector<WorkloadCard> cards;
    for (const auto& each : foreign::workloads()) {
        cards.push_back({std::string(each.name), std::string(each.text)});
    }
    return cards;
}

std::optional<scenario::Scenario> programScenarioIn(const std::string& path)
{
    // A pipe has no size, and is left unread for the next reader.
    std::error_code error;
    const auto size = std::filesystem::file_size(path, error);
    if (error || size > (1U << 20) || path.ends_with(".lightcone")) {
        return std::nullopt;
    }
    std::string text(size, '\0');
    std::ifstream(path, std::ios::binary).read(text.data(), static_cast<std::streamsize>(size));
    auto read = scenario::parseScenario(text, path);
    if (!read || read->cluster.protocol != scenario::programCluster) {
        return std::nullopt;
    }
    return std::move(*read);
}

Result<ProgramPlan> planPrograms(scenario::Scenario scenario)
{
    auto read = foreign::settingsOf(std::move(scenario));
    if (!read) {
        return read.error();
    }
    const auto settings = std::make_shared<const foreign::Settings>(std::move(*read));
    const auto& program = settings->program;
    return ProgramPlan{program.file.string(), program.arguments, program.folder.string(),
                       settings->nodes, settings};
}

std::unique_ptr<Session> startPrograms(const ProgramPlan& plan)
{
    return std::make_unique<BranchingSession>(
        Opening::of("main", std::make_unique<ProgramSource>(plan.settings)));
}

} // namespace lightcone::session
