#include "tests/engine/protocols/raft/cluster.h"
#include "tests/support/absence.h"

#include <gtest/gtest.h>

namespace lightcone::protocols::raft {
namespace {

using namespace std::chrono_literals;

TEST(CatchingUp, ByEntries)
{
    test::expectOnlyAFeedCatchesUp<Raft>({"raft", "snapshotThreshold=0"});
}

TEST(CatchingUp, ByEntriesThatWouldBeDiscardedMeanwhile)
{
    const test::AbsencePlan plan{"raft", "snapshotThreshold=310"};
    test::expectOnlyAFeedCatchesUp<Raft>(plan);
    EXPECT_NE(test::Absence<Raft>(plan.with("catchUpLog=0")).catchUp(), "");
}

TEST(CatchingUp, ByOneSnapshotAlthoughNewerOnesAreDue)
{
    const test::AbsencePlan plan{"raft", "snapshotThreshold=40"};
    test::expectOnlyAFeedCatchesUp<Raft>(plan);
    EXPECT_NE(test::Absence<Raft>(plan.with("catchUpLog=0")).catchUp(), "");
}

TEST(CatchingUp, ByTheSnapshotOfALargeStore)
{
    test::expectOnlyAFeedCatchesUp<Raft>({"raft", "snapshotThreshold=40", 130, 20'000, 1'000'000});
}

TEST(CatchingUp, OverALongLink)
{
    for (const auto* settings : {"snapshotThreshold=0", "snapshotThreshold=40"}) {
        test::expectOnlyAFeedCatchesUp<Raft>({"raft", settings, 300, 1000, 400'000, 50ms});
    }
}

TEST(CatchingUp, GoesOnAfterItsConnectionHasClosed)
{
    for (const auto* settings : {"snapshotThreshold=0", "snapshotThreshold=40"}) {
        test::Absence<Raft> absence(
            {.protocol = "raft", .settings = settings, .closeEvery = 700ms});
        EXPECT_EQ(absence.catchUp(), "") << settings;
    }
}

TEST(CatchingUp, TheLogIsKeptWithinABound)
{
    test::expectTheLogIsKeptWithinABound<Raft>("raft");
}

TEST(CatchingUp, WithTheSettingsOfRealNodes)
{
    const test::AbsencePlan plan{"raft", "grouped=true thriftyDelay=20ms maxBatch=512"};
    test::expectOnlyAFeedCatchesUp<Raft>(plan);
    test::expectOnlyAFeedCatchesUp<Raft>(plan.with("snapshotThreshold=40"));
}

TEST(ClosedConnection, OfACrashedLeaderShortensTheElection)
{
    for (const bool closes : {false, true}) {
        Cluster cluster(Parameters{.nodes = 3});
        ASSERT_TRUE(cluster.elect(1));
        cluster.run(60ms);
        cluster.crash(1);
        if (closes) {
            cluster.act(sim::CloseConnection{NodeId(1)});
        }
        cluster.run(60ms);
        EXPECT_EQ(cluster.at(2).role() == Role::Leader, closes);
        EXPECT_EQ(cluster.problem(), "");
    }
}

TEST(ClosedConnection, DoesNotDeposeALeaderThatIsAlive)
{
    Cluster cluster(Parameters{.nodes = 3});
    ASSERT_TRUE(cluster.elect(1));
    cluster.run(60ms);
    const auto term = cluster.at(1).term();
    cluster.act(sim::CloseConnection{NodeId(1), NodeId(2)});
    cluster.run(1s);
    EXPECT_TRUE(cluster.noted("n2: suspects n1"));
    EXPECT_FALSE(cluster.noted("n3: suspects n1"));
    EXPECT_EQ(cluster.at(2).term(), term);
    EXPECT_EQ(cluster.at(2).leader(), NodeId(1));
}

} // namespace
} // namespace lightcone::protocols::raft
