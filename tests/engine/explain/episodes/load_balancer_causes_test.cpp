#include "tests/engine/explain/episodes/causes_of.h"

namespace lightcone::explain::episodes {
namespace {

using testing::ElementsAre;
using testing::HasSubstr;

ExplainedRun balancedRun(std::string_view settings, int rate, std::string_view lines)
{
    return ExplainedRun(fmt::format("cluster load_balancer seed=2 clients=30 {}\nload loop=open "
                                    "rate={}/s keys=20\nrun 1s\n{}\n",
                                    settings, rate, lines));
}

TEST(LoadBalancerCauses, RefusalsLeadThroughHealthChecks)
{
    const auto run = balancedRun("", 20,
                                 "partition {a1 lb1} {b1 b2 b3 b4}\n"
                                 "run 50ms\n"
                                 "clock a1 skew=+1ns\n"
                                 "run 2s");
    EXPECT_THAT(faultNamesBehind(run, "unhealthy"), ElementsAre("partition"));
    EXPECT_THAT(faultNamesBehind(run, "refused"), ElementsAre("partition"));
    EXPECT_THAT(textOf(run), HasSubstr("lb1 had no usable backend"));
}

TEST(LoadBalancerCauses, ASlowBackendLeadsToItsOperator)
{
    const auto run = balancedRun("", 30,
                                 "request slow 20 to b1\n"
                                 "run 100ms\n"
                                 "cut b3 b4\n"
                                 "run 3s");
    EXPECT_THAT(faultNamesBehind(run, "slow"), ElementsAre("slowBackend"));
    EXPECT_THAT(textOf(run), HasSubstr("an operator had slowed b1 down"));
}

TEST(LoadBalancerCauses, ALaterFaultCanKeepABackendDown)
{
    const auto run = balancedRun("backends=1", 30,
                                 "crash b1\n"
                                 "run 1s\n"
                                 "cut lb1 b1\n"
                                 "restart b1\n"
                                 "run 1s");
    EXPECT_THAT(faultNamesBehind(run, "refused"), ElementsAre("crash", "cut"));
}

TEST(LoadBalancerCauses, AColdBackendLeadsToItsCrash)
{
    const auto run = balancedRun("backends=2 warmUp=1s coldTimes=30 slowStart=0s", 30,
                                 "run 2s\n"
                                 "crash b1\n"
                                 "run 50ms\n"
                                 "restart b1\n"
                                 "run 2s");
    EXPECT_THAT(faultNamesBehind(run, "ejected"), ElementsAre("crash"));
    EXPECT_THAT(textOf(run), HasSubstr("the caches of b1 were cold"));
}

TEST(LoadBalancerCauses, AFullQueueLeadsToTheMissingBackend)
{
    const auto run = balancedRun("backends=2 queueLimit=8 service=constant", 130,
                                 "crash b1\n"
                                 "run 2s");
    EXPECT_THAT(faultNamesBehind(run, "full"), ElementsAre("crash"));
}

TEST(LoadBalancerCauses, OverloadBlamesNoFault)
{
    const auto run = balancedRun("backends=2 queueLimit=4", 300,
                                 "cut b1 b2\n"
                                 "run 1s");
    EXPECT_THAT(faultNamesBehind(run, "full"), ElementsAre());
    EXPECT_THAT(faultNamesBehind(run, "refused"), ElementsAre());
}

} // namespace
} // namespace lightcone::explain::episodes
