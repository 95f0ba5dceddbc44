#include "engine/search/find/random/picker.h"
#include "engine/search/find/search.h"
#include "engine/session/runner/recording.h"
#include "engine/sim/lines.h"
#include "tests/engine/search/find/plans.h"
#include "tests/support/sample.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace lightcone::search::find {
namespace {

using testing::HasSubstr;

struct Known
{
    std::string name;
    std::string cluster;
};

class FindInjectedBug : public testing::TestWithParam<Known>
{
};

INSTANTIATE_TEST_SUITE_P(
    OfSeveralProtocols, FindInjectedBug,
    testing::ValuesIn(test::sampleOf(std::vector{
        Known{"raft", "raft nodes=3 mistake=acknowledgesBeforeDurable"},
        Known{"raftClients", "raft nodes=3 mistake=forgetsClients"},
        Known{"paxos", "paxos nodes=3 mistake=acceptsBeforeDurable"},
        Known{"twoPhaseCommit", "two_phase_commit participants=2 mistake=forgetsTooEarly"},
        Known{"saga", "saga mistake=notIdempotent"},
        Known{"chain",
              "replication strategy=chain mistake=trustsOldHeartbeats reorder=5% "
              "reorderBy=200ms latency=1ms..10ms"},
        Known{"replication", "replication mistake=acknowledgesOnReceipt sync=5ms"}})),
    [](const auto& each) { return each.param.name; });

// The scenario that the search finds fails when it is run. None of its lines can be left out.
TEST_P(FindInjectedBug, IsFoundAndShrunk)
{
    const auto plan = planOf("cluster " + GetParam().cluster + "\n");
    SearchGoal goal;
    goal.steps = 3'000'000;
    const auto findings = search(plan, goal).value();
    ASSERT_EQ(findings.list.size(), 1U) << findings.runs << " runs";
    EXPECT_EQ(findings.unreproduced, 0U);
    const auto& found = findings.list.front();
    EXPECT_TRUE(found.violation.isInvariant);
    const auto recording = session::recordScenario(planOf(found.scenario)).value();
    const auto failures = recording.run->failures();
    ASSERT_FALSE(failures.empty()) << found.scenario;
    EXPECT_THAT(failures.front().text, HasSubstr("'" + found.violation.what + "' was violated"));
    EXPECT_EQ(needlessLine(found.scenario, found.violation), "") << found.scenario;
}

std::vector<std::string> scenariosOf(const Findings& findings)
{
    std::vector<std::string> texts;
    for (const auto& each : findings.list) {
        texts.push_back(each.scenario);
    }
    return texts;
}

TEST(Search, FindsTheSameWithAnyNumberOfThreads)
{
    const auto plan = planOf("cluster raft nodes=3 mistake=forgetsVote\n");
    SearchGoal goal;
    goal.steps = 400'000;
    goal.endsWithFirst = false;
    goal.shrinks = false;
    goal.threads = 1;
    const auto alone = search(plan, goal).value();
    goal.threads = 3;
    const auto together = search(plan, goal).value();
    EXPECT_EQ(alone.runs, together.runs);
    EXPECT_EQ(alone.steps, together.steps);
    EXPECT_EQ(alone.states, together.states);
    EXPECT_EQ(scenariosOf(alone), scenariosOf(together));
}

TEST(Search, AnswersAQuestionAboutStates)
{
    SearchGoal goal;
    goal.question = "count(role == leader and up) == 2";
    goal.steps = 3'000'000;
    const auto findings = search(planOf("cluster raft nodes=3\n"), goal).value();
    ASSERT_EQ(findings.list.size(), 1U);
    const auto& found = findings.list.front();
    EXPECT_FALSE(found.violation.isInvariant);
    EXPECT_THAT(found.scenario, HasSubstr("expect never count(role == leader and up) == 2\n"));
    EXPECT_EQ(session::recordScenario(planOf(found.scenario)).value().run->failures().size(), 1U);
    EXPECT_EQ(needlessLine(found.scenario, found.violation), "") << found.scenario;
}

TEST(Search, AnswersAQuestionAboutEvents)
{
    SearchGoal goal;
    goal.question = "kind == crash and node == n2";
    goal.steps = 1'000'000;
    const auto findings = search(planOf("cluster raft nodes=3\n"), goal).value();
    ASSERT_EQ(findings.list.size(), 1U);
    EXPECT_THAT(findings.list.front().scenario, HasSubstr("crash n2\n"));
}

TEST(Search, KeepsTheBudget)
{
    SearchGoal goal;
    goal.question = "any(crashed)";
    goal.steps = 100'000;
    goal.budget.crashes = 0;
    goal.budget.disks = 0; // A full disk stops a node.
    const auto findings = search(planOf("cluster raft nodes=3\n"), goal).value();
    EXPECT_TRUE(findings.list.empty());
    EXPECT_GE(findings.steps, goal.steps);
    EXPECT_GT(findings.states, 1U);
}

TEST(Search, RepeatsWhatTheScenarioDoes)
{
    SearchGoal goal;
    goal.question = "any(store.x == 7)";
    goal.steps = 100'000;
    goal.budget = {0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0};
    const auto plan = planOf("cluster raft nodes=3\nuntil count(role == leader) == 1\n"
                             "request put x 7\nuntil replied\n");
    const auto findings = search(plan, goal).value();
    ASSERT_EQ(findings.list.size(), 1U);
    EXPECT_EQ(findings.list.front().runs, 1U) << "the scenario itself comes first";
    EXPECT_THAT(findings.list.front().scenario, HasSubstr("request put x 7\n"));
}

TEST(Search, SaysWhatIsWrong)
{
    const auto plan = planOf("cluster raft nodes=3\n");
    SearchGoal goal;
    goal.steps = 1000;
    goal.question = "count(rol == leader) == 2";
    EXPECT_THAT(search(plan, goal).error().message, HasSubstr("rol"));
    goal.question.clear();
    goal.requests = {"putt"};
    EXPECT_THAT(search(plan, goal).error().message, HasSubstr("'putt' is not a request of raft"));
}

TEST(Search, IsCancelled)
{
    Progress work;
    work.cancelled = [] { return true; };
    const auto findings = search(planOf("cluster raft nodes=3\n"), {}, work).value();
    EXPECT_TRUE(findings.list.empty());
    EXPECT_EQ(findings.runs, 0U);
}

// A round of long runs can take a minute.
TEST(Search, IsCancelledBetweenTwoRuns)
{
    int asked = 0;
    Progress work;
    work.cancelled = [&] { return ++asked > 3; };
    SearchGoal goal;
    goal.threads = 1;
    EXPECT_EQ(search(planOf("cluster raft nodes=3\n"), goal, work).value().runs, 3U);
}

bool reaches(const std::string& scenario, const std::string& question)
{
    SearchGoal goal;
    goal.question = question;
    goal.steps = 200'000;
    goal.shrinks = false;
    return !search(planOf(scenario), goal).value().list.empty();
}

TEST(Search, StartsTheSagasOfACustomScript)
{
    const std::string cluster = "cluster saga script=\"service bank in=0 out=0 "
                                "saga deposit step a on bank: add in 1 pivot "
                                "saga payout step b on bank: add out 1 pivot\"\n";
    EXPECT_TRUE(reaches(cluster, "bank.data.in == 1"));
    EXPECT_FALSE(reaches(cluster, "bank.data.out == 1"));
    EXPECT_TRUE(reaches(cluster + "request start payout\n", "bank.data.out == 2"));
    EXPECT_TRUE(reaches(cluster + "load mix=\"{start payout}\" rate=1/s duration=1ms\n",
                        "bank.data.out == 2"));
}

TEST(Search, AddsALoadThatStartsACustomSaga)
{
    SearchGoal goal;
    goal.question = "bank.data.in == 10";
    goal.budget = noBudget;
    goal.budget.requests = 1; // only a load can start ten sagas
    goal.steps = 200'000;
    goal.shrinks = false;
    const auto plan = planOf(
        "cluster saga script=\"service bank in=0 saga deposit step a on bank: add in 1 pivot\"\n");
    EXPECT_FALSE(search(plan, goal).value().list.empty());
}

TEST(Search, UsesTheKeysOfTheScenario)
{
    EXPECT_TRUE(reaches("cluster raft nodes=1\nrequest get owner\n", "n1.store.owner > 0"));
}

TEST(Search, FindsFigure8)
{
    SearchGoal goal;
    goal.steps = 20'000'000;
    const auto findings = search(planOf("cluster raft nodes=3 mistake=commitOldTermByCounting "
                                        "maxBatch=1 window=1 preVote=false checkQuorum=false\n"),
                                 goal)
                              .value();
    ASSERT_EQ(findings.list.size(), 1U);
    const auto scenario = scenario::parser::parseScenario(findings.list.front().scenario).value();
    EXPECT_TRUE(runUntilViolation(preparePlan(scenario).value()).violation);
    EXPECT_FALSE(runUntilViolation(preparePlan(scenario, {{"mistake", "none"}}).value()).violation);
}

TEST(Search, ChecksRecoveryOnlyAfterRepairs)
{
    const auto plan = planOf("cluster raft nodes=3\n");
    SearchGoal goal;
    goal.question = "any(role == leader and up)";
    goal.requests = {"put"};
    goal.steps = 100'000;
    goal.within = std::chrono::seconds(5);
    const auto patient = search(plan, goal).value();
    EXPECT_EQ(patient.list.size() + patient.unreproduced, 0U);
    goal.within = std::chrono::milliseconds(20);
    const auto hasty = search(plan, goal).value();
    ASSERT_EQ(hasty.list.size(), 1U);
    const auto& found = hasty.list.front().scenario;
    const auto run = session::recordScenario(planOf(found)).value().run;
    ASSERT_EQ(run->failures().size(), 1U) << found;
    EXPECT_THAT(run->failures().front().text, HasSubstr("was not true in time"));
    EXPECT_TRUE(repairsFor(run->simulation()).empty()) << found;
}

// A search found this run. The only voter elects itself and crashes before its vote is durable.
TEST(Search, ASoleVoterLeadsOnlyOnceItsVoteIsDurable)
{
    const auto run = session::recordScenario(planOf(R"(
cluster raft preVote=false checkQuorum=false clients=3 seed=184
at 0s request removeServer n5 from c3
at 50ms request transferLeadership n5
at 200ms request removeServer n3
at 685ms request changeMembers {n2} from c3 to n4
at 700ms crash n1
at 780ms restart n1
at 950ms crash n1
at 950ms restart n1
at 1s pause n1
at 1.218s expect n2.role == leader and n2.term == 5
at 1.218s crash n2
at 1.22s restart n2
at 1.23s resume n1
at 1.3s expect n2.votedFor == n1 and n2.term == 5
)"))
                         .value()
                         .run;
    EXPECT_TRUE(run->failures().empty());
}

TEST(Search, PicksOnlyActionsThatAScenarioCanExpress)
{
    const auto plan = planOf("cluster raft nodes=3 spares=1\n");
    const ActPicker picker(RequestGenerator::make(plan, {}).value());
    sim::Simulation world(*plan->protocol, plan->setup, plan->settings);
    world.advanceTo(Instant(std::chrono::milliseconds(1)), nullptr);
    Dice dice(1);
    for (int i = 0; i < 3000; ++i) {
        FaultBudget left{.disks = 1, .clocks = 1, .forgetful = 1, .narrow = 1, .closed = 1};
        const auto swarm = picker.randomProfile(dice);
        const auto act = i % 10 == 0 ? ActPicker::faultAt(NodeId(1), world, swarm, left, dice)
                                     : picker.pick(world, {}, swarm, left, dice);
        const auto line = act ? sim::toLine(*act, plan->about.names(), {}) : "heal";
        ASSERT_TRUE(readAct(*plan, line)) << line;
    }
}

TEST(Search, AimsMostMessageRulesAtTheTraffic)
{
    const auto plan = planOf("cluster raft nodes=9\n");
    const ActPicker picker(RequestGenerator::make(plan, {}).value());
    sim::Simulation world(*plan->protocol, plan->setup, plan->settings);
    Dice dice(1);
    RecentFlows traffic;
    NodeId sender; // the first node that sends something
    while (!traffic.randomFlow(dice)) {
        world.step(nullptr);
        if (const auto step = world.observation()) {
            traffic.observe(*step);
            sender = step->node;
        }
    }
    int rules = 0;
    int aimed = 0;
    for (int i = 0; i < 3000; ++i) {
        FaultBudget left;
        const auto act = picker.pick(world, traffic, picker.randomProfile(dice), left, dice);
        if (const auto* added = act ? std::get_if<sim::AddRule>(&*act) : nullptr) {
            ++rules;
            aimed += added->rule.from == sender && added->rule.to ? 1 : 0;
        }
    }
    EXPECT_GT(2 * aimed, rules);
    EXPECT_LT(aimed, rules) << "some rules wait for messages that the run has not shown yet";
}

} // namespace
} // namespace lightcone::search::find
