#include "engine/lessons/repair.h"
#include "tests/engine/analysis/requests/trials.h"

#include <gmock/gmock.h>

#include <fmt/ranges.h>

namespace lightcone::lessons {
namespace {

using testing::ElementsAre;

std::vector<std::string> repairsAtEndOf(const std::string& text)
{
    const auto recording = test::recorded(text);
    EXPECT_FALSE(test::refusedLineOf(*recording.run)) << text;
    return repairLines(*recording.trace, recording.states->at(EventId(recording.trace->size())));
}

/// Returns the repairs, and expects that they leave nothing to repair.
std::vector<std::string> completeRepairsOf(const std::string& text)
{
    auto lines = repairsAtEndOf(text);
    EXPECT_THAT(repairsAtEndOf(fmt::format("{}{}\nrun 1s\n", text, fmt::join(lines, "\n"))),
                testing::IsEmpty());
    return lines;
}

TEST(RepairLines, CoverEveryKindOfFault)
{
    EXPECT_THAT(completeRepairsOf("cluster load_balancer clients=3\nrequest slow 10 to b3\n"
                                  "request fail 1 to b3\nrun 200ms\ncrash b1\npause b3\n"
                                  "isolate b2\ncut b2 b4\nlink lb1 b4 loss=0.5\nnetwork loss=1%\n"
                                  "rule hold any from b4\ndisk b1 full\nclock b2 drift=2\n"
                                  "cpu b4 slow=5ms\nrun 1s\n"),
                ElementsAre("heal", "network reset", "unrule", "disk b1 ok",
                            "clock b2 skew=+0s drift=1", "cpu b4 ok", "restart b1", "resume b3",
                            "request slow 1 to b3 from c3", "request fail 0 to b3 from c3"));
}

TEST(RepairLines, CoverWhatFaultsLeaveBehind)
{
    EXPECT_THAT(completeRepairsOf("cluster raft nodes=3\nload rate=50/s mix=put:1\n"
                                  "at 1s disk n3 full\nclock n1 drift=1.01\n"
                                  "at 2s clock n1 drift=1\nrun 1s\n"),
                ElementsAre("disk n3 ok", "clock n1 skew=+0s drift=1", "restart n3"));
}

} // namespace
} // namespace lightcone::lessons
