#include "engine/real/systems/source/real_systems.h"

#include "engine/node/parameters.h"
#include "engine/real/systems/source/system_source.h"
#include "engine/session/native/branching_session.h"
#include "engine/session/sources/recorded/recorded_source.h"

#include <algorithm>

namespace lightcone::real::systems {

namespace {

/// Returns the names of the settings that count members, such as `sentinels`. These are the integer
/// settings whose maximum gives a different number of members than their default.
std::vector<std::string> countsOf(const System& system)
{
    const auto defaults = node::Parameters(system.card()).value();
    const auto usual = system.members(defaults).value().size();
    std::vector<std::string> counts;
    for (const auto& parameter : system.card().parameters) {
        const auto* maximum = std::get_if<std::int64_t>(&parameter.range.to);
        if (maximum == nullptr || parameter.byDefault.kind() != describe::ShapeKind::UInt) {
            continue;
        }
        auto fields = defaults.children();
        fields[defaults.shape()->fieldIndex(parameter.name).value()] =
            describe::Value::unsignedInteger(parameter.byDefault.shape(),
                                             static_cast<std::uint64_t>(*maximum));
        const auto members =
            system.members(describe::Value::list(defaults.shape(), std::move(fields)));
        if (members && members->size() != usual) {
            counts.push_back(parameter.name);
        }
    }
    return counts;
}

} // namespace

std::vector<SupportedSystem> supportedSystems()
{
    std::vector<SupportedSystem> offers;
    for (const auto* system : allSystems()) {
        offers.push_back({&system->card(), missingPackages(*system),
                          system->traits().cuts == CutBehaviour::Lose, countsOf(*system)});
    }
    return offers;
}

Result<SystemPlan> planSystem(scenario::parser::Scenario scenario)
{
    const auto plan = planOf(std::move(scenario));
    if (!plan) {
        return plan.error();
    }
    const auto& about = (*plan)->bound->about;
    SystemPlan shown{about.card.title, {}, static_cast<std::uint32_t>(about.members.size()), *plan};
    for (const auto& [name, file] : (*plan)->files) {
        shown.files.push_back(file.string());
    }
    return shown;
}

std::unique_ptr<session::Session> startSystem(const SystemPlan& plan)
{
    return std::make_unique<session::BranchingSession>(session::InitialSessionState::withBranch(
        "live", std::make_unique<SystemSource>(plan.plan)));
}

Result<std::unique_ptr<session::Session>> recordSystem(const SystemPlan& plan,
                                                       const Progress& progress)
{
    using Is = scenario::interpreter::LineReport::Status;
    SystemRun run(plan.plan);
    run.start();
    while (!run.isOver() && !run.scriptIsOver() && !progress.cancelled()) {
        run.runOnce(std::chrono::milliseconds(20));
        const auto lines = run.report().lines;
        const auto ahead =
            std::ranges::count(lines, Is::NotReached, &scenario::interpreter::LineReport::status);
        progress.report(1 - static_cast<double>(ahead) / static_cast<double>(lines.size() + 1));
    }
    run.stop();
    const auto report = run.report();
    if (!report.began || progress.cancelled()) {
        return fail(progress.cancelled() ? "cancelled" : report.problem);
    }
    return session::recordedSession({report.states->trace(), report.states});
}

} // namespace lightcone::real::systems
