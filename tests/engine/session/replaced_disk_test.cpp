#include "engine/session/runner/recording.h"
#include "engine/session/runner/traced_simulation.h"
#include "engine/trace/hash.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <filesystem>
#include <string>
#include <vector>

/// The line `disk N replace`.
namespace lightcone::session {
namespace {

using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;

scenario::parser::PlanPtr replacingPlan(const std::string& text)
{
    return preparePlan(scenario::parser::parseScenario(text).value()).value();
}

std::vector<std::string> failuresWhenReplacing(const std::string& text)
{
    std::vector<std::string> texts;
    for (const auto& failure : recordScenario(replacingPlan(text)).value().run->failures()) {
        texts.push_back(failure.text);
    }
    return texts;
}

const std::string raftWithAWrite = R"(cluster raft nodes=3 latency=1ms
fire n1 election
request put x 1 to n1
run 10ms
request put x 1
until replied
run 100ms
)";

/// It waits, boots, is stopped, and catches up in several steps.
const std::string slowRejoin = raftWithAWrite + R"(
cut n3 -> n2
disk n2 replace
run 100ms
rule drop AppendEntries to n2
heal
run 400ms
crash n2
restart n2
run 400ms
unrule
load rate=20/s
run 500ms
)";

TEST(ReplacedDisk, ANodeBeginsEmptyAndCatchesUp)
{
    EXPECT_THAT(failuresWhenReplacing(raftWithAWrite + R"(
expect n2.store.x == 1
disk n2 replace
expect n2.up and size(n2.log) == 0 and n2.term == n1.term
expect eventually n2.store.x == 1 within 500ms
run 500ms
crash n1
request get x
until kind == reply and answer == done within 3s
expect history linearizable
)"),
                IsEmpty());
}

TEST(ReplacedDisk, ACrashedNodeStaysDownUntilItIsRestarted)
{
    EXPECT_THAT(failuresWhenReplacing(raftWithAWrite + R"(
crash n2
disk n2 full
disk n2 replace
run 1s
expect not n2.up
restart n2
expect size(n2.log) == 0
expect eventually n2.up and n2.store.x == 1 within 500ms
)"),
                IsEmpty());
}

TEST(ReplacedDisk, APausedNodeRunsAgain)
{
    EXPECT_THAT(
        failuresWhenReplacing(raftWithAWrite + "pause n2\nrun 1s\ndisk n2 replace\npause n2\n"),
        IsEmpty());
}

TEST(ReplacedDisk, ANodeBootsOnlyWhenItHasHeardEnoughPeers)
{
    EXPECT_THAT(failuresWhenReplacing(raftWithAWrite + R"(
cut n3 -> n2
disk n2 replace
run 1s
expect not n2.up
crash n2
heal
run 1s
expect not n2.up
cut n3 -> n2
restart n2
heal
expect eventually n2.up and n2.store.x == 1 within 500ms
)"),
                IsEmpty());
}

TEST(ReplacedDisk, TwoEmptyNodesOfThreeElectNobody)
{
    for (const std::string protocol : {"raft", "paxos"}) {
        EXPECT_THAT(failuresWhenReplacing("cluster " + protocol + R"( nodes=3
request put x 1
until replied
crash n1
disk n2 replace
disk n3 replace
run 5s
expect count(up) == 0
)"),
                    IsEmpty());
    }
}

TEST(ReplacedDisk, ANodeThatHasNotCaughtUpNeitherVotesNorServes)
{
    EXPECT_THAT(failuresWhenReplacing(raftWithAWrite + R"(
disk n2 replace
crash n1
expect never n2.role != follower or n3.role == leader
request get x to n2
until kind == send and node == n2 and msg is Redirect within 10ms
crash n3
restart n3
run 5s
)"),
                IsEmpty());
}

/// n2 cannot hear n1, which has its old vote. n3 must pass the news on.
std::string forgottenVote(const std::string& mistake, const std::string& meanwhile)
{
    return "cluster raft preVote=false checkQuorum=false latency=1ms electionTimeoutLow=2s "
           "electionTimeoutHigh=3s mistake="
        + mistake + R"(
fire n4 election
run 20ms
rule hold RequestVote from n1 to n3 as late
cut n1 n4
cut n1 n5
fire n1 election
run 3ms
pause n1
cut n1 n2
disk n2 replace
run 120ms
)" + meanwhile
        + R"(
