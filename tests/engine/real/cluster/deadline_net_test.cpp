#include "engine/real/cluster/client/client.h"
#include "engine/sim/simulation.h"
#include "tests/engine/real/cluster/loopback.h"
#include "tests/engine/real/cluster/puppet.h"

#include <gtest/gtest.h>

namespace lightcone::real::cluster {
namespace {

node::PayloadPtr forwardedRequest()
{
    return node::makePayload(test::puppet::Puppet::Request(test::puppet::Do{"forward"}));
}

Duration timeLeftAt(const node::Node& node)
{
    const auto& puppet = node::machineOf<test::puppet::Puppet>(node);
    return puppet.deadline.timeLeft(puppet.now);
}

TEST(Deadlines, TravelFromASimulatedClientThroughItsNode)
{
    const auto& protocol = test::puppet::protocol();
    sim::Simulation world(protocol, testing::setupOf(protocol, {}), {});
    world.advanceTo(Instant(std::chrono::milliseconds(100)), nullptr);
    ASSERT_TRUE(world.apply(sim::Request{clientId(1), forwardedRequest(), NodeId(1)}, "", nullptr));
    world.advanceTo(Instant(std::chrono::seconds(1)), nullptr); // after the second attempt
    const node::ClientSettings client;
    EXPECT_EQ(timeLeftAt(*world.sights()[1].node),
              client.patience - client.timeout - client.backOff);
}

TEST(Deadlines, TravelFromARealClientThroughItsNodeIntoTheInputLog)
{
    const auto* protocol = &test::puppet::protocol();
    const auto usePuppet = [&](DaemonPlan& each) {
        each.protocol = protocol;
        each.setup = testing::setupOf(*protocol, {});
    };
    boost::asio::io_context io;
    testing::Loopback cluster(io, {"raft", {{"nodes", "3"}}, false, usePuppet});
    ClientPlan plan;
    plan.addresses = {*parseAddress(cluster.members[0].peer)};
    plan.findProtocol = [&](std::string_view) { return protocol; };
    ClusterClient client(io.get_executor(), plan);
    bool isIdle = false;
    client.open([&](const Result<void>& opened) { isIdle = opened.has_value(); });
    const auto& host = cluster.daemons.at(NodeId(2))->host();
    ASSERT_TRUE(cluster.runUntil([&] {
        if (std::exchange(isIdle, false)) {
            client.submit(
                client.addClient(), forwardedRequest(),
                [&](const OperationResult&) { isIdle = true; }, NodeId(1));
        }
        return timeLeftAt(host.node()) > Duration::zero();
    }));
    const auto entries = entriesOf(host.inputLog().read(1, std::size_t{1} << 20)).value();
    EXPECT_TRUE(std::ranges::any_of(entries, [&](const Entry& entry) {
        return timeLeftOf(entry.what) == timeLeftAt(host.node());
    }));
}

} // namespace
} // namespace lightcone::real::cluster
