#include "engine/analysis/metrics/gauges.h"
#include "engine/real/cluster/mirror/mirrored_run.h"
#include "engine/scenario/parser/binding.h"
#include "engine/scenario/parser/plan.h"
#include "engine/trace/marks.h"
#include "tests/engine/real/cluster/mirror/live_watcher.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <cmath>
#include <string>
#include <vector>

namespace lightcone::real::cluster::mirror {
namespace {

using std::chrono::milliseconds;

/// Three hosted Raft nodes with occasional requests, as an explorer sees them.
class MirroredRunTest : public ::testing::Test
{
protected:
    void SetUp() override
    {
        for (auto& node : liveCluster.nodes) {
            node->boot(false);
        }
        std::uint32_t sequence = 0;
        for (int i = 0; i < 1200; ++i) {
            liveCluster.pass(milliseconds(10));
            if (i > 50 && i % 2 == 0) {
                Bytes body;
                requestOf(scenario::parser::SourceText{"put x 1"}, *ringPlan).value()->encode(body);
                liveCluster.nodes[i % 3]->ask({clientId(1), ++sequence}, body);
            }
            liveWatcher.poll();
        }
        for (const auto& input : liveWatcher.inputs) {
            mirrored.applyInput(input);
        }
    }

    [[nodiscard]] static std::vector<describe::Value> statesOf(const trace::ClusterState& state)
    {
        std::vector<describe::Value> values;
        for (const auto& node : state.nodes) {
            values.push_back(node.state);
        }
        return values;
    }

    scenario::parser::PlanPtr ringPlan =
        preparePlan(scenario::parser::parseScenario("cluster raft nodes=3\n").value()).value();
    LiveCluster liveCluster{*ringPlan->protocol, ringPlan->setup, 7};
    LiveWatcher liveWatcher{liveCluster, ringPlan, cluster::WatchFrom::Oldest};
    MirroredRun mirrored{ringPlan};
};

TEST_F(MirroredRunTest, StepsOfRealNodesHaveTheirRules)
{
    const auto& seen = *mirrored.trace();
    const auto won = seen.marks().rules().nthStepOf("leads", 0);
    ASSERT_TRUE(won);
    EXPECT_EQ(seen[won].payload->name(), "Vote");
}

TEST_F(MirroredRunTest, VisitedStatesEqualSingleOnes)
{
    const MirroredStates states(mirrored.view());
    const auto last = mirrored.world().last();
    ASSERT_GT(last.value, 3000U) << "beyond the first moment that is kept";
    std::vector<EventId> events;
    for (std::uint64_t number = 1; number <= last.value; number += 97) {
        events.emplace_back(number);
    }
    events.push_back(last);
    std::size_t seen = 0;
    states.visit(events, [&](EventId event, const trace::ClusterState& state) {
        EXPECT_EQ(event, events[seen]);
        EXPECT_EQ(statesOf(state), statesOf(states.at(event))) << event.value;
        EXPECT_EQ(state.event, event);
        return ++seen < events.size() - 1;
    });
    EXPECT_EQ(seen, events.size() - 1) << "until the visitor has seen enough";
}

TEST_F(MirroredRunTest, GaugesFollowTheRun)
{
    const auto view = mirrored.view();
    analysis::metrics::GaugeSampler readings(view.trace, std::make_shared<MirroredStates>(view));
    const auto gauge =
        std::ranges::find_if(readings.gauges(), [](const analysis::metrics::Gauge& each) {
            return each.path == "commitIndex" && each.kind == analysis::metrics::Gauge::Kind::Value;
        });
    ASSERT_NE(gauge, readings.gauges().end());
    const auto place = static_cast<std::size_t>(gauge - readings.gauges().begin());
    const auto last = mirrored.world().last();
    const auto cut = analysis::metrics::TimeBuckets::covering(
        {(*view.trace)[EventId(1)].at, (*view.trace)[last].at + Duration(1)}, 32);
    ASSERT_TRUE(readings.read(cut, last, [] { return false; }));
    const auto lines = readings.linesOf(place, cut, last);
    ASSERT_EQ(lines.size(), 3U);
    const auto state = mirrored.world().state();
    for (std::size_t i = 0; i < lines.size(); ++i) {
        std::vector<double> known;
        std::ranges::copy_if(lines[i].values, std::back_inserter(known),
                             [](double value) { return !std::isnan(value); });
        ASSERT_GT(known.size(), 10U);
        EXPECT_TRUE(std::ranges::is_sorted(known)) << lines[i].name;
        EXPECT_GT(known.back(), known.front() + 20) << lines[i].name;
        const auto* node = state.node(ringPlan->setup->members[i].id);
        EXPECT_EQ(known.back(), node->state.find("commitIndex")->asReal()) << lines[i].name;
    }
}

} // namespace
} // namespace lightcone::real::cluster::mirror