cut n4 n3
request put x 1 to n4
until replied
resume n1
unrule late
until n1.votes ~ n3 within 10ms
)";
}

TEST(ReplacedDisk, ACandidateForgetsTheVoteOfTheOldDisk)
{
    for (const auto* meanwhile : {"", "crash n3\nrestart n3", "disk n5 replace\nrun 120ms"}) {
        EXPECT_THAT(failuresWhenReplacing(forgottenVote("none", meanwhile)), IsEmpty());
        EXPECT_THAT(failuresWhenReplacing(forgottenVote("countsLostVotes", meanwhile)),
                    testing::Contains(HasSubstr("leader completeness")));
    }
}

TEST(ReplacedDisk, AProposerOfASingleDecreeForgetsTheAcceptanceOfTheOldDisk)
{
    const std::string lines = R"(
rule hold Accept from n1 to n3 as late
partition {n1 n2 n3} {n4 n5}
request propose green from c1 to n1
until n1.role == proposing and n1.votes ~ n2 within 20ms
pause n1
partition {n1} {n2 n3 n4 n5}
disk n2 replace
partition {n1 n3} {n2 n4 n5}
request propose blue from c2 to n5
until n5.chosenIndex == 1 within 20ms
unrule late
resume n1
run 10ms
heal
expect eventually all(chosenIndex == 1 and log.0.command.value == blue) within 2s
)";
    for (const std::string learning : {"distinguished", "everyone"}) {
        const auto cluster = "cluster paxos mode=single latency=1ms clients=2 learning=" + learning;
        EXPECT_THAT(failuresWhenReplacing(cluster + lines), IsEmpty());
        EXPECT_THAT(failuresWhenReplacing(cluster + " mistake=countsLostVotes" + lines),
                    testing::Contains(HasSubstr("was violated")));
    }
}

TEST(ReplacedDisk, AVoteForTheOldDiskDoesNotReachTheNewOne)
{
    EXPECT_THAT(failuresWhenReplacing(R"(cluster raft preVote=false checkQuorum=false latency=1ms
fire n4 election
run 20ms
partition {n1 n2} {n3 n4 n5}
disk n2 slow=50ms
fire n1 election
until n2.votedFor == n1 within 10ms
partition {n2} {n1 n3 n4 n5}
disk n1 replace
heal n1 n2
expect never kind == deliver and node == n1 and msg is Vote
run 100ms
)"),
                IsEmpty());
}

TEST(ReplacedDisk, AReplicaLeavesTheViewAndIsAdmittedAgain)
{
    EXPECT_THAT(failuresWhenReplacing(R"(cluster replication
request put x 1
until replied
disk n1 replace
until n2.role == primary or n3.role == primary within 1s
until n1.role == backup and n1.store.x == 1 within 1s
disk monitor replace
request put x 2
until n1.store.x == 2 within 2s
expect no write lost
)"),
                IsEmpty());
}

TEST(ReplacedDisk, AContextCanNameTheNewWriter)
{
    EXPECT_THAT(failuresWhenReplacing(R"(cluster replication strategy=quorum
at 1s disk n2 replace
at 9s request put x 1 to n2
at 10s request putOver x 2 {upTo={n102=1}, beyond={}} to n1
run 1s
expect n3.conflicts == 0
)"),
                IsEmpty());
}

// n3 may have acknowledged writes alone.
TEST(ReplacedDisk, AViewOfOnlyTheReplacedNodeServesNothing)
{
    EXPECT_THAT(failuresWhenReplacing(R"(cluster replication strategy=chain minCopies=1
request put x 1
at 1s partition {n3 monitor} {n1 n2}
at 1.5s disk n3 replace
at 2s heal
expect size(monitor.members) == 1 and not n3.up
expect never kind == reply and answer == done
request get x
run 6s
expect not n3.up
)"),
                IsEmpty());
}

