#include "tests/engine/protocols/partitioning/cluster.h"
#include "tests/support/watched_nodes.h"

#include <gtest/gtest.h>

// Messages that were overtaken, or sent before a restart.
namespace lightcone::protocols::partitioning {
namespace {

using namespace std::chrono_literals;

Parameters leased()
{
    auto parameters = twoRanges();
    parameters.lease = 300ms;
    return parameters;
}

Do getOfA()
{
    return {{clientId(1), 1}, NodeId(1), 1, 1, kv::Get{"a"}};
}

// The map service received a report from the store before it crashed. It may have given the shards
// away since, so its old answer is no lease.
TEST(LateMessages, AnAnswerToAReportFromBeforeACrashGivesNoLease)
{
    Process store(first, leased());
    const auto before = store.sentTo<Report>(mapService)->round;
    store.start();
    const auto round = store.sentTo<Report>(mapService)->round;
    store.receive(mapService, Heard{before, 1});
    store.receive(1, getOfA());
    EXPECT_TRUE(store.sent<Done>().empty());
    store.receive(mapService, Heard{round, 1});
    store.receive(1, getOfA());
    EXPECT_EQ(store.sent<Done>().size(), 1U);
}

// A node that is drained, taken back and then lost within one lease may serve until the lease ends.
TEST(LateMessages, ANodeThatIsTakenBackKeepsTheLeaseThatItHas)
{
    Process map(mapService, leased());
    map.receive(first, Report{1, 100ms, {}});
    map.ask(Drain{NodeId(first)});
    map.ask(Add{NodeId(first)});
    const auto id = map.ask(Lose{NodeId(first)});
    ASSERT_TRUE(map.answer<Planned>(id));
    map.fire(Timer::Drive);
    EXPECT_TRUE(map.sent<Grant>().empty());
    map.wait(330ms); // the lease, and how much faster the clock may run here
    map.fire(Timer::Drive);
    EXPECT_FALSE(map.sent<Grant>().empty());
}

TEST(LateMessages, AReportFromBeforeAMoveSaysNothingOfTheShard)
{
    Process map(mapService, twoRanges());
    map.receive(first, Report{1, 100ms, {{1, 10, 0}}});
    map.receive(second, Report{1, 100ms, {{1, 9'000, 0}, {2, 10, 0}}});
    const auto id = map.ask(Move{1, NodeId(second)});
    ASSERT_TRUE(map.answer<Planned>(id));
    EXPECT_DOUBLE_EQ(map.answer<Planned>(id)->share, 0.5);
}

// A router repeats a question after a timeout, and then both are answered. The columns of a row
// must belong to one moment.
TEST(LateMessages, TheAnswerToAnEarlierTryOfAScanIsNotMixedWithTheNewerOne)
{
    Process router(1, twoRanges());
    router.receive(mapService, NewMap{1, Placement(twoRanges()).initialShardMap()});
    const auto id = router.ask(Scan{"", "", {}});
    ASSERT_EQ(router.sent<Gather>().size(), 2U);
    router.receive(first, Gathered{id, {{"", "m"}}, {{"a.name", "2"}, {"a.price", "2"}}});
    router.receive(first, Gathered{id, {{"", "m"}}, {{"a.name", "1"}, {"b", "1"}}});
    router.receive(second, Gathered{id, {{"m", ""}}, {{"x", "1"}}});
    ASSERT_TRUE(router.answer<Found>(id));
    EXPECT_EQ(router.answer<Found>(id)->cells,
              (Cells{{"a.name", "2"}, {"a.price", "2"}, {"x", "1"}}));
}

class Latecomers : public test::Watched<Partitioning>
{
public:
    explicit Latecomers(const std::string& invariant, const Parameters& parameters = twoRanges())
        : test::Watched<Partitioning>(partitioningProtocol(), setupOf(parameters), invariant)
    {
    }

    void adopt(std::uint32_t number, std::uint32_t from, Epoch epoch)
    {
        receive(number, from, Copy{epoch, 1, "", "m", epoch, 0, {}, true, {}});
    }
};

// An order reaches the lost node after its shard was given to another. Without a lease the node
// does not serve it.
TEST(OneOwner, ALostNodeMayTakeAShardTooLate)
{
    Latecomers watched("one owner", leased());
    watched.ask(mapService, Lose{NodeId(first)});
    watched.receive(second, mapService, Grant{9, 1, "", "m"});
    watched.receive(first, mapService, Grant{8, 1, "", "m"});
    EXPECT_EQ(watched.problem(), "");
    watched.receive(second + 1, mapService, Grant{7, 1, "", "m"});
    EXPECT_EQ(watched.problem(), "s3 takes shard 1 with change 7, s2 has it since change 9");
}

// s2 once had the shard and remembers that it moved away. When the shard comes back, s2 crashes
// before its disk has it, and the handover begins again.
TEST(OnceOnly, AWriteThatACrashTookBackMayBeExecutedAgain)
{
    Latecomers watched("once only");
    watched.adopt(second, first, 2);
    watched.receive(second, mapService, Migrate{3, 1, NodeId(first)});
    watched.receive(second, first, Copied{3, 1, 1, 0});
    watched.receive(second, first, Adopted{3, 1, 0});
    ASSERT_EQ(watched.at(second).holdings().shards.at(1).standing, Standing::Retired);
    const auto write = [&] {
        watched.adopt(second, first, 4);
        watched.receive(second, 1, Do{{clientId(1), 1}, NodeId(1), 1, 4, kv::Put{"a", "1"}});
    };
    watched.detachDisks(true);
    write();
    watched.detachDisks(false);
    watched.start(second);
    write();
    EXPECT_EQ(watched.problem(), "");
}

} // namespace
} // namespace lightcone::protocols::partitioning
