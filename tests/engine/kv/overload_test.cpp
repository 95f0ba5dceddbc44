#include "engine/kv/backoff.h"
#include "engine/kv/pace.h"
#include "engine/kv/repeats.h"
#include "engine/node/deadline.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace lightcone::kv {
namespace {

using namespace std::chrono_literals;
using testing::ElementsAre;

constexpr NodeId askedPeer(2);

/// Questions 1 to 3 of a node with so many operations, sent after one second.
Repeats threeQuestions(std::uint64_t operations)
{
    Repeats repeats;
    for (Repeats::Key key = 1; key <= 3; ++key) {
        repeats.send(key, askedPeer, Instant(1s), {operations}, false);
    }
    return repeats;
}

TEST(Repeats, OfFewQuestionsAreNotTracked)
{
    auto repeats = threeQuestions(16);
    EXPECT_TRUE(repeats.to.empty());
    EXPECT_TRUE(repeats.admit(1, Instant(1100ms), 100ms));
}

TEST(Repeats, TellLostQuestionsFromQueuedOnes)
{
    auto repeats = threeQuestions(17);
    const Instant now(1100ms);
    repeats.hear(askedPeer, now);
    repeats.answer(2, askedPeer);
    EXPECT_FALSE(repeats.isQueued(1, now, 100ms));
    EXPECT_TRUE(repeats.admit(1, now, 100ms));
    repeats.send(1, askedPeer, now, {2}, true);
    EXPECT_FALSE(repeats.admit(1, now, 100ms));
    repeats.answer(1, askedPeer); // maybe to its first copy
    EXPECT_FALSE(repeats.admit(3, now, 100ms));
    EXPECT_TRUE(repeats.isQueued(3, now, 100ms));
    EXPECT_FALSE(repeats.isQueued(3, now + 100ms, 100ms));
    repeats.forget(3);
    EXPECT_TRUE(repeats.to.empty());
}

TEST(Repeats, ProbeASilentPeerWithOneQuestionAtGrowingIntervals)
{
    auto repeats = threeQuestions(17);
    std::vector<int> probes;
    for (int tick = 1; tick < 25; ++tick) {
        for (Repeats::Key key = 1; key <= 3; ++key) {
            if (repeats.admit(key, Instant(1s + tick * 100ms), 100ms)) {
                probes.push_back(tick);
            }
        }
    }
    EXPECT_THAT(probes, ElementsAre(1, 3, 7, 15, 23));
    EXPECT_TRUE(repeats.admit(1, Instant(), 100ms)) << "the clock was set back";
}

TEST(Backoff, SkipsOnlyLargeRepeats)
{
    Backoffs<NodeId> backoffs;
    std::vector<int> repeats;
    for (int tick = 0; tick < 100; ++tick) {
        EXPECT_TRUE(admitRepeat(backoffs, askedPeer, Instant(tick * 1s), 1s, Feed::little));
        if (admitRepeat(backoffs, askedPeer, Instant(tick * 1s), 1s, Feed::little + 1)) {
            repeats.push_back(tick);
        }
    }
    EXPECT_THAT(repeats, ElementsAre(0, 2, 6, 14, 30, 62, 94));
}

TEST(Pace, AllowsWhatTheLinkCarriesInHalfATimeout)
{
    Pace pace;
    pace.send(Instant(), 5, 2000);
    pace.confirm(Instant(10ms), 4, 200ms);
    EXPECT_EQ(pace.maxBytes, Feed::leastWindow);
    pace.confirm(Instant(20ms), 5, 200ms);
    EXPECT_EQ(pace.maxBytes, 10'000U);
}

TEST(Deadline, StaysKnownAfterItHasPassed)
{
    const auto deadline = node::Deadline::after(Instant(1s), 2s);
    EXPECT_FALSE(deadline.hasPassed(Instant(2s)));
    EXPECT_TRUE(deadline.hasPassed(Instant(3s)));
    EXPECT_EQ(deadline.timeLeft(Instant(9s)), 1ns);
    for (const auto unknown : {Duration::zero(), Duration::min(), Duration::max()}) {
        EXPECT_FALSE(node::Deadline::after(Instant(1s), unknown).hasPassed(Instant::max()));
    }
}

} // namespace
} // namespace lightcone::kv
