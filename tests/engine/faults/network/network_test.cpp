#include "engine/faults/network/network.h"

#include <gtest/gtest.h>

#include <algorithm>

namespace lightcone::faults::network {
namespace {

using namespace std::chrono_literals;

const NodeId n1(1);
const NodeId n2(2);
const NodeId n3(3);

Network networkOf(Network::Kind kind, const LinkModel& model = {})
{
    return {{n1, n2, n3}, model, Dice(7), kind};
}

TEST(Network, MessagesOnOneLinkDoNotChangeAnother)
{
    for (const auto kind : {Network::Kind::Closed, Network::Kind::Open}) {
        const LinkModel model{LatencyModel::exponential(1ms), 0.3, 0.3};
        auto one = networkOf(kind, model);
        auto other = networkOf(kind, model);
        int lost = 0;
        for (int i = 0; i < 200; ++i) {
            other.send(n2, n1, "tell", {});
            const auto outcome = one.send(n1, n2, "tell", {});
            const auto again = other.send(n1, n2, "tell", {});
            EXPECT_EQ(outcome.due, again.due);
            EXPECT_EQ(outcome.lost, again.lost);
            lost += outcome.lost ? 1 : 0;
        }
        EXPECT_NEAR(lost, 60, 30);
    }
}

TEST(Network, OnlyAClosedNetworkKeepsTheOrder)
{
    const auto overtakes = [](Network::Kind kind) {
        auto network = networkOf(kind);
        std::vector<Instant> arrivals(50);
        std::ranges::generate(arrivals, [&] { return network.send(n1, n2, "tell", {}).due; });
        return !std::ranges::is_sorted(arrivals);
    };
    EXPECT_FALSE(overtakes(Network::Kind::Closed));
    EXPECT_TRUE(overtakes(Network::Kind::Open));
}

TEST(Network, ClientsOfAnOpenNetworkHavePerfectLinksUntilTheyAreNamed)
{
    auto network = networkOf(Network::Kind::Open, {LatencyModel::constant(5ms), 1});
    const auto client = clientId(900);
    EXPECT_FALSE(network.send(client, n1, "read", {}).lost);
    EXPECT_EQ(network.send(n1, client, "read_ok", {}).due, Instant());
    network.apply(ChangeLink{client, n1, trace::Direction::OneWay, {LatencyModel::constant(9ms)}});
    EXPECT_EQ(network.send(client, n1, "read", {}).due, Instant(9ms));
    ASSERT_EQ(network.links().size(), 1U);
    EXPECT_EQ(network.links().front().from, client);
}

TEST(Network, HealingReachesEndsThatAreNoMembers)
{
    auto network = networkOf(Network::Kind::Open);
    const NodeId service(4);
    network.apply(Partition{{{n1, service}, {n2, n3}}});
    EXPECT_TRUE(network.isCut(service, n2));
    EXPECT_FALSE(network.isCut(service, n1));
    network.apply(Rejoin{n2});
    EXPECT_FALSE(network.isCut(service, n2));
    EXPECT_TRUE(network.isCut(service, n3));
    network.apply(HealAll{});
    EXPECT_FALSE(network.hasCuts());
}

TEST(Network, ReportsOnlyWhatChanges)
{
    auto network = networkOf(Network::Kind::Closed);
    EXPECT_TRUE(network.apply(Cut{n1, NodeId(9)}).empty());
    EXPECT_EQ(network.apply(Cut{n1, n2, trace::Direction::OneWay}).size(), 1U);
    const auto rest = network.apply(Cut{n1, n2});
    ASSERT_EQ(rest.size(), 1U);
    EXPECT_EQ(rest.front().from, n2);
    EXPECT_EQ(rest.front().detail, static_cast<std::uint8_t>(trace::Direction::OneWay));
    network.apply(AddRule{{RuleAction::Hold}, "all"});
    const auto held = network.send(n1, n3, "tell", {}).heldBy;
    EXPECT_NE(held, 0U);
    EXPECT_EQ(network.apply(RemoveRule{"all"}).at(0).releases, held);
}

TEST(Network, KeepsOnlyTheLinksThatAreUsedAndTheirDice)
{
    std::vector<NodeId> ends{n1, n2};
    for (std::uint32_t number = 1; number <= 1000; ++number) {
        ends.push_back(clientId(number));
    }
    const LinkModel model{LatencyModel::exponential(1ms)};
    Network network(ends, model, Dice(7));
    const auto unused = network.memoryUsage();
    EXPECT_LT(unused, 100'000U);
    for (std::size_t place = 0; place < ends.size(); ++place) {
        auto dice = Dice(7).fork(place * ends.size() + 2);
        ASSERT_EQ(network.drawLatency(ends[place], n2), model.latency.draw(dice)) << place;
        ASSERT_EQ(network.drawLatency(ends[place], n2), model.latency.draw(dice)) << place;
    }
    EXPECT_GT(network.memoryUsage(), unused);
    EXPECT_LT(network.memoryUsage(), 300'000U);
    network.apply(ChangeNetwork{{.loss = 0.1}});
    EXPECT_EQ(network.links().size(), 2U + 4 * 1000);
}

} // namespace
} // namespace lightcone::faults::network
