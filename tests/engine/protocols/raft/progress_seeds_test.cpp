#include "tests/engine/protocols/raft/cluster.h"
#include "tests/support/progress.h"

#include <gtest/gtest.h>

namespace lightcone::protocols::raft {
namespace {

using namespace std::chrono_literals;

/// A node serves again when it executes commands that came after its restart.
test::ProgressPlan progressPlan(std::string parameters)
{
    return {
        .protocol = &raftProtocol(),
        .parameters = std::move(parameters),
        .requests = {node::makePayload<Request>(kv::Put{"x", "1"}),
                     node::makePayload<Request>(kv::Get{"x"})},
        .servesAgain = [](const test::Rejoin& back) { return back.hasPassedAll("lastApplied"); },
        .answeredWithin = 5s,
    };
}

TEST(RaftProgress, AClientGetsPastADeposedLeaderAndItsFollower)
{
    auto parameters = Cluster::plain();
    parameters.nodes = 5;
    Cluster cluster(parameters);
    ASSERT_TRUE(cluster.elect(1));
    cluster.split({{1, 2}, {3, 4, 5}});
    ASSERT_TRUE(cluster.elect(4));
    cluster.ask(kv::Put{"x", "2"});
    ASSERT_TRUE(cluster.until([&] { return cluster.outcome().has_value(); }, 5s));
    EXPECT_EQ(cluster.outcome()->answer, node::Answer::Done);
    EXPECT_EQ(cluster.at(1).role(), Role::Leader) << "without checkQuorum it never steps down";
}

TEST(RaftProgress, WithTheDefaults)
{
    test::checkProgress(progressPlan("snapshotThreshold=50"), 30);
}

TEST(RaftProgress, WithoutCheckQuorum)
{
    test::checkProgress(progressPlan("checkQuorum=false"), 30);
}

TEST(RaftProgress, WithoutPreVote)
{
    test::checkProgress(progressPlan("nodes=3 preVote=false"), 30);
}

TEST(RaftProgress, AThriftyLeaderWithALease)
{
    test::checkProgress(
        progressPlan("grouped=true thriftyDelay=20ms readMode=lease leaseDriftBound=1.5"), 30);
}

} // namespace
} // namespace lightcone::protocols::raft
