#include "engine/real/cluster/admin/cluster_file.h"
#include "engine/real/cluster/wire/control.h"
#include "tests/app/node/node_program.h"
#include "tests/app/node/real_cluster.h"

#include <boost/asio/ip/tcp.hpp>

#include <map>
#include <optional>

/// Clusters of real processes with TLS, made by `lightcone-node init`.
namespace lightcone::node_program {
namespace {

using real::cluster::Rejection;
using ::testing::HasSubstr;
using namespace std::chrono_literals;

/// Sends messages to a control port and keeps the answers.
class Explorer final : public real::cluster::FrameReceiver
{
public:
    Result<void> onFrame(real::cluster::FrameKind, BytesView body) override
    {
        words.push_back(real::cluster::readNodeMessage(body).value());
        return {};
    }
    void onClosed(const std::string& why) override { closed = why; }

    template <class T>
    [[nodiscard]] const T* last() const
    {
        for (auto word = words.rbegin(); word != words.rend(); ++word) {
            if (const auto* found = std::get_if<T>(&*word)) {
                return found;
            }
        }
        return nullptr;
    }

    std::vector<real::cluster::NodeMessage> words;
    std::string closed;
};

/// Another process has the port for a while, as after a restart. The node waits for it.
TEST_F(NodeProgramTest, ABusyPortIsTriedAgain)
{
    const auto ports = real::cluster::PortRange::reserve(2).value();
    ASSERT_EQ(run({"init", "--no-tls", "--dir", at("c"), "--nodes", "1", "--base-port",
                   std::to_string(ports.base())})
                  .status,
              0);
    boost::asio::io_context io;
    using boost::asio::ip::tcp;
    std::optional<tcp::acceptor> other;
    other.emplace(io,
                  tcp::endpoint(boost::asio::ip::make_address("127.0.0.1"),
                                static_cast<std::uint16_t>(ports.base() + 1)));
    // The node must not inherit the port.
    ASSERT_EQ(::fcntl(other->native_handle(), F_SETFD, FD_CLOEXEC), 0);
    const testing::Process node({LIGHTCONE_NODE_PATH, "--config", at("c/n1/node.toml")},
                                at("said"));
    const auto says = [&](const char* what) {
        return real::cluster::testing::eventually(
            [&] { return node.output().find(what) != std::string::npos; }, 20s);
    };
    EXPECT_TRUE(says("cannot start yet")) << node.output();
    other.reset();
    EXPECT_TRUE(says(" serving ")) << node.output();
}

class Processes : public NodeProgramTest
{
protected:
    void begin(int nodes, const std::string& parameter = "grouped=true")
    {
        ports = real::cluster::PortRange::reserve(nodes + 1).value();
        ASSERT_EQ(run({"init", "--dir", at("c"), "--nodes", std::to_string(nodes), "--base-port",
                       std::to_string(ports->base()), "--allow-faults", "--set", parameter})
                      .status,
                  0);
        file = real::cluster::readClusterFile(at("c/client/cluster.toml")).value();
        for (const auto& member : file.members) {
            start(member.name);
        }
        client = std::make_unique<real::cluster::testing::AskingClient>(
            io, *node::findProtocol("raft"), real::cluster::openTls(file.tls).value());
    }

    void start(const std::string& name)
    {
        processes[name] = std::make_unique<testing::Process>(
            std::vector<std::string>{LIGHTCONE_NODE_PATH, "--config",
                                     at("c/" + name + "/node.toml")},
            at("c/" + name + "/log"));
    }

    real::cluster::testing::AskingClient::Reply ask(const std::string& words)
    {
        std::vector<std::string> addresses;
        for (const auto& member : file.members) {
            addresses.push_back(member.peer);
        }
        return client->ask(addresses, words);
    }

    /// Connects to a node's control port with the certificate of that folder.
    std::shared_ptr<Explorer> visit(const std::string& as,
                                    const real::cluster::MemberAddress& member)
    {
        const auto cluster =
            real::cluster::readClusterFile(at("c/" + as + "/cluster.toml")).value();
        auto explorer = std::make_shared<Explorer>();
        real::cluster::Dial::Plan plan;
        plan.address = real::cluster::parseAddress(member.control).value();
        plan.tls = real::cluster::openTls(cluster.tls).value();
        plan.hello.purpose = real::cluster::Purpose::Control;
        bool over = false;
        const auto dial = real::cluster::Dial::start(
            io.get_executor(), plan,
            [&](const real::cluster::ConnectionPtr& open, const real::cluster::Welcome& welcome) {
                connection = open;
                members = welcome.members;
                over = true;
                return explorer;
            },
            [&](const std::string& why, std::optional<Rejection>) {
                explorer->closed = why;
                over = true;
            });
        EXPECT_TRUE(real::cluster::testing::runUntil(io, [&] { return over; }));
        return explorer;
    }

    void wanted(const real::cluster::ExplorerMessage& expected)
    {
        connection->send(real::cluster::FrameKind::Control, real::cluster::toBody(expected));
    }

    bool until(const std::function<bool()>& holds)
    {
        return real::cluster::testing::runUntil(io, holds);
    }

