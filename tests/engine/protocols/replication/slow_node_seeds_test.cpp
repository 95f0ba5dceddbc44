#include "tests/support/recovery.h"
#include "tests/support/slow_nodes.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace lightcone::protocols::replication {
namespace {

TEST(ReplicationSlowNode, ASynchronousBackup)
{
    test::expectNoCollapse({"replication", "n2"});
}

TEST(ReplicationSlowNode, TheLastSynchronousBackup)
{
    test::expectNoCollapse({"replication", "n2", "n3"});
}

TEST(ReplicationSlowNode, ThePrimary)
{
    test::expectNoCollapse({"replication", "n1"});
}

TEST(ReplicationSlowNode, TheMonitor)
{
    test::expectNoCollapse({"replication", "monitor"});
}

TEST(ReplicationSlowNode, ASpareSemiSynchronousBackup)
{
    test::expectNoWorseThanCrash({"replication acknowledge=semiSync", "n2"});
}

TEST(ReplicationSlowNode, TheLastSemiSynchronousBackup)
{
    test::expectNoCollapse({"replication acknowledge=semiSync", "n2", "n3"});
}

TEST(ReplicationSlowNode, AnAsynchronousBackup)
{
    test::expectNoWorseThanCrash({"replication acknowledge=async", "n2"});
}

TEST(ReplicationSlowNode, TheHeadOfAChain)
{
    test::expectNoCollapse({"replication strategy=chain", "n1"});
}

TEST(ReplicationSlowNode, TheMiddleOfAChain)
{
    test::expectNoCollapse({"replication strategy=chain", "n2"});
}

TEST(ReplicationSlowNode, TheTailOfAChainWithReads)
{
    test::expectNoCollapse(
        {"replication strategy=chain reads=any", "n3", "n2", R"(mix="put:1 get:1" keys=200)"});
}

TEST(ReplicationSlowNode, ASpareReplicaOfAQuorum)
{
    test::expectNoWorseThanCrash(
        {"replication strategy=quorum", "n2", "", R"(mix="put:1 get:1" keys=200)"});
}

TEST(ReplicationSlowNode, ANeededReplicaOfAQuorum)
{
    test::expectNoCollapse({"replication strategy=quorum", "n2", "n3"});
}

TEST(ReplicationSlowNode, MerkleLeavesDoNotBlockTheLinkOfANeededReplica)
{
    for (const int seed : {1, 2, 3}) {
        const auto replies = test::usefulRepliesOf(
            "cluster replication strategy=quorum w=3 r=1 clients=200 seed=" + std::to_string(seed)
            + "\nrun 1s\nlink n2 bandwidth=10kB/s\n"
              "load loop=open rate=200/s mix=put:1 keys=500 length=200\nat 21s stop\n");
        // Half of what succeeds at an offered load of 45 a second.
        EXPECT_GT(replies.perSecond(std::chrono::seconds(13), std::chrono::seconds(21)), 13)
            << seed;
    }
}

TEST(ReplicationSlowNode, TheCoordinatorOfAQuorum)
{
    test::expectNoCollapse({"replication strategy=quorum", "n1"});
}

TEST(ReplicationSlowNode, ASpareReplicaOfASloppyQuorum)
{
    test::expectNoWorseThanCrash({"replication strategy=quorum nodes=5 sloppy=true", "n2", "n3"});
}

} // namespace
} // namespace lightcone::protocols::replication
