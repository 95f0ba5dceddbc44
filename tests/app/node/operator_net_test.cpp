#include "engine/real/cluster/admin/cluster_folders.h"
#include "engine/real/cluster/client/waiting_client.h"
#include "engine/real/cluster/source/connect.h"
#include "tests/app/node/node_program.h"
#include "tests/app/node/real_cluster.h"

#include <boost/asio/ip/tcp.hpp>
#include <boost/json.hpp>
#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace lightcone::node_program {

namespace {

using real::cluster::testing::eventually;
using ::testing::HasSubstr;

/// Three processes of Raft with TLS, and an operator at the command line.
class Operator : public NodeProgramTest
{
protected:
    std::unique_ptr<test::Process> launch(const std::vector<std::string>& words)
    {
        return std::make_unique<test::Process>(words, at("process" + std::to_string(++m_count)));
    }

    Outcome cli(std::vector<std::string> words)
    {
        words.insert(words.begin(), program);
        const auto process = launch(words);
        const auto status = process->wait(std::chrono::seconds(90));
        return {status && WIFEXITED(*status) ? WEXITSTATUS(*status) : -1, process->output()};
    }

    std::string succeed(const std::vector<std::string>& words)
    {
        const auto outcome = cli(words);
        EXPECT_EQ(outcome.status, 0) << outcome.output << cluster.shownText();
        return outcome.output;
    }

    std::string ask(const std::string& where, const std::string& words)
    {
        return succeed({"request", where, words, "--timeout", "30s"});
    }

    boost::json::value untilHealthy()
    {
        Outcome last;
        EXPECT_TRUE(eventually([&] {
            last = cli({"status", file, "--json"});
            return last.status == 0;
        })) << last.output;
        return boost::json::parse(last.output);
    }

    /// Runs `member`, and starts the new node when the command asks for it.
    std::unique_ptr<test::Process> join(std::vector<std::string> words, const std::string& name)
    {
        words.insert(words.begin(), {program, "member"});
        words.insert(words.end(), {"--timeout", "30s"});
        const auto command = launch(words);
        EXPECT_TRUE(eventually([&] {
            return command->output().find("Waiting for " + name) != std::string::npos;
        })) << command->output();
        auto node = launch(
            {LIGHTCONE_NODE_PATH, "--config", cluster.path("cluster/" + name + "/node.toml")});
        EXPECT_EQ(command->wait(std::chrono::seconds(60)), 0)
            << command->output() << node->output();
        return node;
    }

    /// A port in the cluster's range that no node has.
    [[nodiscard]] std::string freeAddress(int number) const
    {
        return fmt::format("127.0.0.1:{}", cluster.addresses.back().port + number);
    }

    static std::string httpGet(const std::string& address, const std::string& path)
    {
        boost::asio::ip::tcp::iostream stream("127.0.0.1", address.substr(address.find(':') + 1));
        stream.expires_after(std::chrono::seconds(10));
        stream << "GET " << path << " HTTP/1.0\r\n\r\n" << std::flush;
        return {std::istreambuf_iterator<char>(stream), {}};
    }

