#include "engine/describe/text.h"
#include "tests/engine/protocols/replication/cluster.h"

#include <gtest/gtest.h>

// A distant node returns while clients write.
namespace lightcone::protocols::replication {
namespace {

using namespace std::chrono_literals;

/// n3 is 30 ms from the others. It has been away, and eight clients write without a pause.
class DistantReturn
{
public:
    explicit DistantReturn(const Parameters& parameters)
        : cluster(parameters, withClients())
    {
        EXPECT_TRUE(cluster.begin());
        for (const auto other : {1U, 2U}) {
            cluster.act(sim::ChangeLink{NodeId(other),
                                        NodeId(3),
                                        trace::Direction::Both,
                                        {.latency = sim::LatencyModel::constant(30ms)}});
        }
        cluster.crash(3);
        cluster.run(600ms);
        sim::Load load;
        load.clients = cluster.world().clients().ids();
        load.bodies = {node::makePayload<Request>(kv::Put{"x", "1"})};
        load.interval = 20ms;
        load.think = sim::LatencyModel::uniform(0ms, 20ms);
        cluster.act(load);
        cluster.run(200ms);
        cluster.restart(3);
    }

    [[nodiscard]] bool isAdmitted() const
    {
        return cluster.at(cluster.monitor()).view().contains(NodeId(3));
    }

    /// The node that commits.
    [[nodiscard]] const Replication& committer() const
    {
        return cluster.at(cluster.at(1).parameters().strategy == Strategy::Chain ? 2 : 1);
    }

    Cluster cluster;

private:
    static sim::Settings withClients()
    {
        auto settings = Cluster::steady();
        settings.clients = 8;
        return settings;
    }
};

std::vector<Parameters> waysToShipALog()
{
    std::vector ways{primaryBackup(), chainOf(3), primaryBackup(Acknowledge::SemiSync),
                     primaryBackup(Acknowledge::SemiSync), primaryBackup(Acknowledge::Async)};
    ways[3].k = 2;
    ways[3].fallBack = true;
    ways[4].maxBatch = 2;
    return ways;
}

TEST(Admission, ADistantNodeIsAdmittedWhileClientsWrite)
{
    for (const auto& parameters : waysToShipALog()) {
        SCOPED_TRACE(describe::toText(describe::toValue(parameters)));
        DistantReturn run(parameters);
        ASSERT_FALSE(run.isAdmitted());
        EXPECT_TRUE(run.cluster.until([&] { return run.isAdmitted(); }, 2s));
        run.cluster.run(500ms);
        EXPECT_EQ(run.cluster.problem(), "");
    }
}

TEST(Admission, TheNodeHasEachCommittedWriteWhenTheMonitorIsAsked)
{
    for (const auto& parameters : {primaryBackup(), chainOf(3)}) {
        DistantReturn run(parameters);
        ASSERT_TRUE(run.cluster.until([&] { return run.cluster.sent("Admit") != 0; }));
        EXPECT_GE(run.cluster.at(3).lastIndex(), run.committer().commitIndex());
        run.cluster.crash(1);
        run.cluster.crash(2);
        ASSERT_TRUE(
            run.cluster.until([&] { return run.cluster.at(3).view().front() == NodeId(3); }));
        run.cluster.run(1s);
        EXPECT_EQ(run.cluster.problem(), "");
    }
}

TEST(Admission, CommitsGoOnIfTheNodeFailsBeforeItHasCaughtUp)
{
    for (const auto& parameters : {primaryBackup(), chainOf(3)}) {
        DistantReturn run(parameters);
        const auto isAwaited = [&] {
            const auto& follower = run.committer().followers().at(NodeId(3));
            return follower.match != 0 && follower.next > run.committer().commitIndex();
        };
        ASSERT_TRUE(run.cluster.until(isAwaited));
        run.cluster.act(sim::Isolate{NodeId(3)});
        run.cluster.run(50ms);
        const auto held = run.committer().commitIndex();
        run.cluster.run(100ms);
        EXPECT_EQ(run.committer().commitIndex(), held);
        run.cluster.run(parameters.suspectAfter);
        EXPECT_GT(run.committer().commitIndex(), held);
        EXPECT_EQ(run.cluster.sent("Admit"), 0U);
        EXPECT_EQ(run.cluster.problem(), "");
    }
}

TEST(Admission, SemiSyncWithEnoughBackupsDoesNotWaitForTheNode)
{
    DistantReturn run(primaryBackup(Acknowledge::SemiSync));
    ASSERT_TRUE(run.cluster.until([&] { return run.cluster.sent("Admit") != 0; }));
    EXPECT_GT(run.committer().commitIndex(), run.cluster.at(3).lastIndex());
}

} // namespace
} // namespace lightcone::protocols::replication
