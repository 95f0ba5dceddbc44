#include "engine/real/cluster/storage/discarded_writes.h"
#include "engine/real/cluster/storage/log_format.h"
#include "engine/real/cluster/storage/peer_records.h"
#include "tests/app/node/bad_day.h"
#include "tests/support/sample.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <regex>
#include <sys/wait.h>

/// Older copies that have caught up with the boots and records that their peers have counted.
namespace lightcone::node_program {

namespace {

using ::testing::HasSubstr;

class OlderCopies : public BadDay
{
protected:
    /// As a snapshot of the machine's disk: the node goes on in the same boot.
    void copyWhileItRuns(std::uint32_t node)
    {
        nodes->node(node).send(SIGSTOP);
        siginfo_t stopped{};
        ::waitid(P_PID, static_cast<id_t>(nodes->node(node).id()), &stopped, WSTOPPED | WNOWAIT);
        std::filesystem::copy(dataOf(node), dataOf(node) + ".copy");
        nodes->node(node).send(SIGCONT);
    }

    /// How many records of that node n1 has stored. A follower's come with its regular reports.
    std::uint64_t recordsKnownOf(std::uint32_t node)
    {
        constexpr std::size_t sector = 512;
        const auto file = testing::contentsOf(dataOf(1) + "/peers");
        const auto record = real::cluster::decodePeerRecord(
            file.substr(std::min(node * sector, file.size()), sector));
        return record ? record->data.durable : 0;
    }

    /// Twenty writes, of which n1 knows that n2 and n3 have them.
    void writeOrders()
    {
        const auto ofSecond = recordsKnownOf(2);
        const auto ofThird = recordsKnownOf(3);
        for (int i = 0; i < 20; ++i) {
            ask(fmt::format("put order{0} {0}", i));
        }
        untilLevel();
        ASSERT_TRUE(real::cluster::testing::eventually([&] {
            return recordsKnownOf(2) >= ofSecond + 20 && recordsKnownOf(3) >= ofThird + 20;
        }));
    }

    void startAndStop(std::uint32_t node)
    {
        nodes->start(node);
        ASSERT_TRUE(real::cluster::testing::eventually([&] { return nodes->serves(node); }));
        nodes->node(node).send(SIGTERM);
        ASSERT_EQ(exitStatusOf(node), 0);
    }

    void writeMany()
    {
        succeed(fmt::format("lightcone-cli load {} --clients 1 --operations 100 --mix put "
                            "--timeout 30s",
                            operatorFile));
    }

    std::map<std::string, std::string> keysIn(const std::string& snapshot)
    {
        return real::cluster::decodeSnapshot(testing::contentsOf(at(snapshot))).value().entries;
    }

    std::uint32_t numberOf(const std::string& name)
    {
        std::uint32_t node = 1;
        while (nodes->nameOf(node) != name) {
            ++node;
        }
        return node;
    }

    /// All members restart, so that none remembers more than its disk.
    void putBackAndUnmark(std::uint32_t node)
    {
        killAll();
        putBack(node);
        nodes->startAll();
        ASSERT_EQ(exitStatusOf(node), 2);
        succeed(commandFor("unmark", node));
        nodes->start(node);
        untilHealthy();
    }

