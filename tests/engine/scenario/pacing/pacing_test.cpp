#include "engine/scenario/pacing/pacing.h"
#include "tests/engine/scenario/pacing/story.h"

#include <gtest/gtest.h>

#include <chrono>
#include <vector>

namespace lightcone::scenario::pacing {
namespace {

using std::chrono::microseconds;
using std::chrono::milliseconds;
using std::chrono::seconds;
using trace::Kind;

/// The wall-clock time that a message is on its way.
Duration shown(const Pacing& pacing, const trace::Trace& trace, EventId sent, EventId arrived)
{
    return pacing.elapsedAt(trace[arrived].at) - pacing.elapsedAt(trace[sent].at);
}

TEST(Pacing, ANewMessageTravelsForAboutASecond)
{
    for (const Duration latency :
         {Duration(microseconds(200)), Duration(milliseconds(3)), Duration(milliseconds(80))}) {
        Story story;
        const auto text = story.text(milliseconds(10), "Look.");
        const auto sent = story.send(milliseconds(10), 1, 2);
        const auto arrived = story.deliver(milliseconds(10) + latency, sent);
        const Pacing pacing(story.trace, text, arrived);
        EXPECT_GE(pacing.length(), milliseconds(990)) << toText(latency);
        EXPECT_LE(pacing.length(), milliseconds(1010)) << toText(latency);
        EXPECT_EQ(pacing.longestStillTime(), Duration::zero());
        const auto half = pacing.instantAt(pacing.length() / 2);
        EXPECT_GT(half, Instant(milliseconds(10) + latency / 3));
        EXPECT_LT(half, Instant(milliseconds(10) + latency * 2 / 3));
    }
}

TEST(Pacing, RepeatedKindsAreFaster)
{
    Story story;
    const auto text = story.text(Duration::zero(), "Look.");
    std::vector<Duration> times;
    std::vector<std::pair<EventId, EventId>> beats;
    for (int i = 0; i < 10; ++i) {
        const auto at = milliseconds(50 * (i + 1));
        const auto timer = story.happen(at, Kind::Timer, 1);
        const auto sent = story.send(at, 1, 2, 0, timer);
        beats.emplace_back(sent, story.deliver(at + milliseconds(2), sent));
    }
    const auto sent = story.send(milliseconds(600), 2, 1, 1);
    const auto answer = story.deliver(milliseconds(602), sent);
    const Pacing pacing(story.trace, text, answer);
    for (const auto& [from, to] : beats) {
        times.push_back(shown(pacing, *story.trace, from, to));
    }
    EXPECT_GT(times[0], milliseconds(900));
    EXPECT_LT(times[1], milliseconds(600));
    EXPECT_LT(times[9], milliseconds(200));
    EXPECT_GT(times[9], milliseconds(50)) << "it can still be seen";
    EXPECT_GT(shown(pacing, *story.trace, sent, answer), milliseconds(900)) << "another kind";
}

TEST(Pacing, IdleTimePassesInAMomentAndSaysHowMuch)
{
    Story story;
    const auto text = story.text(milliseconds(10), "Look.");
    const auto sent = story.send(milliseconds(170), 1, 2);
    const auto arrived = story.deliver(milliseconds(173), sent);
    const Pacing pacing(story.trace, text, arrived);
    const auto idle = pacing.elapsedAt(Instant(milliseconds(170)));
    EXPECT_GE(idle, milliseconds(500));
    EXPECT_LE(idle, milliseconds(800));
    EXPECT_EQ(pacing.skippedAt(idle / 2), Duration(milliseconds(160)));
    EXPECT_EQ(pacing.skippedAt(idle + milliseconds(10)), std::nullopt);
    EXPECT_EQ(pacing.longestStillTime(), idle);
    EXPECT_EQ(pacing.eventAt(idle / 2), text);
}

TEST(Pacing, AMessageThatIsHeldIsWaitedForLikeIdleTime)
{
    Story story;
    const auto text = story.text(Duration::zero(), "Look.");
    const auto slow = story.send(milliseconds(1), 1, 2);
    for (int i = 1; i < 6; ++i) {
        const auto timer = story.happen(milliseconds(10 * i), Kind::Timer, 1);
        story.deliver(milliseconds(10 * i + 2), story.send(milliseconds(10 * i), 1, 3, 0, timer));
    }
    const auto arrived = story.deliver(seconds(20), slow);
    const Pacing pacing(story.trace, text, arrived);
    EXPECT_LT(pacing.length(), seconds(6));
    EXPECT_LE(pacing.longestStillTime(), milliseconds(800));
}

TEST(Pacing, BeginsAndEndsAtItsEvents)
{
    Story story;
    const auto text = story.text(milliseconds(5), "Look.");
    const auto sent = story.send(milliseconds(5), 1, 2);
    const auto arrived = story.deliver(milliseconds(8), sent);
    const auto end = story.text(milliseconds(8), "It is there.");
    const Pacing pacing(story.trace, text, end);
    EXPECT_EQ(pacing.eventAt(Duration::zero()), text);
    EXPECT_EQ(pacing.eventAt(Duration(1)), sent) << "at the same instant";
    EXPECT_EQ(pacing.eventAt(pacing.length() - milliseconds(1)), sent);
    EXPECT_EQ(pacing.eventAt(pacing.length()), end);
    EXPECT_EQ(pacing.eventAt(pacing.length() + seconds(9)), end);
    EXPECT_EQ(pacing.instantAt(-seconds(1)), Instant(milliseconds(5)));
    EXPECT_EQ(pacing.instantAt(seconds(99)), Instant(milliseconds(8)));
    EXPECT_LT(arrived, end);
}

TEST(Pacing, AWayWithoutEventsStandsStillBeforeItsStartToo)
{
    Story story;
    const auto text = story.text(milliseconds(5), "Look.");
    const Pacing pacing(story.trace, text, text);
    EXPECT_EQ(pacing.instantAt(-seconds(1)), Instant(milliseconds(5)));
    EXPECT_EQ(pacing.skippedAt(-seconds(1)), std::nullopt);
}

TEST(Pacing, TextsAtTheSameMomentFollowAtOnce)
{
    Story story;
    const auto text = story.text(milliseconds(5), "One.");
    const auto next = story.text(milliseconds(5), "Two.");
    const Pacing pacing(story.trace, text, next);
    EXPECT_EQ(pacing.length(), Duration::zero());
    EXPECT_EQ(pacing.eventAt(Duration::zero()), next);
    EXPECT_EQ(pacing.instantAt(seconds(1)), Instant(milliseconds(5)));
    EXPECT_EQ(pacing.skippedAt(Duration::zero()), std::nullopt);
    EXPECT_EQ(Pacing(story.trace, next, next).length(), Duration::zero());
}

TEST(Pacing, BeginsAtTheStartOfTheRunWithoutAText)
{
    Story story;
    const auto first = story.happen(milliseconds(300), Kind::Timer, 1);
    const Pacing pacing(story.trace, {}, first);
    EXPECT_EQ(pacing.instantAt(Duration::zero()), Instant{});
    EXPECT_EQ(pacing.eventAt(Duration::zero()), EventId{});
    EXPECT_EQ(pacing.eventAt(pacing.length()), first);
    EXPECT_LE(pacing.length(), milliseconds(800));
}

/// Time never runs backwards, both directions agree, and there is always something to see.
void expectSound(const Pacing& pacing, EventId from, EventId to)
{
    EXPECT_LE(pacing.length(), seconds(13));
    EXPECT_LE(pacing.longestStillTime(), seconds(3));
    auto instant = pacing.instantAt(Duration::zero());
    auto event = from;
    constexpr int steps = 2000;
    for (int i = 0; i <= steps; ++i) {
        const auto elapsed = pacing.length() * i / steps;
        const auto now = pacing.instantAt(elapsed);
        ASSERT_GE(now, instant);
        ASSERT_GE(pacing.eventAt(elapsed), event);
        const auto back = pacing.elapsedAt(now);
        ASSERT_LE(back, elapsed + milliseconds(1));
        ASSERT_GE(pacing.instantAt(back + microseconds(1)), now - microseconds(1));
        instant = now;
        event = pacing.eventAt(elapsed);
    }
    EXPECT_EQ(event, to);
}

TEST(Pacing, HoldsItsLimitsInAnyRun)
{
    for (std::uint64_t seed = 1; seed <= 30; ++seed) {
        const auto trace = synthetic::makeTrace({.seed = seed}, 3000);
        for (const auto& [from, to] :
             {std::pair(0, 3000), std::pair(5, 40), std::pair(700, 1500), std::pair(2999, 3000)}) {
            const EventId begin(static_cast<std::uint64_t>(from));
            const EventId end(static_cast<std::uint64_t>(to));
            expectSound(Pacing(trace, begin, end), begin, end);
        }
    }
}

TEST(Pacing, AMillionEventsTakeTwelveSecondsToWatch)
{
    const auto trace = synthetic::makeTrace({}, 1'000'000);
    const Pacing pacing(trace, EventId(1), EventId(1'000'000));
    EXPECT_GT(pacing.length(), seconds(5));
    expectSound(pacing, EventId(1), EventId(1'000'000));
}

TEST(Pacing, IsTheSameEachTime)
{
    const auto trace = synthetic::makeTrace({.seed = 5}, 2000);
    const Pacing one(trace, EventId(10), EventId(1900));
    const Pacing two(synthetic::makeTrace({.seed = 5}, 2000), EventId(10), EventId(1900));
    for (int i = 0; i < 100; ++i) {
        EXPECT_EQ(one.instantAt(one.length() * i / 100), two.instantAt(two.length() * i / 100));
    }
}

} // namespace
} // namespace lightcone::scenario::pacing
