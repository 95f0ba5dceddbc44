#include "engine/scenario/pacing/reading_time.h"

#include <gtest/gtest.h>

#include <chrono>
#include <string>

namespace lightcone::scenario::pacing {
namespace {

using std::chrono::milliseconds;
using std::chrono::seconds;

std::string repeated(const std::string& word, int times)
{
    std::string text;
    for (int i = 0; i < times; ++i) {
        text += word;
    }
    return text;
}

TEST(ReadingTime, TwoHundredWordsTakeAMinuteAndAMoment)
{
    EXPECT_EQ(readingTime(repeated("word ", 200)), seconds(61));
    EXPECT_EQ(readingTime("Three short words."), milliseconds(1900));
}

TEST(ReadingTime, ThreeHundredChineseCharactersTakeAMinuteAndAMoment)
{
    EXPECT_EQ(readingTime(repeated("字", 300)), seconds(61));
    EXPECT_EQ(readingTime("五个跟随者，在等待。"), milliseconds(1000 + 8 * 200));
}

TEST(ReadingTime, MixedTextCountsWordsAndCharacters)
{
    EXPECT_EQ(readingTime("n5 又有了 x=1。"), milliseconds(1000 + 2 * 300 + 3 * 200));
}

TEST(ReadingTime, PunctuationIsNoWord)
{
    EXPECT_EQ(readingTime("yes – or no …"), readingTime("yes or no"));
    EXPECT_EQ(readingTime("R + W > N"), readingTime("R W N"));
}

TEST(ReadingTime, NothingToReadTakesNoTime)
{
    EXPECT_EQ(readingTime(""), Duration::zero());
    EXPECT_EQ(readingTime(" \n …"), Duration::zero());
}

TEST(ReadingTime, AnyBytesAreSafe)
{
    EXPECT_GT(readingTime("\xE4\xB8 \x80\xFF word"), Duration::zero());
    EXPECT_GE(readingTime(std::string(1000, '\xF4')), Duration::zero());
}

} // namespace
} // namespace lightcone::scenario::pacing
