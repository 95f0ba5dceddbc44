#include "engine/scenario/parser/binding.h"
#include "tests/engine/real/cluster/mirror/live_watcher.h"
#include "tests/engine/session/step_keeper.h"

#include <gtest/gtest.h>

namespace lightcone::real::cluster::mirror {
namespace {

using session::KeepsSteps;
using std::chrono::milliseconds;

TEST(Steps, OfRealNodesAreShownToInvariantsOnce)
{
    const auto plan = session::keepingPlan("cluster ring nodes=3\n");
    LiveCluster cluster(*plan->protocol, plan->setup, 5);
    LiveWatcher watcher(cluster, plan, cluster::WatchFrom::Oldest);
    const auto pass = [&](int rounds) {
        for (int i = 0; i < rounds; ++i) {
            cluster.pass(milliseconds(5));
            watcher.poll();
        }
    };
    for (auto& node : cluster.nodes) {
        node->boot(false);
    }
    pass(20);
    cluster.node(NodeId(2)).setPaused(true);
    pass(20);
    cluster.node(NodeId(2)).setPaused(false);
    const auto copy = watcher.world;
    const auto taken = watcher.inputs.size();
    pass(20);
    Bytes body;
    const scenario::parser::SourceText request{"add "
                                               + std::to_string(KeepsSteps::reportingAmount)};
    requestOf(request, *plan).value()->encode(body);
    cluster.node(NodeId(1)).ask({clientId(1), 1}, body);
    pass(400);

    const auto verdict = watcher.world.monitor().checkAt(0);
    ASSERT_TRUE(verdict.verdict.isViolated());
    EXPECT_EQ(verdict.verdict.text, KeepsSteps::all(*watcher.trace, verdict.verdict.event));
    EXPECT_GT(verdict.verdict.event.value, 50U);
    auto again = copy;
    for (auto i = taken; i < watcher.inputs.size(); ++i) {
        again.applyInput(watcher.inputs[i], nullptr);
    }
    EXPECT_EQ(again.monitor().checkAt(0).verdict.text, verdict.verdict.text);
}

TEST(Steps, OfRealNodesAreRepeatedWithTheirDeadlines)
{
    const auto plan =
        preparePlan(scenario::parser::parseScenario("cluster paxos nodes=3 window=1\n").value())
            .value();
    LiveCluster cluster(*plan->protocol, plan->setup, 5);
    LiveWatcher watcher(cluster, plan, cluster::WatchFrom::Oldest);
    for (auto& node : cluster.nodes) {
        node->boot(false);
    }
    Bytes body;
    requestOf(scenario::parser::SourceText{"put x 1"}, *plan).value()->encode(body);
    constexpr std::uint32_t clients = 200;
    for (int round = 0; round < 30; ++round) {
        for (std::uint32_t client = 1; round == 10 && client <= clients; ++client) {
            for (auto& node : cluster.nodes) {
                node->ask({clientId(client), 1}, body, milliseconds(1));
            }
        }
        cluster.pass(milliseconds(100));
        watcher.poll();
    }
    for (const auto& member : plan->setup->members) {
        const auto state = watcher.world.state().node(member.id)->state;
        EXPECT_TRUE(state.find("wants")->children().empty());
        EXPECT_GT(state.find("log")->children().size(), 0U);
        EXPECT_LT(state.find("log")->children().size(), clients);
    }
}

} // namespace
} // namespace lightcone::real::cluster::mirror
