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
    EXPECT_THAT(readsWith("cpuTime=0s"), saysStepsAreFree);
    const auto limited = readsWith("cpuTime=500us");
    EXPECT_THAT(limited, testing::Not(saysStepsAreFree));
    EXPECT_THAT(summaryTextOf(limited, {}).assumptions, testing::HasSubstr("per step 500"));
    EXPECT_THAT(limited, hasRemark("Every request passes through r1"));
    EXPECT_NEAR(limited.outcome.cases[0].centre, 2000, 100);
    EXPECT_GT(limited.outcome.cases[1].centre, 2 * limited.outcome.cases[0].centre);
}

const std::string loadedNode =
    "cluster raft nodes=1 clients=4\nload loop=open rate=100/s\nrun 1s\n";

sim::Settings settingsOfFirstCase(const std::string& text)
{
    return prepare(parseDesign(text, {}).value()).value().cases.front().plan->settings;
}

TEST(ExperimentLimits, OnlyAMeasureOfCapacityAddsThem)
{
    for (const auto* lines : {"measure throughput", "vary load.rate=100, 200\nmeasure p99",
                              "vary clients=2, 4\nmeasure p99 < 1s"}) {
        EXPECT_EQ(settingsOfFirstCase(loadedNode + lines).cpuTime, std::chrono::microseconds(10))
            << lines;
    }
    for (const auto* lines :
         {"vary nodes=1, 3\nmeasure p99", "vary cpuTime=0s, 1ms\nmeasure throughput",
          "at #30 crash n1\nmeasure throughput", "reseed 5\nrun 1s\nmeasure throughput"}) {
        EXPECT_FALSE(settingsOfFirstCase(loadedNode + lines).hasLimits()) << lines;
    }
}

TEST(ExperimentLimits, BoundTheThroughputByDefault)
{
    const auto with = [](const std::string& limits) {
        return studied("cluster raft nodes=1 clients=64 latency=10us sync=0s " + limits
                       + "\nuntil any(role == leader)\nload rate=max mix=\"get:1\"\nrun 10ms\n"
                         "seeds 1\nmeasure throughput\n")
            .outcome.cases[0]
            .centre;
    };
    EXPECT_GT(with(""), 0);
    EXPECT_LE(with(""), 110'000);
    EXPECT_GT(with("cpuTime=0s"), 2 * with(""));
}

TEST(ExperimentLimits, StoredResultsKeepTheSettingsOfTheirRuns)
{
    const auto design = parseDesign(loadedNode + "measure throughput", {}).value();
    EXPECT_FALSE(prepareStored(design).value().cases.front().plan->settings.hasLimits());
    const auto stored = parseDesign(textOf(prepare(design).value().design), {}).value();
    EXPECT_TRUE(prepareStored(stored).value().cases.front().plan->settings.hasLimits());
}

} // namespace
} // namespace lightcone::search::experiment
