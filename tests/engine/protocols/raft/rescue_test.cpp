#include "engine/protocols/raft/rescue.h"
#include "tests/engine/protocols/raft/server.h"
#include "tests/support/rejoining.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace lightcone::protocols::raft {
namespace {

node::Position serverAt(Term term, node::Footing footing = node::Footing::Whole)
{
    return {.footing = footing,
            .epoch = term,
            .lastEpoch = 1,
            .last = 3,
            .members = {NodeId(1), NodeId(2), NodeId(3), NodeId(4), NodeId(5)}};
}

TEST(ReplacedServer, BootsInTheHighestTermOfAMemberOfEachMajority)
{
    test::Rejoining<Raft> server(rescue(), 1, {});
    server.hear(2, serverAt(4));
    server.hear(3, serverAt(7));
    server.hear(4, serverAt(0, node::Footing::Blank));
    EXPECT_THAT(server.open().waitsFor, testing::ElementsAre(NodeId(4), NodeId(5)));
    server.hear(5, serverAt(4));
    EXPECT_THAT(server.open().waitsFor, testing::IsEmpty());
    EXPECT_EQ(server.opened().term, 7U);
}

TEST(ReplacedServer, VotesOnlyForAFounder)
{
    test::Rejoining<Raft> server(rescue(), 1, {});
    server.hear(2, serverAt(4, node::Footing::Founder));
    server.hear(3, serverAt(4));
    ASSERT_THAT(server.open().waitsFor, testing::IsEmpty());
    EXPECT_FALSE(server.fires(Timer::Election));
    EXPECT_FALSE(server.offer(3, RequestPreVote{5, 3, 1}));
    EXPECT_FALSE(server.offer(3, RequestVote{5, 3, 1}));
    EXPECT_FALSE(server.offer(3, TimeoutNow{5}));
    EXPECT_TRUE(server.offer(2, RequestVote{5, 3, 1}));
}

TEST(ReplacedServer, HasCaughtUpWithAllThatALeaderCommittedInItsOwnTerm)
{
    test::Rejoining<Raft> server(rescue(), 1, {});
    server.offer(2, AppendEntries{1, 0, 0, logOf({1, 1}), 3, 1});
    EXPECT_FALSE(server.hasCaughtUp()) << "entry 3 is missing";
    server.offer(3, AppendEntries{2, 2, 1, logOf({1, 2}), 2, 1});
    EXPECT_FALSE(server.hasCaughtUp()) << "the new leader does not know yet what is committed";
    server.offer(3, AppendEntries{2, 4, 2, {}, 4, 2});
    EXPECT_TRUE(server.hasCaughtUp());
}

TEST(CommittedEntry, IsContradictedOnlyByALeaderThatLacksIt)
{
    Server server;
    server.receive(2, AppendEntries{1, 0, 0, logOf({1, 1, 1}), 2, 1});
    const auto by = [&](const AppendEntries& message) {
        return test::contradicted(rescue(), server, message);
    };
    EXPECT_EQ(by({2, 1, 1, logOf({2}), 0, 1}), 2U);
    EXPECT_EQ(by({2, 2, 2, {}, 0, 1}), 2U);
    EXPECT_EQ(by({2, 2, 1, logOf({2}), 0, 1}), 0U) << "entry 3 is not committed";
    EXPECT_EQ(by({1, 0, 0, logOf({1}), 0, 1}), 0U) << "a late message";
}

TEST(ReplacedServer, WaitsForACandidateThatTheOthersCannotTell)
{
    for (const auto uninformed : {4U, 5U}) {
        test::Rejoining<Raft> server(rescue(), 1, {});
        for (const auto peer : {2U, 3U, 4U}) {
            server.hear(peer, serverAt(4));
        }
        server.peers.uninformed = {NodeId(uninformed)};
        EXPECT_THAT(server.open().waitsFor, testing::ElementsAre(NodeId(5)));
        server.hear(5, serverAt(5));
        EXPECT_EQ(server.opened().term, 5U);
    }
}

} // namespace
} // namespace lightcone::protocols::raft
