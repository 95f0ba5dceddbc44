#include "engine/core/check.h"
#include "engine/scenario/parser/binding.h"
#include "engine/scenario/parser/plan.h"
#include "tests/engine/real/cluster/mirror/live_watcher.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <cstdint>
#include <optional>
#include <string>

/// Which invariants an explorer judges for real nodes that it has not watched all the time.
namespace lightcone::real::cluster::mirror {
namespace {

using std::chrono::milliseconds;
using ::testing::HasSubstr;

/// Paxos: "validity" compares accepted values with earlier requests, "agreement" does not.
class LiveChecks : public ::testing::Test
{
protected:
    void watch(cluster::WatchFrom first) { watcher.emplace(cluster, plan, first); }

    void boot()
    {
        for (auto& node : cluster.nodes) {
            node->boot(false);
        }
    }

    /// Lets time pass, with a request from time to time.
    void goOn(int rounds)
    {
        for (int i = 0; i < rounds; ++i) {
            if (i % 10 == 5) {
                ask(1 + static_cast<std::uint32_t>(i / 10 % 3));
            }
            cluster.pass(milliseconds(10));
            if (watcher) {
                watcher->poll();
            }
        }
    }

    void ask(std::uint32_t node)
    {
        Bytes body;
        requestOf(scenario::parser::SourceText{"put x " + std::to_string(++m_sequence)}, *plan)
            .value()
            ->encode(body);
        cluster.node(NodeId(node)).ask({clientId(1), m_sequence}, body);
    }

    [[nodiscard]] analysis::checkers::Check verdict(const std::string& name) const
    {
        const auto all = watcher->world.monitor().checks();
        const auto found = std::ranges::find_if(
            all, [&](const analysis::checkers::Check& each) { return each.card.name == name; });
        check(found != all.end(), "an invariant of Paxos");
        return *found;
    }

    /// Validity is no longer judged for this reason, and the trace says so.
    void expectNotChecked(const std::string& why) const
    {
        const auto& validity = verdict("validity");
        EXPECT_THAT(validity.verdict.text, HasSubstr(why));
        EXPECT_EQ(verdict("agreement").verdict.text, "") << "it only sees less";
        ASSERT_TRUE(validity.recorded);
        const auto& event = (*watcher->trace)[validity.recorded];
        ASSERT_TRUE(trace::isNotChecked(event));
        EXPECT_FALSE(event.node);
        EXPECT_EQ(watcher->world.monitor().checkAt(event.tag).card.name, "validity");
        EXPECT_EQ(node::payloadAs<node::Text>(*event.payload).text, validity.verdict.text);
        EXPECT_FALSE(watcher->world.monitor().anyViolated());
    }