    std::optional<real::cluster::PortRange> ports;
    boost::asio::io_context io;
    real::cluster::ClusterFile file;
    std::map<std::string, std::unique_ptr<testing::Process>> processes;
    std::unique_ptr<real::cluster::testing::AskingClient> client;
    real::cluster::ConnectionPtr connection;
    std::vector<real::cluster::MemberAddress> members;
};

TEST_F(Processes, KeepsAcknowledgedWritesThroughKills)
{
    begin(3);
    ASSERT_EQ(ask("put x 0").answer, node::Answer::Done);
    int round = 0;
    for (const auto& member : file.members) {
        processes[member.name]->send(SIGKILL);
        ASSERT_TRUE(processes[member.name]->wait());
        ++round;
        const auto put = ask("put x " + std::to_string(round));
        ASSERT_EQ(put.answer, node::Answer::Done) << put.text;
        start(member.name);
        EXPECT_THAT(ask("get x").text, HasSubstr(std::to_string(round)));
    }
    for (auto& [name, process] : processes) {
        ASSERT_TRUE(real::cluster::testing::eventually(
            [&, &child = *process] { return child.output().find("boot=2") != std::string::npos; }));
        process->send(SIGTERM);
    }
    for (auto& [name, process] : processes) {
        const auto status = process->wait();
        EXPECT_TRUE(status && WIFEXITED(*status) && WEXITSTATUS(*status) == 0) << process->output();
        EXPECT_THAT(process->output(), HasSubstr("boot=2"));
    }
}

TEST_F(Processes, KeepsALargeStoreWhoseSnapshotsAreNotInTheLog)
{
    begin(3, "snapshotThreshold=16");
    const auto valueOf = [](int key) { return std::to_string(key) + std::string(50'000, 'v'); };
    constexpr int keys = 140;
    for (int key = 0; key < keys; ++key) {
        ASSERT_EQ(ask(fmt::format("put k{} {}", key, valueOf(key))).answer, node::Answer::Done);
        if (key % 35 != 34) {
            continue;
        }
        for (auto& [name, process] : processes) {
            process->send(SIGKILL);
            ASSERT_TRUE(process->wait());
        }
        for (const auto& member : file.members) {
            start(member.name);
        }
    }
    for (int key = 0; key < keys; ++key) {
        ASSERT_NE(ask(fmt::format("get k{}", key)).text.find(valueOf(key)), std::string::npos)
            << key;
    }
}

TEST_F(Processes, AnOperatorCrashesANodeAndAnObserverDoesNot)
{
    begin(3);
    const auto& first = file.members.front();
    ASSERT_EQ(ask("put x 1").answer, node::Answer::Done);
    auto observer = visit("observer", first);
    ASSERT_EQ(observer->closed, "");
    // One node knows all members.
    ASSERT_EQ(members.size(), 3u);
    EXPECT_EQ(members[2].control, file.members[2].control);
    wanted(real::cluster::InjectFault{1, faults::network::Crash{NodeId(1)}, "crash n1"});
    ASSERT_TRUE(until([&] { return observer->last<real::cluster::CommandRejected>() != nullptr; }));
    EXPECT_THAT(observer->last<real::cluster::CommandRejected>()->why,
                HasSubstr("observers cannot inject faults"));
    EXPECT_FALSE(processes["n1"]->poll());

    EXPECT_THAT(visit("client", first)->closed, HasSubstr("observers and operators"));

    auto watcher = visit("operator", first);
    wanted(real::cluster::Watch{});
    ASSERT_TRUE(until([&] { return watcher->last<real::cluster::Watermark>() != nullptr; }));
    EXPECT_TRUE(watcher->last<real::cluster::CheckpointPart>());
    EXPECT_EQ(watcher->last<real::cluster::Terms>()->whyNoFaults, "");
    wanted(real::cluster::InjectFault{2, faults::network::Pause{NodeId(1)}, "pause n1"});
    ASSERT_TRUE(until([&] { return watcher->last<real::cluster::CommandAccepted>() != nullptr; }));
    wanted(real::cluster::InjectFault{3, faults::network::Crash{NodeId(1)}, "crash n1"});
    ASSERT_TRUE(until([&] { return processes["n1"]->poll().has_value(); }));
    const auto status = processes["n1"]->poll();
    EXPECT_TRUE(WIFSIGNALED(*status) && WTERMSIG(*status) == SIGKILL);
    // The others continue, and it comes back.
    EXPECT_EQ(ask("put x 2").answer, node::Answer::Done);
    start("n1");
    EXPECT_TRUE(real::cluster::testing::eventually([&] {
        return processes["n1"]->output().find("boot=2") != std::string::npos;
    })) << processes["n1"]->output();
}

TEST_F(Processes, FullDiskEndsANodeWithStatus1)
{
    begin(3);
    ASSERT_EQ(ask("put x 1").answer, node::Answer::Done);
    (void)visit("operator", file.members.front());
    wanted(real::cluster::InjectFault{
        1, faults::network::SetDisk{NodeId(1), {faults::network::DiskKind::Full}}, "disk n1 full"});
    // Followers and leaders write the value.
    EXPECT_EQ(ask("put x 2").answer, node::Answer::Done);
    const auto status = processes["n1"]->wait();
    ASSERT_TRUE(status && WIFEXITED(*status)) << processes["n1"]->output();
    EXPECT_EQ(WEXITSTATUS(*status), 1);
    EXPECT_THAT(processes["n1"]->output(), HasSubstr("the node cannot continue"));
    EXPECT_EQ(ask("put x 3").answer, node::Answer::Done);
}

TEST_F(Processes, FiveNodesContinueWithoutTwo)
{
    begin(5);
    ASSERT_EQ(ask("put x 1").answer, node::Answer::Done);
    processes["n2"]->send(SIGKILL);
    processes["n4"]->send(SIGKILL);
    ASSERT_TRUE(processes["n2"]->wait() && processes["n4"]->wait());
    EXPECT_EQ(ask("put x 2").answer, node::Answer::Done);
    EXPECT_THAT(ask("get x").text, HasSubstr("2"));
}

} // namespace
} // namespace lightcone::node_program
