#include "engine/protocols/paxos/rescue.h"
#include "tests/engine/protocols/paxos/cluster.h"
#include "tests/support/rejoining.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace lightcone::protocols::paxos {
namespace {

TEST(ReplacedAcceptor, PromisesTheHighestBallotOfAMemberOfEachQuorum)
{
    test::Rejoining<Paxos> process(rescue(), 1, multi());
    process.hear(2, {.epoch = 2});
    process.hear(3, {.epoch = 8});
    process.hear(4, {.footing = node::Footing::Blank});
    EXPECT_THAT(process.open().waitsFor, testing::ElementsAre(NodeId(4), NodeId(5)));
    process.hear(5, {.epoch = 2});
    EXPECT_THAT(process.open().waitsFor, testing::IsEmpty());
    EXPECT_EQ(process.opened().ballot, 8U);
    EXPECT_FALSE(process.fires(Timer::Election));
    EXPECT_FALSE(process.offer(3, Prepare{13, 1}));
}

TEST(ReplacedAcceptor, HasCaughtUpWithEachSlotThatTheLeaderHadBegun)
{
    test::Rejoining<Paxos> process(rescue(), 1, multi());
    process.hear(2, {.leads = true, .epoch = 2, .last = 2});
    process.offer(2, Heartbeat{2, 1, 1});
    const Accept second{2, 2, {putOf(2, "b", 2)}, 1};
    EXPECT_FALSE(process.offer(2, second)) << "it does not count while it lacks chosen values";
    process.offer(2, Chosen{1, {putOf(2, "a")}, 1});
    EXPECT_FALSE(process.hasCaughtUp()) << "slot 2 may have its earlier vote";
    EXPECT_TRUE(process.offer(2, second));
    process.offer(2, Heartbeat{2, 2, 2});
    EXPECT_TRUE(process.hasCaughtUp());
}

TEST(ChosenValue, IsContradictedOnlyByAnotherValue)
{
    Process process;
    process.receive(2, Chosen{1, {putOf(2, "a")}, 1});
    EXPECT_EQ(test::contradicted(rescue(), process, Accept{3, 1, {putOf(3, "b")}, 0}), 1U);
    EXPECT_EQ(test::contradicted(rescue(), process, Accept{3, 1, {putOf(3, "a")}, 0}), 0U);
    EXPECT_EQ(test::contradicted(rescue(), process, Accept{1, 1, {putOf(1, "b")}, 0}), 0U);
}

TEST(ReplacedAcceptor, WaitsForAProposerThatTheOthersCannotTell)
{
    for (const auto uninformed : {4U, 5U}) {
        test::Rejoining<Paxos> process(rescue(), 1, multi());
        for (const auto peer : {2U, 3U, 4U}) {
            process.hear(peer, {.epoch = 2});
        }
        process.peers.uninformed = {NodeId(uninformed)};
        EXPECT_THAT(process.open().waitsFor, testing::ElementsAre(NodeId(5)));
        process.hear(5, {.epoch = 5});
        EXPECT_EQ(process.opened().ballot, 5U);
    }
}

} // namespace
} // namespace lightcone::protocols::paxos
