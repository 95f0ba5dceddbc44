#include "tests/support/recovery.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace lightcone::protocols::load_balancer {
namespace {

test::RecoveryPlan withSlowBackends(const std::string& settings)
{
    return {.cluster = "load_balancer serviceTime=25ms " + settings, .load = "keys=200"};
}

TEST(BalancerRecovery, RoundRobin)
{
    test::expectRecovery(withSlowBackends(""));
}

TEST(BalancerRecovery, LeastConnectionsByLatency)
{
    test::expectRecovery(withSlowBackends("algorithm=leastConnections strategy=performance"));
}

TEST(BalancerRecovery, TwoChoicesByLoadWithTwoBalancers)
{
    test::expectRecovery(
        withSlowBackends("algorithm=twoChoices strategy=load agents=2 balancers=2"));
}

TEST(BalancerRecovery, Maglev)
{
    test::expectRecovery(withSlowBackends("algorithm=maglev tableSize=101"));
}

TEST(BalancerRecovery, Hedging)
{
    test::expectRecovery(withSlowBackends("hedgeAfter=80ms"));
}

// By default half of the backends stay, which is just enough for half of the capacity.
TEST(BalancerRecovery, ASpikeEjectsNoBackendForLong)
{
    auto plan = withSlowBackends("mostEjected=0.75 ejectFor=10s");
    EXPECT_THAT(test::failedRecoveries(plan, 1), testing::IsEmpty()) << "a spike of load";
}

TEST(BalancerRecovery, FailsIfTheOnlyBackendStaysMarkedDown)
{
    EXPECT_FALSE(
        test::failedRecoveries(withSlowBackends("backends=1 healthyAfter=1000"), 9).empty());
}

TEST(BalancerRecovery, ManyClientsOnSlowProcessors)
{
    test::expectRecovery(test::crowded({"load_balancer cpuTime=4ms", "keys=200"}));
}

TEST(BalancerRecovery, ManyClientsOnNarrowUplinks)
{
    test::expectRecovery(test::crowded({"load_balancer nodeBandwidth=5kB/s", "keys=200"}));
}

TEST(BalancerRecovery, ManyClientsOnNarrowLinks)
{
    test::expectRecovery(test::crowded({"load_balancer bandwidth=2kB/s", "keys=200"}));
}

} // namespace
} // namespace lightcone::protocols::load_balancer
