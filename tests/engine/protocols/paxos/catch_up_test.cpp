#include "tests/engine/protocols/paxos/cluster.h"
#include "tests/support/absence.h"
#include "tests/support/recovery.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace lightcone::protocols::paxos {
namespace {

using namespace std::chrono_literals;

TEST(CatchingUp, ByEntries)
{
    test::expectOnlyAFeedCatchesUp<Paxos>({"paxos", "snapshotThreshold=0"});
}

TEST(CatchingUp, ByEntriesThatWouldBeDiscardedMeanwhile)
{
    const test::AbsencePlan plan{"paxos", "snapshotThreshold=310"};
    test::expectOnlyAFeedCatchesUp<Paxos>(plan);
    EXPECT_NE(test::Absence<Paxos>(plan.with("catchUpLog=0")).catchUp(), "");
}

TEST(CatchingUp, ByOneSnapshotAlthoughNewerOnesAreDue)
{
    const test::AbsencePlan plan{"paxos", "snapshotThreshold=40"};
    test::expectOnlyAFeedCatchesUp<Paxos>(plan);
    EXPECT_NE(test::Absence<Paxos>(plan.with("catchUpLog=0")).catchUp(), "");
}

TEST(CatchingUp, ByTheSnapshotOfALargeStore)
{
    test::expectOnlyAFeedCatchesUp<Paxos>(
        {"paxos", "snapshotThreshold=40", 130, 20'000, 1'000'000});
}

TEST(CatchingUp, OverALongLink)
{
    for (const auto* settings : {"snapshotThreshold=0", "snapshotThreshold=40"}) {
        test::expectOnlyAFeedCatchesUp<Paxos>({"paxos", settings, 300, 1000, 400'000, 50ms});
    }
}

TEST(CatchingUp, GoesOnAfterItsConnectionHasClosed)
{
    for (const auto* settings : {"snapshotThreshold=0", "snapshotThreshold=40"}) {
        test::Absence<Paxos> absence(
            {.protocol = "paxos", .settings = settings, .closeEvery = 700ms});
        EXPECT_EQ(absence.catchUp(), "") << settings;
    }
}

TEST(CatchingUp, TheLogIsKeptWithinABound)
{
    test::expectTheLogIsKeptWithinABound<Paxos>("paxos");
}

TEST(CatchingUp, OnlyHeartbeatsRepeatTheQuestion)
{
    Process learner(2);
    learner.receive(1, Accept{1, 10, {putOf(1, "a")}, 9});
    EXPECT_EQ(learner.sent<Learn>().size(), 1U);
    learner.receive(1, Accept{1, 11, {putOf(1, "b", 2)}, 10});
    EXPECT_TRUE(learner.sent<Learn>().empty());
    learner.receive(1, Heartbeat{1, 11, 1});
    EXPECT_EQ(learner.sent<Learn>().size(), 1U);
}

/// Whether the ballot changes while the follower hears nobody for a second, and after that.
bool disturbsWhenDeaf(test::Absence<Paxos>& absence)
{
    const auto before = absence.epoch();
    absence.act(sim::AddRule{{.action = sim::RuleAction::Hold, .to = absence.away()}});
    absence.run(1s);
    absence.act(sim::ClearRules{});
    absence.run(1s);
    return absence.epoch() != before;
}

TEST(PreVote, ANodeThatCatchesUpDoesNotDeposeTheLeader)
{
    for (const bool hasFeed : {true, false}) {
        test::Absence<Paxos> absence(
            {"paxos", hasFeed ? "preVote=false" : "preVote=false catchUpWindow=0"});
        absence.comeBack();
        absence.run(300ms);
        EXPECT_EQ(disturbsWhenDeaf(absence), !hasFeed);
    }
}

TEST(PreVote, NoFollowerDeposesTheLeader)
{
    for (const auto wasBack : {0ms, 1000ms}) {
        for (const bool asks : {false, true}) {
            test::Absence<Paxos> absence({"paxos", asks ? "preVote=true" : "preVote=false", 0});
            absence.comeBack();
            absence.run(wasBack);
            EXPECT_EQ(disturbsWhenDeaf(absence), !asks) << wasBack.count();
        }
    }
}

TEST(PreVote, ChangesNothingUntilAQuorumMissesALeader)
{
    Process asker(1, Parameters{});
    asker.receive(2, Heartbeat{2, 0, 1});
    asker.wait(300ms);
    asker.fire(Timer::Election);
    EXPECT_EQ(asker.sentTo<Prepare>(3).value().ballot, preVoteBallot);
    EXPECT_TRUE(asker.written<Pledge>().empty());
    asker.receive(3, Nack{preVoteBallot, 2});
    asker.receive(3, Nack{preVoteBallot, 2});
    EXPECT_EQ(asker.machine().ballot(), 2U);
    asker.receive(4, Nack{preVoteBallot, 2});
    EXPECT_EQ(asker.sentTo<Prepare>(3).value().ballot, 6U);
}

TEST(PreVote, EndsWhenTheLeaderIsHeard)
{
    Process asker(1, Parameters{});
    asker.fire(Timer::Election);
    asker.receive(2, Heartbeat{2, 0, 1});
    asker.fire(Timer::Election);
    asker.receive(3, Nack{preVoteBallot, 2});
    asker.receive(2, Heartbeat{2, 0, 2});
    asker.receive(4, Nack{preVoteBallot, 2});
    EXPECT_EQ(asker.machine().role(), Role::Follower);
}

TEST(PreVote, IsNotGivenToANodeThatIsFarBehind)
{
    Process acceptor(3, Parameters{.maxBatch = 2});
    acceptor.receive(2, Chosen{1, {putOf(2, "a"), putOf(2, "b", 2), putOf(2, "c", 3)}, 3});
    acceptor.receive(1, Prepare{preVoteBallot, 1});
    EXPECT_TRUE(acceptor.sent<Nack>().empty());
    acceptor.receive(1, Prepare{preVoteBallot, 2});
    EXPECT_EQ(acceptor.sent<Nack>().size(), 1U);
}

TEST(PreVote, IsGivenLaterByANodeThatIsFarBehind)
{
    Process acceptor(3);
    acceptor.receive(2, Heartbeat{2, 1000, 1});
    acceptor.wait(1s);
    acceptor.fire(Timer::Election);
    acceptor.receive(1, Prepare{preVoteBallot, 1001});
    EXPECT_TRUE(acceptor.sent<Nack>().empty());
    acceptor.wait(200ms);
    acceptor.receive(1, Prepare{preVoteBallot, 1001});
    EXPECT_EQ(acceptor.sent<Nack>().size(), 1U);
}

TEST(PreVote, IsAnsweredOnlyWithoutALeader)
{
    Process acceptor(3);
    acceptor.receive(2, Heartbeat{2, 0, 1});
    acceptor.receive(1, Prepare{preVoteBallot, 1});
    EXPECT_TRUE(acceptor.sent<Nack>().empty());
    acceptor.wait(150ms);
    acceptor.receive(1, Prepare{preVoteBallot, 1});
    EXPECT_EQ(acceptor.sentTo<Nack>(1).value().ballot, preVoteBallot);
    EXPECT_TRUE(acceptor.written<Pledge>().empty());
}

/// Returns how many of 500 requests succeed while n5 receives no messages from the other nodes.
std::size_t successesBesideADeafNode(const std::string& settings)
{
    const auto replies = test::usefulRepliesOf("cluster paxos clients=4 " + settings + R"(
run 1s
load loop=open arrivals=even rate=100/s
cut n1 -> n5
cut n2 -> n5
cut n3 -> n5
cut n4 -> n5
run 5s
)");
    EXPECT_THAT(replies.failures, testing::IsEmpty());
    return replies.times.size();
}

TEST(PreVote, KeepsADeafNodeFromStoppingTheServiceByDefault)
{
    for (int seed = 1; seed <= 8; ++seed) { // In some of these runs, n5 is the leader at first.
        EXPECT_GT(successesBesideADeafNode("seed=" + std::to_string(seed)), 490U) << seed;
    }
    EXPECT_LT(successesBesideADeafNode("preVote=false"), 250U);
}

TEST(PreVote, IsNotUsedForASingleDecree)
{
    Process proposer(1, Parameters{.mode = Mode::Single, .preVote = true});
    proposer.ask(Propose{"blue"});
    EXPECT_EQ(proposer.sentTo<Prepare>(2).value().ballot, 1U);
}

TEST(PreVote, IsAnsweredByAnAcceptorThatRunsNoneItself)
{
    Process acceptor(3, Parameters{.preVote = false});
    acceptor.receive(2, Heartbeat{2, 0, 1});
    acceptor.receive(1, Prepare{preVoteBallot, 1});
    EXPECT_FALSE(acceptor.sentTo<Nack>(1));
    acceptor.wait(300ms);
    acceptor.receive(1, Prepare{preVoteBallot, 1});
    EXPECT_EQ(acceptor.sentTo<Nack>(1).value().ballot, preVoteBallot);
}

} // namespace
} // namespace lightcone::protocols::paxos
