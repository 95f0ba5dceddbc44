#include "engine/real/cluster/host/restore/restore_fence.h"
#include "engine/real/cluster/storage/log_format.h"
#include "engine/real/cluster/wire/link.h"
#include "tests/app/node/bad_day.h"
#include "tests/support/sample.h"

#include <boost/json.hpp>
#include <gmock/gmock.h>
#include <gtest/gtest.h>

// Mistakes of operators that could lose acknowledged writes behind the word "healthy".
namespace lightcone::node_program {

namespace {

using ::testing::ContainsRegex;
using ::testing::HasSubstr;
using ::testing::Not;
using ::testing::StartsWith;

class OperatorError : public BadDay
{
protected:
    [[nodiscard]] std::string configOf(std::uint32_t node) const
    {
        return "demo/" + nodes->nameOf(node) + "/node.toml";
    }

    /// Returns the file as it was.
    std::string edit(std::uint32_t node, const std::string& pattern, const std::string& text)
    {
        auto before = testing::contentsOf(at(configOf(node)));
        const auto after = std::regex_replace(before, std::regex(pattern), text);
        EXPECT_NE(after, before) << pattern;
        put(configOf(node), after);
        return before;
    }

    /// The configuration of n1 without n2 and n3.
    std::string cutDown()
    {
        auto before = edit(1, R"(\[\[member\]\]\nname = "n[23]"\n.*\n.*\n)", "");
        edit(1, R"(nodes = "3")", R"(nodes = "1")");
        return before;
    }

    std::string refusalOf(std::uint32_t node)
    {
        const auto outcome = run({"--config", at(configOf(node))});
        EXPECT_EQ(outcome.status, 2) << outcome.output;
        return outcome.output;
    }

    [[nodiscard]] std::filesystem::path newestFile(std::uint32_t node, std::string_view kind) const
    {
        std::filesystem::path newest;
        for (const auto& file : std::filesystem::directory_iterator(dataOf(node))) {
            if (real::cluster::numberInName(file.path().filename().string(), kind)) {
                newest = std::max(newest, file.path());
            }
        }
        return newest;
    }

    void untilCompared() { untilStatus(R"(is healthy;[^]*\nchecked: n1, n2 and n3 had the same)"); }

    std::int64_t numberOf(std::uint32_t node, const std::string& key)
    {
        const auto json = boost::json::parse(
            type(fmt::format("lightcone-cli status {} --json", operatorFile)).output);
        const auto& number = json.at("members").at(node - 1).at("status").at(key);
        return number.is_int64() ? number.get_int64() : -1;
    }

    std::unique_ptr<test::Process> beginLoad()
    {
        const auto cli =
            std::filesystem::path(LIGHTCONE_NODE_PATH).replace_filename("lightcone-cli");
        return std::make_unique<test::Process>(
            std::vector<std::string>{cli, "load", at(operatorFile), "--duration", "10m", "--loop",
                                     "open", "--rate", "500/s", "--keys", "500", "--mix",
                                     "put:4 delete:1"},
            at("load"));
    }

