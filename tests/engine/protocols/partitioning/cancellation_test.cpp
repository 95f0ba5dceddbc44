#include "tests/engine/protocols/partitioning/cluster.h"

#include <gtest/gtest.h>

// A move is cancelled when its shard gets another destination. Shard 1 belongs to s1.
namespace lightcone::protocols::partitioning {
namespace {

using namespace std::chrono_literals;

/// Shard 1 is moving to s2, which has crashed a moment before.
void moveToDeadNode(Cluster& cluster)
{
    cluster.run(200ms);
    cluster.crash(second);
    ASSERT_TRUE(cluster.done(Move{1, NodeId(second)}));
    ASSERT_FALSE(cluster.settle(1s));
}

TEST(CancelledMove, LeavesTheShardWithItsOwner)
{
    Cluster cluster(twoRanges());
    cluster.put("a", "1");
    moveToDeadNode(cluster);
    cluster.put("b", "2");
    ASSERT_TRUE(cluster.done(Move{1, NodeId(first)}));
    EXPECT_TRUE(cluster.settle(200ms));
    EXPECT_TRUE(cluster.store(1).outgoing().empty());
    EXPECT_FALSE(cluster.map().directory().findShard(1)->movesTo);
    cluster.restart(second);
    cluster.run(1s);
    EXPECT_EQ(cluster.ownerOf(1), NodeId(first));
    EXPECT_EQ(cluster.valueOf("a") + cluster.valueOf("b"), "12");
    ASSERT_TRUE(cluster.done(Move{1, NodeId(second)}));
    EXPECT_TRUE(cluster.settle()) << "it can be tried again";
    EXPECT_EQ(cluster.ownerOf(1), NodeId(second));
    EXPECT_EQ(cluster.valueOf("b"), "2");
    EXPECT_EQ(cluster.problem(), "");
}

TEST(CancelledMove, OfAnEmptyShardNeverStopsItsService)
{
    Cluster cluster(twoRanges());
    moveToDeadNode(cluster);
    cluster.put("a", "1");
    ASSERT_TRUE(cluster.done(Move{1, NodeId(first)}));
    EXPECT_TRUE(cluster.settle(200ms));
    EXPECT_EQ(cluster.valueOf("a"), "1");
    EXPECT_EQ(cluster.problem(), "");
}

TEST(CancelledMove, GoesOnToAThirdNode)
{
    Cluster cluster(twoRanges());
    cluster.put("a", "1");
    moveToDeadNode(cluster);
    ASSERT_TRUE(cluster.done(Move{1, cluster.storeNode(3)}));
    EXPECT_TRUE(cluster.settle(300ms));
    EXPECT_EQ(cluster.ownerOf(1), cluster.storeNode(3));
    EXPECT_EQ(cluster.valueOf("a"), "1");
    EXPECT_EQ(cluster.problem(), "");
}

TEST(CancelledMove, DrainUndoesTheAdditionOfANodeThatNeverStarted)
{
    for (const auto strategy : {Strategy::Consistent, Strategy::Rendezvous, Strategy::Modulo}) {
        Cluster cluster(with(strategy));
        cluster.put("a", "1");
        const auto before = cluster.map().directory().places;
        ASSERT_TRUE(cluster.done(Add{cluster.storeNode(4)}));
        ASSERT_FALSE(cluster.settle(1s));
        ASSERT_TRUE(cluster.done(Drain{cluster.storeNode(4)}));
        EXPECT_TRUE(cluster.settle());
        for (const auto& place : before) {
            EXPECT_EQ(cluster.ownerOf(place.shard), place.owner) << place.shard;
        }
        EXPECT_EQ(cluster.valueOf("a"), "1");
        EXPECT_EQ(cluster.problem(), "");
    }
}

TEST(CancelledMove, EndsTheMergeThatAskedForIt)
{
    Cluster cluster(twoRanges());
    cluster.put("x", "1");
    cluster.crash(first);
    ASSERT_TRUE(cluster.done(Merge{1}));
    ASSERT_FALSE(cluster.settle(1s));
    ASSERT_TRUE(cluster.done(Move{2, NodeId(second)}));
    EXPECT_TRUE(cluster.settle(200ms));
    EXPECT_EQ(cluster.valueOf("x"), "1");
}

TEST(CancelledMove, IsImpossibleOnceTheTargetMayServe)
{
    Cluster cluster(twoRanges());
    cluster.put("a", "1");
    cluster.drop("Adopted");
    ASSERT_TRUE(cluster.done(Move{1, NodeId(second)}));
    cluster.run(100ms);
    cluster.put("a", "2"); // Only s2 has this write.
    cluster.crash(second);
    cluster.dropNoMore();
    ASSERT_TRUE(cluster.done(Move{1, NodeId(first)}));
    EXPECT_FALSE(cluster.settle(1s));
    cluster.crash(first);
    cluster.restart(first);
    EXPECT_FALSE(cluster.settle(1s));
    cluster.restart(second);
    EXPECT_TRUE(cluster.settle()) << "it moves there and back";
    EXPECT_EQ(cluster.ownerOf(1), NodeId(first));
    EXPECT_EQ(cluster.valueOf("a"), "2");
    EXPECT_EQ(cluster.problem(), "");
}

TEST(CancelledMove, BeginsAnewIfTheOperatorWantsItAfterAll)
{
    Cluster cluster(twoRanges());
    moveToDeadNode(cluster);
    cluster.drop("Reshaped");
    ASSERT_TRUE(cluster.done(Move{1, NodeId(first)}));
    cluster.run(200ms);
    ASSERT_TRUE(cluster.noted("its move is cancelled"));
    ASSERT_TRUE(cluster.done(Move{1, NodeId(second)}));
    cluster.dropNoMore();
    cluster.restart(second);
    EXPECT_TRUE(cluster.settle());
    EXPECT_EQ(cluster.ownerOf(1), NodeId(second));
}

TEST(CancelledMove, LeavesNoPiecesAtTheTarget)
{
    for (const bool isDown : {false, true}) {
        Cluster cluster(twoRanges());
        cluster.put("a", "1");
        cluster.drop("Copied");
        ASSERT_TRUE(cluster.done(Move{1, NodeId(second)}));
        cluster.run(200ms);
        ASSERT_EQ(cluster.store(2).holdings().incoming.size(), 1U);
        if (isDown) {
            cluster.crash(second);
        }
        ASSERT_TRUE(cluster.done(Move{1, NodeId(first)}));
        ASSERT_TRUE(cluster.settle());
        if (isDown) {
            cluster.restart(second);
        }
        cluster.run(100ms);
        EXPECT_TRUE(cluster.store(2).holdings().incoming.empty()) << isDown;
    }
}

TEST(CancelledMove, LeavesNoPiecesIfTheTargetMissesTheNotice)
{
    Cluster cluster(twoRanges());
    cluster.put("a", "1");
    cluster.drop("Copied");
    ASSERT_TRUE(cluster.done(Move{1, NodeId(second)}));
    cluster.run(200ms);
    cluster.drop("NewMap");
    ASSERT_TRUE(cluster.done(Move{1, NodeId(first)}));
    ASSERT_TRUE(cluster.settle());
    cluster.run(100ms);
    ASSERT_EQ(cluster.store(2).holdings().incoming.size(), 1U);
    cluster.dropNoMore();
    cluster.run(1500ms);
    EXPECT_TRUE(cluster.store(2).holdings().incoming.empty());
}

TEST(CancelledMove, IsNotBegunByALateOrderAfterACrash)
{
    Process source(first, twoRanges());
    source.receive(mapService, Released{2, 1});
    source.start();
    source.receive(mapService, Migrate{2, 1, NodeId(second)});
    EXPECT_TRUE(source.sent<Copy>().empty());
    EXPECT_FALSE(source.sentTo<Reshaped>(mapService).value().done);
    source.receive(mapService, Released{3, 1});
    source.receive(mapService, Migrate{2, 1, NodeId(second)});
    EXPECT_TRUE(source.sent<Copy>().empty());
}

TEST(CancelledMove, ALateCancellationLeavesANewerMoveAlone)
{
    Process source(first, twoRanges());
    source.receive(mapService, Migrate{5, 1, NodeId(second)});
    source.receive(mapService, Released{2, 1});
    EXPECT_EQ(source.machine().outgoing().at(1).number, 5U);
}

TEST(CancelledMove, AnOlderMapDiscardsNoPieces)
{
    Process target(second, twoRanges());
    target.receive(first, Copy{5, 1, "", "m", 1, 0, {{"a", "1"}}, false, {}});
    target.receive(mapService, NewMap{4, target.machine().placement().initialShardMap()});
    EXPECT_EQ(target.machine().holdings().incoming.size(), 1U);
}

} // namespace
} // namespace lightcone::protocols::partitioning
