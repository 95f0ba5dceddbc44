#include "tests/engine/real/cluster/gate.h"
#include "tests/engine/real/cluster/loopback.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <fmt/format.h>

namespace lightcone::real::cluster {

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
        daemon.onExcluded = [&](const Error& error) { why = error.text(); };
        EXPECT_TRUE(cluster.runUntil([&] { return !why.empty(); }));
        daemon.onExcluded = nullptr;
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
    EXPECT_TRUE(cluster.journals[victim].has("the disk has free space again"));
}

TEST_P(DiskTrouble, ASmallDiskTakesMoreWritesThanItsSize)
{
    constexpr std::int64_t capacity = 3 << 20;
    disks[victim].capacity = capacity;
    for (int i = 0; i < 500; ++i) {
        ASSERT_TRUE(cluster.runUntil([&] { return ask(large).answer == node::Answer::Done; }))
            << i << "\n"
            << cluster.journals[victim].text();
    }
    EXPECT_LT(cluster.daemons.at(victim)->status().dataBytes, capacity);
}

/// A protocol, and whether n2 comes back with an older copy instead of an empty disk.
class LostVoteOfARealNode : public ::testing::TestWithParam<std::tuple<std::string, bool>>
{
};

INSTANTIATE_TEST_SUITE_P(All, LostVoteOfARealNode,
                         ::testing::Combine(::testing::Values("raft", "paxos"), ::testing::Bool()));

TEST_P(LostVoteOfARealNode, IsForgottenThroughAWitnessThatHasRestarted)
{
    const auto& [protocol, restores] = GetParam();
    std::map<std::string, std::string> settings{
        {"electionTimeoutLow", "1000s"}, {"electionTimeoutHigh", "2000s"}, {"preVote", "false"}};
    settings.insert(protocol == "raft" ? std::pair{"checkQuorum", "false"}
                                       : std::pair{"retry", "1000s"});
    boost::asio::io_context io;
    testing::Loopback cluster(io, {protocol, settings, true});
    const NodeId candidate(1);
    const NodeId voter(2);
    const NodeId witness(3);
    const auto reachesAll = [&](NodeId id) {
        return cluster.daemons.at(id)->status().unreached.empty();
    };
    const auto inject = [&](const Fault& fault) {
        ASSERT_TRUE(cluster.daemons.at(candidate)->host().injectFault(fault, "test", "a rule"));
    };
    const auto counts = [&](const char* name) {
        return cluster.field(candidate, "votes").find(name) != std::string::npos;
    };
    const auto directory = (cluster.directory.path / "2").string();
    cluster.stop(voter);
    std::filesystem::copy(directory, directory + ".copy");
    cluster.start(voter);
    ASSERT_TRUE(
        cluster.runUntil([&] { return std::ranges::all_of(cluster.setup->ids(), reachesAll); }));
    for (const auto other : {3U, 4U, 5U}) {
        inject(faults::network::AddRule{{.to = NodeId(other)}, fmt::format("to{}", other)});
    }
    testing::AskingClient(io, *cluster.protocol).ask({cluster.members[0].peer}, "campaign");
    ASSERT_TRUE(cluster.runUntil([&] { return counts("n2"); }));

    cluster.stop(voter);
    std::filesystem::remove_all(directory);
    if (restores) {
        std::filesystem::rename(directory + ".copy", directory);
    }
    ASSERT_TRUE(restores ? readmit(posixFilesystem(), directory, {node::Footing::Restored}, 1)
                         : beginReplacement(posixFilesystem(), directory, 1));
    // With the wrong port, no node that starts now can talk to the candidate.
    std::swap(cluster.members[0].peer, cluster.members[0].control);
    for (const auto other : {3U, 4U, 5U, 2U}) {
        cluster.stop(NodeId(other));
        cluster.start(NodeId(other));
    }
    ASSERT_TRUE(cluster.runUntil([&] { return cluster.daemons.at(voter)->host().hasBooted(); }));
    for (const auto other : {2U, 3U, 4U, 5U}) {
        cluster.stop(NodeId(other));
    }
    ASSERT_TRUE(cluster.runUntil(
        [&] { return cluster.daemons.at(candidate)->status().unreached.size() == 4; }));
    std::swap(cluster.members[0].peer, cluster.members[0].control);
    cluster.start(witness);
    ASSERT_TRUE(cluster.runUntil([&] {
        return cluster.daemons.at(candidate)->status().unreached.size() == 3
            && cluster.daemons.at(witness)->status().unreached.size() == 3;
    }));
    ASSERT_TRUE(counts("n2"));
    inject(faults::network::RemoveRule{"to3"});
    ASSERT_TRUE(cluster.runUntil([&] { return counts("n3"); }));
    EXPECT_FALSE(counts("n2"));
    EXPECT_TRUE(cluster.leaders().empty());
}

} // namespace

} // namespace lightcone::real::cluster
