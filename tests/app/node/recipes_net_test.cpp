#include "engine/real/cluster/storage/folder.h"
#include "engine/real/cluster/storage/log_format.h"
#include "tests/app/node/bad_day.h"
#include "tests/support/sample.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <sys/resource.h>
#include <sys/stat.h>

namespace lightcone::node_program {

namespace {

using real::cluster::testing::eventually;
using ::testing::HasSubstr;
using ::testing::Not;

/// The protocols that keep a log on each of three members.
class BadDayOfALog : public BadDay, public ::testing::WithParamInterface<std::string>
{
protected:
    void SetUp() override
    {
        beginWithData(GetParam() == "chain" ? "--protocol replication --set strategy=chain"
                                            : "--protocol " + GetParam());
    }

    [[nodiscard]] bool hasMonitor() const { return nodes->addresses.size() == 4; }
};

INSTANTIATE_TEST_SUITE_P(All, BadDayOfALog,
                         ::testing::ValuesIn(test::sampleOf({"raft", "paxos", "replication",
                                                             "chain"})),
                         [](const auto& each) { return each.param; });

TEST_P(BadDayOfALog, EachMemberCanBeReplacedInTurn)
{
    nodes->kill(2);
    EXPECT_THAT(type(commandFor("replace", 2)).output, HasSubstr("('mv "));
    follow("Replace a member");
    for (auto node = static_cast<std::uint32_t>(nodes->addresses.size()); node >= 1; --node) {
        ask(fmt::format("put k{} kept", node));
        nodes->kill(node);
        replace(node);
        nodes->start(node);
        untilHealthy();
    }
    for (const auto* key : {"k1", "k2", "k3"}) {
        EXPECT_THAT(ask(std::string("get ") + key), HasSubstr("value kept"));
    }
    EXPECT_THAT(ask("get x"), HasSubstr("value 1"));
}

TEST_P(BadDayOfALog, ReplacedMembersWaitUntilTheClusterStartsAgainFromTheSurvivor)
{
    killAll();
    for (std::uint32_t node = 2; node <= nodes->addresses.size(); ++node) {
        replace(node);
        nodes->start(node);
    }
    untilStatus("n2: it was replaced.*has lost its data too.*lightcone-node recover");
    EXPECT_NE(
        type(fmt::format("lightcone-cli request {} 'get x' --timeout 2s", operatorFile)).status, 0);
    nodes->start(1);
    untilStatus(R"(\n  n1 +(?!not reached)[^]*n3: it was replaced)");
    nodes->kill(1);
    for (const auto* answer : {"no", ""}) {
        const auto asked = type(commandFor("recover", 1), answer);
        EXPECT_EQ(asked.status, 2);
        EXPECT_THAT(asked.output, HasSubstr("Every write that n1 does not have will be lost"));
        EXPECT_THAT(asked.output, HasSubstr("--yes"));
    }
    EXPECT_THAT(succeed(commandFor("inspect", 1)), HasSubstr("as the node left it"));
    EXPECT_EQ(type(commandFor("recover --yes", 1), "").status, 0);
    nodes->start(1);
    untilHealthy();
    EXPECT_THAT(ask("get x"), HasSubstr("value 1"));
    // The survivor's word counts only once.
    killAll();
    EXPECT_THAT(succeed(commandFor("inspect", 1)), HasSubstr("as the node left it"));
}

TEST_P(BadDayOfALog, DataFromBeforeAFreshStartIsRefused)
{
    killAll();
    follow("Start again from one survivor");
    if (hasMonitor()) {
        replace(4);
        nodes->start(4);
    }
    untilHealthy();
    ask("put y 2");
    nodes->kill(3);
    std::filesystem::remove_all(dataOf(3));
    std::filesystem::rename(dataOf(3) + ".old", dataOf(3));
    nodes->start(3);
    EXPECT_EQ(exitStatusOf(3), 2);
    // The peers first see that the directory is not the one that they know.
    succeed(commandFor("unmark", 3));
    nodes->start(3);
    EXPECT_EQ(exitStatusOf(3), 2);
    EXPECT_THAT(nodes->node(3).output(), HasSubstr("from before the cluster was started again"));
    EXPECT_THAT(type(commandFor("unmark", 3)).output, HasSubstr("cannot be removed"));
    EXPECT_THAT(ask("get x"), HasSubstr("value 1"));
    EXPECT_THAT(ask("get y"), HasSubstr("value 2"));
}

TEST_P(BadDayOfALog, MachinesRestoredFromSnapshotsServeAgain)
{
    backUp(3);
    ask("put x 2");
    backUp(2);
    ask("put x 3");
    untilLevel();
    killAll();
    putBack(2);
    putBack(3);
    nodes->start(1);
    if (hasMonitor()) {
        nodes->start(4);
    }
    for (const auto node : {2U, 3U}) {
        nodes->start(node);
        EXPECT_EQ(exitStatusOf(node), 2);
        EXPECT_THAT(nodes->node(node).output(), HasSubstr("lightcone-node inspect --config"));
    }
    EXPECT_THAT(type(commandFor("", 2)).output, HasSubstr("next: " + commandFor("inspect", 2)));
    EXPECT_THAT(succeed(commandFor("inspect", 2)), HasSubstr(commandFor("unmark", 2)));
    EXPECT_EQ(type(commandFor("unmark", 2), "no").status, 2);
    // The two older copies are a majority, and must not go on without the newest.
    nodes->kill(1);
    EXPECT_THAT(follow("Lift a mark"), HasSubstr("are lost, unless another member has them"));
    untilStatus(hasMonitor() ? "n3: it has an older copy"
                             : "n3: it has an older copy.*n1 \\(not heard\\)");
    nodes->start(1);
    untilHealthy();
    EXPECT_THAT(ask("get x"), HasSubstr("value 3"));
}

TEST_F(BadDay, ALoadStartsOnlyTheSagaThatItNames)
{
    begin("--protocol saga --set 'script=service a x=0 saga buy step s on a: add x 1 pivot'", 0);
    nodes->startAll();
    untilHealthy();
    succeed(fmt::format("lightcone-cli load {} --operations 20 --timeout 30s --mix '{{start buy}}'",
                        operatorFile));
    EXPECT_THAT(ask("get x"), HasSubstr("20"));
}

TEST_P(BadDayOfALog, OlderCopiesThatHaveWrittenOnAreASecondHistory)
{
    const auto count = static_cast<std::uint32_t>(nodes->addresses.size());
    killAll();
    for (std::uint32_t node = 2; node <= count; ++node) {
        std::filesystem::copy(dataOf(node), dataOf(node) + ".copy");
    }
    nodes->startAll();
    untilHealthy();
    ask("put x 2");
    untilLevel();
    killAll();
    for (std::uint32_t node = 2; node <= count; ++node) {
        putBack(node);
        nodes->start(node);
    }
    ask("put y 1");
    nodes->start(1);
    for (const auto node : {2U, 3U}) {
        EXPECT_EQ(exitStatusOf(node), 2);
        const auto refusal = type(commandFor("unmark", node));
        EXPECT_EQ(refusal.status, 2);
        EXPECT_THAT(refusal.output, HasSubstr("there are two histories"));
        EXPECT_THAT(succeed(commandFor("inspect", node)), Not(HasSubstr("unmark")));
    }
    killAll();
    follow("Choose one of two histories");
    if (hasMonitor()) {
        replace(4);
        nodes->start(4);
    }
    untilHealthy();
    EXPECT_THAT(ask("get x"), HasSubstr("value 2"));
    EXPECT_THAT(
        real::cluster::decodeSnapshot(testing::contentsOf(at("n2.snapshot"))).value().entries,
        ::testing::Contains(::testing::Pair("y", "1")));
}

TEST_P(BadDayOfALog, OneOlderCopyCatchesUpAfterItsMarkIsLifted)
{
    backUp(3);
    ask("put x 2");
    untilLevel();
    nodes->kill(3);
    putBack(3);
    nodes->start(3);
    EXPECT_EQ(exitStatusOf(3), 2);
    succeed(commandFor("unmark", 3));
    nodes->start(3);
    untilHealthy();
    untilLevel();
}

TEST_P(BadDayOfALog, TheKeysOfADirectoryFillANewCluster)
{
    ask("put y 2");
    ask("delete x");
    untilLevel();
    EXPECT_THAT(type(commandFor("inspect", 1)).output, HasSubstr("lightcone-cli status"));
    killAll();
    EXPECT_THAT(follow("Read a data directory"), ::testing::ContainsRegex("keys +1\n"));
    EXPECT_THAT(succeed(commandFor("inspect --dump", 1)), HasSubstr("\"logStart\""));
    EXPECT_EQ(type(commandFor("snapshot -o unwanted", 1), "no").status, 2);
    EXPECT_FALSE(std::filesystem::exists(at("unwanted")));
    EXPECT_THAT(type(commandFor("snapshot -o demo/n1/data/identity", 1)).output,
                HasSubstr("outside the data directory"));
    test::RealCluster fresh(1);
    fresh.startAll();
    std::filesystem::create_directory_symlink(fresh.path("cluster"), at("new"));
    EXPECT_THAT(follow("Save the keys of a directory"), HasSubstr("restored 1 key "));
    EXPECT_THAT(succeed("lightcone-cli request new/operator/cluster.toml 'get y'"),
                HasSubstr("value 2"));
}

TEST_F(BadDay, ADamagedLogIsReadUpToTheDamage)
{
    beginWithData("");
    ask("put later damagedvalue");
    ask("put last 3");
    untilLevel();
    killAll();
    for (const auto& file : std::filesystem::directory_iterator(dataOf(1))) {
        auto bytes = testing::contentsOf(file.path());
        if (const auto place = bytes.find("damagedvalue"); place != std::string::npos) {
            bytes[place] = 'D';
            std::ofstream(file.path(), std::ios::binary) << bytes;
        }
    }
    EXPECT_THAT(type(commandFor("", 1)).output, HasSubstr("next: " + commandFor("inspect", 1)));
    EXPECT_THAT(type(commandFor("recover", 1)).output, HasSubstr(commandFor("snapshot", 1)));
    const auto text = succeed(commandFor("snapshot -o part", 1));
    EXPECT_THAT(text, HasSubstr("follows the damage"));
    EXPECT_THAT(text, HasSubstr("saved 1 key "));
    EXPECT_THAT(text, Not(HasSubstr("existing file")));
    EXPECT_THAT(type(commandFor("snapshot -o part", 1), "no").output,
                HasSubstr("existing file part"));
}

TEST_F(BadDay, ARaftMemberGoesOnAloneAndGrowsAgain)
{
    beginWithData("");
    killAll();
    follow("Go on alone");
    ask("put y 2");
    replace(2);
    nodes->start(2);
    untilStatus("n2: it was replaced");
    succeed(fmt::format("lightcone-cli member add {} n2 --timeout 30s", operatorFile));
    untilHealthy();
    EXPECT_THAT(ask("get x"), HasSubstr("value 1"));
}

TEST_F(BadDay, ANewMemberJoinsAClusterThatWasRecovered)
{
    beginWithData("");
    killAll();
    follow("Go on alone");
    const auto add = fmt::format("lightcone-cli member add {} 127.0.0.1:{} --timeout 30s --wait ",
                                 operatorFile, nodes->addresses.back().port + 1);
    EXPECT_THAT(type(add + "1ms").output, HasSubstr("Waiting for n4"));
    const auto startNewMember = [&](const char* log) {
        return std::make_unique<test::Process>(
            std::vector<std::string>{LIGHTCONE_NODE_PATH, "--config", at("demo/n4/node.toml")},
            at(log));
    };

    // The new member's first boot ends before it has met a peer.
    nodes->kill(1);
    auto member = startNewMember("first.log");
    ASSERT_TRUE(real::cluster::testing::eventually(
        [&] { return member->output().find("cannot reach a peer") != std::string::npos; }));
    member.reset();

    nodes->start(1);
    member = startNewMember("second.log");
    untilHealthy();
    succeed(add + "30s");
    ask("put y 2");
    untilStatus("n1 and n4 had the same data");
}

TEST_F(BadDay, AMemberAheadOfItsLeaderKeepsItsDataAndIsAnAlarm)
{
    beginWithData("");
    for (int i = 0; i < 8; ++i) {
        ask("put x 1");
    }
    untilLevel();
    // Two members lose their data unnoticed, as after `replace` of release 0.2.
    nodes->node(1).send(SIGSTOP);
    for (const auto node : {2U, 3U}) {
        nodes->kill(node);
        replace(node);
    }
    for (const auto node : {2U, 3U}) {
        ASSERT_TRUE(real::cluster::saveFooting(real::cluster::posixFilesystem(), dataOf(node), {}));
        nodes->start(node);
    }
    for (const auto* next : {"n2", "n3", "n2", "n3", "n2", "n3"}) {
        ask(std::string("transferLeadership ") + next); // so that n1's term is the older one
    }
    nodes->node(1).send(SIGCONT);
    untilStatus("alarm: n1.* is ahead of its leader.*lightcone-node inspect");
    nodes->kill(1);
    EXPECT_THAT(follow("A member has another history"), HasSubstr("saved "));
    const auto saved =
        real::cluster::decodeSnapshot(testing::contentsOf(at("n1.snapshot"))).value().entries;
    EXPECT_THAT(saved, ::testing::Contains(::testing::Pair("x", "1")));
}

TEST_F(BadDay, ATrialOfACopyOnOtherPortsLeavesTheRealNodeAlone)
{
    beginWithData("");
    nodes->kill(3);
    std::filesystem::copy(dataOf(3), at("copy"));
    const auto port = nodes->addresses.back().port;
    test::Process trial({LIGHTCONE_NODE_PATH, "--config", at("demo/n3/node.toml"), "--data",
                         at("copy"), "--peer", fmt::format("127.0.0.1:{}", port + 1), "--control",
                         fmt::format("127.0.0.1:{}", port + 2)},
                        at("trial"));
    EXPECT_TRUE(eventually([&] {
        return trial.output().find("read a copy with 'lightcone-node inspect'")
            != std::string::npos;
    })) << trial.output();
    nodes->start(3);
    untilHealthy();
    EXPECT_EQ(trial.wait().value_or(0), 2 << 8) << trial.output();
    ask("put x 2");
    untilLevel();
}

/// No file of n3 can grow, so it cannot prepare another segment of its log.
TEST_F(BadDay, AFullFollowerDoesNotBlockItsRemoval)
{
    begin("");
    nodes->start(1);
    nodes->start(2);
    ask("put x 1");
    test::Process full({"/bin/sh", "-c",
                        fmt::format("trap '' XFSZ; ulimit -f 4096; exec {} --config {}",
                                    LIGHTCONE_NODE_PATH, at("demo/n3/node.toml"))},
                       at("full"));
    const auto write =
        fmt::format("lightcone-cli request {} 'put x {}'", operatorFile, std::string(20'000, 'v'));
    ASSERT_TRUE(eventually([&] {
        return type(write).output.find("until n3 has room") != std::string::npos;
    })) << full.output();
    follow("Remove a full member");
    EXPECT_EQ(full.wait().value_or(0), 2 << 8) << full.output();
    ask("put x 2");
}

TEST_F(BadDay, AReplacedReplicaOfAQuorumStoreLosesNoWrite)
{
    begin("--protocol replication --set strategy=quorum");
    nodes->startAll();
    untilHealthy();
    for (const auto* value : {"1", "2", "3"}) {
        ask(std::string("put x ") + value, "--node n1");
    }
    for (const auto node : {1U, 2U, 3U}) {
        nodes->kill(node);
        replace(node);
        nodes->start(node);
        untilHealthy();
    }
    EXPECT_THAT(ask("get x"), HasSubstr("value 3"));
    // The numbers of n1's earlier writes are in the context of x.
    ask("put x 4", "--node n1");
    EXPECT_THAT(ask("get x"), HasSubstr("value 4"));
}

TEST_F(BadDay, ASingleDecreeOutlivesAllItsAcceptors)
{
    begin("--protocol paxos --set mode=single");
    nodes->startAll();
    ask("propose first");
    for (const auto node : {1U, 2U, 3U}) {
        nodes->kill(node);
        replace(node);
        nodes->start(node);
        untilHealthy();
    }
    EXPECT_THAT(ask("propose second"), HasSubstr("first"));
}

TEST_F(BadDay, OneOfTwoMembersCanBeReplaced)
{
    for (const std::string protocol : {"raft", "paxos"}) {
        begin("--protocol " + protocol, 2);
        nodes->startAll();
        ask("put x 1");
        killAll();
        replace(2);
        nodes->startAll();
        untilHealthy();
        EXPECT_THAT(ask("get x"), HasSubstr("value 1"));
    }
}

TEST_F(BadDay, AReplacedBalancerKeepsBackendsDrained)
{
    begin("--protocol load_balancer --set agents=1 --set balancers=2 --set backends=2", 0);
    nodes->startAll();
    untilHealthy();
    ask("drain b2", "--node lb1");
    for (const auto node : {3U, 2U, 1U, 4U}) {
        nodes->kill(node);
        replace(node);
        nodes->start(node);
        untilHealthy();
    }
    // A balancer uses a backend that it has marked as down only after `healthyAfter` health checks.
    Outcome fetched;
    EXPECT_TRUE(real::cluster::testing::eventually([&] {
        fetched = type(fmt::format("lightcone-cli request {} 'fetch page'", operatorFile));
        return fetched.status == 0;
    })) << fetched.output;
    killAll();
    EXPECT_THAT(succeed(commandFor("inspect --dump", 2)),
                ::testing::ContainsRegex(R"("drained":\[[^]])"));
    // Balancers ignore a backend whose number of boots has fallen.
    EXPECT_THAT(succeed(commandFor("inspect --dump", 4)),
                ::testing::ContainsRegex(R"("boot":[0-9]{9})"));
}

TEST_F(BadDay, ReplaceRefusesWhereNoCopyExists)
{
    const auto refusal = [&](const std::string& name) {
        const auto outcome =
            type("lightcone-node replace --config demo/" + name + "/node.toml", "");
        EXPECT_EQ(outcome.status, 2) << name;
        EXPECT_FALSE(std::filesystem::exists(at("demo/" + name + "/data/identity")));
        return outcome.output;
    };
    begin("--protocol partitioning", 0);
    EXPECT_THAT(refusal("s1"), HasSubstr("would answer notFound"));
    EXPECT_THAT(refusal("map"), HasSubstr("lightcone-node inspect --config demo/map/node.toml"));
    EXPECT_THAT(succeed(commandFor("replace", 1)), HasSubstr("stores no data"));
    begin("--protocol two_phase_commit", 0);
    EXPECT_THAT(refusal(nodes->nameOf(1)), HasSubstr("only record of its decisions"));
    EXPECT_THAT(refusal(nodes->nameOf(3)), HasSubstr("only copy of its keys"));
    begin("--protocol saga", 0);
    EXPECT_THAT(refusal("orchestrator"), HasSubstr("only log of the sagas"));
    EXPECT_THAT(refusal(nodes->nameOf(2)), HasSubstr("only copy of its numbers"));
    begin("--protocol load_balancer --set balancers=1", 0);
    EXPECT_THAT(refusal("lb1"), HasSubstr("Continue?"));
    for (const auto* options : {"--nodes 1", "--protocol paxos --nodes 3 --set q1=3 --set q2=1",
                                "--protocol replication --nodes 1"}) {
        begin(options, 0);
        EXPECT_THAT(refusal("n1"), HasSubstr("only copy")) << options;
    }
    begin("--protocol replication --set acknowledge=async");
    EXPECT_THAT(succeed(commandFor("replace", 1)), HasSubstr("may be lost"));
}

TEST_F(BadDay, AnOlderCopyOfAShardServesAfterItsMarkIsLifted)
{
    begin("--protocol partitioning --set routers=1", 1);
    nodes->startAll();
    ask("put x 1");
    backUp(3);
    ask("put x 2");
    nodes->kill(3);
    putBack(3);
    nodes->start(3);
    EXPECT_EQ(exitStatusOf(3), 2);
    EXPECT_THAT(succeed(commandFor("inspect", 3)), Not(HasSubstr("lightcone-node replace")));
    EXPECT_THAT(succeed(commandFor("snapshot -o shard", 3)), HasSubstr("saved 1 key "));
    EXPECT_THAT(succeed(commandFor("unmark", 3)), HasSubstr("only copy of its shards"));
    nodes->start(3);
    untilHealthy();
    EXPECT_THAT(ask("get x"), HasSubstr("value 1"));
}

TEST_F(BadDay, ANodeWithoutMemoryEndsWith1)
{
#if defined(__SANITIZE_ADDRESS__) || defined(__SANITIZE_THREAD__)
    GTEST_SKIP() << "a sanitizer ends the process itself";
#elif defined(__has_feature)
#if __has_feature(address_sanitizer) || __has_feature(thread_sanitizer)
    GTEST_SKIP() << "a sanitizer ends the process itself";
#endif
#endif
    begin("", 1);
    nodes->start(1);
    ask("put x 1");
    const rlimit none{0, 0};
    ASSERT_EQ(::prlimit(nodes->node(1).id(), RLIMIT_AS, &none, nullptr), 0);
    EXPECT_TRUE(eventually([&] {
        type(fmt::format("lightcone-cli load {} --operations 200 --mix put --keys 100000 "
                         "--length 1000000 --timeout 1s",
                         operatorFile));
        return nodes->node(1).poll().has_value();
    }));
    EXPECT_EQ(exitStatusOf(1), 1);
    EXPECT_THAT(nodes->shownText(), HasSubstr("out of memory"));
    nodes->start(1);
    EXPECT_THAT(ask("get x"), HasSubstr("value 1"));
}

TEST_F(BadDay, AClosedLogPipeDoesNotEndANode)
{
    begin("", 1);
    ASSERT_EQ(::mkfifo(at("log").c_str(), 0600), 0);
    const test::Process reader({"/bin/sh", "-c", "exec head -n 1 " + at("log")}, at("first line"));
    test::Process node({"/bin/sh", "-c",
                        fmt::format("exec {} --config {} 2> {}", LIGHTCONE_NODE_PATH,
                                    at("demo/n1/node.toml"), at("log"))},
                       at("output"));
    ASSERT_TRUE(eventually([&] { return !reader.output().empty(); }));
    ask("put x 1");
    untilHealthy();
    node.send(SIGTERM);
    EXPECT_EQ(node.wait().value_or(-1), 0);
}

} // namespace

} // namespace lightcone::node_program
