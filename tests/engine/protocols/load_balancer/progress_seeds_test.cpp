#include "tests/engine/protocols/load_balancer/cluster.h"
#include "tests/support/progress.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace lightcone::protocols::load_balancer {
namespace {

/// A balancer or a backend serves again when a request of the load has succeeded through it. The
/// clients of an agent may have left for good, so it gets a fresh one.
bool servesRequests(const test::Rejoin& back)
{
    const auto& machine = back.machine<LoadBalancer>(back.node);
    return machine.tier() == Tier::Agents
        ? back.replyOf(back.node, node::makePayload<Request>(Fetch{"x"})) != nullptr
        : machine.served() > 0;
}

test::ProgressPlan progressPlan(std::string parameters)
{
    return {
        .protocol = &loadBalancerProtocol(),
        .parameters = std::move(parameters),
        .requests = {node::makePayload<Request>(Fetch{"x"})},
        .servesAgain = servesRequests,
    };
}

TEST(LoadBalancerProgress, OneAgent)
{
    test::checkProgress(progressPlan("balancers=2"), 30);
}

TEST(LoadBalancerProgress, TwoAgents)
{
    test::checkProgress(progressPlan("agents=2 balancers=2 algorithm=leastConnections"), 30);
}

TEST(LoadBalancerProgress, ThreeAgents)
{
    test::checkProgress(progressPlan("agents=3 balancers=2 algorithm=twoChoices"), 30);
}

TEST(LoadBalancerProgress, TheCheckFindsClientsThatStayWithAFailingAgent)
{
    EXPECT_THAT(
        test::findStall(progressPlan("agents=2 balancers=2 passOnAfter=0"), 60).value_or(""),
        testing::HasSubstr("which serves a fresh client"));
}

} // namespace
} // namespace lightcone::protocols::load_balancer
