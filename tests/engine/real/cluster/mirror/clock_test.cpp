#include "engine/real/cluster/mirror/run_clock.h"

#include <gtest/gtest.h>

namespace lightcone::real::cluster::mirror {
namespace {

using namespace std::chrono_literals;
using std::chrono::milliseconds;
using std::chrono::seconds;

const NodeId n1(1);
constexpr std::int64_t begun = 1'700'000'000'000'000'000;

cluster::HybridTime after(Duration time)
{
    return {begun + time.count(), 0};
}

// A node reports its time before its old inputs are sorted.
TEST(RunClock, RunBeginsWithTheNodesOldestInputs)
{
    RunClock clock;
    clock.watermark(n1, after(seconds(120)), milliseconds(1));
    EXPECT_EQ(clock.at(after(seconds(0)), milliseconds(2), true), Instant(seconds(0)));
    EXPECT_EQ(clock.at(after(seconds(60)), milliseconds(3), true), Instant(seconds(60)));
    clock.watermark(n1, after(seconds(120) + milliseconds(50)), milliseconds(51));
    EXPECT_EQ(clock.now(milliseconds(51)), Instant(seconds(120) + milliseconds(50)));
    EXPECT_EQ(clock.at(after(seconds(120) + milliseconds(60)), milliseconds(61), false),
              Instant(seconds(120) + milliseconds(60)));
}

TEST(RunClock, InputTimesAreCloseToTheirArrival)
{
    RunClock clock;
    clock.at(after(seconds(0)), milliseconds(0), true);
    clock.watermark(n1, after(seconds(1)), milliseconds(0));
    EXPECT_EQ(clock.at(after(seconds(3600)), milliseconds(100), false),
              Instant(seconds(1) + milliseconds(120)))
        << "somebody has set its clock";
}

TEST(RunClock, ADelayedFirstWatermarkMovesNoLaterInput)
{
    RunClock clock;
    clock.at(after(0s), 0s, true);
    clock.watermark(n1, after(1s), 1800ms);
    clock.watermark(n1, after(2s), 2s);
    EXPECT_EQ(clock.at(after(3s), 3s, false), Instant(3s));
}

/// Ten watermarks per second from `from` on, from a clock that is ahead, with that delay.
void beats(ClockOffset& offset, Duration from, Duration length, Duration ahead, Duration way)
{
    for (auto at = from; at < from + length; at += 100ms) {
        const auto ours = (24h + at).count();
        offset.watermark(ours + (ahead - way).count(), ours);
    }
}

TEST(ClockOffset, UsesTheWatermarkWithTheLeastDelay)
{
    ClockOffset offset;
    beats(offset, 0s, 1s, 40ms, 30ms);
    EXPECT_EQ(offset.offset(), 10ms);
    beats(offset, 1s, 100ms, 40ms, 0ms);
    EXPECT_EQ(offset.offset(), 40ms);
    beats(offset, 2s, 5s, 40ms, 30ms);
    EXPECT_EQ(offset.offset(), 40ms);
}

TEST(ClockOffset, BusyExplorerDoesNotChangeTheOffset)
{
    ClockOffset offset;
    beats(offset, 0s, 1s, 0ms, 1ms);
    beats(offset, 1s, 8s, 0ms, 70ms);
    EXPECT_EQ(offset.offset(), 0ms);
}

TEST(ClockOffset, DetectsAChangedClock)
{
    ClockOffset offset;
    beats(offset, 0s, 5s, 0ms, 1ms);
    beats(offset, 5s, 200ms, 2s, 1ms);
    EXPECT_EQ(offset.offset(), 1999ms) << "forward at once";
    beats(offset, 6s, 12s, -3s, 1ms);
    EXPECT_EQ(offset.offset(), -3001ms) << "back when nothing of the last ten seconds says more";
}

TEST(ClockOffset, SurvivesSettingBackTheExplorersClock)
{
    ClockOffset offset;
    beats(offset, 1h, 5s, 0ms, 1ms);
    beats(offset, 0s, 1s, 1h, 1ms); // the other clock continues, this one is an hour earlier
    EXPECT_EQ(offset.offset(), 1h - 1ms);
    beats(offset, 1s, 12s, 20ms, 0ms);
    EXPECT_EQ(offset.offset(), 20ms);
}

} // namespace
} // namespace lightcone::real::cluster::mirror
