#include "engine/real/cluster/mirror/mirrored_run.h"
#include "engine/scenario/parser/binding.h"
#include "engine/trace/losses.h"
#include "tests/engine/real/cluster/mirror/live_watcher.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace lightcone::real::cluster::mirror {
namespace {

TEST(LiveLosses, StandBesideTheEventsOfTheirPart)
{
    const auto plan =
        preparePlan(
            scenario::parser::parseScenario("cluster replication acknowledge=async\n").value())
            .value();
    LiveCluster cluster(*plan->protocol, plan->setup, 7);
    for (auto& node : cluster.nodes) {
        node->setSkew({});
        node->boot(false);
    }
    LiveWatcher watcher(cluster, plan, cluster::WatchFrom::Oldest);
    const auto goOn = [&](int rounds) {
        for (int i = 0; i < rounds; ++i) {
            cluster.pass(std::chrono::milliseconds(10));
            watcher.poll();
        }
    };
    auto& primary = cluster.node(
        std::ranges::find(plan->setup->members, std::string("n1"), &node::Member::name)->id);
    const auto put = [&](const std::string& key, RequestId request) {
        Bytes body;
        requestOf(scenario::parser::SourceText{"put " + key + " 1"}, *plan).value()->encode(body);
        primary.ask(request, body);
    };
    goOn(30);
    put("kept", {clientId(1), 1});
    goOn(30);
    cluster.loss = 1;
    const RequestId lost{clientId(1), 2};
    put("gone", lost);
    goOn(3);
    primary.setPaused(true);
    cluster.loss = 0;
    goOn(300);

    MirroredRun run(plan);
    std::vector<trace::WriteLoss> losses;
    for (const auto& input : watcher.inputs) {
        run.applyInput(input);
        losses = run.view().trace->losses().upTo(run.world().last());
    }
    ASSERT_EQ(losses.size(), 1U);
    EXPECT_THAT(losses[0].text, ::testing::EndsWith("without the writes of gone"));
    EXPECT_TRUE(losses[0].writes == std::vector{lost});

    const MirroredRun next(run.world());
    EXPECT_EQ(next.view().trace->losses().upTo(losses[0].at).size(), 0U);
}

} // namespace
} // namespace lightcone::real::cluster::mirror
