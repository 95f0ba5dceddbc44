#include "tests/engine/explain/episodes/causes_of.h"

namespace lightcone::explain::episodes {
namespace {

using testing::ElementsAre;
using testing::HasSubstr;

ExplainedRun partitionedRun(std::string_view settings, int rate, std::string_view lines)
{
    return ExplainedRun(fmt::format(
        "cluster partitioning seed=2 clients=30 {}\nload loop=open rate={}/s keys=20\nrun 1s\n{}\n",
        settings, rate, lines));
}

TEST(PartitioningCauses, ARouterWaitsForTheOwner)
{
    const auto run = partitionedRun("", 30,
                                    "crash s1\n"
                                    "run 50ms\n"
                                    "clock r2 skew=+1ns\n"
                                    "run 1s\n"
                                    "restart s1\n"
                                    "run 1s");
    EXPECT_THAT(faultNamesBehind(run, "slow"), ElementsAre("crash"));
    EXPECT_THAT(textOf(run), HasSubstr("waited for a key on s1"));
}

TEST(PartitioningCauses, ARouterWaitsForTheMap)
{
    const auto run = partitionedRun("routers=1", 30,
                                    "pause map\n"
                                    "crash r1\n"
                                    "restart r1\n"
                                    "run 1s");
    EXPECT_THAT(faultNamesBehind(run, "outage"), ElementsAre("pause"));
    EXPECT_THAT(textOf(run), HasSubstr("r1 waited for a copy of the map"));
}

TEST(PartitioningCauses, ALeaseEndsWithoutTheMapService)
{
    const auto run = partitionedRun("lease=300ms", 30,
                                    "cut map s1\n"
                                    "rule drop AskMap\n"
                                    "run 2s");
    EXPECT_THAT(faultNamesBehind(run, "hanging"), ElementsAre("cut"));
    EXPECT_THAT(textOf(run), HasSubstr("s1 received no lease from map"));
}

TEST(PartitioningCauses, AFrozenShardWaitsForItsNewOwner)
{
    const auto run = partitionedRun("strategy=range", 30,
                                    "request move 1 s2\n"
                                    "until msg is Copy and msg.last within 1s\n"
                                    "cut s1 s2\n"
                                    "run 1s");
    EXPECT_THAT(faultNamesBehind(run, "outage"), ElementsAre("cut"));
    EXPECT_THAT(textOf(run), HasSubstr("s1 forwarded requests to the new owner s2"));
}

TEST(PartitioningCauses, ATakeOverLeadsToTheOperator)
{
    const auto run = partitionedRun("lease=300ms", 30,
                                    "request lose s1\n"
                                    "run 1s");
    EXPECT_THAT(textOf(run), HasSubstr("an operator had declared a node lost"));
}

} // namespace
} // namespace lightcone::explain::episodes
