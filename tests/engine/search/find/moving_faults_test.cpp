#include "engine/search/find/random/walk.h"
#include "engine/session/runner/recording.h"
#include "tests/engine/search/find/plans.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <set>

namespace lightcone::search::find {
namespace {

TEST(MovingFaults, TheRepairOfAFaultOnARoleFollowsItInEverySeed)
{
    const auto plan = planOf("cluster raft nodes=3 seed=1\nat 1s crash leader for 500ms\n"
                             "at 3s cpu leader slow=1ms for 500ms\nat 4s stop\n");
    const auto context = contextOf(plan, {}).value();
    const std::unordered_set<std::uint64_t> known;
    std::set<std::string> restarts;
    for (std::uint64_t seed = 1; seed <= 6; ++seed) {
        RandomWalk walk(context, RunSnapshot(context, std::make_shared<SeedSetup>(context, seed)),
                        Dice(seed), known);
        ASSERT_FALSE(walk.runUntil(Instant(std::chrono::seconds(4))));
        const auto lines = walk.snapshot().lines();
        ASSERT_EQ(lines.size(), 4U) << "seed " << seed;
        EXPECT_THAT(repairsFor(walk.snapshot().world), testing::IsEmpty()) << "seed " << seed;
        restarts.insert(lines[1].text);
    }
    EXPECT_GT(restarts.size(), 1U);
}

TEST(MovingFaults, TheSearchRepairsEveryKindBeforeItAwaitsRecovery)
{
    const auto recording =
        session::recordScenario(
            planOf("cluster raft nodes=3\nat 1s isolate n1\nlink n2 latency=5ms\n"
                   "rule drop any to n3\ndisk n1 slow=2\ndisk n1 slow=3\n"
                   "clock n1 skew=+1ms drift=2\ncpu n2 slow=1ms\npause n2\n"
                   "crash n3\n"))
            .value();
    std::vector<std::string> lines;
    for (const auto& repair : repairsFor(recording.run->simulation())) {
        lines.push_back(toText(repair));
    }
    EXPECT_THAT(lines,
                testing::ElementsAre("heal", "network reset", "unrule", "disk n1 ok",
                                     "clock n1 drift=1", "cpu n2 ok", "resume n2", "restart n3"));
}

} // namespace
} // namespace lightcone::search::find
