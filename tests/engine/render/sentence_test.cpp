#include "engine/faults/network/conditions.h"
#include "engine/node/payload.h"
#include "engine/render/drawing/sentence.h"
#include "engine/sim/settings.h"
#include "engine/trace/node_conditions.h"
#include "tests/engine/render/cluster.h"

#include <gtest/gtest.h>

namespace lightcone::render {
namespace {

using namespace std::chrono_literals;
using trace::Kind;

TEST(Note, NamesItsNode)
{
    const auto about = sample::about(3);
    const NodeId n1(1);
    EXPECT_EQ(noteWithNodeName(about, n1, "votes for n2 in term 3"), "n1 votes for n2 in term 3");
    EXPECT_EQ(noteWithNodeName(about, n1, "decides: transaction 1 is committed"),
              "n1 decides: transaction 1 is committed");
    EXPECT_EQ(noteWithNodeName(about, n1, "must propose what ballot 3 proposed"),
              "n1 must propose what ballot 3 proposed");
    EXPECT_EQ(noteWithNodeName(about, n1, "n2 does not answer"), "n1 · n2 does not answer");
    EXPECT_EQ(noteWithNodeName(about, n1, "transaction 1 is committed"),
              "n1 · transaction 1 is committed");
    EXPECT_EQ(noteWithNodeName(about, n1, "1 acknowledged writes are lost"),
              "n1 · 1 acknowledged writes are lost");
    EXPECT_EQ(noteWithNodeName(about, n1, ""), "n1 · ");
}

template <class T>
std::string shownText(Kind kind, T condition)
{
    trace::Event event{};
    event.kind = kind;
    event.payload = node::makePayload(std::move(condition));
    return conditionText(event);
}

TEST(Condition, UsesTheScenarioLanguage)
{
    EXPECT_EQ(shownText(Kind::Clock, faults::network::ClockCondition{-400ms, 1}), "skew=-400ms");
    EXPECT_EQ(shownText(Kind::Clock, faults::network::ClockCondition{100ms, 1.1}),
              "skew=+100ms drift=1.1");
    EXPECT_EQ(shownText(Kind::Clock, faults::network::ClockCondition{{}, 0.5}), "drift=0.5");
    EXPECT_EQ(shownText(Kind::Clock, faults::network::ClockCondition{}), "skew=+0s");
    EXPECT_EQ(
        shownText(Kind::Disk, faults::network::DiskCondition{faults::network::DiskKind::Slow, 10}),
        "slow=10");
    EXPECT_EQ(shownText(Kind::Disk,
                        faults::network::DiskCondition{faults::network::DiskKind::Slow, 1, 90ms}),
              "slow=90ms");
    EXPECT_EQ(
        shownText(Kind::Disk, faults::network::DiskCondition{faults::network::DiskKind::Full}),
        "full");
    EXPECT_EQ(
        shownText(Kind::Disk,
                  faults::network::DiskCondition{faults::network::DiskKind::Forgetful, 10, {}, 3}),
        "forgets=3");
    EXPECT_EQ(shownText(Kind::Disk, faults::network::DiskCondition{}), "ok");
    EXPECT_EQ(shownText(Kind::Link, sim::LinkModel{sim::LatencyModel::uniform(1ms, 5ms), 0.2, 0.1}),
              "latency=1ms..5ms loss=20% duplicate=10%");
    EXPECT_EQ(shownText(Kind::Link, sim::LinkModel{sim::LatencyModel::constant(40ms)}),
              "latency=40ms");
    EXPECT_EQ(shownText(Kind::Link, sim::LinkModel{sim::LatencyModel::longTailed(2ms, 1.2)}),
              "latency=long 2ms 1.2");
    EXPECT_EQ(conditionText(trace::Event{}), "");
}

} // namespace
} // namespace lightcone::render
