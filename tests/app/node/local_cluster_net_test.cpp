#include "engine/real/cluster/source/cluster_monitor.h"
#include "engine/real/cluster/source/local_cluster.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <atomic>
#include <fstream>
#include <thread>
#include <unistd.h>

namespace lightcone::session {
namespace {

class LocalNodes : public testing::Test
{
protected:
    void TearDown() override { std::filesystem::remove_all(plan.directory); }

    static bool soon(const std::function<bool()>& holds)
    {
        for (int i = 0; i < 3000 && !holds(); ++i) {
            std::this_thread::sleep_for(std::chrono::milliseconds(20));
        }
        return holds();
    }

    static bool answer(const real::cluster::ClusterMonitor& monitor, std::ptrdiff_t nodes)
    {
        return soon([&] {
            const auto health = monitor.report().health;
            return health && !health->members.empty()
                && std::ranges::count(health->members, "", &real::cluster::MemberHealth::whyDown)
                == nodes;
        });
    }

    real::cluster::LocalClusterPlan plan{LIGHTCONE_NODE_PATH,
                                         std::filesystem::temp_directory_path()
                                             / ("lightcone_local_" + std::to_string(::getpid())),
                                         "raft", 3};
};

TEST_F(LocalNodes, AreStartedKilledAndStartedAgain)
{
    std::atomic<int> ended = 0;
    plan.onEnded = [&](const std::string&, bool, const std::string& why) {
        EXPECT_THAT(why, testing::HasSubstr("node.toml"));
        ++ended;
    };
    auto started = real::cluster::startLocalCluster(plan);
    ASSERT_TRUE(started) << started.error().text();
    auto keeper = std::move(started->supervisor);
    const auto monitor = real::cluster::monitorCluster(*started);
    EXPECT_TRUE(answer(*monitor, 3));
    keeper->kill("n1");
    EXPECT_TRUE(answer(*monitor, 2));
    keeper->start("n1");
    EXPECT_TRUE(answer(*monitor, 3));
    EXPECT_EQ(ended, 0) << "who killed it knows";

    keeper->kill("n2");
    std::ofstream(plan.directory / "n2" / "node.toml") << "=";
    keeper->start("n2");
    EXPECT_TRUE(soon([&] { return ended == 1; }));
    keeper.reset();
    EXPECT_TRUE(soon([&] {
        const auto members =
            monitor->report().health.value_or(real::cluster::ClusterHealth()).members;
        return std::ranges::count(members, "", &real::cluster::MemberHealth::whyDown) == 0;
    }));
}

TEST_F(LocalNodes, AreSharedByASecondStart)
{
    const auto first = real::cluster::startLocalCluster(plan).value();
    EXPECT_EQ(real::cluster::startLocalCluster(plan).value().supervisor, first.supervisor);
    const auto held =
        real::cluster::localClusterIn(plan.directory).value_or(real::cluster::LocalClusterPlan());
    EXPECT_EQ(held.protocol, "raft");
    EXPECT_EQ(held.nodes, 3);
}

TEST_F(LocalNodes, SayWhyTheyCannotBeMade)
{
    plan.protocol = "gossip";
    EXPECT_THAT(real::cluster::startLocalCluster(plan).error().message,
                testing::HasSubstr("gossip"));
}

} // namespace
} // namespace lightcone::session
