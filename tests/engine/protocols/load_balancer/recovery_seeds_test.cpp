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
TEST(BalancerRecovery, WhereMostMayBeEjectedNeedsTheNewSteps)
{
    test::expectRecovery(withSlowBackends("mostEjected=0.75"));
    EXPECT_FALSE(
        test::failedRecoveries(withSlowBackends("mostEjected=0.75 release=0.5"), 9).empty());
}

} // namespace
} // namespace lightcone::protocols::load_balancer