TEST(ReplacedDisk, IsRefusedWhereNoOtherCopyExists)
{
    for (const std::string lines :
         {"raft nodes=1\ndisk n1", "two_phase_commit\ndisk p1", "partitioning\ndisk s1"}) {
        EXPECT_THAT(failuresWhenReplacing("cluster " + lines + " replace\n"),
                    ElementsAre(HasSubstr("cannot be replaced, because it had the only copy")));
    }
    EXPECT_THAT(failuresWhenReplacing("cluster raft nodes=3 spares=1\ndisk n4 replace\n"),
                ElementsAre(HasSubstr("n4 has not started yet")));
}

TEST(ReplacedDisk, ARouterMayLoseItsMap)
{
    EXPECT_THAT(failuresWhenReplacing(R"(cluster partitioning
request put x 1
request rebalance
run 1s
disk r1 replace
request get x
until kind == reply and answer == done within 1s
)"),
                IsEmpty());
}

TEST(ReplacedDisk, TheOnlyBalancerLosesItsWeightsWithARemark)
{
    const auto run = recordScenario(replacingPlan(R"(cluster load_balancer balancers=1 backends=2
run 100ms
request weigh [3, 1]
run 100ms
disk lb1 replace
request weigh [1, 5]
run 1s
)"))
                         .value()
                         .run;
    EXPECT_TRUE(run->failures().empty());
    ASSERT_EQ(run->warnings().size(), 1U);
    EXPECT_THAT(run->warnings().front().text, HasSubstr("lb1 had the only copy of what 'weigh'"));
}

TEST(ReplacedDisk, ACopyOfTheRunFromAnyMomentEndsInTheSameWay)
{
    const auto plan = replacingPlan(slowRejoin);
    const auto whole = recordScenario(plan).value();
    ASSERT_FALSE(whole.run->simulation().isRejoining(NodeId(2)));
    const RunOutput output{nullptr, whole.trace};
    std::vector<std::unique_ptr<ScenarioRunner>> copies;
    for (auto run = std::make_unique<ScenarioRunner>(plan);
         !run->isOver() && run->advance(output);) {
        if (run->simulation().isRejoining(NodeId(2))) {
            copies.push_back(std::make_unique<ScenarioRunner>(*run));
        }
    }
    ASSERT_GT(copies.size(), 20U);
    for (const auto& copy : copies) {
        while (!copy->isOver() && copy->advance(output)) { }
        ASSERT_EQ(copy->last(), whole.run->last());
        ASSERT_FALSE(copy->simulation().isRejoining(NodeId(2)));
    }
}

TEST(ReplacedDisk, ARecordedFileHasTheStatesAndReplays)
{
    const auto made = recordScenario(replacingPlan(slowRejoin)).value();
    const auto path = testing::TempDir() + "replaced_disk.lightcone";
    ASSERT_TRUE(saveRecording(made, path));
    const auto read = openRecording(path).value();
    for (EventId event(1); event.value <= made.trace->size(); event.value += 7) {
        const auto expected = made.states->at(event).nodes.at(1);
        const auto found = read.states->at(event).nodes.at(1);
        ASSERT_EQ(found.life, expected.life) << event.value;
        ASSERT_TRUE(found.state == expected.state) << event.value;
    }
    EXPECT_FALSE(replay(read).value().firstDifference);
    std::filesystem::remove(path);
}

TEST(ReplacedDisk, ByHandItIsSavedWithTheSession)
{
    const auto plan = replacingPlan("cluster raft nodes=3\nload rate=100/s\n");
    TracedSimulation simulation(plan);
    const auto advance = [&] {
        for (int steps = 0; steps < 500; ++steps) {
            simulation.advance();
        }
    };
    advance();
    ASSERT_TRUE(simulation.intervene(readAct(*plan, "disk leader replace").value()));
    advance();
    const auto again = recordScenario(replacingPlan(scenarioOf(*plan, simulation.view()))).value();
    EXPECT_EQ(trace::traceHash(*again.trace), trace::traceHash(*simulation.trace()));
}

} // namespace
} // namespace lightcone::session
