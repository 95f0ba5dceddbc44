#include "engine/trace/duration_text.h"

#include <gtest/gtest.h>

namespace lightcone::trace {
namespace {

using namespace std::chrono_literals;

TEST(DurationText, HasTheDigitsOfItsPrecision)
{
    EXPECT_EQ(durationText(12'345us, Precision::Measured), "12.3 ms");
    EXPECT_EQ(durationText(1236ms, Precision::ThreeDigits), "1.24 s");
    EXPECT_EQ(durationText(2500us, Precision::Running), "2.5 ms");
    EXPECT_EQ(durationText(0s, Precision::Running), "0 ms");
    EXPECT_EQ(durationText(1250ms, Precision::Running), "1.25 s");
    EXPECT_EQ(durationText(999'600us, Precision::Glance), "1.0 s");
    EXPECT_EQ(durationText(119s, Precision::Age), "119 s");
    EXPECT_EQ(durationText(71h, Precision::Age), "2 d");
    EXPECT_EQ(durationText(1s + 1ns, Precision::ExactMilliseconds), "1000.000001 ms");
    EXPECT_EQ(durationText(-1900us, Precision::Milliseconds), "-1 ms");
    EXPECT_EQ(durationText(1250ms, Precision::Thousandths), "1.250 s");
    EXPECT_EQ(durationText(65s, Precision::Clock), "1:05");
    EXPECT_EQ(durationText(345min, Precision::Hours), "5.75 h");
}

TEST(DurationText, HasNoExponentAtTheEndOfAUnit)
{
    EXPECT_EQ(durationText(999'700ns, Precision::Measured), "1 ms");
    EXPECT_EQ(durationText(999'990us, Precision::Measured), "1 s");
    EXPECT_EQ(durationText(3h, Precision::Measured), "10800 s");
}

TEST(DurationText, OfAStoryIsNoFinerThanItsSource)
{
    EXPECT_EQ(roundedText(236us), "236 µs");
    EXPECT_EQ(roundedText(236ms), "236 ms");
    EXPECT_EQ(roundedText(236ms, 100ms), "0.2 s");
    EXPECT_EQ(roundedText(2360ms, 1s), "2 s");
    EXPECT_EQ(roundedText(100s), "2 min");
    EXPECT_EQ(roundedText(90min), "1.5 h");
}

} // namespace
} // namespace lightcone::trace
