#include "engine/session/saving/old_steps.h"

#include "engine/node/releases.h"

#include <algorithm>
#include <array>

namespace lightcone::session {

scenario::parser::PlanPtr withBehaviourOfRelease(const scenario::parser::PlanPtr& plan,
                                                 std::string_view release)
{
    const std::string key(node::releaseParameter);
    if (plan->protocol == nullptr || node::changesSince(plan->protocol->card(), release).empty()
        || std::ranges::count(plan->scenario.cluster.settings, key, &scenario::parser::Setting::key)
            != 0) {
        return plan;
    }
    // The defaults of that release may contradict a setting that it did not have.
    const auto old =
        preparePlan(plan->scenario, {{key, std::string(release)}}, std::array{plan->protocol});
    return old ? *old : plan;
}

std::vector<scenario::parser::PlanPtr> plansForAllReleases(const scenario::parser::PlanPtr& plan)
{
    std::vector<scenario::parser::PlanPtr> plans{plan};
    for (const auto release : node::releasesWithOtherSteps(plan->about.card)) {
        if (auto old = withBehaviourOfRelease(plan, release); old != plan) {
            plans.push_back(std::move(old));
        }
    }
    return plans;
}

std::string releaseOf(const trace::RunInfo& about)
{
    const auto* release =
        node::hasReleases(about.card) ? about.parameters.find(node::releaseParameter) : nullptr;
    return release != nullptr ? release->asText() : std::string();
}

} // namespace lightcone::session