    void expectNoWrite()
    {
        const auto put =
            type(fmt::format("lightcone-cli request {} 'put z 1' --timeout 1s", operatorFile));
        EXPECT_TRUE(put.status == 1 || put.status == 3) << "refused or unknown: " << put.output;
    }
};

/// The protocols that apply a log to the stores of three members.
class OperatorErrorWithALog : public OperatorError,
                              public ::testing::WithParamInterface<std::string>
{
protected:
    void SetUp() override
    {
        const auto& name = GetParam();
        beginWithData("--set snapshotThreshold=600 --protocol "
                      + (name == "chain"       ? "replication --set strategy=chain"
                             : name == "async" ? "replication --set acknowledge=async"
                                               : name));
    }

    [[nodiscard]] std::uint32_t count() const
    {
        return static_cast<std::uint32_t>(nodes->addresses.size());
    }
};

INSTANTIATE_TEST_SUITE_P(All, OperatorErrorWithALog,
                         ::testing::ValuesIn(test::sampleOf({"raft", "paxos", "replication",
                                                             "chain", "async"})),
                         [](const auto& each) { return each.param; });

TEST_P(OperatorErrorWithALog, ADirectoryRefusesFewerMembers)
{
    nodes->kill(1);
    ask("put y 2");
    untilStatus("n1 is not reached");
    for (std::uint32_t node = 2; node <= count(); ++node) {
        nodes->kill(node);
    }
    const auto whole = cutDown();
    const auto refusal = refusalOf(1);
    EXPECT_THAT(refusal, ContainsRegex("a cluster of n1, n2.* n3.*, but the configuration has n1"));
    EXPECT_THAT(refusal, HasSubstr(GetParam() == "raft" ? "recover --alone'" : "node recover'"));
    EXPECT_THAT(type(commandFor("reconfigure", 1)).output, HasSubstr("might not overlap"));
    // A directory of release 0.2 or 0.3 knows only whom it has met.
    std::filesystem::remove(dataOf(1) + "/fixed-members");
    EXPECT_THAT(refusalOf(1), HasSubstr("a cluster of more members"));
    put(configOf(1), whole);
    nodes->startAll();
    untilCompared();
    EXPECT_THAT(ask("get y"), HasSubstr("value 2"));
    nodes->kill(1);
    cutDown();
    EXPECT_THAT(refusalOf(1), HasSubstr("a cluster of n1, n2")) << "it has learned them";
}

/// No check of terms or indexes can see this.
TEST_P(OperatorErrorWithALog, AReplicaWithAnotherValueStepsAside)
{
    ask("put y right");
    succeed(fmt::format("lightcone-cli load {} --operations 1000 --mix put", operatorFile));
    untilLevel();
    nodes->kill(3);
    nodes->start(3); // so that its checkpoint has the value
    untilCompared();
    nodes->kill(3);
    const auto file = newestFile(3, "checkpoint");
    auto image = real::cluster::decodeCheckpoint(testing::contentsOf(file)).value();
    const auto place = image.disk.find("right");
    ASSERT_NE(place, std::string::npos);
    image.disk.replace(place, 5, "wrong");
    std::ofstream(file, std::ios::binary) << real::cluster::encodeCheckpoint(image);
    nodes->start(3);
    untilStatus("alarm: n3: its data differs from that of n1 and n2 at entry .*no more part");
    EXPECT_EQ(status().status, 1);
    EXPECT_THAT(ask("get y"), HasSubstr("value right"));
    nodes->kill(3);
    EXPECT_THAT(refusalOf(3), HasSubstr("two histories"));
    replace(3);
    nodes->start(3);
    untilCompared();
}

TEST_P(OperatorErrorWithALog, LagSnapshotsAndFailoversRaiseNoAlarm)
{
    auto load = beginLoad();
    const auto untilComparedAgain = [&](std::uint32_t node) {
        untilCompared();
        const auto from = numberOf(node, "applied");
        EXPECT_TRUE(real::cluster::testing::eventually([&] {
            return numberOf(node, "equalAt") > from;
        })) << load->output();
    };
    untilComparedAgain(1);
    for (const auto node : {1U, 2U, 3U}) {
        // The others go on for more than a snapshot.
        const auto other = node % 3 + 1;
        const auto from = numberOf(other, "applied");
        if (node == 2) {
            nodes->kill(node);
        } else {
            nodes->node(node).send(SIGSTOP);
        }
        EXPECT_TRUE(real::cluster::testing::eventually(
            [&] { return numberOf(other, "applied") > from + 800; }));
        if (node == 2) {
            nodes->start(node);
        } else {
            nodes->node(node).send(SIGCONT);
        }
    }
    untilComparedAgain(3);
    load.reset();
    untilCompared();
    for (const auto node : {1U, 2U, 3U}) {
        EXPECT_THAT(nodes->node(node).output(), Not(HasSubstr("differ")));
    }
}

TEST_P(OperatorErrorWithALog, NodesWithoutTheirDirectoriesStopAcknowledging)
{
    for (std::uint32_t node = 1; node <= count(); ++node) {
        const auto away = dataOf(node) + ".gone"; // at once, because the node creates files
        std::filesystem::rename(dataOf(node), away);
        std::filesystem::remove_all(away);
    }
    untilStatus(R"((alarm: n\d: the data directory \S+ was deleted or moved[^]*){3})");
    EXPECT_EQ(status().status, 1);
    expectNoWrite();
    EXPECT_THAT(nodes->shownText() + status().output, Not(ContainsRegex("space|disk is full")));
    test::RealCluster fresh(1);
    fresh.startAll();
    std::filesystem::create_directory_symlink(fresh.path("cluster"), at("new"));
    EXPECT_THAT(follow("A data directory is gone"), HasSubstr("restored 1 key "));
    EXPECT_FALSE(std::filesystem::exists(dataOf(1)));
}

TEST_P(OperatorErrorWithALog, RecoverRefusesWhileTheOthersServe)
{
    nodes->kill(1);
    ask("put y 2");
    const auto identity = testing::contentsOf(dataOf(1) + "/identity");
    const auto refusal = type(commandFor("recover --yes", 1));
    EXPECT_EQ(refusal.status, 2);
    EXPECT_THAT(refusal.output, ContainsRegex("n2.* n3.* are still running, and a majority is up"));
    // The directory has the addresses that the configuration has lost.
    const auto whole = cutDown();
    EXPECT_THAT(type(commandFor(GetParam() == "raft" ? "recover --alone" : "recover", 1)).output,
                HasSubstr("a majority is up"));
    EXPECT_EQ(testing::contentsOf(dataOf(1) + "/identity"), identity);
    put(configOf(1), whole);
    nodes->start(1);
    untilCompared();
    EXPECT_THAT(ask("get y"), HasSubstr("value 2"));
}

TEST_F(OperatorError, OlderCopiesThatOvertakeAFrozenMemberAreNoticed)
{
    for (const std::string protocol : {"raft", "paxos"}) {
        beginWithData("--protocol " + protocol);
        nodes->kill(2);
        nodes->kill(3);
        for (const auto node : {2U, 3U}) {
            std::filesystem::copy(dataOf(node), dataOf(node) + ".copy");
            nodes->start(node);
        }
        untilHealthy();
        ask("put y 2");
        untilLevel();
        nodes->node(1).send(SIGSTOP);
        // Until they have more boots, more records and a later term than n1 knows.
        for (int boot = 0; boot < 4; ++boot) {
            nodes->kill(2);
            nodes->kill(3);
            if (boot == 0) {
                putBack(2);
                putBack(3);
            }
            nodes->start(2);
            nodes->start(3);
            succeed(fmt::format("lightcone-cli load {} --operations 20 --clients 1 --mix put "
                                "--timeout 30s",
                                nodes->addresses[1].text()));
        }
        nodes->node(1).send(SIGCONT);
        EXPECT_EQ(exitStatusOf(2), 2);
        EXPECT_EQ(exitStatusOf(3), 2);
        untilStatus("alarm: n1: it refuses n2: n2 has started on an older copy");
        EXPECT_EQ(status().status, 1);
        nodes->kill(1);
        follow("Choose one of two histories");
        EXPECT_THAT(ask("get y"), HasSubstr("value 2"));
        EXPECT_THAT(
            real::cluster::decodeSnapshot(testing::contentsOf(at("n1.snapshot"))).value().entries,
            ::testing::Contains(::testing::Pair("y", "2")));
    }
}

TEST_F(OperatorError, EachLossOfAFileIsNoticedAndTheOthersGoOn)
{
    namespace fs = std::filesystem;
    beginWithData("");
    const auto data = dataOf(2);
    const std::vector<std::pair<std::string, std::function<void()>>> losses{
        {R"(log-\d+ was deleted)", [&] { fs::remove(newestFile(2, "log")); }},
        {R"(checkpoint-\d+ was deleted)", [&] { fs::remove(newestFile(2, "checkpoint")); }},
        {R"(log-\d+ was truncated)", [&] { fs::resize_file(newestFile(2, "log"), 0); }},
        {R"(log-\d+ was replaced)",
         [&] {
             fs::copy(newestFile(2, "log"), at("copy"));
             fs::rename(at("copy"), newestFile(2, "log"));
         }},
        {"data was deleted or moved", [&] { fs::rename(data, data + ".old"); }}};
    for (const auto& [alarm, lose] : losses) {
        lose();
        untilStatus("alarm: n2: .*" + alarm);
        ask("put y 2");
        nodes->kill(2);
        replace(2);
        nodes->start(2);
        untilHealthy();
    }
}

TEST_F(OperatorError, EachProtocolWatchesItsDirectoryAndSaysWhatItCompares)
{
    for (const std::string protocol :
         {"two_phase_commit", "partitioning", "saga", "load_balancer",
          "replication --set strategy=quorum", "paxos --set mode=single"}) {
        begin("--protocol " + protocol, 0);
        nodes->startAll();
        untilHealthy();
        const auto [exitStatus, text] = status();
        EXPECT_EQ(exitStatus, 0);
        const bool hasReplicas = protocol.find("--set") != std::string::npos;
        EXPECT_EQ(text.find("some checks were skipped") != std::string::npos, hasReplicas) << text;
        EXPECT_EQ(text.find("\nnot checked: ") != std::string::npos, hasReplicas) << text;
        std::filesystem::rename(dataOf(1), dataOf(1) + ".old");
        untilStatus("alarm: " + nodes->nameOf(1) + ": the data directory");
    }
}

TEST_F(OperatorError, DifferentVotersCountAsDifferentMembers)
{
    beginWithData("");
    killAll();
    edit(1, R"(nodes = "3")", "nodes = \"1\"\nspares = \"2\"");
    EXPECT_THAT(refusalOf(1), HasSubstr("but the configuration has n1,"));
    const std::string fourth = "$&\n[[member]]\nname = \"n4\"\npeer = \"127.0.0.1:"
        + std::to_string(nodes->addresses.back().port + 1) + "\"\n";
    edit(2, R"(name = "n3"\n.*\n.*\n)", fourth);
    edit(2, R"(nodes = "3")", R"(nodes = "4")");
    EXPECT_THAT(refusalOf(2), HasSubstr("but the configuration has n1, n2, n3 and n4"));
    // A spare is no change.
    edit(2, R"(nodes = "4")", "nodes = \"3\"\nspares = \"1\"");
    nodes->start(2);
    nodes->start(3);
    ask("put y 2");

    beginWithData("--protocol paxos");
    killAll();
    edit(1, R"(nodes = "3")", "$&\nacceptors = \"n1\"");
    EXPECT_THAT(refusalOf(1), HasSubstr("has n1, n2 and n3 (quorums of n1)"));
}

TEST_F(OperatorError, AMemberGoesOnAloneWithItsShorterConfiguration)
{
    beginWithData("");
    killAll();
    cutDown();
    EXPECT_THAT(succeed(commandFor("inspect", 1)), HasSubstr(commandFor("recover --alone", 1)));
    EXPECT_THAT(type(commandFor("recover", 1)).output, HasSubstr("recover --alone"));
    succeed(commandFor("recover --alone", 1));
    nodes->start(1);
    ask("put y 2");
    EXPECT_THAT(ask("get x"), HasSubstr("value 1"));
}

TEST_F(OperatorError, WithoutQuorumsAnOperatorCanAcceptOtherMembers)
{
    begin("--protocol replication --set strategy=quorum --set n=1 --set r=1 --set w=1");
    nodes->startAll();
    untilHealthy();
    for (int key = 0; key < 12; ++key) {
        ask(fmt::format("put k{} old", key));
    }
    killAll();
    cutDown();
    EXPECT_THAT(refusalOf(1), HasSubstr("'lightcone-node reconfigure'"));
    const auto asked = type(commandFor("reconfigure", 1), "no").output;
    EXPECT_THAT(asked, HasSubstr("No data moves"));
    EXPECT_THAT(asked, HasSubstr("all keys that are stored only on n2 and n3"));
    refusalOf(1);
    const auto text = follow("The members have changed");
    ask("put x 1");
    std::smatch name;
    ASSERT_TRUE(std::regex_search(text, name, std::regex(R"(/before-\S+snapshot)"))) << text;
    const auto copy = real::cluster::decodeSnapshot(testing::contentsOf(dataOf(1) + name.str()));
    ASSERT_TRUE(copy && !copy->entries.empty());
    EXPECT_THAT(asked,
                ContainsRegex(fmt::format(R"(puts {} keys? \("{}")", copy->entries.size(),
                                          copy->entries.begin()->first)));
    EXPECT_EQ(copy->entries.begin()->second, "old");
}

TEST_F(OperatorError, RecoverNamesTheParametersThatItAccepts)
{
    beginWithData("--protocol paxos");
    killAll();
    edit(1, R"(nodes = "3")", "$&\nq1 = \"3\"");
    EXPECT_THAT(type(commandFor("recover", 1), "no").output, HasSubstr(R"('q1' from "2" to "3")"));
}

TEST_F(OperatorError, ADamagedLogWithADamagedWitnessNeedsConfirmation)
{
    beginWithData("");
    nodes->kill(2);
    const auto segment = newestFile(2, "log");
    auto log = testing::contentsOf(segment);
    std::fill(log.begin() + real::cluster::segmentHeadBytes, log.end(), '\0');
    std::ofstream(segment, std::ios::binary) << log;
    std::ofstream(dataOf(2) + "/witness") << "damaged";
    EXPECT_THAT(refusalOf(2), HasSubstr("after its record 0 may be lost"));
    EXPECT_THAT(succeed(commandFor("inspect", 2)), HasSubstr(commandFor("unmark", 2)));
    EXPECT_THAT(type(commandFor("unmark", 2), "no").output, HasSubstr("record 0 may be lost"));
    refusalOf(2);
    follow("A witness is damaged");
    untilCompared();
}

/// The protocols that a snapshot can be restored into.
class UnfinishedRestore : public OperatorErrorWithALog
{
};

INSTANTIATE_TEST_SUITE_P(All, UnfinishedRestore,
                         ::testing::ValuesIn(test::sampleOf({"raft", "paxos"})),
                         [](const auto& each) { return each.param; });

TEST_P(UnfinishedRestore, ServesNobodyUntilItEndsOrIsAbandoned)
{
    ask("delete x");
    const auto restore = [&](std::map<std::string, std::string> entries) {
        put("backup", real::cluster::encodeSnapshot({"old", "raft", 0, std::move(entries)}));
        return type(fmt::format("lightcone-cli restore {} backup --timeout 30s", operatorFile));
    };
    const auto expectClosed = [&] {
        for (const auto* words : {"get z", "put a 2"}) {
            const auto asked = type(
                fmt::format("lightcone-cli request {} '{}' --timeout 30s", operatorFile, words));
            EXPECT_EQ(asked.status, 1) << words;
            EXPECT_THAT(asked.output, HasSubstr("a restore has not finished")) << words;
        }
        untilStatus("a restore has not finished");
    };
    const std::string tooLarge(real::cluster::LinkSettings{}.maxFrameBytes - 2048, 'v');
    EXPECT_THAT(restore({{"a", "1"}, {"z", tooLarge}}).output, HasSubstr("some keys are missing"));
    expectClosed();
    killAll();
    nodes->startAll();
    expectClosed();
    const auto whole = restore({{"a", "1"}, {"z", "2"}});
    EXPECT_EQ(whole.status, 0) << whole.output;
    EXPECT_THAT(ask("get z"), HasSubstr("value 2"));
    untilHealthy();

    const std::string key(real::cluster::restoreKey);
    EXPECT_THAT(restore({{"a", "1"}, {"z", "2"}, {key, ""}}).output, HasSubstr("another restore"));
    expectClosed();
    ask("delete " + key);
    EXPECT_THAT(ask("get a"), HasSubstr("value 1"));
}

TEST_F(OperatorError, RecoverAsksWithTheNodesCertificateAndGoesOnBesideAMinority)
{
    nodes = std::make_unique<test::RealCluster>(3, "");
    std::filesystem::create_directory_symlink(nodes->path("cluster"), at("demo"));
    nodes->startAll();
    ask("put x 1");
    untilLevel();
    nodes->kill(1);
    EXPECT_THAT(type(commandFor("recover --alone", 1)).output, HasSubstr("a majority is up"));
    nodes->kill(2);
    untilStatus("no member leads");
    EXPECT_THAT(succeed(commandFor("recover --alone", 1)), StartsWith("Still running, possibly"));
}

TEST_F(OperatorError, MembersWithoutTheirVolumesDoNotStartASecondCluster)
{
    beginWithData("");
    killAll();
    for (const auto node : {1U, 2U, 3U}) {
        std::filesystem::rename(dataOf(node), dataOf(node) + ".volume");
    }
    EXPECT_THAT(refusalOf(2),
                ContainsRegex("n2 has run before.*node replace.*node reset --config"));
    EXPECT_FALSE(std::filesystem::exists(dataOf(2)));
    std::filesystem::create_directories(dataOf(3) + "/lost+found");
    EXPECT_THAT(refusalOf(3), HasSubstr("has run before"));
    EXPECT_EQ(type(commandFor("reset", 2), "no").status, 2);
    refusalOf(2);
    follow("Begin anew");
    EXPECT_THAT(ask("get x"), Not(HasSubstr("value 1")));
    killAll();
    EXPECT_THAT(type(commandFor("reset", 2)).output, HasSubstr("expected an empty data directory"));
}

TEST_F(OperatorError, AMemberWithDataThatCannotRecordItsStartWarnsAndServes)
{
    beginWithData("");
    nodes->kill(1);
    test::Process node({LIGHTCONE_NODE_PATH, "--config", at(configOf(1)), "--state-dir",
                        at(configOf(1)) + "/state"},
                       at("alone"));
    untilLevel();
    EXPECT_THAT(node.output(), HasSubstr("--state-dir"));
}

TEST_F(OperatorError, ChangedQuorumsNeedConfirmationOnEachMember)
{
    beginWithData("--protocol paxos");
    nodes->kill(1);
    // A directory of an earlier release learns them.
    ASSERT_TRUE(std::filesystem::remove(dataOf(1) + "/fixed-parameters"));
    nodes->start(1);
    untilHealthy();
    for (const auto node : {1U, 2U, 3U}) {
        nodes->kill(node);
        edit(node, R"(nodes = "3")", "$&\nq1 = \"3\"");
        EXPECT_THAT(refusalOf(node), ContainsRegex(R"('q1' from "2" to "3".*node reconfigure')"));
        EXPECT_THAT(succeed(commandFor("inspect", node)),
                    HasSubstr(commandFor("reconfigure", node)));
        succeed(commandFor("reconfigure", node));
        nodes->start(node);
        untilStatus(node == 3 ? "is healthy" : "n3: it ignores n1, which differs in 'q");
    }
    EXPECT_THAT(ask("get x"), HasSubstr("value 1"));
}

TEST_F(OperatorError, AScriptDoesNotChangeUnderAnOpenSaga)
{
    begin("--protocol saga", 0);
    const auto count = static_cast<std::uint32_t>(nodes->addresses.size());
    for (std::uint32_t node = 1; node <= count; ++node) {
        edit(
            node, R"(\[parameters\])",
            "[parameters]\nscript = \"service flights seats=5 service hotels rooms=5 service cards "
            "service mail saga trip step seat on flights: take seats 1 undo add seats 1 step room "
            "on hotels: take rooms 1 pivot\"");
    }
    nodes->start(1);
    nodes->start(2);
    ASSERT_TRUE(real::cluster::testing::eventually([&] {
        type(fmt::format("lightcone-cli request {} 'start trip' --timeout 200ms", operatorFile));
        return ask("status 1").find("seat") != std::string::npos;
    }));
    nodes->kill(1);
    const auto before = edit(1, "step seat", "step look on mail: nothing $&");
    EXPECT_THAT(refusalOf(1), ContainsRegex("the steps of trip in 'script'.*saga . is still open"));
    EXPECT_THAT(type(commandFor("reconfigure", 1)).output, HasSubstr("restore the previous value"));
    EXPECT_THAT(succeed(commandFor("inspect", 1)), HasSubstr("is still open"));
    put(configOf(1), before);
    nodes->start(1);
    edit(4, "step seat", "step look on mail: nothing $&");
    nodes->start(4);
    untilStatus("orchestrator: it ignores cards, which differs in the .* of trip");
    int next = 1;
    while (ask(fmt::format("status {}", next)).find("seat") != std::string::npos) {
        ++next;
    }
    type(fmt::format("lightcone-cli request {} 'start trip' --timeout 1s", operatorFile));
    EXPECT_THAT(ask(fmt::format("status {}", next)), Not(HasSubstr("seat"))) << "it could not end";
}

} // namespace

} // namespace lightcone::node_program
