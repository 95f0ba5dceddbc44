#include "tests/support/recovery.h"
#include "tests/support/slow_nodes.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace lightcone::protocols::load_balancer {
namespace {

test::SlowNodePlan balancerWithSlow(const std::string& node, const std::string& settings,
                                    const std::string& crashed = {})
{
    constexpr auto probeEvery = std::chrono::milliseconds(100);
    return {"load_balancer serviceTime=5ms " + settings, node, crashed, "keys=200", "", probeEvery};
}

TEST(BalancerSlowNode, ABackendWithLeastConnections)
{
    test::expectNoWorseThanCrash(balancerWithSlow("b1", "algorithm=leastConnections", "b2"));
}

TEST(BalancerSlowNode, ABackendWithTwoChoicesByLoad)
{
    test::expectNoWorseThanCrash(balancerWithSlow("b1", "algorithm=twoChoices strategy=load"));
}

TEST(BalancerSlowNode, ABackendWeightedByLatency)
{
    test::expectNoWorseThanCrash(balancerWithSlow("b1", "strategy=performance"));
}

TEST(BalancerSlowNode, TheLastBackend)
{
    test::expectNoCollapse(balancerWithSlow("b1", "backends=2", "b2"));
}

TEST(BalancerSlowNode, TheLastBalancer)
{
    test::expectNoCollapse(balancerWithSlow("lb1", "balancers=2", "lb2"));
}

TEST(BalancerSlowNode, TheAgent)
{
    test::expectNoCollapse(balancerWithSlow("a1", ""));
}

TEST(BalancerSlowNode, ARetryStormEndsAfterTheSpike)
{
    const auto repliesWith = [](const std::string& settings) {
        return test::usefulRepliesOf(
            "cluster load_balancer " + settings
            + R"( clients=400 seed=1 serviceTime=20ms cpuTime=100us retryRefused=true
at 1s load loop=open rate=76/s keys=200
at 2s load loop=open rate=304/s keys=200
at 4s load loop=open rate=76/s keys=200
at 12s stop
)");
    };
    using std::chrono::seconds;
    EXPECT_GT(repliesWith("").perSecond(seconds(9), seconds(12)), 68);
    EXPECT_LT(repliesWith("unhealthyAfter=0").perSecond(seconds(9), seconds(12)), 50);
}

} // namespace
} // namespace lightcone::protocols::load_balancer
