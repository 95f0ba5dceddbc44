#include "tests/engine/search/experiment/studied.h"

namespace lightcone::search::experiment {
namespace {

TEST(ExperimentLimits, AsynchronousReplicationLosesUnsentWrites)
{
    const auto crashWith = [](const std::string& limits) {
        return studied("cluster replication clients=40 bandwidth=50kB/s " + limits + R"(
regions twoRegions
at 1s load loop=open rate=40/s keys=100 length=1000
at 2s crash n1
at 4s stop
vary acknowledge=async, sync
seeds 10
measure lostWrites
)");
    };
    const auto unlimited = crashWith("");
    EXPECT_THAT(unlimited, hasRemark("Here, everything that a node has sent survives its crash."));
    const auto limited = crashWith("cpuTime=10us nodeBandwidth=80MB/s");
    EXPECT_GT(limited.outcome.cases[0].aboveZero, unlimited.outcome.cases[0].aboveZero);
    EXPECT_EQ(limited.outcome.cases[1].aboveZero, 0U);
    EXPECT_THAT(limited, hasRemark("A crash loses only the bytes that wait for bandwidth"));
}

TEST(ExperimentLimits, StorageNodesScaleOnlyIfStepsTakeTime)
{
    const auto readsWith = [](const std::string& limits) {
        return studied("cluster partitioning routers=8 clients=64 latency=1ms..3ms " + limits + R"(
at 100ms load rate=max keys=1000 mix="get:1"
at 300ms stop
vary nodes=1, 9
seeds 2
measure throughput
measure from 200ms
)");
    };
    const auto saysStepsAreFree = hasRemark("Steps take no CPU time here");
    EXPECT_THAT(readsWith(""), saysStepsAreFree);
    const auto limited = readsWith("cpuTime=500us");
    EXPECT_THAT(limited, testing::Not(saysStepsAreFree));
    EXPECT_THAT(summaryTextOf(limited, {}).assumptions, testing::HasSubstr("per step 500"));
    EXPECT_THAT(limited, hasRemark("Every request passes through r1"));
    EXPECT_NEAR(limited.outcome.cases[0].centre, 2000, 100);
    EXPECT_GT(limited.outcome.cases[1].centre, 2 * limited.outcome.cases[0].centre);
}

} // namespace
} // namespace lightcone::search::experiment
