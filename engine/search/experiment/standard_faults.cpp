#include "engine/search/experiment/standard_faults.h"

#include "engine/scenario/parser/new_run.h"
#include "engine/search/experiment/statistics.h"
#include "engine/search/experiment/variables.h"
#include "engine/session/replay/node_mapping.h"
#include "engine/session/runner/runner.h"

#include <fmt/format.h>
#include <map>

namespace lightcone::search::experiment {
namespace {

/// Limits the request rate to bound the work. The standard faults test the reaction to a fault, and
/// not the capacity.
constexpr double maxStandardRate = 100;
constexpr Duration maxWarmUp = std::chrono::seconds(32);

/// Returns the line of the run's first load, without its duration and with a limited rate. Returns
/// a default load if the run has none.
std::string standardLoadOf(const TimedRun& original)
{
    for (const auto& past : original.acts) {
        const auto* own = std::get_if<faults::actions::Load>(&past.written);
        if (own == nullptr || own->stop) {
            continue;
        }
        auto load = *own;
        std::erase_if(load.settings, [](const Setting& each) { return each.key == "duration"; });
        if (valueOf(load.settings, "rate") == "max" || rateOf(load) > maxStandardRate) {
            assignSetting(load.settings, "rate", fmt::format("{}/s", maxStandardRate));
        }
        return faults::actions::toText(faults::actions::Act(load));
    }
    const auto proposal = scenario::parser::newRunDefaultsFor(original.cluster->scenario.cluster);
    return proposal.loadLine(proposal.rate);
}

Result<session::Recording> recordText(const std::string& text, const Progress& progress)
{
    auto parsed = scenario::parser::parseScenario(text);
    const auto plan = parsed ? scenario::parser::preparePlan(std::move(*parsed)) : parsed.error();
    return plan ? session::recordScenario(*plan, progress) : plan.error();
}

std::string calmScenarioOf(const scenario::parser::Plan& cluster, const std::string& load,
                           Duration time)
{
    return fmt::format("{}\n{}\nrun {}\n", toText(cluster.scenario.cluster), load,
                       toScenarioText(time));
}

/// Returns the warm-up time before a standard fault. Each cluster serves a request within the first
/// half of that time. The warm-up is needed because a cluster that is still starting has no leader
/// to lose.
Duration warmUpOf(std::span<const scenario::parser::PlanPtr> clusters, const std::string& load,
                  const Progress& progress)
{
    Duration half = std::chrono::seconds(1);
    for (const auto& cluster : clusters) {
        for (; half < maxWarmUp / 2; half *= 2) {
            const auto calm = recordText(calmScenarioOf(*cluster, load, half), progress);
            if (!calm
                || scoresOf(*calm->trace, 0, {}, Instant(half)).firstSuccess != Instant::max()) {
                break;
            }
        }
    }
    return 2 * half;
}

struct RoleHolder
{
    std::string role;
    std::string node;
};

/// Returns one node for each role. The first is the node that the other faults hit: the leader, or
/// else a node of the last tier, which does the work.
std::vector<RoleHolder> roleHoldersIn(const session::ScenarioRunner& run)
{
    const auto changing = session::changingRoles(run);
    std::vector<RoleHolder> holders;
    std::map<std::string, int> counts;
    for (const auto& member : run.plan().about.members) {
        const auto found = changing.find(member.name);
        const auto& role = found != changing.end() ? found->second : member.role;
        if (!member.spare && counts[role]++ == 0) {
            holders.push_back({role, member.name});
        }
    }
    auto main = std::ranges::find_if(holders, [&](const RoleHolder& each) {
        return changing.contains(each.node) && counts[each.role] == 1;
    });
    main = main == holders.end() ? main - 1 : main;
    std::rotate(holders.begin(), main, main + 1);
    return holders;
}

} // namespace

Result<std::vector<StandardFaultRun>>
standardFaultsFor(const TimedRun& original, std::span<const scenario::parser::PlanPtr> clusters,
                  Duration slowAfter, const Progress& progress)
{
    using Kind = StandardFault::Kind;
    const auto load = standardLoadOf(original);
    const auto warmUp = warmUpOf(clusters, load, progress);
    const auto start = calmScenarioOf(*original.cluster, load, warmUp);
    const auto calm = recordText(start, progress);
    if (!calm) {
        return calm.error();
    }
    const explain::incidents::ImpactRange range{Instant(warmUp),
                                                Instant(warmUp + standardFaultTime), slowAfter};
    std::vector<StandardFault> all;
    const auto add = [&](Kind kind, const RoleHolder& target, const std::string& line) {
        all.push_back(
            {kind, target.role,
             fmt::format("{}{}\nat {} stop\n", start, line, toScenarioText(range.to - Instant())),
             range});
    };
    const auto holders = roleHoldersIn(*calm->run);
    for (const auto& each : holders) {
        add(Kind::Crash, each, "crash " + each.node);
    }
    const auto& main = holders.front();
    add(Kind::Isolation, main,
        fmt::format("isolate {} for {}", main.node, toScenarioText(standardFaultTime / 2)));
    add(Kind::PacketLoss, main, fmt::format("link {} loss=10%", main.node));
    std::vector<StandardFaultRun> runs;
    for (auto& fault : all) {
        const auto recorded = recordText(fault.scenario, progress);
        auto timed = recorded ? timedRunOf(session::RunPrefix::from(*recorded), range.to, progress)
                              : recorded.error();
        if (!timed) {
            return timed.error();
        }
        runs.push_back({std::move(fault), std::move(*timed)});
    }
    return runs;
}

std::vector<RunScores> scoresUnder(const StandardFaultRun& standard,
                                   const scenario::parser::Plan& cluster, std::size_t seeds,
                                   const Progress& progress)
{
    std::vector<RunScores> all;
    for (std::size_t seed = 0; seed < seeds; ++seed) {
        const auto made = rerun(standard.run, cluster, seed, FaultMode::Kept, progress);
        if (!made) {
            return {};
        }
        all.push_back(
            scoresOf(*made->trace, made->brokenChecks, standard.fault.range, standard.run.end));
    }
    return all;
}

std::optional<SideEffect> sideEffectOf(const StandardFault& fault,
                                       std::span<const RunScores> before,
                                       std::span<const RunScores> after, Duration baselineLatency)
{
    const auto seeds = std::min(before.size(), after.size());
    const bool stops = std::ranges::all_of(after.first(seeds), &RunScores::endsInOutage)
        && std::ranges::none_of(before.first(seeds), &RunScores::endsInOutage);
    for (const auto metric : allScoredMetrics) {
        if (stops && metric == ScoredMetric::Errors) {
            continue; // the lasting outage is reported instead of the errors
        }
        SideEffect effect{fault, metric, 0, 0, seeds, stops && metric == ScoredMetric::Outage};
        std::vector<double> reductions;
        for (std::size_t seed = 0; seed < seeds; ++seed) {
            effect.before += static_cast<double>(before[seed].valueOf(metric));
            effect.after += static_cast<double>(after[seed].valueOf(metric));
            reductions.push_back(reductionOf(metric, before[seed], after[seed], baselineLatency));
        }
        // A new safety problem counts without a test. If the unchanged cluster has the problem too,
        // its size varies by chance, so the increase must pass the sign test.
        const bool isNew = isSafetyMetric(metric) && effect.before == 0;
        if (effect.after > effect.before
            && (isNew || signTest(reductions, significanceLevel).showsLoss())) {
            effect.before /= static_cast<double>(seeds);
            effect.after /= static_cast<double>(seeds);
            return effect;
        }
    }
    return std::nullopt;
}

} // namespace lightcone::search::experiment
