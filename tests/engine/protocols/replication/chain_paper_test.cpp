#include "tests/engine/protocols/replication/cluster.h"

#include <gtest/gtest.h>

// Robbert van Renesse and Fred B. Schneider, Chain Replication for Supporting High Throughput and
// Availability, OSDI 2004, sentence by sentence; then Jeff Terrace and Michael J. Freedman, Object
// Storage on CRAQ, USENIX ATC 2009.
namespace lightcone::protocols::replication {
namespace {

using namespace std::chrono_literals;

const View three = viewOf(1, {1, 2, 3});

// §2: a read involves one node, the last.
TEST(ChainPaper, TheTailAnswersQueriesAlone)
{
    Process tail(3, chainOf(3));
    tail.receive(2, shipOf(three, {putOf(1, "a")}));
    tail.lease(three);
    const auto id = tail.ask(kv::Get{"x"});
    EXPECT_EQ(tail.answer<kv::Result>(id)->value, "a");
    EXPECT_TRUE(tail.sent<Ship>().empty());
    Process middle(2, chainOf(3));
    middle.lease(three);
    EXPECT_EQ(middle.redirect(middle.ask(kv::Get{"x"})), NodeId(3));
}

// §2: a write passes every node in the chain's order.
TEST(ChainPaper, UpdatesGoFromTheHeadToTheTail)
{
    Process head(1, chainOf(3));
    head.lease(three);
    head.ask(kv::Put{"x", "a"});
    ASSERT_EQ(head.sent<Ship>().size(), 1U);
    const auto down = head.sentTo<Ship>(2);
    Process middle(2, chainOf(3));
    EXPECT_EQ(middle.redirect(middle.ask(kv::Put{"x", "b"})), NodeId(1));
    middle.receive(1, *down);
    const auto further = middle.sentTo<Ship>(3);
    ASSERT_TRUE(further);
    EXPECT_EQ(further->entries.size(), 1U);
    EXPECT_EQ(middle.machine().commitIndex(), 0U);
    Process tail(3, chainOf(3));
    tail.lease(three);
    tail.receive(2, *further);
    EXPECT_EQ(tail.machine().commitIndex(), 1U);
    EXPECT_EQ(tail.machine().store().get("x").value, "a");
}

// §2 lets the tail answer. Here its acknowledgement travels back up the chain and the head replies,
// because a client expects that from the node that it asked.
TEST(ChainPaper, ReplyWaitsForTheTail)
{
    Process head(1, chainOf(3));
    head.lease(three);
    const auto id = head.ask(kv::Put{"x", "a"});
    head.receive(2, Ack{1, 1, 0, Instant{}});
    EXPECT_FALSE(head.answer<kv::Result>(id));
    head.receive(2, Ack{1, 1, 1, Instant{}});
    EXPECT_TRUE(head.answer<kv::Result>(id));
}

// §3: the monitor notices a crash, closes the gap, and tells everybody the new chain.
TEST(ChainPaper, TheMasterDeletesAFailedServerFromTheChain)
{
    Cluster cluster(chainOf(4));
    ASSERT_TRUE(cluster.begin());
    cluster.crash(2);
    ASSERT_TRUE(cluster.until([&] { return cluster.at(3).view() == viewOf(2, {1, 3, 4}); }));
    ASSERT_TRUE(cluster.until([&] { return cluster.at(1).view() == viewOf(2, {1, 3, 4}); }));
    EXPECT_TRUE(cluster.put("x", "1"));
    EXPECT_EQ(cluster.problem(), "");
}

// §3: the second node becomes the head. Requests that only the old head had are lost, and none of
// them was acknowledged.
TEST(ChainPaper, TheHeadFails)
{
    Cluster cluster(chainOf(3));
    ASSERT_TRUE(cluster.begin());
    ASSERT_TRUE(cluster.put("x", "1"));
    cluster.drop("Ship", 1, 2);
    cluster.ask(kv::Put{"x", "2"}, 1, 2);
    cluster.run(20ms);
    cluster.crash(1);
    cluster.dropNoMore();
    ASSERT_TRUE(cluster.until([&] { return cluster.at(2).role() == Role::Head; }));
    EXPECT_FALSE(cluster.outcome(2));
    EXPECT_EQ(cluster.get("x"), "1");
    cluster.restart(1);
    ASSERT_TRUE(cluster.whole());
    EXPECT_TRUE(cluster.until([&] { return cluster.at(1).role() == Role::Tail; }));
    EXPECT_EQ(cluster.at(1).lastIndex(), 1U) << "what only it had is gone";
    EXPECT_EQ(cluster.watch().lostEntries, 0U);
    EXPECT_EQ(cluster.problem(), "");
}

// §3: the last but one becomes the tail, which commits all writes that it has.
TEST(ChainPaper, TheTailFails)
{
    Cluster cluster(chainOf(3));
    ASSERT_TRUE(cluster.begin());
    cluster.drop("Ship", 2, 3);
    cluster.ask(kv::Put{"x", "1"});
    ASSERT_TRUE(cluster.until([&] { return cluster.at(2).lastIndex() == 1; }));
    EXPECT_EQ(cluster.at(2).commitIndex(), 0U);
    cluster.crash(3);
    EXPECT_EQ(cluster.answered().answer, node::Answer::Done);
    EXPECT_EQ(cluster.at(2).role(), Role::Tail);
    EXPECT_EQ(cluster.get("x"), "1");
    EXPECT_EQ(cluster.problem(), "");
}

// §3: writes that were lost with the middle node are sent again, ahead of new ones.
TEST(ChainPaper, AMiddleServerFailsAndItsPredecessorFillsTheGap)
{
    Cluster cluster(chainOf(3));
    ASSERT_TRUE(cluster.begin());
    ASSERT_TRUE(cluster.put("x", "1"));
    cluster.drop("Ship", 2, 3);
    cluster.ask(kv::Put{"x", "2"});
    ASSERT_TRUE(cluster.until([&] { return cluster.at(2).lastIndex() == 2; }));
    cluster.crash(2);
    EXPECT_EQ(cluster.answered().answer, node::Answer::Done);
    EXPECT_EQ(cluster.at(3).lastIndex(), 2U);
    EXPECT_EQ(cluster.problem(), "");
}

// §3: no node has a write that a node before it lacks.
TEST(ChainPaper, HistoriesArePrefixesDownTheChain)
{
    Cluster cluster(chainOf(4));
    ASSERT_TRUE(cluster.begin());
    for (int i = 0; i < 8; ++i) {
        cluster.ask(kv::Put{"x", std::to_string(i)}, 0, 1 + i % 2);
        cluster.run(1ms);
        for (std::uint32_t number = 1; number < 4; ++number) {
            EXPECT_GE(cluster.at(number).lastIndex(), cluster.at(number + 1).lastIndex());
        }
    }
    EXPECT_TRUE(cluster.until([&] { return cluster.at(1).commitIndex() == 8; }));
    EXPECT_EQ(cluster.problem(), "");
}

// §3: a newcomer gets its data from the tail, and then takes over the reads.
TEST(ChainPaper, AServerIsAddedAfterTheTail)
{
    Cluster cluster(chainOf(3));
    ASSERT_TRUE(cluster.begin());
    cluster.crash(1);
    ASSERT_TRUE(cluster.until([&] { return cluster.at(3).view() == viewOf(2, {2, 3}); }));
    ASSERT_TRUE(cluster.put("x", "1"));
    cluster.restart(1);
    ASSERT_TRUE(cluster.whole());
    EXPECT_EQ(cluster.at(3).role(), Role::Middle);
    EXPECT_TRUE(cluster.until([&] { return cluster.at(1).role() == Role::Tail; }));
    EXPECT_EQ(cluster.get("x"), "1");
    EXPECT_EQ(cluster.problem(), "");
}

// The paper's servers are fail-stop; ours may only seem to have failed. A new tail answers only
// after its predecessor has entered the same view. By then the old tail has stopped answering.
TEST(ChainPaper, ANewTailWaitsForTheOldOne)
{
    Process added(1, chainOf(3));
    const auto view = viewOf(3, {2, 3, 1});
    added.receive(3, shipOf(viewOf(2, {2, 3}), {putOf(2, "a")}));
    added.lease(view);
    EXPECT_EQ(added.machine().role(), Role::Tail);
    EXPECT_EQ(added.redirect(added.ask(kv::Get{"x"})), NodeId{});
    EXPECT_EQ(added.machine().commitIndex(), 0U);
    added.receive(3, shipOf(view, {}, 1, 2));
    EXPECT_EQ(added.answer<kv::Result>(added.ask(kv::Get{"x"}))->value, "a");
}

Parameters craq(std::uint32_t nodes)
{
    auto parameters = chainOf(nodes);
    parameters.reads = Reads::Any;
    return parameters;
}

// CRAQ §2.3: without an open write, the local value is the committed one.
TEST(CraqPaper, ALinkAnswersForACleanKeyAlone)
{
    Process middle(2, craq(3));
    middle.lease(three);
    middle.receive(1, shipOf(three, {putOf(1, "a")}));
    middle.receive(3, Ack{1, 1, 1, Instant{}});
    const auto id = middle.ask(kv::Get{"x"});
    EXPECT_EQ(middle.answer<kv::Result>(id)->value, "a");
    EXPECT_TRUE(middle.sent<AskTail>().empty());
}

// CRAQ §2.3: only the tail knows whether an open write is committed by now.
TEST(CraqPaper, ForADirtyKeyItAsksTheTailForTheVersion)
{
    Process middle(2, craq(3));
    middle.lease(three);
    middle.receive(1, shipOf(three, {putOf(1, "a"), putOf(1, "b", 2)}));
    middle.receive(3, Ack{1, 1, 1, Instant{}});
    const auto id = middle.ask(kv::Get{"x"});
    EXPECT_FALSE(middle.answer<kv::Result>(id));
    EXPECT_TRUE(middle.sentTo<AskTail>(3));
    middle.receive(3, TailSays{1, id, 1});
    EXPECT_EQ(middle.answer<kv::Result>(id)->value, "a") << "number 2 is not done";
    const auto later = middle.ask(kv::Get{"x"});
    middle.receive(3, TailSays{1, later, 2});
    EXPECT_EQ(middle.answer<kv::Result>(later)->value, "b");
}

// CRAQ §2.3: other objects stay clean.
TEST(CraqPaper, AWriteOfOneKeyDoesNotMakeAnotherDirty)
{
    Process middle(2, craq(3));
    middle.lease(three);
    middle.receive(1, shipOf(three, {putOf(1, "a"), putOf(1, "b", 2, "y")}));
    middle.receive(3, Ack{1, 1, 1, Instant{}});
    const auto id = middle.ask(kv::Get{"x"});
    EXPECT_EQ(middle.answer<kv::Result>(id)->value, "a");
}

// CRAQ §2.4: only a member may answer. A node without a lease redirects the client.
TEST(CraqPaper, ALinkWithoutALeaseAnswersNobody)
{
    Process middle(2, craq(3));
    EXPECT_EQ(middle.redirect(middle.ask(kv::Get{"x"})), NodeId(3));
}

} // namespace
} // namespace lightcone::protocols::replication
