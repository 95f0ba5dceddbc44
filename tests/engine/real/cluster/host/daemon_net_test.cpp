#include "engine/real/cluster/host/daemon.h"
#include "tests/engine/real/cluster/loopback.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <fmt/format.h>

/// Complete nodes on loopback in this process, with real sockets and disks.
namespace lightcone::real::cluster {
namespace {

using testing::AskingClient;
using ::testing::HasSubstr;
using testing::Loopback;

struct Size
{
    std::string protocol;
    int nodes;
};

class Cluster : public ::testing::TestWithParam<Size>
{
};

TEST_P(Cluster, ElectsALeaderAndReplicates)
{
    boost::asio::io_context io;
    Loopback cluster(io, {GetParam().protocol, {{"nodes", std::to_string(GetParam().nodes)}}});
    ASSERT_TRUE(cluster.runUntil([&] { return cluster.leaders().size() == 1; }));
    AskingClient client(io, *cluster.protocol);
    for (const auto& member : cluster.members) {
        const auto put = client.ask(member.peer, "put " + member.name + " 1");
        ASSERT_EQ(put.answer, node::Answer::Done) << put.text;
    }
    const auto get = client.ask(cluster.members.front().peer, "get n1");
    EXPECT_EQ(get.answer, node::Answer::Done);
    EXPECT_THAT(get.text, HasSubstr("1"));
    // Followers learn the commit index with the next heartbeat.
    EXPECT_TRUE(cluster.runUntil([&] {
        return std::all_of(cluster.members.begin(), cluster.members.end(),
                           [&](const auto& each) { return cluster.isLevelWithLeader(each.id); });
    }));
}

INSTANTIATE_TEST_SUITE_P(Sizes, Cluster,
                         ::testing::Values(Size{"raft", 3}, Size{"raft", 5}, Size{"paxos", 3},
                                           Size{"paxos", 5}),
                         [](const auto& each) {
                             return each.param.protocol + std::to_string(each.param.nodes);
                         });

TEST(Peers, LogAMessageThatIsTooLargeOnce)
{
    constexpr std::size_t limit = 4096;
    boost::asio::io_context io;
    Loopback cluster(io, {"raft", {{"nodes", "2"}}, false, [](DaemonPlan& plan) {
                              plan.transport.link.maxFrameBytes = limit;
                          }});
    ASSERT_TRUE(cluster.runUntil([&] { return cluster.leaders().size() == 1; }));
    const auto leader = cluster.leaders().front();
    const auto put =
        describe::parse(cluster.protocol->card().request, "put x " + std::string(limit, 'v'));
    Bytes body;
    describe::encode(put.value(), body);
    auto& host = cluster.daemons.at(leader)->host();
    ASSERT_TRUE(host.submitOrQueue({clientId(1), 1}, body, [](node::Answer, const Bytes&) { }));
    const auto& journal = cluster.journals[leader];
    const std::string error = "a message is too large to be sent";
    ASSERT_TRUE(cluster.runUntil([&] { return journal.text().find(error) != std::string::npos; }));
    // Heartbeats repeat the message meanwhile.
    testing::runUntil(io, [] { return false; }, std::chrono::milliseconds(200));
    const auto text = journal.text();
    EXPECT_EQ(text.find(error), text.rfind(error)) << text;
    EXPECT_THAT(text, HasSubstr("type='AppendEntries'"));
}

class Daemons : public ::testing::TestWithParam<std::string>
{
};

INSTANTIATE_TEST_SUITE_P(All, Daemons, ::testing::Values("raft", "paxos"),
                         [](const auto& each) { return each.param; });

TEST_P(Daemons, KeepAcknowledgedWritesThroughALeaderChange)
{
    boost::asio::io_context io;
    Loopback cluster(io, {GetParam(), {{"nodes", "3"}}});
    ASSERT_TRUE(cluster.runUntil([&] { return cluster.leaders().size() == 1; }));
    AskingClient client(io, *cluster.protocol);
    ASSERT_EQ(client.ask(cluster.members[0].peer, "put x 1").answer, node::Answer::Done);
    ASSERT_TRUE(cluster.runUntil([&] { return cluster.leaders().size() == 1; }));
    const auto old = cluster.leaders().front();
    cluster.stop(old);
    ASSERT_TRUE(cluster.runUntil([&] { return cluster.leaders().size() == 1; }));
    const auto there = cluster.members[old.value % 3].peer;
    EXPECT_THAT(client.ask(there, "get x").text, HasSubstr("1"));
    ASSERT_EQ(client.ask(there, "put y 2").answer, node::Answer::Done);
    cluster.start(old);
    EXPECT_EQ(cluster.daemons.at(old)->host().incarnation(), 2u);
    EXPECT_TRUE(cluster.runUntil([&] { return cluster.isLevelWithLeader(old); }))
        << cluster.journals[old].text();
}

/// Sends the sample request to the nodes that take requests, and repeats it after a refusal. For
/// example, a balancer refuses requests until a backend has passed enough health checks.
AskingClient::Reply askSample(Loopback& cluster, AskingClient& client,
                              const node::RequestCard& request)
{
    std::vector<std::string> addresses;
    for (const auto& member : cluster.members) {
        if (member.takesRequests && cluster.daemons.count(member.id) != 0) {
            addresses.push_back(member.peer);
        }
    }
    AskingClient::Reply reply;
    cluster.runUntil([&] {
        reply = client.ask(addresses, request.sample);
        return reply.answer != node::Answer::Refused;
    });
    return reply;
}

class EveryProtocol : public ::testing::TestWithParam<const node::Protocol*>
{
};

TEST_P(EveryProtocol, ContinuesAfterEachNodeHasRestarted)
{
    boost::asio::io_context io;
    Loopback cluster(io, {GetParam()->card().id, {}});
    AskingClient client(io, *cluster.protocol);
    const auto& request = GetParam()->card().requests.front();
    const auto first = askSample(cluster, client, request);
    EXPECT_EQ(first.answer, node::Answer::Done) << first.text;
    for (const auto& member : cluster.members) {
        cluster.stop(member.id);
        cluster.start(member.id);
        EXPECT_EQ(cluster.daemons.at(member.id)->host().incarnation(), 2u);
        const auto again = askSample(cluster, client, request);
        EXPECT_EQ(again.answer, node::Answer::Done)
            << "after " << member.name << " was started again: " << again.text;
    }
}

INSTANTIATE_TEST_SUITE_P(Catalog, EveryProtocol,
                         ::testing::ValuesIn(node::catalog().begin(), node::catalog().end()),
                         [](const auto& tested) { return tested.param->card().id; });

class LargeStore : public ::testing::TestWithParam<std::string>
{
};

INSTANTIATE_TEST_SUITE_P(All, LargeStore, ::testing::Values("raft", "paxos", "replication"),
                         [](const auto& each) { return each.param; });

// The nodes leave its snapshots out of their logs.
TEST_P(LargeStore, SurvivesARestartOfAllNodes)
{
    boost::asio::io_context io;
    Loopback cluster(io, {GetParam(), {{"nodes", "3"}, {"snapshotThreshold", "4"}}});
    AskingClient client(io, *cluster.protocol);
    const std::vector addresses{cluster.members[0].peer, cluster.members[1].peer,
                                cluster.members[2].peer};
    constexpr char keys = 18;
    const auto valueOf = [](char key) { return std::string(250'000, key); };
    for (char key = 'a'; key < 'a' + keys; ++key) {
        const auto put = client.ask(addresses, fmt::format("put {} {}", key, valueOf(key)));
        ASSERT_EQ(put.answer, node::Answer::Done) << put.text;
    }
    cluster.daemons.clear();
    for (const auto& member : cluster.members) {
        cluster.start(member.id);
    }
    for (char key = 'a'; key < 'a' + keys; ++key) {
        const auto get = client.ask(addresses, fmt::format("get {}", key));
        EXPECT_NE(get.text.find(valueOf(key)), std::string::npos) << key;
    }
}

class Faulty : public ::testing::Test
{
protected:
    Faulty()
        : cluster(io, {"raft", {{"nodes", "3"}}, true, {}})
        , client(io, *cluster.protocol)
    {
        EXPECT_TRUE(cluster.runUntil([&] { return cluster.leaders().size() == 1; }));
    }

    /// Tells every node, as the window does.
    void everybody(const Fault& what)
    {
        for (auto& [id, daemon] : cluster.daemons) {
            ASSERT_TRUE(daemon->host().injectFault(what, "test", "line"));
        }
    }

    [[nodiscard]] std::vector<std::string> addressesBut(NodeId but) const
    {
        std::vector<std::string> out;
        for (const auto& member : cluster.members) {
            if (member.id != but) {
                out.push_back(member.peer);
            }
        }
        return out;
    }

    boost::asio::io_context io;
    Loopback cluster;
    AskingClient client;
};

TEST_F(Faulty, IsolatedLeaderReturnsAsAFollower)
{
    const auto old = cluster.leaders().front();
    everybody(faults::network::Isolate{old});
    ASSERT_TRUE(cluster.runUntil([&] {
        const auto leaders = cluster.leaders();
        return leaders.size() == 1 && leaders.front() != old;
    }));
    ASSERT_EQ(client.ask(addressesBut(old), "put x 1").answer, node::Answer::Done);
    everybody(faults::network::HealAll{});
    EXPECT_TRUE(cluster.runUntil([&] { return cluster.isLevelWithLeader(old); }));
}

TEST_F(Faulty, StatusHasAnEarlierCommittedIndex)
{
    const auto& daemon = *cluster.daemons.begin()->second;
    ASSERT_TRUE(cluster.runUntil([&] { return daemon.status().committedBefore >= 0; }));
    EXPECT_GE(daemon.status().upSeconds, stallSeconds);
    EXPECT_EQ(daemon.status().committedBefore, 0) << "the index at the node's start";
    EXPECT_TRUE(cluster.runUntil([&] { return daemon.status().committedBefore > 0; }));
}

TEST_F(Faulty, PausedLeaderIsReplaced)
{
    const auto old = cluster.leaders().front();
    ASSERT_TRUE(
        cluster.daemons.at(old)->host().injectFault(faults::network::Pause{old}, "test", "pause"));
    ASSERT_TRUE(cluster.runUntil([&] { return cluster.leaders().size() == 2; }));
    ASSERT_EQ(client.ask(addressesBut(old), "put x 1").answer, node::Answer::Done);
    // A request during a pause is answered afterwards.
    std::string redirected;
    const auto silent = client.once(cluster.members[old.value - 1].peer, "get x", redirected,
                                    std::chrono::milliseconds(100));
    EXPECT_EQ(silent.answer, node::Answer::Unknown);
    ASSERT_TRUE(cluster.daemons.at(old)->host().injectFault(faults::network::Resume{old}, "test",
                                                            "resume"));
    EXPECT_TRUE(cluster.runUntil([&] {
        return cluster.field(old, "role") == "follower" && cluster.isLevelWithLeader(old);
    }));
}

TEST_F(Faulty, APausedNodeKeepsItsConnectionsAndTheirMessages)
{
    const auto leader = cluster.leaders().front();
    const NodeId paused(leader.value % 3 + 1);
    ASSERT_TRUE(cluster.runUntil([&] { return cluster.isLevelWithLeader(paused); }));
    ASSERT_TRUE(cluster.daemons.at(paused)->host().injectFault(faults::network::Pause{paused},
                                                               "test", "pause"));
    io.restart();
    io.run_for(LinkSettings().pingInterval + std::chrono::seconds(1));
    const auto& feed = cluster.daemons.at(leader)->host().inputLog();
    const auto entries = entriesOf(feed.read(feed.oldest(), feed.size())).value();
    for (const auto& entry : entries) {
        if (const auto* contact = std::get_if<ContactChanged>(&entry.what)) {
            EXPECT_NE(contact->why, "the connection was reset");
        }
    }
}

TEST_F(Faulty, MessagesOfOneTypeAreDroppedInOneDirection)
{
    const auto leader = cluster.leaders().front();
    const NodeId deaf(leader.value % 3 + 1);
    everybody(faults::network::AddRule{
        {faults::network::RuleAction::Drop, "AppendEntries", {}, deaf, 1, {}, 0}, "deaf"});
    // It hears nothing and begins an election, but the others hear a leader and do not vote
    // (checkQuorum).
    ASSERT_EQ(client.ask(addressesBut(deaf), "put x 1").answer, node::Answer::Done);
    const auto& feed = cluster.daemons.at(leader)->host().inputLog();
    std::size_t dropped = 0;
    for (const auto& entry : entriesOf(feed.read(feed.oldest(), feed.size())).value()) {
        const auto* drop = std::get_if<MessageDropped>(&entry.what);
        if (drop != nullptr && drop->reason == trace::DropReason::Rule) {
            EXPECT_EQ(drop->to, deaf);
            ++dropped;
        }
    }
    EXPECT_GT(dropped, 0u);
    everybody(faults::network::RemoveRule{"deaf"});
    EXPECT_TRUE(cluster.runUntil([&] { return cluster.isLevelWithLeader(deaf); }));
}

TEST(Daemon, RejectsUnknownPeersWithTheReason)
{
    boost::asio::io_context io;
    Loopback cluster(io, {"raft", {{"nodes", "3"}}, false, [](DaemonPlan& plan) {
                              plan.clusterId = "the cluster's";
                          }});
    const auto& card = cluster.protocol->card();
    cluster.stop(NodeId(2));
    const auto knock = [&](const std::function<void(Hello&)>& change) {
        Dial::Plan plan;
        plan.address = parseAddress(cluster.members[0].peer).value();
        plan.hello.cluster = "test";
        plan.hello.protocol = "raft";
        plan.hello.belongs.exchanged = messageShapes(card);
        plan.hello.from = NodeId(2);
        plan.hello.software = "another build";
        change(plan.hello);
        std::string heard;
        std::optional<Rejection> code;
        const auto dial = Dial::start(
            io.get_executor(), plan,
            [&](const ConnectionPtr&, const Welcome&) {
                heard = "welcome";
                return nullptr;
            },
            [&](const std::string& why, std::optional<Rejection> rejected) {
                heard = why;
                code = rejected;
            });
        EXPECT_TRUE(cluster.runUntil([&] { return !heard.empty(); }));
        return std::pair(code, heard);
    };
    const auto refused = [&](Rejection code, const std::string& part,
                             const std::function<void(Hello&)>& change) {
        const auto [rejected, why] = knock(change);
        EXPECT_EQ(rejected, code) << why;
        EXPECT_THAT(why, HasSubstr(part));
    };
    EXPECT_EQ(knock([](Hello&) { }).second, "welcome");
    refused(Rejection::Cluster, "this is cluster 'test', not 'prod'",
            [](Hello& hello) { hello.cluster = "prod"; });
    refused(Rejection::Cluster, "its id is the cluster's, not another's",
            [](Hello& hello) { hello.belongs.clusterId = "another's"; });
    refused(Rejection::Protocol, "runs raft, not 'paxos'",
            [](Hello& hello) { hello.protocol = "paxos"; });
    refused(Rejection::Build, "another build) describes raft differently",
            [](Hello& hello) { ++hello.belongs.exchanged; });
    refused(Rejection::Version, "too old",
            [](Hello& hello) { hello.oldest = hello.newest = wireVersion - 1; });
    EXPECT_TRUE(cluster.runUntil([&] { return cluster.journals[NodeId(1)].has("too old"); }));
    refused(Rejection::Node, "this is n1, not n3", [](Hello& hello) { hello.to = NodeId(3); });
    refused(Rejection::Node, "node 9 is not one of this node's peers",
            [](Hello& hello) { hello.from = NodeId(9); });
    refused(Rejection::Node, "node 1 is not one of this node's peers",
            [](Hello& hello) { hello.from = NodeId(1); });
    refused(Rejection::Purpose, "explorers must use the control port",
            [](Hello& hello) { hello.purpose = Purpose::Control; });
}

// One value without a leader: the node that is asked proposes.
TEST(Synod, AgreesOnOneValue)
{
    boost::asio::io_context io;
    Loopback cluster(io, {"paxos", {{"nodes", "3"}, {"mode", "single"}}});
    AskingClient client(io, *cluster.protocol);
    const auto first = client.ask(cluster.members[0].peer, "propose green");
    ASSERT_EQ(first.answer, node::Answer::Done) << first.text;
    EXPECT_THAT(first.text, HasSubstr("green"));
    cluster.stop(NodeId(1));
    EXPECT_THAT(client.ask(cluster.members[1].peer, "propose blue").text, HasSubstr("green"));
    cluster.start(NodeId(1));
    EXPECT_THAT(client.ask(cluster.members[0].peer, "inquire").text, HasSubstr("green"));
}

} // namespace
} // namespace lightcone::real::cluster
