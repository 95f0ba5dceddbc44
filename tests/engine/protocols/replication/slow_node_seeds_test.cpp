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
