#include "tests/engine/protocols/load_balancer/cluster.h"
#include "tests/support/recovery.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

// A healthy backend gets its share, whatever the others do.
namespace lightcone::protocols::load_balancer {
namespace {

using namespace std::chrono_literals;

Parameters inTurns(Algorithm algorithm, const std::string& weights = "")
{
    auto parameters = plain();
    parameters.algorithm = algorithm;
    parameters.weights = weights;
    parameters.unhealthyAfter = 1;
    parameters.healthyAfter = 1;
    parameters.slowStart = 0s;
    return parameters;
}

/// Sends that many requests, which are served at once.
void sendServed(Driven& balancer, std::uint32_t count)
{
    for (std::uint32_t i = 1; i <= count; ++i) {
        balancer.respond(balancer.ask(i), Outcome::Served);
    }
}

double chosenOf(const Driven& balancer, NodeId backend)
{
    return static_cast<double>(balancer.upstream(backend.value).chosen);
}

/// The requests of b2, while b3 goes down and up a hundred times.
double chosenBesideFlapping(const Parameters& parameters)
{
    Driven balancer(balancerNode, parameters);
    for (int i = 0; i < 200; ++i) {
        balancer.probe({3, 4});
        balancer.receive(5, ProbeAnswer{balancer.upstream(3).probe, i % 2 == 0, {0, 0, 0, 1}});
        balancer.wait(100ms);
        sendServed(balancer, 3);
    }
    return chosenOf(balancer, b2);
}

TEST(Turns, SmoothWeightedKeepsThemWhileABackendFlaps)
{
    auto parameters = inTurns(Algorithm::SmoothWeighted, "14 1 5");
    EXPECT_NEAR(chosenBesideFlapping(parameters), 300.0 / 20 + 300.0 / 15, 2);
    parameters.slowStart = 50ms;
    EXPECT_NEAR(chosenBesideFlapping(parameters), 300.0 / 20 + 300.0 / 15, 2);
    parameters.unhealthyAfter = 0;
    EXPECT_NEAR(chosenBesideFlapping(parameters), 600.0 / 20, 1) << "b3 stays up";
}

TEST(Turns, SmoothWeightedKeepsThemWhileWeightsChange)
{
    Driven balancer(balancerNode, inTurns(Algorithm::SmoothWeighted));
    for (std::uint32_t i = 0; i < 200; ++i) {
        balancer.ask(Weigh{{14, 1, i % 2 * 5}});
        sendServed(balancer, 3);
    }
    EXPECT_NEAR(chosenOf(balancer, b2), 300.0 / 20 + 300.0 / 15, 2);
}

TEST(Turns, CreditBesideAHeavyBackendBuysNoLongRunWithoutIt)
{
    Driven balancer(balancerNode, inTurns(Algorithm::SmoothWeighted, "1000 1 1"));
    sendServed(balancer, 400);
    ASSERT_EQ(chosenOf(balancer, b2), 1) << "b3 is still waiting for its first";
    balancer.ask(Drain{b1});
    sendServed(balancer, 20);
    EXPECT_NEAR(chosenOf(balancer, b2), 10.5, 1);
}

TEST(Turns, RoundRobinKeepsThemWhileABackendIsDrainedAgainAndAgain)
{
    Driven balancer(balancerNode, inTurns(Algorithm::RoundRobin));
    for (int i = 0; i < 100; ++i) {
        balancer.ask(Drain{b2});
        sendServed(balancer, 1);
        balancer.ask(Undrain{b2});
        sendServed(balancer, 1);
    }
    EXPECT_GT(chosenOf(balancer, b3), 0.85 * chosenOf(balancer, b1));
}

TEST(Turns, OneChangeBeginsANewRoundOfRoundRobin)
{
    Driven balancer(balancerNode, inTurns(Algorithm::RoundRobin));
    sendServed(balancer, 1);
    balancer.ask(Drain{b3});
    EXPECT_EQ(balancer.ask(1), b1);
}

TEST(Turns, EachRegionHasItsOwnRound)
{
    auto parameters = inTurns(Algorithm::RoundRobin);
    parameters.agents = 2;
    parameters.backends = 4;
    parameters.strategy = Strategy::Geography;
    parameters.regions = "eu eu us us";
    Driven balancer(3, parameters);
    for (std::uint32_t i = 1; i <= 40; ++i) {
        balancer.receive(1 + i % 2, Ask{{clientId(1), i}, 1, "x", {}});
    }
    for (const auto& [backend, upstream] : balancer.machine().backends()) {
        EXPECT_EQ(upstream.chosen, 10U) << backend.value;
    }
}

/// Restarts the balancer 1,200 times, and sends one request from `agent` after each restart.
/// Returns each backend's percentage of these requests.
std::vector<double> firstPicksAfterRestarts(const Parameters& parameters, std::uint32_t agent = 1,
                                            const std::optional<Request>& order = {})
{
    Driven balancer(parameters.agents + 1, parameters);
    std::vector<double> shares(parameters.backends);
    for (std::uint32_t boot = 1; boot <= 1200; ++boot) {
        balancer.start();
        if (order) {
            balancer.ask(*order);
        }
        balancer.receive(agent, Ask{{clientId(1), boot}, 1, "x", {}});
        auto share = shares.begin();
        for (const auto& [backend, upstream] : balancer.machine().backends()) {
            *share++ += static_cast<double>(upstream.chosen) / 12;
        }
    }
    return shares;
}

auto arePercentages(const std::vector<double>& expected)
{
    return testing::Pointwise(testing::DoubleNear(5), expected);
}

TEST(Turns, BeginAtRandomAfterARestart)
{
    EXPECT_THAT(firstPicksAfterRestarts(inTurns(Algorithm::RoundRobin)),
                arePercentages({33, 33, 33}));
    EXPECT_THAT(firstPicksAfterRestarts(inTurns(Algorithm::RoundRobin, "1 0 1")),
                arePercentages({50, 0, 50}));
    EXPECT_THAT(firstPicksAfterRestarts(inTurns(Algorithm::SmoothWeighted)),
                arePercentages({33, 33, 33}));
    EXPECT_THAT(firstPicksAfterRestarts(inTurns(Algorithm::SmoothWeighted, "5 3 2")),
                arePercentages({50, 30, 20}));
}

TEST(Turns, ANewConfigurationRightAfterARestartKeepsTheRandomStart)
{
    EXPECT_THAT(firstPicksAfterRestarts(inTurns(Algorithm::RoundRobin), 1, Weigh{{2, 2, 2}}),
                arePercentages({33, 33, 33}));
}

TEST(Turns, BeginAtRandomInEachRegionAfterARestart)
{
    for (const auto algorithm : {Algorithm::RoundRobin, Algorithm::SmoothWeighted}) {
        auto parameters = inTurns(algorithm);
        parameters.agents = 2;
        parameters.backends = 4;
        parameters.strategy = Strategy::Geography;
        parameters.regions = "eu eu us us";
        EXPECT_THAT(firstPicksAfterRestarts(parameters, 1), arePercentages({50, 50, 0, 0}));
        EXPECT_THAT(firstPicksAfterRestarts(parameters, 2), arePercentages({0, 0, 50, 50}));
    }
}

TEST(Turns, AFirstStartBeginsWithTheFirstBackend)
{
    for (const auto algorithm : {Algorithm::RoundRobin, Algorithm::SmoothWeighted}) {
        Driven balancer(balancerNode, inTurns(algorithm));
        EXPECT_EQ(balancer.ask(1), b1);
        EXPECT_EQ(balancer.ask(2), b2);
        EXPECT_EQ(balancer.ask(3), b3);
    }
}

TEST(Turns, FrequentRestartsStarveNoBackend)
{
    const auto replies =
        test::usefulRepliesOf(R"(cluster load_balancer backends=8 clients=2 slowStart=0s
load rate=4/s loop=open arrivals=even
at 100ms crash lb1 for 10ms every 500ms times 20
run 11s
expect b1.served + b2.served < 20
expect b5.served + b6.served + b7.served + b8.served > 10
)");
    EXPECT_THAT(replies.failures, testing::IsEmpty());
}

} // namespace
} // namespace lightcone::protocols::load_balancer
