#include "engine/search/find/random/walk.h"
#include "engine/sim/lines.h"
#include "tests/engine/search/find/plans.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <set>

// A budget of one allows one thing.
namespace lightcone::search::find {
namespace {

using testing::Contains;
using testing::Each;
using testing::HasSubstr;
using testing::MatchesRegex;
using testing::Not;

/// The lines of all faults that this amount allows as a first act.
std::set<std::string> faultsWithin(std::uint32_t FaultBudget::* kind, std::uint32_t amount)
{
    const auto plan = planOf("cluster paxos nodes=3 clients=2\n");
    const ActPicker picker(RequestGenerator::make(plan, {}).value());
    sim::Simulation world(*plan->protocol, plan->setup, plan->settings);
    world.advanceTo(Instant(std::chrono::milliseconds(1)), nullptr);
    Dice dice(1);
    std::set<std::string> lines;
    for (int i = 0; i < 2000; ++i) {
        auto left = noBudget;
        left.*kind = amount;
        const auto act = picker.pick(world, {}, picker.randomProfile(dice), left, dice);
        if (act && left.*kind < amount) {
            lines.insert(sim::toLine(*act, plan->about.names(), {}));
        } else {
            EXPECT_TRUE(!act || std::holds_alternative<sim::HealAll>(*act));
        }
    }
    EXPECT_FALSE(lines.empty());
    return lines;
}

TEST(Budget, OneNarrowLinkIsOneLinkBetweenMembers)
{
    EXPECT_THAT(faultsWithin(&FaultBudget::narrow, 1),
                Each(MatchesRegex("link n. n. bandwidth=.*")));
}

TEST(Budget, EachClosedConnectionCounts)
{
    EXPECT_THAT(faultsWithin(&FaultBudget::closed, 1), Each(MatchesRegex("close n. -> n.")));
    EXPECT_THAT(faultsWithin(&FaultBudget::closed, 2), Contains("close n1 n2"));
    EXPECT_THAT(faultsWithin(&FaultBudget::closed, 7), Not(Contains("close n1")));
    EXPECT_THAT(faultsWithin(&FaultBudget::closed, 8), Contains("close n1"));
}

TEST(Budget, NoLoadIsAddedIfAPersonLimitsTheRequests)
{
    SearchGoal goal;
    goal.budget = noBudget;
    goal.budget.requests = 1;
    const auto plan = planOf("cluster raft nodes=3\n");
    EXPECT_FALSE(contextOf(plan, goal).value().loads.empty());
    goal.explicitBudgets = {"requests"};
    EXPECT_TRUE(contextOf(plan, goal).value().loads.empty());
}

TEST(Budget, DisksAreReplacedOnlyIfAsked)
{
    EXPECT_THAT(faultsWithin(&FaultBudget::replaced, 1), Each(MatchesRegex("disk n. replace")));
    const auto plan = planOf("cluster raft nodes=3\n");
    SearchGoal goal;
    goal.question = "n1.up and n1.term > 0 and size(n1.log) == 0 and size(n2.log) > 2";
    goal.budget = noBudget;
    goal.budget.requests = 5;
    goal.steps = 20'000;
    EXPECT_TRUE(search(plan, goal).value().list.empty());
    goal.budget.replaced = 1;
    const auto findings = search(plan, goal).value();
    ASSERT_EQ(findings.list.size(), 1U);
    EXPECT_THAT(findings.list.front().scenario, HasSubstr("disk n1 replace\n"));
}

TEST(Budget, ASystematicSearchSaysThatItCannotReplaceDisks)
{
    SearchGoal goal;
    goal.strategy = Strategy::All;
    goal.budget = noBudget;
    for (const std::string time : {"0s", "1s"}) {
        goal.from = parseDuration(time).value();
        const auto findings =
            search(planOf("cluster raft nodes=3\nat 500ms crash n2\ndisk n2 replace\n"), goal);
        ASSERT_FALSE(findings);
        EXPECT_THAT(findings.error().message, HasSubstr("only the random search"));
    }
}

} // namespace
} // namespace lightcone::search::find
