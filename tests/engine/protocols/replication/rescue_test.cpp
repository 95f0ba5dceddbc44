#include "engine/protocols/replication/rescue.h"
#include "tests/engine/protocols/replication/cluster.h"
#include "tests/support/rejoining.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace lightcone::protocols::replication {
namespace {

node::Position knowing(const View& view)
{
    return {.epoch = view.epoch, .members = view.members, .membersEpoch = view.epoch};
}

Ship shipOfOne(const View& view, Index after, Index last)
{
    const Entry entry{view.epoch, {}, {}, kv::Put{"x", "1"}};
    return {view, after, after == 0 ? 0 : view.epoch, {entry}, last, last, {}, {}};
}

TEST(ReplacedReplica, StaysOutOfTheViewUntilItHasTheLog)
{
    test::Rejoining<Replication> replica(rescue(), 1, {});
    replica.hear(4, knowing({1, {NodeId(1), NodeId(2)}}));
    EXPECT_FALSE(replica.open().waitsFor.empty());
    const View without{2, {NodeId(2)}};
    replica.hear(4, knowing(without));
    EXPECT_EQ(replica.opened().view, without);
    EXPECT_FALSE(replica.offer(4, Lease{{3, {NodeId(1)}}, Instant()}));
    EXPECT_FALSE(replica.offer(4, Seal{3}));
    replica.offer(2, shipOfOne(without, 0, 2));
    EXPECT_FALSE(replica.sends(Alive{}));
    EXPECT_FALSE(replica.hasCaughtUp());
    replica.offer(2, shipOfOne(without, 1, 9));
    EXPECT_TRUE(replica.sends(Alive{}));
    EXPECT_TRUE(replica.hasCaughtUp());
}

TEST(RestoredReplica, LeavesItsViewToALaterLogOutside)
{
    for (const Index theirs : {1U, 2U}) {
        test::Rejoining<Replication> replica(rescue(), 2, {}, true);
        replica.driven.receive(1, shipOfOne(all, 0, 1));
        replica.hear(4, knowing(viewOf(5, {2})));
        replica.hear(1, {});
        EXPECT_THAT(replica.open().waitsFor, testing::ElementsAre(NodeId(3)));
        replica.hear(3, {.footing = node::Footing::Restored, .lastEpoch = 1, .last = theirs});
        EXPECT_EQ(replica.opened().view, theirs == 1 ? View{} : viewOf(5, {3}));
        EXPECT_EQ(replica.hasCaughtUp(), theirs == 1);
    }
}

TEST(RestoredReplica, GoesOnWhenAnOlderCopyHasLeftItTheView)
{
    test::Rejoining<Replication> replica(rescue(), 3, {}, true);
    replica.driven.receive(1, shipOfOne(all, 0, 1));
    replica.hear(1, {});
    replica.hear(2, {.footing = node::Footing::Restored});
    replica.hear(4, knowing(viewOf(5, {2})));
    EXPECT_THAT(replica.open().waitsFor, testing::ElementsAre(NodeId(2)));
    replica.hear(4, knowing(viewOf(6, {2, 3})));
    EXPECT_TRUE(replica.open().waitsFor.empty());
    EXPECT_TRUE(replica.hasCaughtUp());
}

TEST(RestoredKeeper, CountsFromOneUnderANewName)
{
    test::Rejoining<Replication> keeper(rescue(), 2, quorumOf(3), true);
    keeper.driven.ask(PutOver{"x", "1", {}});
    const auto writer = keeper.opened().view.front();
    EXPECT_NE(writer, NodeId(2));
    EXPECT_EQ(coordinatorOf({writer, 1}), NodeId(2));
    EXPECT_TRUE(keeper.opened().issued.empty());
    const node::HostedNode<Replication> founder(keeper.driven.machine());
    auto disk = keeper.driven.disk();
    disk.apply(node::payloadAs<Write>(*rescue().found(founder, false).value().at(0)));
    EXPECT_GT(disk.view.front(), NodeId(99));
}

TEST(ReplacedMonitor, TakesTheNewestViewOfAllReplicas)
{
    test::Rejoining<Replication> monitor(rescue(), 4, {});
    monitor.hear(1, knowing({3, {NodeId(1), NodeId(3)}}));
    monitor.hear(2, knowing({3, {NodeId(1), NodeId(3)}}));
    EXPECT_THAT(monitor.open().waitsFor, testing::ElementsAre(NodeId(3)));
    const View newest{4, {NodeId(3)}};
    monitor.hear(3, knowing(newest));
    EXPECT_EQ(monitor.opened().view, newest);
    EXPECT_GT(monitor.opened().promised, newest.epoch);
}

TEST(ReplacedKeeper, AnswersProbesAndTakesNoDeferredLeafForEqual)
{
    test::Rejoining<Replication> keeper(rescue(), 1,
                                        {.strategy = Strategy::Quorum, .merkleDepth = 0});
    keeper.hear(2, {});
    keeper.hear(3, {});
    EXPECT_TRUE(keeper.offer(2, probeOf(1)));
    const Siblings large{Version{.dot = {NodeId(2), 1}, .value = std::string(2000, 'v')}};
    keeper.offer(2, StoreVersions{1, "x", large, NodeId(3)});
    keeper.driven.fire(Timer::Handoff); // fills the window to n3
    keeper.driven.fire(Timer::AntiEntropy);
    keeper.driven.fire(Timer::AntiEntropy);
    for (const auto hash : {77U, 0U}) {
        for (const auto range : {0U, 1U, 2U}) {
            keeper.offer(2, Compare{range, 1, 0});
            keeper.offer(3, Compare{range, 1, hash});
            EXPECT_TRUE(keeper.driven.effects().empty());
        }
        EXPECT_EQ(keeper.hasCaughtUp(), hash == 0);
    }
}

TEST(ReplacedKeeper, CountsWhenItHasComparedEachRangeWithEnoughOthers)
{
    test::Rejoining<Replication> keeper(rescue(), 1,
                                        {.strategy = Strategy::Quorum, .merkleDepth = 1});
    keeper.hear(2, {});
    EXPECT_THAT(keeper.open().waitsFor, testing::ElementsAre(NodeId(3)));
    keeper.hear(3, {});
    EXPECT_FALSE(keeper.offer(2, Fetch{1, "x"}));
    EXPECT_FALSE(keeper.sends(Stored{1}));
    keeper.driven.fire(Timer::AntiEntropy);
    keeper.driven.fire(Timer::AntiEntropy);
    for (const auto range : {0U, 1U, 2U}) {
        keeper.offer(2, Compare{range, 1, 0});
        keeper.offer(3, Compare{range, 1, 77});
        keeper.offer(3, Compare{range, 2, 0});
        keeper.offer(3, Exchange{range, 3, {}, false});
    }
    EXPECT_FALSE(keeper.hasCaughtUp()) << "it has only a part of each second leaf of n3";
    for (const auto range : {0U, 1U, 2U}) {
        keeper.offer(3, Exchange{range, 3, {}, true});
    }
    EXPECT_TRUE(keeper.hasCaughtUp());
}

TEST(CommittedWrite, IsContradictedOnlyWhereAllMembersMustHaveIt)
{
    const View first{1, {NodeId(1), NodeId(2), NodeId(3)}};
    const View second{2, {NodeId(3), NodeId(2)}};
    for (const auto acknowledge : {Acknowledge::Sync, Acknowledge::Async}) {
        Process backup(2, {.acknowledge = acknowledge});
        backup.receive(1, shipOfOne(first, 0, 1));
        const auto expected = acknowledge == Acknowledge::Sync ? 1U : 0U;
        EXPECT_EQ(test::contradicted(rescue(), backup, Ship{second}), expected);
        EXPECT_EQ(test::contradicted(rescue(), backup, shipOfOne(second, 0, 1)), expected);
        EXPECT_EQ(test::contradicted(rescue(), backup, Ship{first}), 0U) << "a late heartbeat";
    }
}

} // namespace
} // namespace lightcone::protocols::replication
