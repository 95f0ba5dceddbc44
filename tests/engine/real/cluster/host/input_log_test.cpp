#include "engine/core/check.h"
#include "engine/describe/described.h"
#include "engine/node/catalog.h"
#include "engine/real/cluster/host/input_log.h"

#include <gtest/gtest.h>

namespace lightcone::real::cluster {
namespace {

struct Machine
{
    const node::Protocol* protocol = node::findProtocol("raft");
    Dice dice{7};
    std::uint64_t stands = 0;

    NodeSnapshot stand()
    {
        ++stands;
        NodeSnapshot status;
        status.disk = protocol->makeDisk();
        status.dice = dice;
        status.synced = stands;
        status.timers = {{1, 2, std::chrono::milliseconds(3)}};
        status.paused = true;
        return status;
    }

    InputLog feed(InputLogLimits limits = {})
    {
        return InputLog(3, [this] { return stand(); }, limits);
    }
};

HybridTime at(std::int64_t time)
{
    return {time, 0};
}

ContactChanged wordy(std::uint64_t number)
{
    return {NodeId(2), true, std::string(20, static_cast<char>('a' + number % 26))};
}

TEST(InputLog, NumbersEntriesFromOne)
{
    Machine host;
    auto feed = host.feed();
    EXPECT_EQ(feed.last(), 0u);
    EXPECT_EQ(feed.append(TimerFired{1, 9}, at(5), Instant(Duration(4))), 1u);
    EXPECT_EQ(feed.append(WritesSynced{6}, {5, 1}, {}), 2u);
    EXPECT_EQ(feed.lastTime(), (HybridTime{5, 1}));

    const auto read = entriesOf(feed.read(1, 1000));
    ASSERT_TRUE(read) << read.error().text();
    ASSERT_EQ(read->size(), 2u);
    EXPECT_EQ(std::get<TimerFired>((*read)[0].what).about, 9u);
    EXPECT_EQ((*read)[0].now, Instant(Duration(4)));
    EXPECT_EQ((*read)[1].time, (HybridTime{5, 1}));
    EXPECT_EQ(feed.read(3, 1000).count, 0u);
}

TEST(InputLog, ReadsAtMostTheGivenBytesButAtLeastOneEntry)
{
    Machine host;
    auto feed = host.feed({1 << 20, 64, 1 << 20});
    for (std::uint64_t i = 1; i <= 50; ++i) {
        feed.append(wordy(i), at(static_cast<std::int64_t>(i)), {});
    }
    std::uint64_t next = 1;
    while (next <= 50) {
        const auto interval = feed.read(next, 100);
        ASSERT_GT(interval.count, 0u);
        EXPECT_LE(interval.entries.size(), 100u);
        const auto read = entriesOf(interval);
        ASSERT_TRUE(read) << read.error().text();
        EXPECT_EQ(read->front().number, next);
        next += interval.count;
    }
    EXPECT_EQ(feed.read(7, 1).count, 1u);
}

TEST(InputLog, DropsTheOldestButKeepsACompleteHistoryFromACheckpoint)
{
    Machine host;
    auto feed = host.feed({2000, 100, 500});
    std::uint64_t forgotten = 0;
    for (std::uint64_t i = 1; i <= 2000; ++i) {
        feed.append(wordy(i), at(static_cast<std::int64_t>(i)), {});
        const auto begin = feed.oldestState().encode();
        ASSERT_GE(begin.entry + 1, feed.oldest()) << "after " << i;
        ASSERT_LE(begin.entry, i);
        ASSERT_GE(feed.oldest(), forgotten);
        forgotten = feed.oldest();
        ASSERT_LE(feed.size(), 2000u + 500u + 200u);
    }
    EXPECT_GT(forgotten, 1800u);
    const auto interval = feed.read(feed.oldestState().entry + 1, 1 << 20);
    const auto read = entriesOf(interval);
    ASSERT_TRUE(read) << read.error().text();
    EXPECT_EQ(read->back().number, 2000u);
}

TEST(InputLog, KeepsNoOldCopiesOfALargeState)
{
    Machine host;
    std::size_t stateBytes = 1001;
    InputLog feed(
        3, [&] { return host.stand(); }, {2000, 100, 500, 1000}, [&] { return stateBytes; });
    const auto appendUpTo = [&](std::uint64_t last) {
        while (feed.last() < last) {
            feed.append(wordy(feed.last()), at(static_cast<std::int64_t>(feed.last())), {});
            ASSERT_LE(feed.size(), 2000U + 500U + 200U);
        }
    };
    appendUpTo(500);
    EXPECT_EQ(host.stands, 1U) << "only the state before the boot";
    EXPECT_EQ(feed.oldestState().entry, 500U);
    EXPECT_LT(feed.oldest(), 470U) << "explorers that come back still find their entries";
    stateBytes = 1000;
    appendUpTo(1000);
    EXPECT_LT(feed.oldestState().entry, 990U);
}

TEST(InputLog, ClonesTheNodeRarely)
{
    Machine host;
    auto feed = host.feed({1 << 20, 1000, 10'000});
    for (std::uint64_t i = 1; i <= 2000; ++i) {
        feed.append(wordy(i), at(0), {});
    }
    EXPECT_EQ(host.stands, 1 + feed.size() / 10'000);
}

TEST(InputLog, StepsCanBeRepeatedFromACheckpoint)
{
    Machine host;
    auto feed = host.feed();
    feed.append(TimerFired{}, at(8), {});
    host.dice.next();
    const auto checkpoint = feed.state().encode();
    EXPECT_EQ(checkpoint.incarnation, 3u);
    EXPECT_EQ(checkpoint.entry, 1u);
    EXPECT_EQ(checkpoint.time, at(8));
    EXPECT_TRUE(checkpoint.state.empty());
    EXPECT_TRUE(checkpoint.paused);
    ASSERT_EQ(checkpoint.alarms.size(), 1u);
    EXPECT_EQ(checkpoint.alarms[0].about, 2u);
    const auto again = describe::fromBytes<Checkpoint>(describe::toBytes(checkpoint));
    ASSERT_TRUE(again) << again.error().text();
    auto dice = diceOf(again->dice);
    ASSERT_TRUE(dice);
    EXPECT_EQ(*dice, host.dice);
    EXPECT_EQ(dice->fork(4), host.dice.fork(4));
}

TEST(InputLog, RejectsDiceOfZeros)
{
    EXPECT_FALSE(diceOf({0, 0, 0, 0, 5}));
}

TEST(InputLog, ReportsWhereEntriesAreDamaged)
{
    Machine host;
    auto feed = host.feed();
    for (std::uint64_t i = 1; i <= 5; ++i) {
        feed.append(wordy(i), at(0), {});
    }
    const auto whole = feed.read(1, 10'000);
    for (std::size_t size = 0; size < whole.entries.size(); ++size) {
        auto cut = whole;
        cut.entries.resize(size);
        EXPECT_FALSE(entriesOf(cut)) << size;
    }
    auto more = whole;
    more.count = 4;
    EXPECT_NE(entriesOf(more).error().message.find("continues after"), std::string::npos);
    auto other = whole;
    other.first = 2;
    EXPECT_NE(
        entriesOf(other).error().message.find("entry 2 of the input log was expected, 1 came"),
        std::string::npos);
    auto many = whole;
    many.count = ~std::uint64_t{0};
    EXPECT_FALSE(entriesOf(many));
}

} // namespace
} // namespace lightcone::real::cluster
