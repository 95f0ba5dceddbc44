#include "engine/hosting/source/real_systems.h"

#include "engine/hosting/source/system_source.h"
#include "engine/session/branching_session.h"

namespace lightcone::session {

std::vector<SystemOffer> offeredSystems()
{
    std::vector<SystemOffer> offers;
    for (const auto* system : hosting::systems::all()) {
        offers.push_back({&system->card(), missingPackages(*system),
                          system->traits().cuts == hosting::systems::Cuts::Lose});
    }
    return offers;
}

Result<SystemPlan> planSystem(scenario::Scenario scenario)
{
    const auto plan = hosting::systems::planOf(std::move(scenario));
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

std::unique_ptr<Session> startSystem(const SystemPlan& plan)
{
    return std::make_unique<BranchingSession>(
        Opening::of("live", std::make_unique<SystemSource>(plan.plan)));
}

} // namespace lightcone::session
