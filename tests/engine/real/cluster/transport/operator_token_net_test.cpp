#include "engine/real/cluster/admin/admin.h"
#include "engine/real/cluster/admin/control_client.h"
#include "engine/real/cluster/transport/operator_token.h"
#include "tests/engine/real/cluster/loopback.h"
#include "tests/engine/real/cluster/source/real_nodes.h"
#include "tests/engine/real/cluster/wallet.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <filesystem>
#include <fstream>
#include <string>
#include <vector>

namespace lightcone::real::cluster {
namespace {

using ::testing::HasSubstr;
using ::testing::Not;

std::filesystem::path tokenFileOf(const testing::Loopback& nodes)
{
    return nodes.directory.path / "1" / "operator-token";
}

TEST(OperatorToken, IsPrivateAndNewAtEachBoot)
{
    boost::asio::io_context io;
    testing::Loopback nodes(io, {"raft", {{"nodes", "1"}}});
    const auto first = readTokenFile(tokenFileOf(nodes)).value();
    EXPECT_EQ(std::filesystem::status(tokenFileOf(nodes)).permissions(),
              std::filesystem::perms::owner_read | std::filesystem::perms::owner_write);
    nodes.stop(NodeId(1));
    nodes.start(NodeId(1));
    EXPECT_NE(readTokenFile(tokenFileOf(nodes)).value(), first);
}

TEST(OperatorToken, IsNotGeneratedWithTls)
{
    boost::asio::io_context io;
    testing::Wallet wallet;
    const testing::Loopback nodes(
        io, {"raft", {{"nodes", "1"}}, false, [&](DaemonPlan& plan) {
                 plan.tls = openTls(wallet.files({"n1", Role::Peer, "test"})).value();
             }});
    EXPECT_FALSE(std::filesystem::exists(tokenFileOf(nodes)));
}

TEST(OperatorToken, OnlyOperatorsRequestsNeedItAtThePeerPort)
{
    for (const auto* configured : {"", "secret"}) {
        boost::asio::io_context io;
        testing::Loopback nodes(io, {"raft", {{"nodes", "1"}}, false, [&](DaemonPlan& plan) {
                                         plan.token = configured;
                                     }});
        testing::AskingClient client(io, *nodes.protocol);
        const auto& address = nodes.members.front().peer;
        EXPECT_EQ(client.ask(address, "put x 1").answer, node::Answer::Done);
        EXPECT_THAT(client.ask(address, "campaign").text, Not(HasSubstr("token")));

        // Another user cannot read the file.
        const auto token = readTokenFile(tokenFileOf(nodes)).value();
        std::filesystem::remove(tokenFileOf(nodes));
        const auto refused = client.ask(address, "campaign");
        EXPECT_EQ(refused.answer, node::Answer::Refused);
        EXPECT_THAT(refused.text, HasSubstr(tokenFileOf(nodes).string()));
        EXPECT_THAT(refused.text + nodes.journals[NodeId(1)].text(),
                    Not(HasSubstr(token.substr(0, token.find(' ')))));
        EXPECT_EQ(client.ask(address, "put x 2").answer, node::Answer::Done);
    }
}

AdminResponse askControlPort(const session::Nodes& nodes, const std::string& token,
                             const ExplorerMessage& message)
{
    AdminClient admin({.hello = explorersHello("test", {}, token)});
    return admin
        .sendToAll({nodes.cluster.members.front().control}, message, std::chrono::minutes(1))
        .front();
}

TEST(OperatorToken, WithoutItAnExplorerIsAnObserver)
{
    const session::Nodes nodes({"raft", {{"nodes", "1"}}, true});
    const std::vector<ExplorerMessage> commands{InjectFault{1, faults::network::HealAll{}, "heal"},
                                                ChangeRoster{1, {}}};
    for (const auto& command : commands) {
        EXPECT_EQ(askControlPort(nodes, {}, command).whyNot, "");
        EXPECT_THAT(askControlPort(nodes, "wrong", command).whyNot, HasSubstr("token"));
    }
    const auto file = tokenFileOf(nodes.cluster);
    const auto token = readTokenFile(file).value();
    std::filesystem::remove(file);
    for (const auto& command : commands) {
        EXPECT_THAT(askControlPort(nodes, {}, command).whyNot, HasSubstr(file.string()));
        EXPECT_EQ(askControlPort(nodes, token, command).whyNot, "");
    }
    EXPECT_THAT(askControlPort(nodes, {}, Submit{1, {clientId(1), 1}, {}}).whyNot,
                HasSubstr(file.string()));
    const auto status = askControlPort(nodes, {}, Inspect{1, Topic::Configuration});
    EXPECT_THAT(status.body, HasSubstr("upSeconds"));
    EXPECT_THAT(status.body, Not(HasSubstr(token)));
}

TEST(OperatorToken, AConfiguredOneClosesTheControlPortToObservers)
{
    const session::Nodes nodes(
        {"raft", {{"nodes", "1"}}, false, [](DaemonPlan& plan) { plan.token = "secret"; }});
    const Inspect inspect{1, Topic::Configuration};
    EXPECT_EQ(askControlPort(nodes, {}, inspect).whyNot, "");
    std::filesystem::remove(tokenFileOf(nodes.cluster));
    EXPECT_THAT(askControlPort(nodes, {}, inspect).whyNot, HasSubstr("--token-file"));
    const auto answer = askControlPort(nodes, "secret", inspect);
    EXPECT_EQ(answer.whyNot, "");
    EXPECT_EQ(answer.terms.whyNoRequests, "");
}

TEST(OperatorToken, IsFoundOnlyForTheAddressesOfItsNode)
{
    const testing::TemporaryDirectory folder;
    const Address own{"127.0.0.1", 7101};
    const auto token = generateToken(posixFilesystem(), folder.path, {own, {"::1", 7201}}).value();
    EXPECT_EQ(generatedTokenFor(own, token.file), token.text);
    EXPECT_EQ(generatedTokenFor({"::1", 7201}, token.file), token.text);
    for (const auto& other : {Address{"127.0.0.1", 710}, Address{"127.0.0.1", 7201},
                              Address{"127.0.0.2", 7101}, Address{"::1", 7101}}) {
        EXPECT_EQ(generatedTokenFor(other, token.file), std::nullopt) << other.text();
    }
}

TEST(OperatorToken, IsNotReadFromOtherFiles)
{
    const testing::TemporaryDirectory folder;
    const Address own{"127.0.0.1", 7101};
    const auto notes = folder.path / "notes";
    const auto named = folder.path / "operator-token";
    std::ofstream(notes) << "my password for " << own.text();
    EXPECT_EQ(generatedTokenFor(own, notes), std::nullopt);
    EXPECT_EQ(generatedTokenFor(own, named), std::nullopt);
    std::filesystem::create_symlink(notes, named);
    EXPECT_EQ(generatedTokenFor(own, named), std::nullopt);
}

} // namespace
} // namespace lightcone::real::cluster
