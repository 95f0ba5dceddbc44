#include "engine/scenario/parser/binding.h"
#include "engine/search/find/move_replayer.h"
#include "engine/search/find/random/walk.h"
#include "engine/search/find/search.h"
#include "engine/search/find/systematic/stepper.h"
#include "engine/session/runner/recording.h"
#include "tests/engine/search/find/plans.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <fmt/format.h>
#include <set>

namespace lightcone::search::find {
namespace {

TEST(MovingFaults, TheRepairOfAFaultOnARoleFollowsItInEverySeed)
{
    const auto plan = planOf("cluster raft nodes=3 seed=1\nat 1s crash leader for 500ms\n"
                             "at 3s cpu leader slow=1ms for 500ms\nat 4s stop\n");
    const auto context = contextOf(plan, {}).value();
    const std::unordered_set<std::uint64_t> known;
    std::set<std::string> restarts;
    for (std::uint64_t seed = 1; seed <= 6; ++seed) {
        RandomWalk walk(context, RunSnapshot(context, std::make_shared<SeedSetup>(context, seed)),
                        Dice(seed), known);
        ASSERT_FALSE(walk.runUntil(Instant(std::chrono::seconds(4))));
        const auto lines = walk.snapshot().lines();
        ASSERT_EQ(lines.size(), 4U) << "seed " << seed;
        EXPECT_THAT(repairsFor(walk.snapshot().world), testing::IsEmpty()) << "seed " << seed;
        restarts.insert(lines[1].text);
    }
    EXPECT_GT(restarts.size(), 1U);
}

/// Adds a fault at 1.5 s, as a search would, to a scenario whose own acts are at 1 s and 2 s.
/// Returns the faults that are active in the end, and checks that the run's lines leave the same.
std::vector<std::string> faultsLeftBy(const std::string& scenario, const std::string& added)
{
    using namespace std::chrono_literals;
    const std::string cluster = "cluster raft nodes=3\n";
    const auto plan = planOf(cluster + scenario + "\nat 3s stop\n");
    const auto context = contextOf(plan, {}).value();
    const std::unordered_set<std::uint64_t> known;
    RandomWalk first(
        context, RunSnapshot(context, std::make_shared<SeedSetup>(context, plan->settings.seed)),
        Dice(), known);
    EXPECT_FALSE(first.runUntil(Instant(1500ms)));
    auto disturbed = first.snapshot();
    const auto action =
        scenario::parser::actionOf(faults::actions::parseAct(added).value(), {plan.get()});
    EXPECT_TRUE(disturbed.world.apply(action.value(), added, nullptr));
    disturbed.acts.push_back({disturbed.world.instant(), added});
    RandomWalk rest(context, disturbed, Dice(), known);
    EXPECT_FALSE(rest.runUntil(Instant(3s)));

    const auto activeIn = [](const sim::Simulation& world) {
        std::vector<std::string> lines;
        for (const auto& fault : world.activeFaults().ledger().active()) {
            lines.push_back(fmt::format("{} ({})", toText(fault->act), fault->held.size()));
        }
        return lines;
    };
    auto printed = cluster;
    for (const auto& line : rest.snapshot().lines()) {
        printed += fmt::format("at {} {}\n", toScenarioText(line.at.time_since_epoch()), line.text);
    }
    const auto replay = session::recordScenario(planOf(printed)).value();
    EXPECT_TRUE(replay.run->failures().empty()) << printed;
    EXPECT_EQ(activeIn(replay.run->simulation()), activeIn(rest.snapshot().world)) << printed;
    return activeIn(rest.snapshot().world);
}

TEST(ScenarioRepairs, EndOnlyTheScenariosFaults)
{
    using testing::ElementsAre;
    EXPECT_THAT(faultsLeftBy("at 1s isolate n1 for 1s", "cut n1 n2"), ElementsAre("cut n1 n2 (2)"));
    EXPECT_THAT(faultsLeftBy("at 1s cut n1 n2\nat 2s heal", "isolate n3"),
                ElementsAre("isolate n3 (4)"));
    EXPECT_THAT(faultsLeftBy("at 1s cut n1 n2 for 1s", "cut n1 n2"), ElementsAre("cut n1 n2 (2)"));
    EXPECT_THAT(faultsLeftBy("at 1s disk n1 slow=2 for 1s", "disk n1 slow=3"),
                ElementsAre("disk n1 slow=3 (1)"));
    EXPECT_THAT(faultsLeftBy("at 1s rule drop any to n1\nat 2s unrule", "rule drop any to n2"),
                ElementsAre("rule drop any to n2 (1)"));
    EXPECT_THAT(faultsLeftBy("at 1600ms crash n1\nat 2s restart n1", "crash n1"),
                ElementsAre("crash n1 (1)"));
    EXPECT_THAT(faultsLeftBy("at 1s isolate n1\nat 2s heal n2", "cut n2 n3"),
                ElementsAre("isolate n1 (2)", "cut n2 n3 (2)"));
    EXPECT_THAT(faultsLeftBy("at 1s crash n1 for 1s", "pause n2"), ElementsAre("pause n2 (1)"));
}

TEST(ScenarioRepairs, LeaveTheFaultsOfASystematicSearch)
{
    const auto goal = [] {
        SearchGoal made{.budget = noBudget, .strategy = Strategy::All};
        made.budget.crashes = made.budget.cuts = 1;
        return made;
    }();
    const auto plan =
        planOf("cluster two_phase_commit participants=2\nat 1ms crash p1\nat 1ms cut tm1 p2\n"
               "at 2ms restart p1\nat 2ms heal\n");
    const auto context = contextOf(plan, goal).value();
    const auto space = spaceOf(context, goal).value();
    const auto p1 = plan->about.names().find("p1").value();
    Stepper stepper(space, 0);
    MoveReplayer replayer(space);
    auto state = stepper.start();
    const auto make = [&](const Move& move) {
        SearchState next;
        EXPECT_TRUE(stepper.applyMove(state, move, next));
        replayer.add(state, move);
        state = next;
    };
    for (std::uint32_t i = 0; i < space.offered.size(); ++i) {
        const auto* crash = std::get_if<sim::Crash>(&space.offered[i].action);
        const auto* cut = std::get_if<sim::Partition>(&space.offered[i].action);
        if ((crash != nullptr && crash->node == p1)
            || (cut != nullptr && cut->groups.front() == std::vector{p1})) {
            make({Move::Kind::Offered, 0, i});
        }
    }
    const auto addedCuts = state.cuts;
    ASSERT_FALSE(addedCuts.empty());
    for (std::uint32_t i = 0; i < space.scenarioActs.size(); ++i) {
        make({Move::Kind::ScenarioAct, 0, i});
    }
    EXPECT_EQ(state.cuts, addedCuts);
    EXPECT_EQ(replayer.world().lifeOf(p1), trace::Life::Crashed);
    EXPECT_EQ(state.sites[p1.value - 1]->life, trace::Life::Crashed);
    const auto ends = replayer.world().membersAndClients();
    for (std::size_t from = 0; from < ends.size(); ++from) {
        for (std::size_t to = 0; to < ends.size(); ++to) {
            EXPECT_EQ(replayer.world().network().isCut(ends[from], ends[to]),
                      (addedCuts[from] >> to & 1) != 0);
        }
    }
}

TEST(MovingFaults, TheSearchRepairsEveryKindBeforeItAwaitsRecovery)
{
    const auto recording =
        session::recordScenario(
            planOf("cluster raft nodes=3\nat 1s isolate n1\nlink n2 latency=5ms\n"
                   "rule drop any to n3\ndisk n1 slow=2\ndisk n1 slow=3\n"
                   "clock n1 skew=+1ms drift=2\ncpu n2 slow=1ms\npause n2\n"
                   "crash n3\n"))
            .value();
    std::vector<std::string> lines;
    for (const auto& repair : repairsFor(recording.run->simulation())) {
        lines.push_back(toText(repair));
    }
    EXPECT_THAT(lines,
                testing::ElementsAre("heal", "network reset", "unrule", "disk n1 ok",
                                     "clock n1 drift=1", "cpu n2 ok", "resume n2", "restart n3"));
}

} // namespace
} // namespace lightcone::search::find