    scenario::parser::PlanPtr plan =
        preparePlan(scenario::parser::parseScenario("cluster paxos nodes=3\n").value()).value();
    LiveCluster cluster{*plan->protocol, plan->setup, 7,
                        cluster::InputLogLimits{20'000, 500, 1000}};
    std::optional<LiveWatcher> watcher;

private:
    std::uint32_t m_sequence = 0;
};

TEST_F(LiveChecks, JudgesACompletelyObservedRun)
{
    watch(cluster::WatchFrom::Oldest);
    boot();
    goOn(200);
    for (const auto& each : watcher->world.monitor().checks()) {
        EXPECT_EQ(each.verdict.text, "") << each.card.name;
        EXPECT_FALSE(each.verdict.isViolated()) << each.card.name << ": " << each.verdict.text;
    }
    EXPECT_GT(watcher->trace->size(), 200U);
}

TEST_F(LiveChecks, LateExplorerDoesNotJudgeWholeRunInvariants)
{
    boot();
    goOn(100);
    watch(cluster::WatchFrom::Now);
    goOn(100);
    expectNotChecked("was already running, and its run so far is unknown");
}

TEST_F(LiveChecks, GapStopsWholeRunInvariants)
{
    watch(cluster::WatchFrom::Oldest);
    boot();
    goOn(50);
    ASSERT_EQ(verdict("validity").verdict.text, "");
    watcher->setConnected(1, false);
    for (int i = 0; i < 6000; ++i) { // longer than a node keeps its inputs
        cluster.pass(milliseconds(10));
        watcher->poll();
    }
    watcher->setConnected(1, true);
    goOn(50);
    expectNotChecked("n2 was unreachable for a while");
}

TEST_F(LiveChecks, KilledNodeMayHaveUnreportedInputs)
{
    watch(cluster::WatchFrom::Oldest);
    boot();
    goOn(50);
    ASSERT_EQ(verdict("validity").verdict.text, "");
    cluster.node(NodeId(3)).crash();
    goOn(50);
    expectNotChecked("n3 was killed, and its last inputs may be missing");
}

TEST_F(LiveChecks, EarlyRequestsStopWholeRunInvariantsUntilAllRecordsHaveCome)
{
    watch(cluster::WatchFrom::Oldest);
    watcher->setConnected(2, false);
    boot();
    goOn(200);
    EXPECT_THAT(verdict("validity").verdict.text,
                HasSubstr("received a request while some nodes were unreachable"));
    watcher->setConnected(2, true);
    goOn(200);
    EXPECT_EQ(verdict("validity").verdict.text, "");
}

TEST_F(LiveChecks, UsedDataDirectoryStopsWholeRunInvariants)
{
    boot();
    goOn(100);
    for (auto& node : cluster.nodes) {
        node->crash();
    }
    for (auto& node : cluster.nodes) {
        node->boot(true);
    }
    watch(cluster::WatchFrom::Oldest);
    goOn(100);
    expectNotChecked("has run before, and that part of its run is unknown");
}

/// The last link of a chain is killed and comes back while the other nodes are not connected. Its
/// disk has a write that the previous link is not known to have.
TEST(LiveChecksOfAChain, ReturningNodeMayHoldUnreportedWrites)
{
    const auto plan =
        preparePlan(
            scenario::parser::parseScenario("cluster replication nodes=3 strategy=chain\n").value())
            .value();
    LiveCluster cluster{*plan->protocol, plan->setup, 7};
    LiveWatcher watcher{cluster, plan, cluster::WatchFrom::Oldest};
    const auto goOn = [&](int rounds) {
        for (int i = 0; i < rounds; ++i) {
            cluster.pass(milliseconds(10));
            watcher.poll();
        }
    };
    std::uint32_t sequence = 0;
    const auto put = [&] {
        Bytes body;
        requestOf(scenario::parser::SourceText{"put x " + std::to_string(++sequence)}, *plan)
            .value()
            ->encode(body);
        cluster.node(NodeId(1)).ask({clientId(1), sequence}, body);
    };
    for (auto& node : cluster.nodes) {
        node->boot(false);
    }
    goOn(50);
    put();
    goOn(50);
    ASSERT_TRUE(watcher.world.isConsistentCut());

    for (std::size_t i = 0; i < cluster.nodes.size(); ++i) {
        watcher.setConnected(i, false);
    }
    goOn(1);
    put();
    goOn(20);
    cluster.node(NodeId(3)).crash();
    goOn(1);
    cluster.node(NodeId(3)).boot(true);
    watcher.setConnected(2, true);
    goOn(80); // the merge first waits whether the others return too
    EXPECT_EQ(watcher.world.life(NodeId(3)), trace::Life::Up);
    EXPECT_FALSE(watcher.world.isConsistentCut());

    for (std::size_t i = 0; i < cluster.nodes.size(); ++i) {
        watcher.setConnected(i, true);
    }
    goOn(100);
    EXPECT_TRUE(watcher.world.isConsistentCut());
    for (const auto& each : watcher.world.monitor().checks()) {
        EXPECT_FALSE(each.verdict.isViolated()) << each.card.name << ": " << each.verdict.text;
    }
}

} // namespace
} // namespace lightcone::real::cluster::mirror
