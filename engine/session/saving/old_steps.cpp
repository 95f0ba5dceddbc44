#include "engine/session/saving/old_steps.h"

#include "engine/faults/actions/verbs.h"
#include "engine/node/releases.h"
#include "engine/session/runner/traced_simulation.h"
#include "engine/session/saving/session_metadata.h"

#include <algorithm>
#include <array>
#include <map>
#include <set>

namespace lightcone::session {
namespace {

using scenario::parser::PlanPtr;

/// Returns the plan with `key=value` added to its cluster line. Returns the plan unchanged if the
/// cluster line already sets the key or conflicts with the setting.
PlanPtr withOldSetting(const PlanPtr& plan, std::string_view key, std::string_view value)
{
    if (plan->protocol == nullptr
        || std::ranges::contains(plan->scenario.cluster.settings, key,
                                 &scenario::parser::Setting::key)) {
        return plan;
    }
    const auto old = preparePlan(plan->scenario, {{std::string(key), std::string(value)}},
                                 std::array{plan->protocol});
    return old ? *old : plan;
}

PlanPtr withProtocolOfRelease(const PlanPtr& plan, std::string_view release)
{
    return plan->protocol == nullptr || node::changesSince(plan->protocol->card(), release).empty()
        ? plan
        : withOldSetting(plan, node::releaseParameter, release);
}

/// Returns false if the lines alone show that the end of a `for` cannot affect another fault.
bool canFaultsOverlap(const scenario::parser::Plan& plan)
{
    using faults::actions::Verb;
    struct FaultsOfKind
    {
        bool hasLength = false;
        std::size_t count = 0;
        std::set<std::string> members{}; ///< the nodes named by a crash or a pause
    };
    std::map<Verb, FaultsOfKind> byRepair;
    for (const auto& line : plan.scenario.lines) {
        const auto* act = std::get_if<scenario::parser::Act>(&line.statement);
        const auto repair = act != nullptr ? cardOf(verbOf(*act)).inverse : Verb::Other;
        if (repair == Verb::Other) {
            continue;
        }
        auto& kind = byRepair[repair == Verb::ResetLink ? Verb::ResetNetwork : repair];
        kind.hasLength = kind.hasLength || line.length;
        ++kind.count;
        if (const auto* onNode = std::get_if<scenario::parser::NodeAction>(act); onNode != nullptr
            && repair != Verb::Heal && !onNode->node.query
            && plan.about.names().find(onNode->node.source.text)) {
            kind.members.insert(onNode->node.source.text);
        }
    }
    return std::ranges::any_of(byRepair, [](const auto& each) {
        const auto& kind = each.second;
        return kind.hasLength && kind.count > 1 && kind.members.size() < kind.count;
    });
}

PlanPtr withOldRepairs(const PlanPtr& plan)
{
    return canFaultsOverlap(*plan) ? withOldSetting(plan, sim::oldRepairsSetting, "true") : plan;
}

/// Returns true if the repair behaviour of earlier releases affects a saved session. This needs a
/// simulation, because the saved fingerprints cover only parts of a long run.
bool usesOldRepairs(const PlanPtr& plan)
{
    const auto steps = readMetadata(plan->scenario.text).steps;
    const auto end = steps.empty() ? EventId{} : steps.rbegin()->first;
    TracedSimulation simulation(plan);
    const auto& run = simulation.run();
    while (!run.hasUsedOldRepairs() && run.last() < end && simulation.advance()) { }
    return run.hasUsedOldRepairs();
}

bool hasOldRepairs(std::string_view release)
{
    const auto all = node::knownReleases();
    return std::ranges::find(all, release) <= std::ranges::find(all, "0.6");
}

} // namespace

PlanPtr withBehaviourOfRelease(const PlanPtr& plan, std::string_view release)
{
    auto steps = withProtocolOfRelease(plan, release);
    auto repairs = hasOldRepairs(release) ? withOldRepairs(steps) : steps;
    return repairs != steps && usesOldRepairs(repairs) ? repairs : steps;
}

std::vector<PlanPtr> plansForAllReleases(const PlanPtr& plan)
{
    std::vector<PlanPtr> plans;
    const auto add = [&](const PlanPtr& steps) {
        plans.push_back(steps);
        if (auto repairs = withOldRepairs(steps); repairs != steps) {
            plans.push_back(std::move(repairs));
        }
    };
    add(plan);
    for (const auto release : node::releasesWithOtherSteps(plan->about.card)) {
        if (const auto old = withProtocolOfRelease(plan, release); old != plan) {
            add(old);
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
