#include "engine/cluster/storage/log_format.h"
#include "engine/cluster/storage/peer_records.h"
#include "tests/app/node/bad_day.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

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
        const auto record =
            cluster::decodePeerRecord(file.substr(std::min(node * sector, file.size()), sector));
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
        ASSERT_TRUE(cluster::testing::eventually([&] {
            return recordsKnownOf(2) >= ofSecond + 20 && recordsKnownOf(3) >= ofThird + 20;
        }));
    }

    void startAndStop(std::uint32_t node)
    {
        nodes->start(node);
        ASSERT_TRUE(cluster::testing::eventually([&] { return nodes->serves(node); }));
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
        return cluster::decodeSnapshot(testing::contentsOf(at(snapshot))).value().entries;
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

INSTANTIATE_TEST_SUITE_P(All, OlderMajority, ::testing::Values("raft", "paxos", "replication"),
                         [](const auto& each) { return each.param; });

TEST_P(OlderMajority, ErasesNothingAfterARestartOfAll)
{
    beginWithData("--protocol " + GetParam());
    const auto count = static_cast<std::uint32_t>(nodes->addresses.size());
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
    ASSERT_TRUE(cluster::testing::eventually([&] { return nodes->serves(2); }));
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

} // namespace

} // namespace lightcone::node_program
