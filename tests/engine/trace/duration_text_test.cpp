#include "engine/trace/duration_text.h"

#include <gtest/gtest.h>

namespace lightcone::trace {
namespace {

using namespace std::chrono_literals;

TEST(DurationText, HasThreeSignificantDigits)
{
    EXPECT_EQ(durationText(0s), "0 s");
    EXPECT_EQ(durationText(7ns), "7 ns");
    EXPECT_EQ(durationText(236'400ns), "236 µs");
    EXPECT_EQ(durationText(2500us), "2.5 ms");
    EXPECT_EQ(durationText(12'345us), "12.3 ms");
    EXPECT_EQ(durationText(1236ms), "1.24 s");
    EXPECT_EQ(durationText(-1900us), "-1.9 ms");
    EXPECT_EQ(durationText(119s), "119 s");
    EXPECT_EQ(durationText(150s), "2.5 min");
    EXPECT_EQ(durationText(3h), "3 h");
    EXPECT_EQ(durationText(71h), "2.96 d");
}

TEST(DurationText, TakesTheNextUnitWhereRoundingReachesIt)
{
    EXPECT_EQ(durationText(999'700ns), "1 ms");
    EXPECT_EQ(durationText(999'990us), "1 s");
    EXPECT_EQ(durationText(119'700ms), "2 min");
}

TEST(DurationText, NeedsNoExponent)
{
    EXPECT_EQ(durationText(Duration::max()), "106752 d");
    EXPECT_EQ(durationText(Duration::min()), "-106752 d");
}

TEST(DurationText, HasNoDigitBelowTheResolution)
{
    EXPECT_EQ(durationText(12'345us, 1ms), "12 ms");
    EXPECT_EQ(durationText(236ms, 100ms), "0.2 s");
    EXPECT_EQ(durationText(2360ms, 1s), "2 s");
    EXPECT_EQ(durationText(300us, 1ms), "0 s");
}

TEST(DurationText, KeepsAFixedUnitWhereValuesAreCompared)
{
    EXPECT_EQ(secondsText(12s, 1), "12.0 s");
    EXPECT_EQ(secondsText(1250ms, 3), "1.250 s");
    EXPECT_EQ(millisecondsText(1'250'900us), "1250 ms");
    EXPECT_EQ(millisecondsText(-1900us), "-1 ms");
}

} // namespace
} // namespace lightcone::trace
