#include "engine/kv/image.h"
#include "tests/engine/protocols/replication/cluster.h"

#include <gtest/gtest.h>

#include <string>
#include <utility>

// Messages of one view that were overtaken, duplicated, or sent before a restart. A node's
// conclusions from them must still be true.
namespace lightcone::protocols::replication {
namespace {

using namespace std::chrono_literals;

/// The pieces of a snapshot with one key.
Piece pieceOf(const View& view, Index last, ViewStarts starts, const std::string& value)
{
    kv::Store store;
    if (last > 0) {
        store.apply(kv::Put{"x", value});
    }
    Piece piece;
    piece.view = view;
    piece.last = last;
    piece.starts = std::move(starts);
    piece.data = kv::imageOf(store);
    piece.done = true;
    return piece;
}

std::pair<Piece, Piece> halvesOf(const Piece& whole)
{
    auto first = whole;
    auto second = whole;
    const auto half = whole.data.size() / 2;
    first.data = whole.data.substr(0, half);
    first.done = false;
    second.data = whole.data.substr(half);
    second.offset = half;
    return {first, second};
}

TEST(LateMessages, AnOldHeartbeatTakesNothingFromALinkOfTheChain)
{
    const auto view = viewOf(3, {1, 2, 3});
    Process tail(3, chainOf(3));
    tail.receive(2, shipOf(view, {putOf(1, "a")})); // n1 has it from view 1 and passes it on
    ASSERT_EQ(tail.sentTo<Ack>(2)->match, 1U);
    tail.receive(2, shipOf(view, {})); // from the time when n2 had nothing
    EXPECT_EQ(tail.machine().lastIndex(), 1U);
    EXPECT_EQ(tail.disk().last(), 1U);
}

TEST(LateMessages, ReturningLinkDropsSurplusBeforeItAnswers)
{
    const auto pair = viewOf(2, {1, 2});
    Process returning(3, chainOf(3));
    returning.receive(2, shipOf(all, {putOf(1, "a", 1), putOf(1, "b", 2), putOf(1, "c", 3)}));
    auto ship = shipOf(pair, {}, 1, 1);
    returning.receive(2, ship);
    EXPECT_EQ(returning.machine().lastIndex(), 1U);
    EXPECT_EQ(returning.sentTo<Ack>(2)->match, 1U);
    returning.receive(2, shipOf(pair, {putOf(1, "b", 2)}, 1, 1));
    ASSERT_EQ(returning.sentTo<Ack>(2)->match, 2U);
    returning.receive(2, ship);
    EXPECT_EQ(returning.machine().lastIndex(), 2U) << "the tail counts on it by now";
    returning.start();
    returning.receive(2, ship);
    EXPECT_EQ(returning.machine().lastIndex(), 2U) << "also after a crash";
    returning.receive(2, shipOf(viewOf(4, {1, 2}), {}, 1, 1));
    EXPECT_EQ(returning.machine().lastIndex(), 1U) << "in another view nobody does yet";
}

TEST(LateMessages, ReturningLinkKeepsCommittedWrites)
{
    Process returning(3, chainOf(3));
    returning.lease(all);
    returning.receive(2, shipOf(all, {putOf(1, "a", 1), putOf(1, "b", 2)}));
    ASSERT_EQ(returning.machine().commitIndex(), 2U);
    returning.receive(2, shipOf(viewOf(2, {1, 2}), {}));
    EXPECT_EQ(returning.machine().lastIndex(), 2U);
}

TEST(LateMessages, ARebuiltNodeDoesNotSendItsOldSnapshot)
{
    Process node(1, primaryBackup(Acknowledge::Async));
    node.lease(all);
    node.ask(kv::Put{"x", "lost"});
    node.receive(2, Missing{1, 0, 0, 0, 0, Instant{}});
    ASSERT_EQ(node.sentTo<Piece>(2)->last, 1U);
    const auto theirs = pieceOf(viewOf(2, {2, 3}), 1, {{2, 1}}, "kept");
    node.receive(2, theirs);
    node.lease(viewOf(3, {1, 3}));
    node.receive(3, Missing{3, 0, 0, 0, 0, Instant{}});
    EXPECT_EQ(node.sentTo<Piece>(3)->starts, theirs.starts);
    EXPECT_EQ(node.sentTo<Piece>(3)->data, theirs.data);
}

TEST(LateMessages, OldHeartbeatOfAPrimaryIsCorrect)
{
    Process backup(3, primaryBackup(Acknowledge::Async));
    backup.receive(1, shipOf(all, {putOf(1, "a", 1), putOf(1, "b", 2)}));
    const auto next = viewOf(2, {2, 3});
    backup.receive(2, shipOf(next, {putOf(2, "c", 3)}, 1, 1));
    backup.receive(2, shipOf(next, {}, 1, 1)); // from before c
    EXPECT_EQ(backup.machine().lastIndex(), 2U);
    EXPECT_EQ(backup.machine().epochAt(2), 2U);
}

TEST(LateMessages, AnAcknowledgementThatComesTwiceIsAnsweredOnce)
{
    auto parameters = primaryBackup(Acknowledge::Async);
    parameters.window = 1;
    Process primary(1, parameters);
    primary.lease(all);
    for (const auto* value : {"a", "b", "c"}) {
        primary.ask(kv::Put{"x", value});
    }
    primary.receive(2, Ack{1, 1, 0, Instant{}});
    EXPECT_EQ(primary.sentTo<Ship>(2)->entries.size(), 1U);
    primary.receive(2, Ack{1, 1, 0, Instant{}});
    EXPECT_FALSE(primary.sentTo<Ship>(2));
}

/// n3 has a snapshot with a write that the primary of view 2 never had.
Process parted(const View& view)
{
    auto parameters = primaryBackup(Acknowledge::Async);
    parameters.snapshotThreshold = 1;
    Process node(3, parameters);
    auto ship = shipOf(all, {putOf(1, "lost")});
    ship.commit = 1;
    node.receive(1, ship);
    EXPECT_TRUE(node.machine().snapshot());
    node.receive(2, shipOf(view, {}));
    return node;
}

TEST(LateMessages, ASnapshotThatComesTwiceTakesNothingBack)
{
    const auto view = viewOf(2, {2, 3});
    auto node = parted(view);
    EXPECT_EQ(node.sentTo<Missing>(2)->from, 0U);
    const auto empty = pieceOf(view, 0, {}, "");
    node.receive(2, empty);
    EXPECT_EQ(node.machine().lastIndex(), 0U);
    EXPECT_EQ(node.disk().lost.at(1), (LostRange{1, 1}));
    node.receive(2, shipOf(view, {putOf(2, "a")}));
    ASSERT_EQ(node.sentTo<Ack>(2)->match, 1U);
    node.receive(2, empty);
    EXPECT_EQ(node.machine().lastIndex(), 1U);
    EXPECT_EQ(node.disk().last(), 1U);
}

TEST(LateMessages, ASnapshotKeepsWhatTheNodeHasToldToHave)
{
    auto parameters = primaryBackup(Acknowledge::SemiSync);
    parameters.snapshotThreshold = 3;
    Process node(3, parameters);
    auto ship = shipOf(all, {putOf(1, "a", 1), putOf(1, "b", 2), putOf(1, "lost", 3)});
    ship.commit = 3;
    node.receive(1, ship);
    ASSERT_EQ(node.machine().snapshot()->last, 3U);
    const auto view = viewOf(2, {2, 3});
    auto busy = shipOf(view, {}, 2, 1); // its window is full
    busy.last = 5;
    node.receive(2, busy);
    ASSERT_EQ(node.sentTo<Ack>(2)->match, 2U);
    node.receive(2, shipOf(view, {putOf(2, "c", 4)}, 2, 1));
    ASSERT_EQ(node.sentTo<Missing>(2)->from, 0U);
    node.receive(2, pieceOf(view, 1, {{1, 1}}, "a"));
    EXPECT_EQ(node.machine().lastIndex(), 3U) << "n2 counts on the second write";
    node.receive(2, pieceOf(view, 2, {{1, 1}}, "b"));
    EXPECT_EQ(node.machine().lastIndex(), 2U);
    EXPECT_EQ(node.disk().lost.at(1), (LostRange{3, 3}));
}

TEST(LateMessages, APrimaryTakesASnapshotThatKeepsAllThatItTookOverWith)
{
    auto parameters = primaryBackup(Acknowledge::Async);
    parameters.snapshotThreshold = 2;
    Process primary(2, parameters);
    auto ship = shipOf(all, {putOf(1, "a", 1), putOf(1, "b", 2), putOf(1, "c", 3)});
    ship.commit = 2;
    primary.receive(1, ship);
    ASSERT_EQ(primary.machine().snapshot()->last, 2U);
    primary.lease(viewOf(2, {2, 3}));
    ASSERT_EQ(primary.machine().commitIndex(), 3U);
    primary.receive(3, Missing{2, 0, 0, 0, 0, Instant{}});
    EXPECT_EQ(primary.sentTo<Piece>(3)->last, 3U);
}

// There are no more writes, so no newer snapshot is made automatically.
TEST(LateMessages, ANodeWithASnapshotOfLostWritesComesBackToAQuietCluster)
{
    auto parameters = primaryBackup(Acknowledge::Async);
    parameters.snapshotThreshold = 2;
    Cluster cluster(parameters);
    ASSERT_TRUE(cluster.begin());
    ASSERT_TRUE(cluster.put("x", "1"));
    cluster.run(100ms);
    cluster.drop("Ship", 1);
    for (const auto* value : {"2", "3", "4"}) {
        ASSERT_TRUE(cluster.put("x", value));
    }
    cluster.crash(1);
    ASSERT_TRUE(cluster.until([&] { return cluster.at(2).role() == Role::Primary; }));
    cluster.dropNoMore();
    cluster.restart(1);
    EXPECT_TRUE(cluster.whole());
    EXPECT_EQ(cluster.valueAt(1, "x"), "1");
    EXPECT_EQ(cluster.at(1).lastIndex(), 1U);
    EXPECT_TRUE(cluster.until([&] { return cluster.watch().lostEntries == 3; }));
    EXPECT_EQ(cluster.problem(), "");
}

// Both end at index 2 but differ.
TEST(LateMessages, PartsOfTwoSnapshotsAreNotCombined)
{
    Process node(3, primaryBackup(Acknowledge::Async));
    const auto next = viewOf(2, {2, 3});
    const auto [first, unused] = halvesOf(pieceOf(all, 2, {{1, 1}}, "old"));
    const auto [begin, rest] = halvesOf(pieceOf(next, 2, {{1, 1}, {2, 2}}, "new"));
    node.receive(1, first);
    ASSERT_EQ(node.sentTo<Missing>(1)->offset, first.data.size());
    node.receive(2, rest);
    EXPECT_EQ(node.machine().lastIndex(), 0U);
    node.receive(2, shipOf(next, {}, 2, 2));
    EXPECT_EQ(node.sentTo<Missing>(2)->snapshot, 0U) << "it begins anew";
    node.receive(2, begin);
    node.receive(2, begin);
    EXPECT_FALSE(node.sentTo<Missing>(2)) << "a repeat does not take it back to the beginning";
    node.receive(2, rest);
    EXPECT_EQ(node.machine().store().get("x").value, "new");
}

std::vector<std::string> valuesAt(const Process& node)
{
    return valuesOf(node.machine().versions().at("x"));
}

TEST(LateMessages, APutThatComesTwiceDoesNotReplaceWhatCameAfterIt)
{
    for (const auto versioning : {Versioning::VectorClock, Versioning::LastWriterWins}) {
        auto parameters = quorumOf(3, 1, 1);
        parameters.versions = versioning;
        Process node(1, parameters);
        const auto first = node.ask(kv::Put{"x", "1"}, 1);
        EXPECT_EQ(node.answer<Found>(first)->written, (Dot{NodeId(1), 1}));
        node.ask(kv::Put{"x", "2"}, 2);
        node.askAgain(first, kv::Put{"x", "1"});
        ASSERT_TRUE(node.answer<Found>(first)) << "its answer may have been lost";
        EXPECT_EQ(node.answer<Found>(first)->written, (Dot{NodeId(1), 1}));
        EXPECT_EQ(valuesAt(node), std::vector<std::string>{"2"});
    }
}

TEST(LateMessages, APutOfAClientThatHasGoneOnDoesNotCount)
{
    Process node(1, quorumOf(3, 1, 1));
    const RequestId early{clientId(1), 1};
    Version later;
    later.dot = {NodeId(2), 1};
    later.request = {clientId(1), 2};
    later.value = "2";
    node.receive(2, StoreVersions{7, "x", {later}, {}});
    // it reached this node first, and was then sent to another
    node.askAgain(early, kv::Put{"x", "1"});
    EXPECT_FALSE(node.answer<Found>(early));
    EXPECT_TRUE(node.machine().operations().empty());
    EXPECT_EQ(valuesAt(node), std::vector<std::string>{"2"});
}

// n2 has executed it, and its answer was lost.
TEST(LateMessages, ASecondTryAtAnotherNodeBringsTheVersionOfTheFirst)
{
    Process node(1, quorumOf(3, 1, 1));
    Version version;
    version.dot = {NodeId(2), 1};
    version.request = {clientId(1), 1};
    version.value = "1";
    node.receive(2, StoreVersions{7, "x", {version}, {}});
    node.askAgain(version.request, kv::Put{"x", "1"});
    EXPECT_EQ(node.answer<Found>(version.request)->written, version.dot);
    EXPECT_EQ(node.machine().versions().at("x"), Siblings{version});
}

} // namespace
} // namespace lightcone::protocols::replication
