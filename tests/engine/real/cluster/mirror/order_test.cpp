#include "engine/trace/formats/text/event_text_formatter.h"
#include "engine/trace/late_record.h"
#include "engine/trace/time_of_day.h"
#include "tests/engine/real/cluster/mirror/watched_raft.h"

#include <gmock/gmock.h>

namespace lightcone::real::cluster::mirror {

namespace {

using namespace std::chrono_literals;

using trace::Kind;

class ClockSkewTest : public WatchedRaft, public ::testing::WithParamInterface<int>
{
protected:
    /// n1, n2 and n3 start two seconds after each other.
    void expectTrueTimes()
    {
        cluster.nodes[1]->setSkew(std::chrono::minutes(GetParam()));
        for (auto& each : cluster.nodes) {
            each->boot(false);
            cluster.pass(2s);
        }
        watch(2s);
        const auto& trace = *watcher->trace;
        const auto starts = eventsOf(trace, Kind::Start);
        ASSERT_EQ(starts.size(), 3U);
        for (const auto& start : starts) {
            EXPECT_LT(std::chrono::abs(start.at - Instant(2s * (start.node.value - 1))), 110ms)
                << start.node.value << " " << toText(start.at);
        }
        EXPECT_LT(std::chrono::abs(watcher->world.now() - Instant(8s)), 700ms)
            << toText(watcher->world.now());
        EXPECT_LT(
            std::chrono::abs(trace::startTimeOf(trace).value() - trace::TimeOfDay(1'700'000'000s)),
            20ms);
        EXPECT_THAT(notesOf(trace),
                    ::testing::HasSubstr(GetParam() < 0 ? "behind the explorer's"
                                                        : "ahead of the explorer's"));
        EXPECT_FALSE(watcher->world.monitor().anyViolated());
    }
};

TEST_F(WatchedRaft, APausedExplorerReportsNoFalseNodePause)
{
    bootAll();
    watch(2s);
    for (int i = 0; i < 300; ++i) {
        cluster.pass(10ms);
    }
    watch(2s);
    const auto timers = eventsOf(*watcher->trace, trace::Kind::Timer);
    EXPECT_GT(timers.back().at, Instant(6s));
    for (std::size_t i = 1; i < timers.size(); ++i) {
        ASSERT_LT(timers[i].at - timers[i - 1].at, 400ms) << i;
    }
}

TEST(InputMerge, SaysHowFarItIsBehind)
{
    using std::chrono::seconds;
    const auto at = [](int second) {
        return cluster::Entry{1,
                              {Duration(seconds(1000 + second)).count(), 0},
                              Instant(seconds(second)),
                              cluster::TimerFired{}};
    };
    InputMerge merge({NodeId(1)}, {});
    merge.onConnected(NodeId(1), {});
    EXPECT_EQ(merge.backlogAge(seconds(1)), Duration::zero());
    merge.addEntries(NodeId(1), {at(0), at(40)}, seconds(1));
    EXPECT_EQ(merge.backlogAge(seconds(3)), seconds(42));
    EXPECT_FALSE(merge.hasCaughtUp());
}

TEST_P(ClockSkewTest, IsCorrectedFromTheFirstEvent)
{
    expectTrueTimes();
}

TEST_P(ClockSkewTest, IsCorrectedWithoutAnyMessage)
{
    cluster.loss = 1;
    expectTrueTimes();
}

INSTANTIATE_TEST_SUITE_P(Minutes, ClockSkewTest, ::testing::Values(-30, 30));

TEST_F(WatchedRaft, AClockThatWasSetForwardLeavesNoGap)
{
    cluster.nodes[0]->setSkew(-24h);
    bootAll();
    cluster.pass(50ms);
    cluster.nodes[0]->setSkew({});
    cluster.pass(1s);
    watch(1s);
    EXPECT_LT(watcher->world.now(), Instant(3s));
    EXPECT_EQ(trace::toIso(trace::startTimeOf(*watcher->trace).value()),
              "2023-11-14T22:13:20.000000Z");
}

TEST_F(WatchedRaft, AClientThatStopsTryingLeavesTheState)
{
    bootAll();
    watch(1s);
    cluster.loss = 1;
    watch(10ms, true);
    watch(1s);
    EXPECT_NE(watcher->world.state().node(clientId(1)), nullptr);
    watch(11s);
    EXPECT_TRUE(eventsOf(*watcher->trace, Kind::Reply).empty());
    EXPECT_EQ(watcher->world.state().node(clientId(1)), nullptr);
}

TEST_F(WatchedRaft, ADeadNodeSendsNothing)
{
    bootAll();
    watch(1s);
    for (std::size_t place = 0; place < 3; ++place) {
        cluster.pass(120ms); // steps that it never reports
        cluster.nodes[place]->crash();
        watch(1s);
        watcher->setConnected(place, false); // its peers find it first
        cluster.nodes[place]->boot(true);
        watch(1s);
        watcher->setConnected(place, true);
        watch(1s);
    }
    const auto& trace = *watcher->trace;
    ASSERT_EQ(eventsOf(trace, Kind::Restart).size(), 3U);
    NodeId dead;
    trace::forEach(trace, EventId(1), EventId(trace.size()), [&](EventId id, const auto& event) {
        dead = event.kind == Kind::Crash  ? event.node
            : event.kind == Kind::Restart ? NodeId{}
                                          : dead;
        EXPECT_FALSE(event.kind == Kind::Send && event.node == dead) << id.value;
    });
}

class ReplacedBeforeTheWatch : public WatchedRaft, public ::testing::WithParamInterface<std::size_t>
{
protected:
    ReplacedBeforeTheWatch()
    {
        bootAll();
        watch(2s, true);
        watcher.reset();
        auto& node = *cluster.nodes[GetParam()];
        node.crash();
        node.replaceDisk();
        cluster.pass(1s);
        node.boot(false);
        cluster.pass(1s);
    }
};

TEST_P(ReplacedBeforeTheWatch, ThePastWaitsForNoStepOfTheNewProcess)
{
    watch(1s);
    const auto sends = eventsOf(*watcher->trace, Kind::Send);
    EXPECT_GT(
        std::ranges::count_if(
            sends, [](const auto& each) { return each.at > Instant(1s) && each.at < Instant(2s); }),
        100);
    for (const auto& violation : eventsOf(*watcher->trace, Kind::Violation)) {
        EXPECT_GE(violation.at, Instant(3s));
    }
    EXPECT_TRUE(watcher->world.isConsistentCut());
}

TEST_P(ReplacedBeforeTheWatch, NoMessageToTheEarlierProcessStaysInFlight)
{
    watch(1s);
    EXPECT_THAT(notesOf(*watcher->trace), ::testing::HasSubstr("may have arrived"));
    for (const auto& flight : watcher->world.state().flights) {
        EXPECT_GT(flight.sent, Instant(2500ms));
    }
}

TEST_P(ReplacedBeforeTheWatch, NoMessageToTheEarlierProcessCountsAsLost)
{
    watch(1s);
    const trace::formats::EventTextFormatter formatter(watcher->trace->about());
    std::set<std::string> reasons;
    for (const auto& drop : eventsOf(*watcher->trace, Kind::Drop)) {
        if ((*watcher->trace)[drop.cause].at < Instant(1900ms)) {
            reasons.insert(formatter.detail(drop));
            EXPECT_FALSE(trace::isLostMessage(drop));
        }
    }
    EXPECT_THAT(reasons, ::testing::ElementsAre("unknown"));
}

INSTANTIATE_TEST_SUITE_P(EachNode, ReplacedBeforeTheWatch, ::testing::Values(0U, 1U, 2U));

TEST_F(WatchedRaft, AMessageThatItsReceiverDropsKeepsItsSender)
{
    bootAll();
    cluster.nodes[1]->deafen();
    watch(2s);
    const auto drops = eventsOf(*watcher->trace, Kind::Drop);
    ASSERT_FALSE(drops.empty());
    for (const auto& drop : drops) {
        EXPECT_EQ(drop.node, (*watcher->trace)[drop.cause].node);
    }
}

TEST_F(WatchedRaft, TheRunGoesOnIfARestartedNodeIsNeverReached)
{
    bootAll();
    watch(1s);
    cluster.nodes[0]->crash();
    watcher->setConnected(0, false);
    watch(1s);
    cluster.nodes[0]->boot(true);
    watch(6s);
    EXPECT_GT(watcher->world.now(), Instant(7s));
}

} // namespace

} // namespace lightcone::real::cluster::mirror
