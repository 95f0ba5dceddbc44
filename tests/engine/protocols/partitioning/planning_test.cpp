#include "tests/engine/protocols/partitioning/cluster.h"

#include <gtest/gtest.h>

// The map service acts on neither the noise of reports nor the capacity of dead nodes.
namespace lightcone::protocols::partitioning {
namespace {

using namespace std::chrono_literals;

/// s1 has a, d, g and j; s2 has b, e, h and k; s3 has the others.
Parameters twelveRanges(bool balance = false)
{
    auto parameters = with(Strategy::Range);
    parameters.bounds = "b c d e f g h i j k l";
    parameters.balance = balance;
    return parameters;
}

/// 100 reads a second, each of a random one of these letters.
void readLetters(Cluster& cluster, std::string_view letters)
{
    Dice dice(3);
    sim::Load load;
    load.clients = {clientId(1)};
    load.interval = 10ms;
    for (int i = 0; i < 2000; ++i) {
        const std::string key(1, letters[dice.below(letters.size())]);
        load.bodies.push_back(node::makePayload<Request>(kv::Get{key}));
    }
    cluster.act(load);
}

std::ptrdiff_t shardsOn(const Cluster& cluster, std::uint32_t store)
{
    return std::ranges::count(cluster.map().directory().places, cluster.storeNode(store),
                              &Place::owner);
}

Epoch versionsWithin(Cluster& cluster, Duration duration)
{
    const auto before = cluster.map().version();
    cluster.run(duration);
    EXPECT_EQ(cluster.problem(), "");
    return cluster.map().version() - before;
}

TEST(Balancing, RestsWhenNoMoveHelps)
{
    // even; four equal shards on three nodes; one shard that is too hot for any node
    for (const auto* letters : {"abcdefghijkl", "abcd", "aaaaaaaabcef"}) {
        for (const std::uint32_t memory : {50U, 0U}) {
            auto parameters = twelveRanges(true);
            parameters.loadMemory = memory;
            Cluster cluster(parameters);
            readLetters(cluster, letters);
            cluster.run(5s);
            EXPECT_EQ(versionsWithin(cluster, 10s) == 0, memory != 0) << letters;
        }
    }
}

TEST(Balancing, SpreadsAHotSpotThatComesLate)
{
    Cluster cluster(twelveRanges(true));
    readLetters(cluster, "abcdefghijkl");
    cluster.run(10s);
    cluster.act(sim::StopLoad{});
    readLetters(cluster, "adg");
    cluster.run(10s);
    EXPECT_EQ((std::set{cluster.ownerOf(1), cluster.ownerOf(4), cluster.ownerOf(7)}.size()), 3U);
    EXPECT_EQ(versionsWithin(cluster, 5s), 0U);
}

TEST(Balancing, DoesNotSplitAndMergeInTurns)
{
    for (const std::uint32_t memory : {50U, 0U}) {
        auto parameters = twoRanges();
        parameters.splitLoad = 55;
        parameters.mergeKeys = 1;
        parameters.loadMemory = memory;
        Cluster cluster(parameters);
        readLetters(cluster, "abcdwwwzzz");
        cluster.run(5s);
        EXPECT_EQ(versionsWithin(cluster, 10s) == 0, memory != 0);
    }
}

TEST(SilentNode, GetsNoShardOfADrain)
{
    for (const auto strategy :
         {Strategy::Range, Strategy::Consistent, Strategy::Rendezvous, Strategy::Modulo}) {
        for (const auto deadFor : {0s, 2s}) {
            auto parameters = twelveRanges();
            parameters.strategy = strategy;
            parameters.tokens = 8;
            Cluster cluster(parameters);
            cluster.put("a", "1");
            cluster.crash(cluster.storeNumber(3));
            cluster.run(deadFor);
            ASSERT_TRUE(cluster.done(Drain{NodeId(first)}));
            EXPECT_TRUE(cluster.until([&] { return shardsOn(cluster, 1) == 0; }, 2500ms - deadFor));
            cluster.restart(cluster.storeNumber(3));
            EXPECT_TRUE(cluster.settle());
            EXPECT_EQ(cluster.valueOf("a"), "1");
            EXPECT_EQ(cluster.problem(), "");
        }
    }
}

TEST(SilentNode, StopsADrainWithoutSilentAfter)
{
    auto parameters = twelveRanges();
    parameters.silentAfter = 0;
    Cluster cluster(parameters);
    cluster.run(100ms);
    cluster.crash(second);
    cluster.run(2s);
    ASSERT_TRUE(cluster.done(Drain{NodeId(first)}));
    EXPECT_FALSE(cluster.settle());
}

TEST(SilentNode, HoldsUpAtMostTheShardThatItIsHanded)
{
    for (auto after = 0ms; after < 30ms; after += 1ms) {
        auto parameters = twelveRanges();
        parameters.concurrentMoves = 1;
        Cluster cluster(parameters);
        cluster.put("a", "1");
        ASSERT_TRUE(cluster.done(Drain{NodeId(first)}));
        cluster.run(after);
        cluster.crash(second);
        cluster.run(2s);
        const auto frozen =
            std::ranges::count_if(cluster.store(1).holdings().shards, [](const auto& each) {
                return each.second.standing == Standing::Frozen;
            });
        EXPECT_LE(frozen, 1);
        EXPECT_EQ(shardsOn(cluster, 1), frozen) << after.count();
        cluster.restart(second);
        EXPECT_TRUE(cluster.settle());
        EXPECT_EQ(cluster.valueOf("a"), "1");
        EXPECT_EQ(cluster.problem(), "");
    }
}

TEST(SilentNode, TakesNoPartInAJoinOrALoss)
{
    auto parameters = twelveRanges();
    parameters.lease = 300ms;
    Cluster cluster(parameters);
    cluster.run(100ms);
    cluster.crash(first);
    cluster.run(2s);
    cluster.startStore(4);
    ASSERT_TRUE(cluster.done(Add{cluster.storeNode(4)}));
    EXPECT_TRUE(cluster.settle());
    EXPECT_GE(shardsOn(cluster, 4), 2);
    ASSERT_TRUE(cluster.done(Lose{NodeId(second)}));
    EXPECT_TRUE(cluster.settle());
    EXPECT_EQ(shardsOn(cluster, 2), 0);
    EXPECT_EQ(cluster.problem(), "");
}

TEST(SilentNode, GetsItsShareWhenItStarts)
{
    Cluster cluster(twelveRanges());
    ASSERT_TRUE(cluster.done(Add{cluster.storeNode(4)}));
    cluster.run(2s);
    EXPECT_TRUE(cluster.map().directory().changes.empty());
    cluster.startStore(4);
    EXPECT_TRUE(cluster.settle());
    EXPECT_EQ(shardsOn(cluster, 4), 3);
}

TEST(SilentNode, DoesNotStopTheBalancingOfOthers)
{
    for (const auto deadFor : {0s, 2s}) {
        Cluster cluster(twelveRanges(true));
        cluster.run(100ms);
        cluster.crash(second);
        cluster.run(deadFor);
        readLetters(cluster, "ad");
        cluster.run(5s);
        EXPECT_NE(cluster.ownerOf(1), cluster.ownerOf(4));
        EXPECT_TRUE(cluster.map().directory().changes.empty());
        EXPECT_EQ(cluster.problem(), "");
    }
}

TEST(SilentNode, IsNotOneThatTheMapServiceCouldNotHear)
{
    Process map(mapService, twoRanges());
    map.wait(60s);
    map.receive(first, Report{});
    map.ask(Move{1, NodeId(second)});
    EXPECT_TRUE(map.sentTo<Migrate>(first));
}

} // namespace
} // namespace lightcone::protocols::partitioning
