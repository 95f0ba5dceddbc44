#include "tests/engine/protocols/replication/cluster.h"

#include <gtest/gtest.h>

// Members that reach the monitor, but do not hear it.
namespace lightcone::protocols::replication {
namespace {

using namespace std::chrono_literals;

void deafen(Cluster& cluster, std::uint32_t node)
{
    cluster.act(sim::Cut{NodeId(cluster.monitor()), NodeId(node), trace::Direction::OneWay});
}

void expectServiceBesideDeaf(const Parameters& parameters, const std::vector<std::uint32_t>& deaf)
{
    SCOPED_TRACE(testing::PrintToString(deaf));
    Cluster cluster(parameters);
    ASSERT_TRUE(cluster.put("x", "1"));
    for (const auto node : deaf) {
        deafen(cluster, node);
    }
    cluster.run(2s * static_cast<int>(deaf.size()));
    const auto settled = cluster.at(cluster.monitor()).view();
    EXPECT_EQ(cluster.get("x"), "1");
    EXPECT_TRUE(cluster.put("x", "2"));
    cluster.run(4s);
    EXPECT_EQ(cluster.at(cluster.monitor()).epoch(), settled.epoch) << "the view stays";
    cluster.heal();
    EXPECT_TRUE(cluster.whole());
    EXPECT_EQ(cluster.get("x"), "2");
    EXPECT_EQ(cluster.problem(), "");
}

TEST(DeafMember, APrimaryIsReplaced)
{
    for (const auto acknowledge : {Acknowledge::Sync, Acknowledge::SemiSync, Acknowledge::Async}) {
        expectServiceBesideDeaf(primaryBackup(acknowledge, 2), {1});
        expectServiceBesideDeaf(primaryBackup(acknowledge), {1});
        expectServiceBesideDeaf(primaryBackup(acknowledge), {1, 2});
    }
}

TEST(DeafMember, AHeadOrTailStaysOutUntilItHearsAgain)
{
    for (const auto& deaf : {std::vector{1U}, {2U}, {3U}, {1U, 2U}, {1U, 3U}, {2U, 3U}}) {
        auto parameters = chainOf(3);
        parameters.minCopies = static_cast<std::uint32_t>(3 - deaf.size());
        expectServiceBesideDeaf(parameters, deaf);
    }
}

TEST(DeafMember, AMonitorThatNobodyHearsRemovesAtMostOne)
{
    for (const auto& parameters : {primaryBackup(), chainOf(3)}) {
        Cluster cluster(parameters);
        ASSERT_TRUE(cluster.put("x", "1"));
        cluster.drop("Lease", cluster.monitor());
        cluster.run(8s);
        EXPECT_EQ(cluster.at(cluster.monitor()).view().members.size(), 2U);
        cluster.dropNoMore();
        EXPECT_EQ(cluster.get("x"), "1");
    }
}

TEST(DeafMember, StaysWhileOnlyItHasASemiSynchronousWrite)
{
    Cluster cluster(primaryBackup(Acknowledge::SemiSync));
    cluster.drop("Ship", 1, 3);
    ASSERT_TRUE(cluster.put("x", "1"));
    cluster.crash(2);
    cluster.run(1s);
    deafen(cluster, 1);
    cluster.run(4s);
    EXPECT_EQ(cluster.watch().failovers, 0U);
    cluster.dropNoMore();
    EXPECT_EQ(cluster.get("x"), "1");
}

TEST(DeafMember, IsNotSuspectedWhileItsBackupsCatchUp)
{
    Process monitor(4);
    for (Index beat = 1; beat <= 60; ++beat) {
        monitor.pass(50ms);
        monitor.receive(1, Alive{1, Instant{}, 99, 1, false, {}});
        monitor.receive(2, Alive{1, Instant{}, 99, 1, false, {}});
        monitor.receive(3, Alive{1, Instant{}, beat, 1, false, {}});
        monitor.fire(Timer::Watch);
        ASSERT_FALSE(monitor.machine().monitorState()->sealing);
    }
}

} // namespace
} // namespace lightcone::protocols::replication
