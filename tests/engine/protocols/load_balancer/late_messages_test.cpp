#include "tests/engine/protocols/load_balancer/cluster.h"

#include <gtest/gtest.h>

// Late and duplicated messages at balancers and backends: lb1 is node 2, b1 to b3 nodes 3 to 5.
namespace lightcone::protocols::load_balancer {
namespace {

using namespace std::chrono_literals;

TEST(LateResponses, ToProbesFromBeforeACrashAreIgnored)
{
    auto parameters = plain();
    parameters.unhealthyAfter = 2;
    Driven balancer(balancerNode, parameters);
    balancer.fire(Timer::Probe);
    const auto before = balancer.sentTo<Probe>(3)->round;
    balancer.start();
    balancer.fire(Timer::Probe);
    EXPECT_EQ(balancer.upstream(3).probesFailed, 0U) << "nobody was asked in this life";
    balancer.receive(3, ProbeAnswer{before, true, {}});
    EXPECT_EQ(balancer.upstream(3).probesPassed, 0U);
    balancer.fire(Timer::Probe);
    EXPECT_EQ(balancer.upstream(3).probesFailed, 1U);
}

// Results of requests from before an ejection say nothing about the backend after its return.
TEST(LateResponses, ToRequestsFromBeforeAnEjectionDoNotEjectAgain)
{
    auto parameters = plain();
    parameters.ejectAfter = 2;
    parameters.attempts = 1;
    Driven balancer(balancerNode, parameters);
    std::vector<Ticket> tickets;
    for (std::uint32_t i = 1; tickets.size() < 4; ++i) {
        if (balancer.ask(i) == b1) {
            tickets.push_back(balancer.newest);
        }
    }
    const auto fail = [&](Ticket ticket) {
        balancer.receive(b1.value, Response{ticket, Outcome::Failed, {0, 0, 0, 1}});
    };
    fail(tickets[0]);
    fail(tickets[1]);
    ASSERT_EQ(balancer.upstream(3).standing, Standing::Ejected);
    balancer.fire(Timer::Readmit, b1.value);
    ASSERT_EQ(balancer.upstream(3).standing, Standing::SlowStart);
    fail(tickets[2]);
    fail(tickets[3]);
    EXPECT_EQ(balancer.upstream(3).standing, Standing::SlowStart);
}

TEST(OldRequests, DoNotRevertALaterChangeByAnotherOperator)
{
    Driven balancer(balancerNode);
    const auto id = balancer.ask(Weigh{{5, 1, 1}}, 1);
    balancer.ask(Weigh{{1, 1, 1}}, 2);
    balancer.askAgain(id, Weigh{{5, 1, 1}});
    EXPECT_EQ(balancer.answer<Configured>(id)->version, 1U) << "it is told the same";
    EXPECT_EQ(balancer.machine().configuration().weights, (std::vector<std::uint32_t>{1, 1, 1}));
}

TEST(OldRequests, AreIgnoredAfterANewerRequestOfTheSameOperator)
{
    Driven balancer(balancerNode);
    const auto id = balancer.ask(Drain{b1});
    balancer.ask(Undrain{b1});
    balancer.askAgain(id, Drain{b1});
    EXPECT_TRUE(balancer.effects().empty());
    EXPECT_EQ(balancer.upstream(3).standing, Standing::SlowStart);
    Driven backend(backendNode);
    const auto failing = backend.ask(Fail{1});
    backend.ask(Fail{0});
    backend.askAgain(failing, Fail{1});
    EXPECT_EQ(backend.machine().role(), Role::Backend);
}

} // namespace
} // namespace lightcone::protocols::load_balancer
