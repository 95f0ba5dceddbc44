#include "engine/real/programs/search/run_schedule.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace lightcone::real::programs {
namespace {

/// Two faults that overlap, one second apart each.
RunSchedule overlappingSchedule()
{
    RunSchedule schedule{.nodes = 2, .end = std::chrono::seconds(20)};
    for (const auto* text : {"network loss=30%", "network latency=20ms", "end network latency=20ms",
                             "network reset"}) {
        schedule.lines.push_back({std::chrono::seconds(schedule.lines.size()), text});
    }
    return schedule;
}

std::vector<std::string> scheduledTextsOf(const RunSchedule& schedule)
{
    std::vector<std::string> texts;
    for (const auto& line : schedule.lines) {
        texts.push_back(line.text);
    }
    return texts;
}

TEST(RunSchedule, NoRepairCountsAsAFault)
{
    EXPECT_EQ(overlappingSchedule().size().faults, 2U);
}

TEST(RunSchedule, AFaultIsRemovedTogetherWithItsEnd)
{
    for (const auto& smaller : withFewerLines(overlappingSchedule())) {
        const auto texts = scheduledTextsOf(smaller);
        EXPECT_LE(std::ranges::count(texts, "end network latency=20ms"),
                  std::ranges::count(texts, "network latency=20ms"));
    }
}

TEST(RunSchedule, AnExcerptBeginsWithoutTheFaultsThatHaveEnded)
{
    const auto excerpts =
        aroundFailure(overlappingSchedule(), {.at = std::chrono::milliseconds(2500)});
    EXPECT_THAT(scheduledTextsOf(excerpts.front()), testing::ElementsAre("network loss=30%"));
}

} // namespace
} // namespace lightcone::real::programs
