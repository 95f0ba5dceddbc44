#include "tests/engine/protocols/raft/server.h"

#include <gmock/gmock.h>

namespace lightcone::protocols::raft {

namespace {

using namespace std::chrono_literals;
using testing::ElementsAre;

/// A leader whose first entry is on all disks.
Server thriftyLeader(std::uint32_t nodes)
{
    auto parameters = Server::quiet();
    parameters.nodes = nodes;
    parameters.grouped = true;
    parameters.thriftyDelay = 5ms;
    parameters.maxBatch = 4;
    parameters.window = 4;
    Server leader(1, parameters);
    leader.lead();
    for (std::uint32_t node = 1; node <= nodes; ++node) {
        leader.receive(node, Appended{1, true, 1, 0, 0, 0});
    }
    return leader;
}

/// The followers that get a new entry at once.
std::vector<std::uint32_t> receiversOfAPut(Server& leader)
{
    leader.ask(kv::Put{"x", "1"});
    leader.receive(1, Replicate{});
    std::vector<std::uint32_t> receivers;
    for (const auto& [to, message] : leader.sent<AppendEntries>()) {
        if (receivers.empty() || receivers.back() != to.value) {
            receivers.push_back(to.value);
        }
    }
    return receivers;
}

TEST(Thrift, OnlyAMajorityGetsEntriesAtOnce)
{
    auto leader = thriftyLeader(5);
    EXPECT_THAT(receiversOfAPut(leader), ElementsAre(2, 3));
    EXPECT_EQ(leader.armed(Timer::HeldEntries), 5ms);
    EXPECT_THAT(receiversOfAPut(leader), ElementsAre(2, 3));
    EXPECT_FALSE(leader.armed(Timer::HeldEntries)) << "later entries do not extend the wait";
    leader.fire(Timer::HeldEntries);
    EXPECT_EQ(leader.sent<AppendEntries>().size(), 2U);
    EXPECT_EQ(leader.sentTo<AppendEntries>(4)->entries.size(), 2U);
    EXPECT_EQ(leader.sentTo<AppendEntries>(5)->entries.size(), 2U);
}

TEST(Thrift, AnotherFollowerTakesThePlaceOfASilentOne)
{
    auto leader = thriftyLeader(3);
    EXPECT_THAT(receiversOfAPut(leader), ElementsAre(2));
    leader.receive(1, Appended{1, true, 2, 0, 0, 0});
    leader.fire(Timer::HeldEntries);
    leader.receive(3, Appended{1, true, 2, 0, 0, 0});
    EXPECT_EQ(leader.machine().commitIndex(), 2U);
    EXPECT_THAT(receiversOfAPut(leader), ElementsAre(3));
}

TEST(Thrift, NoMoreThanHalfAWindowIsHeld)
{
    auto leader = thriftyLeader(3);
    for (Index index = 2; index <= 9; ++index) {
        ASSERT_THAT(receiversOfAPut(leader), ElementsAre(2));
        leader.receive(2, Appended{1, true, index, 0, 0, 0});
    }
    EXPECT_THAT(receiversOfAPut(leader), ElementsAre(2, 3));
}

/// A grouping follower that holds five entries, and has just heard that they are committed.
Server followerAfterACommit()
{
    auto parameters = Server::quiet();
    parameters.grouped = true;
    Server follower(2, parameters);
    follower.receive(1, AppendEntries{1, 0, 0, logOf({1, 1, 1, 1, 1}), 0, 0});
    follower.receive(1, AppendEntries{1, 5, 1, logOf({1}), 5, 0});
    return follower;
}

TEST(Grouping, AFollowerAnswersBeforeItExecutesManyCommands)
{
    auto follower = followerAfterACommit();
    EXPECT_EQ(follower.sentTo<Appended>(1).value_or(Appended{}).index, 6U);
    EXPECT_EQ(follower.machine().commitIndex(), 5U);
    EXPECT_EQ(follower.machine().lastApplied(), 0U);
    ASSERT_TRUE(follower.sentTo<Replicate>(2));
    follower.receive(2, Replicate{});
    EXPECT_EQ(follower.machine().lastApplied(), 5U);
}

TEST(Grouping, AHeartbeatReplacesALostMessageOfAFollowerToItself)
{
    auto follower = followerAfterACommit();
    follower.receive(1, AppendEntries{1, 6, 1, {}, 5, 1});
    EXPECT_EQ(follower.machine().lastApplied(), 5U);
}

TEST(Thrift, TheTargetOfATransferDoesNotWait)
{
    auto leader = thriftyLeader(3);
    EXPECT_THAT(receiversOfAPut(leader), ElementsAre(2));
    leader.ask(TransferLeadership{NodeId(3)}, 2);
    EXPECT_TRUE(leader.sentTo<AppendEntries>(3));
}

} // namespace

} // namespace lightcone::protocols::raft
