#include "tests/engine/protocols/replication/cluster.h"
#include "tests/support/progress.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace lightcone::protocols::replication {
namespace {

/// A replica serves again when it is in the view and executes writes that came after its restart;
/// the monitor when such writes are executed under its leases.
bool isBackInTheView(const test::Rejoin& back)
{
    const auto& monitor = back.machine<Replication>(back.now.sights().back().id);
    const auto replica = back.node == monitor.self() ? monitor.view().front() : back.node;
    return monitor.view().contains(replica)
        && back.machine<Replication>(replica).view().contains(replica)
        && test::Rejoin{back.then, back.now, replica}.hasPassedAll("applied");
}

test::ProgressPlan progressPlan(const std::string& parameters)
{
    return {
        .protocol = &replicationProtocol(),
        .parameters = "leaseDriftBound=1.5 " + parameters,
        .requests = {node::makePayload<Request>(kv::Put{"x", "1"}),
                     node::makePayload<Request>(kv::Get{"x"})},
        .servesAgain = isBackInTheView,
    };
}

TEST(ReplicationProgress, AClientGetsPastTwoStaleNodes)
{
    for (const auto& parameters : {primaryBackup(Acknowledge::Sync, 4), chainOf(4)}) {
        Cluster cluster(parameters);
        ASSERT_TRUE(cluster.begin());
        cluster.split({{1, 2}, {3, 4, cluster.monitor()}});
        cluster.run(std::chrono::seconds(1));
        EXPECT_TRUE(cluster.put("x", "2"));
        EXPECT_EQ(cluster.valueAt(3, "x"), "2");
    }
}

TEST(ReplicationProgress, SynchronousBackups)
{
    test::checkProgress(progressPlan("snapshotThreshold=50"), 30);
}

TEST(ReplicationProgress, SemiSynchronousBackups)
{
    test::checkProgress(progressPlan("nodes=4 acknowledge=semiSync"), 30);
}

// With guarantees, a backup rightly turns away a client that has seen more than a fresh one.
TEST(ReplicationProgress, AsynchronousBackupsThatAnswerReads)
{
    test::checkProgress(progressPlan("nodes=4 acknowledge=async reads=any guarantees=none"), 30);
}

TEST(ReplicationProgress, AChain)
{
    test::checkProgress(progressPlan("nodes=4 strategy=chain"), 30);
}

TEST(ReplicationProgress, AChainWhereAnyLinkAnswersReads)
{
    test::checkProgress(progressPlan("strategy=chain reads=any"), 30);
}

TEST(ReplicationProgress, TheCheckFindsABackupThatIsNeverAdmitted)
{
    for (const std::string strategy : {"primaryBackup", "chain"}) {
        // A distant node never catches up at one write for each round trip.
        const auto plan = progressPlan("window=1 strategy=" + strategy);
        EXPECT_THAT(test::findStall(plan, 30).value_or(""),
                    testing::HasSubstr("does not serve again"))
            << strategy;
    }
}

TEST(ReplicationProgress, Quorums)
{
    auto plan = progressPlan("nodes=5 strategy=quorum versions=lastWriterWins");
    plan.servesAgain = [write = plan.requests.front()](const test::Rejoin& back) {
        return back.replyOf(back.node, write) != nullptr;
    };
    test::checkProgress(plan, 8);
}

} // namespace
} // namespace lightcone::protocols::replication