    const std::string program =
        std::filesystem::path(LIGHTCONE_NODE_PATH).replace_filename("lightcone-cli");
    test::RealCluster cluster{3, ""};
    const std::string file = cluster.path("cluster/operator/cluster.toml");

private:
    int m_count = 0;
};

TEST_F(Operator, SeesWhoLeadsAndWhyThatChanged)
{
    cluster.startAll();
    const std::string leader(untilHealthy().at("leader").as_string());
    ASSERT_FALSE(leader.empty());
    cluster.kill(static_cast<std::uint32_t>(std::stoi(leader.substr(1))));
    ask(file, "put x 1");
    const auto status = cli({"status", file});
    EXPECT_EQ(status.status, 1);
    EXPECT_THAT(status.output, HasSubstr("alarm: " + leader + " is not reached"));
    EXPECT_THAT(cluster.shownText(), HasSubstr("leader changed role=leader"));
    EXPECT_THAT(cluster.shownText(), HasSubstr("the election timer fired"));
}

TEST_F(Operator, StatusNamesTheConditionsWhenItLosesAllNodes)
{
    cluster.startAll();
    untilHealthy();
    const auto status = launch({program, "status", file, "--watch", "--json"});
    ASSERT_TRUE(eventually([&] { return !status->output().empty(); }));
    for (const auto node : {1U, 2U, 3U}) {
        cluster.kill(node);
    }
    EXPECT_TRUE(eventually([&] {
        return ::testing::Value(
            status->output(),
            ::testing::ContainsRegex("no node could be reached.*n3 is unreachable"));
    })) << status->output();
}

TEST_F(Operator, AWatcherFollowsANewMember)
{
    cluster.startAll();
    untilHealthy();
    const auto watched =
        real::cluster::connect(real::cluster::readConnectPlan(file).value(), {}).value();
    const auto connected = [&] {
        const auto nodes = watched->snapshot().nodes;
        return std::ranges::count(nodes, session::LiveNode::State::Connected,
                                  &session::LiveNode::state);
    };
    const auto count = [&](trace::Kind kind, NodeId node) {
        const auto branch = watched->snapshot().branch();
        int found = 0;
        trace::forEach(*branch.trace, EventId(1), EventId(branch.events),
                       [&](EventId, const trace::Event& event) {
                           found += event.kind == kind && (!node || event.node == node) ? 1 : 0;
                       });
        return found;
    };
    ask(file, "put x 1");
    ASSERT_TRUE(eventually([&] { return connected() == 3 && count(trace::Kind::Reply, {}) > 0; }));
    const auto fourth = join({"add", file, freeAddress(1)}, "n4");
    ASSERT_TRUE(eventually([&] { return connected() == 4; }));
    EXPECT_TRUE(eventually([&] { return count(trace::Kind::Deliver, NodeId(4)) > 0; }));
    EXPECT_EQ(count(trace::Kind::Start, NodeId(1)), 1) << "the past stays";
    EXPECT_EQ(count(trace::Kind::Gap, {}), 0);
    EXPECT_TRUE(watched->liveWatch()->setTrigger({"n4.term > 1000"}));
    for (const auto& check : watched->snapshot().checks) {
        EXPECT_FALSE(check.verdict.isViolated()) << check.card.name << ": " << check.verdict.text;
    }
}

TEST_F(Operator, IsWarnedOfASlowNetwork)
{
    test::RealCluster far(0, "--no-tls --allow-faults --protocol two_phase_commit");
    far.startAll();
    const auto where = far.path("cluster/operator/cluster.toml");
    boost::asio::io_context io;
    const real::cluster::AdjustLink slow{.latency = std::chrono::milliseconds(60)};
    const auto token = real::cluster::readClusterFile(where)->token;
    ASSERT_TRUE(eventually([&] {
        return test::injectFault(io, far.controls.front(), token, slow, "network").empty()
            && cli({"status", where}).output.find("\nwarning: the timeouts of ")
            != std::string::npos;
    }));
    EXPECT_THAT(succeed({"status", where}), HasSubstr("\nwarning: 'network' was injected"));
    EXPECT_EQ(
        boost::json::parse(succeed({"status", where, "--json"})).at("warnings").as_array().size(),
        2U);
}

TEST_F(Operator, AClientWaitsForNodesAndPassesOneThatHangs)
{
    cluster.start(1);
    ASSERT_TRUE(eventually([&] { return cluster.serves(1); }));
    cluster.node(1).send(SIGSTOP);
    const auto early = launch({program, "request", file, "put x 1", "--timeout", "30s"});
    EXPECT_FALSE(early->wait(std::chrono::milliseconds(300))) << early->output();
    cluster.start(2);
    cluster.start(3);
    EXPECT_EQ(early->wait(), 0) << early->output();
    // This timeout is shorter than the timeout for a node's greeting.
    succeed({"request", file, "get x", "--timeout", "4500ms"});
}

TEST_F(Operator, AddsRemovesAndReplacesMembersWithoutSpares)
{
    cluster.startAll();
    ask(file, "put x 1");
    cluster.kill(3); // it must learn of n4 from its peers
    const auto fourth = join({"add", file, freeAddress(1)}, "n4");
    cluster.start(3);
    untilHealthy();
    succeed({"member", "remove", file, "n1", "--timeout", "30s"});
    EXPECT_TRUE(cluster.node(1).wait());
    cluster.kill(2);
    EXPECT_THAT(cli({"member", "remove", file, "n3"}).output, HasSubstr("expected a majority"));
    const auto fifth = join({"replace", file, "n2"}, "n5");
    cluster.kill(3);
    EXPECT_THAT(ask(cluster.path("cluster/client/cluster.toml"), "get x"), HasSubstr("value 1"));
    cluster.start(3);
    untilHealthy();
    const auto members = succeed({"members", file});
    EXPECT_THAT(members, ::testing::ContainsRegex("n2 +removed"));
    EXPECT_THAT(members, ::testing::ContainsRegex("n5 +member"));
    EXPECT_THAT(cli({"status", file}).output, ::testing::ContainsRegex("n2 +removed"));
    const auto watch = launch({program, "watch", file});
    EXPECT_TRUE(eventually([&] {
        return watch->output().find("n1 and n2 were removed.") != std::string::npos;
    })) << watch->output();
    EXPECT_THAT(cli({"watch", file, "--for", "4s"}).output,
                ::testing::AllOf(
                    HasSubstr("Now: "),
                    ::testing::Not(::testing::ContainsRegex("n[12] (stops?|do(es)? not) answer"))));
}

TEST_F(Operator, AWatchTellsNoFaultOfANewMemberBeforeItStarts)
{
    cluster.startAll();
    untilHealthy();
    const auto watch = launch({program, "watch", file});
    ASSERT_TRUE(eventually([&] { return watch->output().find("Now: ") != std::string::npos; }));
    const auto add = launch({program, "member", "add", file, freeAddress(1)});
    ASSERT_TRUE(
        eventually([&] { return add->output().find("Waiting for n4") != std::string::npos; }));
    EXPECT_FALSE(watch->wait(std::chrono::seconds(4)));
    EXPECT_THAT(watch->output(), ::testing::Not(HasSubstr("n4 stops responding")));
}

TEST_F(Operator, AWatchTellsWhyAMemberStops)
{
    cluster.startAll();
    untilHealthy();
    const auto watch = launch({program, "watch", file});
    const auto tells = [&](std::string_view text) {
        return eventually([&] { return watch->output().find(text) != std::string::npos; });
    };
    ASSERT_TRUE(tells("Now: "));
    succeed({"member", "remove", file, "n3", "--timeout", "30s"});
    EXPECT_TRUE(tells("n3 was removed from the cluster")) << watch->output();
    EXPECT_TRUE(tells("n3 was removed.")) << watch->output();
    EXPECT_THAT(watch->output(), ::testing::Not(HasSubstr("n3 is down")));
    cluster.node(2).send(SIGTERM);
    EXPECT_TRUE(tells("The reason: SIGTERM.")) << watch->output();
}

TEST_F(Operator, ARunningClientOutlivesAllMembersThatItKnew)
{
    cluster.startAll();
    untilHealthy();
    boost::asio::io_context io;
    real::cluster::ClientPlan plan{
        cluster.addresses,
        real::cluster::openTls(real::cluster::readClusterFile(file)->tls).value()};
    plan.findProtocol = [](std::string_view id) { return node::findProtocol(id); };
    plan.settings.patience = std::chrono::seconds(30);
    const auto client = real::cluster::openCluster(io, plan).value();
    const auto words = describe::parse(client->protocol().card().request, "put x 1").value();
    const auto request = client->protocol().payload(node::PayloadRole::Request, words).value();
    const auto fourth = join({"add", file, freeAddress(1)}, "n4");
    EXPECT_EQ(submitAndWait(io, *client, request).answer, node::Answer::Done);
    for (std::uint32_t node = 1; node <= 3; ++node) {
        succeed({"member", "remove", file, cluster.nameOf(node), "--timeout", "30s"});
        EXPECT_TRUE(cluster.node(node).wait());
    }
    EXPECT_EQ(submitAndWait(io, *client, request).by, NodeId(4));
}

TEST_F(Operator, OtherProtocolsSayWhatTheyCannotDo)
{
    test::RealCluster other(0, "--no-tls --protocol two_phase_commit");
    other.startAll();
    const auto where = other.path("cluster/operator/cluster.toml");
    EXPECT_TRUE(eventually([&] { return cli({"status", where}).status == 0; }));
    EXPECT_THAT(cli({"member", "add", where, freeAddress(1)}).output,
                HasSubstr("cannot add or remove members"));
    EXPECT_THAT(cli({"snapshot", where, at("backup")}).output, HasSubstr("no leader has all keys"));
}

TEST_F(Operator, RestoresASnapshotIntoANewCluster)
{
    cluster.startAll();
    ask(file, "put x 1");
    ask(file, R"(put "a \"key\"" "two\nlines \xff")");
    // A leader would pause. It is only asked if it has just changed, or the followers are slow.
    EXPECT_TRUE(eventually([&] {
        const std::string leader(untilHealthy().at("leader").as_string());
        const auto text = succeed({"snapshot", file, at("backup")});
        EXPECT_THAT(text, HasSubstr("saved 2 keys"));
        return text.find(" from " + leader + " in ") == std::string::npos;
    }));
    ask(file, "put x 2");
    EXPECT_THAT(cli({"restore", file, at("backup")}).output, HasSubstr("already has data"));
    test::RealCluster fresh(1);
    fresh.startAll();
    const auto where = fresh.path("cluster/operator/cluster.toml");
    auto damaged = testing::contentsOf(at("backup"));
    damaged[damaged.size() / 2] ^= 1;
    put("damaged", damaged);
    EXPECT_THAT(cli({"restore", where, at("damaged")}).output, HasSubstr("checksum"));
    succeed({"restore", where, at("backup"), "--timeout", "30s"});
    EXPECT_THAT(ask(where, "get x"), HasSubstr("value 1"));
    EXPECT_THAT(ask(where, R"(get "a \"key\"")"), HasSubstr(R"(two\nlines \x)"));
}

TEST_F(Operator, RenewsCertificatesBeforeAndAfterTheyExpire)
{
    const auto root = cluster.path("cluster");
    ASSERT_TRUE(real::cluster::renewCertificates(root, {{}, -std::chrono::minutes(1)}));
    expectComplaint({"--config", root + "/n1/node.toml"}, "'lightcone-cli certify' renews it");
    succeed({"certify", root, "--days", "10"});
    cluster.startAll();
    ask(file, "put x 0");
    EXPECT_THAT(cli({"status", file}).output, HasSubstr("expires in 10 days"));
    succeed({"certify", root});
    for (std::uint32_t node = 1; node <= 3; ++node) {
        cluster.kill(node);
        cluster.start(node);
        ask(file, "put x 1");
    }
    untilHealthy();
}

TEST_F(Operator, LoadReadsAndNamesInitialValuesAndALastOutage)
{
    cluster.startAll();
    for (int key = 0; key <= 5; ++key) {
        ask(file, fmt::format("put k{} old", key));
    }
    succeed({"load", file, "--operations", "100", "--mix", "get", "--key-prefix", "k", "--history",
             at("history")});
    succeed({"check", at("history")});
    EXPECT_THAT(succeed({"load", file, "--operations", "100", "--json"}), HasSubstr("\"get\""));
    cluster.kill(1);
    cluster.kill(2);
    const auto outage = cli({"load", file, "--duration", "500ms", "--timeout", "2s", "--json"});
    EXPECT_GE(boost::json::parse(outage.output).at("longestGap").as_int64(), 490'000'000);
    EXPECT_GE(boost::json::parse(outage.output).at("unavailable").at("nanoseconds").as_int64(),
              100'000'000);
}

TEST_F(Operator, PrometheusReadsTheMetrics)
{
    const auto metrics = freeAddress(1);
    const auto first = launch({LIGHTCONE_NODE_PATH, "--config",
                               cluster.path("cluster/n1/node.toml"), "--metrics", metrics});
    cluster.start(2);
    ask(file, "put x 1");
    EXPECT_THAT(httpGet(metrics, "/metrics"),
                ::testing::ContainsRegex("\nlightcone_leader_changes_total [1-9]"));
    EXPECT_THAT(httpGet(metrics, "/other"), HasSubstr("404"));
    if (!std::filesystem::exists("/usr/bin/prometheus")) {
        GTEST_SKIP() << "prometheus is not installed";
    }
    put("prometheus.yml",
        "global: {scrape_interval: 1s}\nscrape_configs:\n"
        "- {job_name: node, static_configs: [{targets: ['"
            + metrics + "']}]}\n");
    const auto server =
        launch({"/usr/bin/prometheus", "--config.file", at("prometheus.yml"), "--storage.tsdb.path",
                at("series"), "--web.listen-address", freeAddress(2)});
    EXPECT_TRUE(eventually(
        [&] {
            const auto found =
                httpGet(freeAddress(2), "/api/v1/query?query=lightcone_committed_index%3E1");
            return found.find("\"value\"") != std::string::npos;
        },
        std::chrono::seconds(60)))
        << server->output();
}

} // namespace

} // namespace lightcone::node_program
