#include "tests/engine/cluster/gate.h"
#include "tests/engine/cluster/loopback.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <fmt/format.h>

namespace lightcone::cluster {

namespace {

using ::testing::HasSubstr;

/// Three nodes whose disks a test can shrink, wipe and swap.
class DiskTrouble : public ::testing::TestWithParam<std::string>
{
protected:
    DiskTrouble()
        : cluster(io,
                  {GetParam(), parameters(), false,
                   [this](DaemonPlan& plan) {
                       plan.files = &disks[plan.self];
                       plans[plan.self] = plan;
                   }})
        , client(io, *cluster.protocol)
    {
        EXPECT_EQ(ask("put x 1").answer, node::Answer::Done);
        EXPECT_TRUE(cluster.runUntil([&] { return allHaveTheSameStore(); }));
        victim = NodeId(cluster.daemons.at(NodeId(3))->status().leads ? 2 : 3);
        directory = plans[victim].directory;
    }

    static std::map<std::string, std::string> parameters()
    {
        return {{"nodes", "3"}, {"snapshotThreshold", "8"}};
    }

    testing::AskingClient::Reply ask(const std::string& words)
    {
        const auto& members = cluster.members;
        return client.ask({members[0].peer, members[1].peer, members[2].peer}, words);
    }

    [[nodiscard]] bool allHaveTheSameStore() const
    {
        const auto first = cluster.field(NodeId(1), "store");
        return first == cluster.field(NodeId(2), "store")
            && first == cluster.field(NodeId(3), "store");
    }

    std::string whyItStops(Daemon& daemon)
    {
        std::string why;
        daemon.onDisowned = [&](const Error& error) { why = error.text(); };
        EXPECT_TRUE(cluster.runUntil([&] { return !why.empty(); }));
        daemon.onDisowned = nullptr;
        return why;
    }

    void wipe()
    {
        cluster.stop(victim);
        std::filesystem::remove_all(directory);
    }

    /// A backup of the stopped node, which then runs again.
    void backUp()
    {
        cluster.stop(victim);
        std::filesystem::copy(directory, directory + ".copy");
        cluster.start(victim);
        ASSERT_EQ(ask("put x 2").answer, node::Answer::Done);
        ASSERT_TRUE(cluster.runUntil([&] {
            return allHaveTheSameStore() && cluster.daemons.at(victim)->status().unreached.empty();
        }));
    }

    const std::string large = "put large " + std::string(8000, 'v');
    boost::asio::io_context io;
    std::map<NodeId, test::Gate> disks;
    std::map<NodeId, DaemonPlan> plans;
    testing::Loopback cluster;
    testing::AskingClient client;
    NodeId victim; ///< a follower
    std::string directory;
};

INSTANTIATE_TEST_SUITE_P(All, DiskTrouble, ::testing::Values("raft", "paxos", "replication"),
                         [](const auto& each) { return each.param; });

TEST_P(DiskTrouble, AWipedNodeTakesPartOnlyAsAReplacement)
{
    backUp();
    wipe();
    cluster.start(victim);
    EXPECT_THAT(whyItStops(*cluster.daemons.at(victim)), HasSubstr("another data directory"));
    wipe();
    ASSERT_TRUE(beginReplacement(posixFilesystem(), directory, 1));
    cluster.start(victim);
    EXPECT_TRUE(cluster.runUntil([&] { return allHaveTheSameStore(); }))
        << cluster.journals[victim].text();
    EXPECT_THAT(cluster.field(victim, "store"), HasSubstr("x: 2"));
}

TEST_P(DiskTrouble, AnOlderCopyIsRefusedHoweverOftenItBoots)
{
    backUp();
    for (int i = 0; i < 5; ++i) {
        ASSERT_EQ(ask(fmt::format("put y {}", i)).answer, node::Answer::Done);
        ASSERT_TRUE(cluster.runUntil([&] { return allHaveTheSameStore(); }));
    }
    wipe();
    std::filesystem::rename(directory + ".copy", directory);
    // This directory gets the same boot count as the lost one, so only its record count shows that
    // it is outdated.
    ASSERT_TRUE(
        Storage::open(directory, *cluster.protocol, {"test", victim}, plans[victim].storage));
    cluster.start(victim);
    EXPECT_THAT(whyItStops(*cluster.daemons.at(victim)), HasSubstr("has lost writes"));
    cluster.stop(victim);
    const auto again = Daemon::open(io.get_executor(), plans[victim], {});
    ASSERT_FALSE(again);
    EXPECT_THAT(again.error().message, HasSubstr("has lost writes"));
}

TEST_P(DiskTrouble, OfTwoProcessesOfOneMemberTheYoungerStops)
{
    backUp();
    auto plan = plans[victim];
    plan.directory += ".copy";
    plan.peer.port = plan.control->port = 0;
    const auto twin = Daemon::open(io.get_executor(), plan, {}).value();
    twin->begin(cluster.members);
    EXPECT_THAT(whyItStops(*twin), HasSubstr("runs twice: an older process is connected"));
    ASSERT_EQ(ask("put x 3").answer, node::Answer::Done);
    EXPECT_TRUE(cluster.runUntil([&] { return allHaveTheSameStore(); }));
}

TEST_P(DiskTrouble, AFullDiskStopsWritesUntilThereIsRoom)
{
    disks[victim].capacity = 1;
    testing::AskingClient::Reply reply;
    ASSERT_TRUE(cluster.runUntil([&] {
        reply = ask("put y " + std::string(1000, 'v'));
        return reply.answer == node::Answer::Refused;
    }));
    EXPECT_THAT(reply.text, HasSubstr(fmt::format("no writes until n{} has room", victim.value)));
    EXPECT_THAT(ask("get x").text, HasSubstr("value 1"));
    EXPECT_THAT(cluster.daemons.at(victim)->status().alarms,
                ::testing::Contains(HasSubstr("MiB of free space")));
    disks[victim].capacity = 0;
    EXPECT_TRUE(cluster.runUntil([&] { return ask("put x 2").answer == node::Answer::Done; }));
    EXPECT_TRUE(cluster.journals[victim].has("the disk has room again"));
}

TEST_P(DiskTrouble, ASmallDiskTakesMoreWritesThanItsSize)
{
    constexpr std::int64_t capacity = 3 << 20;
    disks[victim].capacity = capacity;
    for (int i = 0; i < 500; ++i) {
        ASSERT_TRUE(cluster.runUntil([&] { return ask(large).answer == node::Answer::Done; })) << i;
    }
    EXPECT_LT(cluster.daemons.at(victim)->status().dataBytes, capacity);
}

} // namespace

} // namespace lightcone::cluster
