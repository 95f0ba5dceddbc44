#include "engine/kv/feed.h"

#include <gtest/gtest.h>

namespace lightcone::kv {
namespace {

using namespace std::chrono_literals;

/// A feed that sends one full window after the other.
struct FedLink
{
    FeedLimits limits{1 << 20, 1 << 20, 50ms, 150ms};
    Feed feed;
    Instant now;

    /// Returns the longest time that a piece was on the link, without the round trip.
    Duration carry(int pieces, std::int64_t bytesPerSecond, Duration roundTrip)
    {
        Duration longest{};
        for (int piece = 0; piece < pieces; ++piece) {
            const auto bytes = pieceLength(&feed, limits, SIZE_MAX);
            const auto takes = Duration(1s) * static_cast<std::int64_t>(bytes) / bytesPerSecond;
            feed.sendPiece(now, 7, 0, bytes, false);
            now += takes + roundTrip;
            feed.confirm(now, limits, bytes);
            longest = std::max(longest, takes);
        }
        return longest;
    }
};

TEST(Feed, GrowsToItsLimitOnAFastLinkOfAnyLength)
{
    for (const auto roundTrip : {1ms, 250ms}) {
        FedLink link;
        link.carry(12, 1'000'000'000, roundTrip);
        EXPECT_EQ(link.feed.window, link.limits.window);
    }
}

TEST(Feed, FillsASlowLinkForAboutAHeartbeat)
{
    for (const auto bandwidth : {100'000, 1'000'000, 10'000'000}) {
        FedLink link;
        const auto longest = link.carry(40, bandwidth, 10ms);
        EXPECT_GT(longest, 25ms) << bandwidth;
        EXPECT_LT(longest, 70ms) << bandwidth;
    }
}

TEST(Feed, ShrinksWhenTheLinkNarrows)
{
    FedLink link;
    link.carry(12, 1'000'000'000, 1ms);
    link.carry(1, 100'000, 1ms);
    EXPECT_LT(link.carry(20, 100'000, 1ms), 70ms);
}

TEST(Feed, GrowsOnABusyMachineThatDelaysMostAnswers)
{
    FedLink link;
    for (int turn = 0; turn < 12; ++turn) {
        link.carry(1, 1'000'000'000, 5ms);
        link.carry(4, 1'000'000'000, 300ms);
    }
    EXPECT_EQ(link.feed.window, link.limits.window);
}

TEST(Feed, LearnsALongerRoundTrip)
{
    FedLink link;
    link.carry(12, 1'000'000'000, 1ms);
    link.carry(6, 1'000'000'000, 100ms);
    EXPECT_LT(link.feed.window, link.limits.window / 2);
    link.carry(50, 1'000'000'000, 100ms);
    EXPECT_EQ(link.feed.window, link.limits.window);
}

TEST(Feed, RepeatsOnlyWhatIsOverdueAndEachTimeLater)
{
    FedLink link;
    for (const auto timeout : {150ms, 300ms, 600ms}) {
        link.feed.sendPiece(link.now, 7, 0, 1000, false);
        EXPECT_FALSE(link.feed.admitQuestion(link.now + timeout - 1ms, link.limits));
        link.now += timeout;
        EXPECT_TRUE(link.feed.admitQuestion(link.now, link.limits));
    }
    link.feed.sendPiece(link.now, 7, 0, 1000, false);
    EXPECT_TRUE(link.feed.admitQuestion(link.now - 1s, link.limits)) << "a clock was set back";
}

struct FedEntry
{
    std::variant<Put> command;
};

TEST(Feed, AnEntryThatIsLargerThanTheWindowTravelsAlone)
{
    FedLink link;
    const FedEntry large{Put{"x", std::string(5000, 'v')}};
    const Log<FedEntry> log{large, large};
    const auto first = link.feed.portion(log, 0, 64, link.limits);
    EXPECT_EQ(first.count, 1U);
    link.feed.send(link.now, 2, first.bytes);
    EXPECT_EQ(link.feed.portion(log, 1, 64, link.limits).count, 0U);
}

TEST(Feeds, KeepTheLogOnlyForANodeThatNeedsItAndIsHeard)
{
    const FedLink link;
    const Log<FedEntry> log{{Put{"x", "1"}}, {Put{"x", "2"}}};
    Feeds feeds;
    feeds.open(NodeId(2), link.limits)->hear(link.now, link.limits, 2);
    EXPECT_FALSE(feeds.postpone(link.now, link.limits, log, {1, 2, 1, 0}));
    EXPECT_TRUE(feeds.postpone(link.now + 5s, link.limits, log, {1, 2, 2, 0}));
    EXPECT_FALSE(feeds.postpone(link.now + 6s, link.limits, log, {1, 2, 2, 0}));
}

} // namespace
} // namespace lightcone::kv
