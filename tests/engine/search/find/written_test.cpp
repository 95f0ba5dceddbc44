// A search begins with the scenario as it is written, and keeps its story.

#include "engine/search/find/random/walk.h"
#include "engine/session/runner/recording.h"
#include "tests/engine/search/find/plans.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace lightcone::search::find {
namespace {

using namespace std::chrono_literals;
using testing::HasSubstr;
using testing::Not;

const std::string blockedCommit = "cluster two_phase_commit data=\"p1: u=50; p2: v=50\"\n"
                                  "run 30ms\nrequest transfer u v 5\n"
                                  "until p1.inDoubt and p2.inDoubt within 200ms\n"
                                  "crash tm1\nrun 1s\n";

TEST(AsWritten, EveryStrategyFindsWhatAPlainRunShows)
{
    for (const auto strategy :
         {Strategy::Automatic, Strategy::Random, Strategy::Orders, Strategy::All}) {
        const SearchGoal goal{.question = "count(inDoubt) == 2 and tm1.crashed",
                              .budget = noBudget,
                              .steps = 1000,
                              .strategy = strategy};
        const auto findings = search(planOf(blockedCommit), goal).value();
        ASSERT_EQ(findings.list.size(), 1U);
        EXPECT_TRUE(findings.list.front().asWritten);
        EXPECT_FALSE(findings.coverage.whole);
        EXPECT_TRUE(shows(findings.list.front().scenario, findings.list.front().violation));
    }
}

TEST(AsWritten, AFindingOutlivesAStrategyThatCannotHandleTheScenario)
{
    const auto plan = planOf("cluster raft nodes=3 mistake=acknowledgesBeforeDurable\n"
                             "load rate=50/s\nrun 1s\n");
    const SearchGoal goal{.steps = 1000, .endsWithFirst = false, .strategy = Strategy::All};
    EXPECT_EQ(search(plan, goal).value().list.size(), 1U);
}

/// Whether the first run of a search with this seed lets the question hold.
bool undisturbedRunReaches(const std::string& scenario, const std::string& question,
                           std::uint64_t seed)
{
    const auto context = contextOf(planOf(scenario), {.question = question, .settle = 0s}).value();
    const std::unordered_set<std::uint64_t> none;
    RandomWalk walk(context, RunSnapshot(context, std::make_shared<const SeedSetup>(context, seed)),
                    Dice(), none);
    return walk.run(RandomWalk::Kind::Undisturbed).violation.has_value();
}

TEST(AsWritten, AnActStaysBehindTheEventThatItWaitedFor)
{
    for (const std::string latency : {"2ms", "1ms..5ms"}) {
        const auto scenario = "cluster raft nodes=3 latency=" + latency
            + "\nuntil any(role == leader)\nrequest put k 1 to leader\n"
              "until any(role == leader and store.k == 1)\ncrash leader\n";
        for (std::uint64_t seed = 1; seed <= 8; ++seed) {
            EXPECT_TRUE(undisturbedRunReaches(scenario, "any(crashed and store.k == 1)", seed))
                << latency << ", seed " << seed;
        }
    }
}

TEST(AsWritten, AnActWithATimeKeepsIt)
{
    const auto past =
        recordActs(planOf("cluster raft nodes=3 latency=1ms\nat 5ms fire n1 election\n"
                          "until n1.role == leader\ncrash n2\ncrash n3\n"
                          "at 90ms restart n2\n"))
            .value();
    ASSERT_EQ(past.acts.size(), 4U);
    EXPECT_EQ(past.acts[0].at, Instant(5ms));
    EXPECT_EQ(past.acts[1].at.time_since_epoch() % 1us, 1ns);
    EXPECT_EQ(past.acts[2].at, past.acts[1].at);
    EXPECT_EQ(past.acts[3].at, Instant(90ms));
}

TEST(AsWritten, AMessageWithANumberGetsAName)
{
    const std::string start = "cluster raft nodes=2\nsay \"One event more.\"\n"
                              "at 5ms fire n1 election\n";
    const auto sent =
        session::recordScenario(planOf(start)).value().run->simulation().packets().at(0);
    const auto past = recordActs(planOf(start + "drop #" + std::to_string(sent.id.value))).value();
    EXPECT_EQ(past.acts.back().text, "drop RequestPreVote from n1 to n2 number 1");
}

TEST(AsWritten, ALineThatIsNeverReachedIsNamed)
{
    SearchGoal goal{.question = "n2.crashed", .budget = noBudget, .steps = 1000};
    const std::string stuck = "cluster raft nodes=3\nuntil count(up) == 4 within 20ms\n";
    const auto error = search(planOf(stuck + "say \"Now.\"\ncrash n2\n"), goal).error();
    EXPECT_EQ(error.line, 4U);
    EXPECT_THAT(error.message, HasSubstr("'crash n2' is never reached, because 'until"));
    EXPECT_THAT(search(planOf("cluster raft\nrun 5ms\nrestart n1\n"), goal).error().text(),
                HasSubstr("test.scenario:3:1: cannot restart n1"));
    EXPECT_EQ(search(planOf("cluster raft\nrun 5ms\nat #3 restart n1\n"), goal).error().line, 3U);
    EXPECT_TRUE(search(planOf(stuck + "expect any(up)\n"), goal)) << "no act is lost";
    EXPECT_TRUE(search(planOf("cluster raft\nat 5ms stop\ncrash n2\n"), goal));
    goal.needsAllLines = false;
    EXPECT_EQ(search(planOf(stuck + "crash n2\n"), goal).value().unreached.value().line, 3U);
}

TEST(Recovery, WithoutRestartsACrashedNodeStaysDown)
{
    SearchGoal goal{.question = "not any(inDoubt)", .within = 2s, .budget = noBudget, .steps = 1};
    const auto blocked = search(planOf(blockedCommit), goal).value().list.at(0);
    EXPECT_THAT(blocked.scenario, HasSubstr("crash tm1\n"));
    EXPECT_THAT(blocked.scenario, Not(HasSubstr("restart")));
    goal.budget.restarts = 1;
    const auto repaired = search(planOf(blockedCommit), goal).value();
    EXPECT_TRUE(repaired.list.empty());
    EXPECT_TRUE(repaired.repairedOwnFaults);
}

TEST(Recovery, FindsABlockedCommitInAPlainCluster)
{
    const SearchGoal goal{
        .question = "not any(inDoubt)", .within = 2s, .steps = 500'000, .leavesFaults = true};
    const auto found = search(planOf("cluster two_phase_commit\n"), goal).value().list.at(0);
    EXPECT_TRUE(shows(found.scenario, found.violation)) << found.scenario;
}

// Only n2 reaches a majority, and the others have a longer log.
TEST(Recovery, FindsAPartialPartitionIfTheFaultsStay)
{
    const auto plan = planOf("cluster raft nodes=4\nat 5ms fire n1 election\nat 100ms cut n1 n2\n"
                             "request put k 1 to n1\nuntil replied\nisolate n1\ncut n3 n4\n");
    SearchGoal goal{.question = "any(role == leader and up)", .within = 3s, .steps = 1};
    EXPECT_TRUE(search(plan, goal).value().list.empty());
    goal.leavesFaults = true;
    const auto found = search(plan, goal).value().list.at(0).scenario;
    for (const auto* line : {"cut n1 n2\n", "put k 1", "isolate n1\n", "cut n3 n4\n"}) {
        EXPECT_THAT(found, HasSubstr(line));
    }
}

} // namespace
} // namespace lightcone::search::find