    /// Follows the manual, and keeps the side of n1.
    void chooseTheFirst()
    {
        killAll();
        follow("Choose one of two histories");
        if (nodes->addresses.size() == 4) {
            replace(4);
            nodes->start(4);
        }
        untilHealthy();
    }
};

class OlderMajority : public OlderCopies, public ::testing::WithParamInterface<std::string>
{
};

INSTANTIATE_TEST_SUITE_P(All, OlderMajority,
                         ::testing::ValuesIn(test::sampleOf({"raft", "paxos", "replication"})),
                         [](const auto& each) { return each.param; });

TEST_P(OlderMajority, ErasesNothingAfterARestartOfAll)
{
    beginWithData("--protocol " + GetParam());
    const auto count = static_cast<std::uint32_t>(nodes->addresses.size());
    // The copies must be of one moment, or one of them knows that another is too old.
    for (std::uint32_t node = 2; node <= count; ++node) {
        nodes->node(node).send(SIGSTOP);
    }
    for (std::uint32_t node = 2; node <= count; ++node) {
        copyWhileItRuns(node);
    }
    untilHealthy();
    writeOrders();
    killAll();
    for (std::uint32_t node = 2; node <= count; ++node) {
        putBack(node);
        nodes->start(node);
    }
    ask("put y 1");
    writeMany();
    killAll();
    nodes->startAll();
    for (const auto node : {2U, 3U}) {
        EXPECT_EQ(exitStatusOf(node), 2);
        EXPECT_THAT(type(commandFor("unmark", node)).output, HasSubstr("there are two histories"));
    }
    untilStatus("alarm: n1: it refuses n2: n2 has lost writes");
    EXPECT_EQ(status().status, 1);
    chooseTheFirst();
    for (int i = 0; i < 20; ++i) {
        EXPECT_THAT(ask(fmt::format("get order{}", i)), HasSubstr(fmt::format("value {}", i)));
    }
    EXPECT_EQ(keysIn("n2.snapshot")["y"], "1");
}

TEST_F(OlderCopies, OfAQuorumStoreGetOneAdviceThatWorks)
{
    begin("--protocol replication --set strategy=quorum");
    nodes->startAll();
    untilHealthy();
    killAll();
    for (const auto node : {2U, 3U}) {
        std::filesystem::copy(dataOf(node), dataOf(node) + ".copy");
    }
    std::filesystem::copy(dataOf(2), dataOf(2) + ".alone");
    nodes->startAll();
    untilHealthy();
    ask("put x 2", "--node n1");

    // A copy that has worked with no other member is only outdated.
    nodes->kill(2);
    std::filesystem::remove_all(dataOf(2));
    std::filesystem::rename(dataOf(2) + ".alone", dataOf(2));
    nodes->start(2);
    ASSERT_EQ(exitStatusOf(2), 2);
    succeed(commandFor("unmark", 2));
    nodes->start(2);
    untilHealthy();

    killAll();
    for (const auto node : {2U, 3U}) {
        putBack(node);
        nodes->start(node);
    }
    ask("put y 1", "--node n2");
    nodes->start(1);
    const auto advice = ::testing::AllOf(HasSubstr("'lightcone-node recover' on the side that you"),
                                         ::testing::Not(HasSubstr("unmark")));
    for (const auto node : {2U, 3U}) {
        EXPECT_EQ(exitStatusOf(node), 2);
        const auto log = nodes->node(node).output();
        EXPECT_THAT(log.substr(log.rfind("the node cannot take part")), advice);
        EXPECT_THAT(succeed(commandFor("inspect", node)), advice);
        EXPECT_THAT(type(commandFor("unmark", node)).output, HasSubstr("there are two histories"));
    }
    untilStatus("it refuses n2: .*two histories.*'lightcone-node inspect'");
    chooseTheFirst();
    EXPECT_THAT(ask("get x"), HasSubstr("value 2"));
    EXPECT_EQ(keysIn("n2.snapshot")["y"], "1");
}

/// n1 never meets the copy. It only meets n3, whose disk is intact and whose log has a later term.
TEST_F(OlderCopies, AMemberThatOneHasElectedErasesNothing)
{
    for (const std::string protocol : {"raft", "paxos"}) {
        beginWithData("--protocol " + protocol);
        nodes->kill(3);
        ask("put x 1");
        copyWhileItRuns(2);
        ask("put order 1");
        killAll();
        putBack(2);
        nodes->start(2);
        nodes->start(3);
        ask("put y 1");
        killAll();
        const auto expectAlarms = [&] {
            nodes->start(1);
            nodes->start(3);
            untilStatus("alarm: n1: it ignores n3, which has worked with another copy of the data "
                        "of n2[^]*alarm: n3: it ignores n1");
            const auto put =
                fmt::format("lightcone-cli request {} 'put z 1' --timeout 2s", operatorFile);
            EXPECT_NE(type(put).status, 0);
            killAll();
        };
        expectAlarms();
        // The usual cure for an older copy must not make them forget.
        std::filesystem::rename(dataOf(2), dataOf(2) + ".copy");
        replace(2);
        nodes->start(2);
        expectAlarms();
        putBack(2);
        chooseTheFirst();
        EXPECT_THAT(ask("get order"), HasSubstr("value 1"));
    }
}

/// n1 and n3 have each written with another copy of n2. The copy that is unmarked has neither
/// write.
TEST_F(OlderCopies, UnmarkJoinsNoHistoriesOfOtherMembers)
{
    beginWithData("");
    nodes->kill(3);
    copyWhileItRuns(2);
    std::filesystem::copy(dataOf(2) + ".copy", dataOf(2) + ".first");
    ask("put order 1");
    killAll();
    putBack(2);
    nodes->start(2);
    nodes->start(3);
    ask("put y 1");
    killAll();
    std::filesystem::remove_all(dataOf(2));
    std::filesystem::rename(dataOf(2) + ".first", dataOf(2));
    nodes->startAll();
    ASSERT_EQ(exitStatusOf(2), 2);
    succeed(commandFor("unmark", 2));
    nodes->start(2);
    ASSERT_TRUE(real::cluster::testing::eventually([&] { return nodes->serves(2); }));
    for (const auto node : {1U, 3U}) { // each hears of the readmitted disk on a new connection
        nodes->kill(node);
        nodes->start(node);
    }
    untilStatus("alarm: n1: it ignores n3[^]*alarm: n3: it ignores n1");
    chooseTheFirst();
    EXPECT_THAT(ask("get order"), HasSubstr("value 1"));
}

TEST_F(OlderCopies, AreRefusedAfterMoreBootsThanAGreetingHas)
{
    beginWithData("");
    copyWhileItRuns(2);
    copyWhileItRuns(3);
    writeOrders();
    killAll();
    for (const auto node : {2U, 3U}) {
        putBack(node);
        nodes->start(node);
    }
    writeMany();
    killAll();
    for (int boot = 0; boot < 20; ++boot) {
        startAndStop(2);
    }
    nodes->start(1);
    nodes->start(2);
    EXPECT_EQ(exitStatusOf(2), 2);
    EXPECT_THAT(nodes->node(2).output(), HasSubstr("many times since, so there are two histories"));
    chooseTheFirst();
    EXPECT_THAT(ask("get order1"), HasSubstr("value 1"));
}

TEST_F(OlderCopies, AMemberThatWasAwayAcceptsManyBootsOfAnIntactOne)
{
    beginWithData("");
    killAll();
    for (int boot = 0; boot < 20; ++boot) {
        startAndStop(2);
    }
    nodes->startAll();
    untilHealthy();
}

TEST_F(OlderCopies, AParticipantIsRefusedHoweverOftenItStartsAlone)
{
    begin("--protocol two_phase_commit --set participants=2 --set 'data=p1: a=100; p2: b=100'", 0);
    const auto second = static_cast<std::uint32_t>(nodes->addresses.size());
    ASSERT_EQ(nodes->nameOf(second), "p2");
    nodes->startAll();
    untilHealthy();
    backUp(second);
    EXPECT_THAT(ask("transfer a b 3"), HasSubstr("Committed"));
    EXPECT_THAT(ask("transact [read a, read b]"), HasSubstr("b: 103"));
    killAll();
    putBack(second);
    for (int boot = 0; boot < 12; ++boot) {
        startAndStop(second);
    }
    nodes->startAll();
    EXPECT_EQ(exitStatusOf(second), 2);
    untilStatus("alarm: \\w+: it refuses p2: p2 has started on an older copy");
    EXPECT_THAT(succeed(commandFor("unmark", second)), HasSubstr("only copy of its keys"));
    nodes->start(second);
    untilHealthy();
}

/// The old leader cannot tell whether the others never had the write, or have older copies.
TEST_F(OlderCopies, AMemberKeepsTheWritesThatItDiscards)
{
    beginWithData("--set checkQuorum=false");
    std::smatch found;
    const auto table = status().output;
    ASSERT_TRUE(std::regex_search(table, found, std::regex("n([1-3]) +(\\S+ +)?leader"))) << table;
    const auto leader = static_cast<std::uint32_t>(std::stoul(found[1]));
    nodes->kill(leader % 3 + 1);
    nodes->kill((leader + 1) % 3 + 1);
    type(fmt::format("lightcone-cli request {} 'put order \"two words\"' --node n{} --timeout 4s",
                     operatorFile, leader));
    nodes->kill(leader);
    nodes->start(leader % 3 + 1);
    nodes->start((leader + 1) % 3 + 1);
    ask("put y 1");
    nodes->start(leader);
    ASSERT_TRUE(real::cluster::testing::eventually([&] {
        return nodes->node(leader).output().find("discarding writes from the log")
            != std::string::npos;
    }));
    nodes->kill(leader);
    const auto names =
        real::cluster::discardedFiles(real::cluster::posixFilesystem(), dataOf(leader));
    ASSERT_EQ(names.size(), 1U);
    EXPECT_THAT(succeed(commandFor("inspect", leader)), HasSubstr(names[0]));
    // As if it had crashed between the record and the file.
    std::filesystem::remove(dataOf(leader) + "/" + names[0]);
    nodes->start(leader);
    ASSERT_TRUE(real::cluster::testing::eventually([&] { return nodes->serves(leader); }));
    const auto lines = testing::contentsOf(dataOf(leader) + "/" + names[0]);
    ask(lines.substr(0, lines.find('\n')));
    EXPECT_THAT(ask("get order"), HasSubstr("two words"));
}

TEST_F(OlderCopies, AnUnmarkedOriginExecutesNewSagas)
{
    for (const std::string mode : {"orchestrated", "choreographed"}) {
        begin("--protocol saga --set mode=" + mode
                  + " --set 'script=service left n=0 service right m=0 saga count() step one on "
                    "left: add n 1 undo take n 1 step two on right: add m 1 pivot'",
              0);
        nodes->startAll();
        untilHealthy();
        backUp(1);
        for (int saga = 0; saga < 3; ++saga) {
            ask("start count");
        }
        putBackAndUnmark(1);
        EXPECT_THAT(ask("start count"), HasSubstr("completed"));
        EXPECT_THAT(ask("get m", "--node right"), HasSubstr("value 4"));
    }
}

TEST_F(OlderCopies, AnUnmarkedServiceCompensatesAgainWhatIsOpenInItsCopy)
{
    begin("--protocol saga --set mode=choreographed --set 'script=service a x=100 service b y=0 "
          "saga pay() step one on a: take x 2 undo add x 2 step two on b: take y 2 pivot'",
          0);
    const auto comesTo = [&](const std::string& value) {
        return real::cluster::testing::eventually(
            [&] { return ask("get x", "--node a").find("value " + value) != std::string::npos; });
    };
    nodes->start(1);
    ASSERT_TRUE(comesTo("100"));
    type(fmt::format("lightcone-cli request {} 'start pay' --node a --timeout 3s", operatorFile));
    ASSERT_TRUE(comesTo("98"));
    copyWhileItRuns(1);
    nodes->start(2);
    ASSERT_TRUE(comesTo("100"));
    untilHealthy();
    putBackAndUnmark(1);
    EXPECT_TRUE(comesTo("100"));
}

TEST_F(OlderCopies, AnUnmarkedCoordinatorUsesNoNumberAgain)
{
    begin("--protocol two_phase_commit --set participants=2 --set 'data=p1: a=100; p2: b=100'", 0);
    nodes->startAll();
    untilHealthy();
    backUp(1);
    ask("transfer a b 3");
    ask("transact [read a, read b]");
    putBackAndUnmark(1);
    EXPECT_THAT(ask("transfer a b 4"), HasSubstr("Committed"));
    EXPECT_THAT(ask("transact [read a, read b]"), HasSubstr("b: 107"));
}

TEST_F(OlderCopies, AShardStaysWithItsNewOwnerAfterUnmark)
{
    for (const std::string name : {"map", "s1"}) {
        begin("--protocol partitioning --nodes 2 --set routers=1 --set strategy=range "
              "--set bounds=m",
              0);
        nodes->startAll();
        untilHealthy();
        const auto moveTo = [&](const std::string& owner) {
            ask("move 1 " + owner);
            ASSERT_TRUE(real::cluster::testing::eventually(
                [&] { return ask("scan a b").find(owner) != std::string::npos; }));
        };
        ask("put a 1");
        backUp(numberOf(name));
        moveTo("s2");
        ask("put a 2");
        putBackAndUnmark(numberOf(name));
        EXPECT_THAT(ask("get a"), HasSubstr("value 2"));
        ask("put a 3");
        moveTo("s1");
        EXPECT_THAT(ask("get a"), HasSubstr("value 3"));
    }
}

} // namespace

} // namespace lightcone::node_program
