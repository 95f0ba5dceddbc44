#include "engine/analysis/checkers/linearizability/linearizability.h"
#include "engine/kv/operation.h"
#include "engine/session/runner/linearizability.h"
#include "engine/session/runner/recording.h"
#include "tests/support/waiting.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <chrono>
#include <string>
#include <variant>

namespace lightcone::session {
namespace {

using namespace std::chrono_literals;
using analysis::checkers::VerdictStatus;

/// A deposed leader answers a read from its own memory.
trace::TracePtr staleRead(const std::string& settings, const std::string& moreLines = {})
{
    auto scenario =
        scenario::parser::parseScenario("cluster raft nodes=5 seed=9 clients=2 clientTimeout=200ms "
                                        "clientPatience=400ms checkQuorum=false "
                                        + settings + R"(
run 10ms
fire n1 election
until all(leader == n1) within 500ms
request put x 1 from c1
until replied within 1s
isolate n1
until any(role == leader and term > 1) within 1s
request put x 2 from c2 to (role == leader and term > 1)
until kind == reply and node == c2 and answer == done within 1s
request get x from c1 to n1
until replied within 1s
)" + moreLines);
    EXPECT_TRUE(scenario) << scenario.error().text();
    const auto plan = preparePlan(std::move(*scenario));
    EXPECT_TRUE(plan) << plan.error().text();
    const auto recording = recordScenario(*plan);
    EXPECT_TRUE(recording);
    return recording->trace;
}

trace::TracePtr healthyRun()
{
    return staleRead(
        "", "request get x from c2 to (role == leader and term > 1)\nuntil replied within 1s\n");
}

LinearizabilityPtr checkedBy(LinearizabilityChecker& desk, const trace::TracePtr& trace,
                             std::uint64_t events)
{
    desk.setTrace(trace, events);
    EXPECT_TRUE(test::comesTrue([&] { return desk.isUpToDate(); }));
    return desk.latestResult();
}

TEST(Linearizability, FindsTheStaleReadOfADeposedLeader)
{
    const auto trace = staleRead("mistake=readsFromDeposedLeader");
    LinearizabilityChecker desk({.timeout = 2s, .minPause = 1ms});
    const auto found = checkedBy(desk, trace, trace->size());
    ASSERT_EQ(found->verdict.status(), VerdictStatus::Violated);
    EXPECT_EQ(found->verdict.text, "get x gave 1, where x could only have held 2");
    EXPECT_EQ(found->operations, 3U);
    EXPECT_EQ((*trace)[found->verdict.earlier].kind, trace::Kind::Request);
    EXPECT_EQ((*trace)[found->verdict.event].kind, trace::Kind::Reply);
    EXPECT_EQ((*trace)[found->verdict.event].cause, found->verdict.earlier);
    ASSERT_TRUE(found->linearization);
    EXPECT_NE(found->linearization->impossibleAt(found->verdict.event), nullptr);
    ASSERT_EQ(found->linearization->points.size(), 2U);
    for (const auto& point : found->linearization->points) {
        EXPECT_GE(point.at, (*trace)[point.request].at);
        EXPECT_EQ(found->linearization->pointOf(point.request), point.at);
    }
    EXPECT_EQ(found->linearization->pointOf(found->verdict.earlier), std::nullopt);
}

TEST(Linearizability, FollowsAGrowingRun)
{
    const auto trace = staleRead("mistake=readsFromDeposedLeader");
    LinearizabilityChecker desk({.timeout = 2s, .minPause = 1ms});
    EXPECT_FALSE(desk.latestResult()->applies);
    const auto broken = checkedBy(desk, trace, trace->size());
    const auto before = checkedBy(desk, trace, broken->verdict.event.value - 1);
    EXPECT_EQ(before->verdict.text, analysis::checkers::nothingWasRead)
        << "fewer events: undone, start over";
    EXPECT_EQ(checkedBy(desk, trace, broken->verdict.event.value)->verdict.status(),
              VerdictStatus::Violated);
    EXPECT_EQ(checkedBy(desk, trace, 5)->verdict.status(), VerdictStatus::NotChecked)
        << "nobody has asked for anything";
    const auto healthy = healthyRun();
    EXPECT_EQ(checkedBy(desk, healthy, healthy->size())->verdict.status(), VerdictStatus::Holds);
    EXPECT_FALSE(checkedBy(desk, {}, 0)->applies);
}

TEST(Linearizability, IsNotApplicableToOtherRequests)
{
    auto trace = std::make_shared<trace::Trace>(trace::RunInfo{});
    trace->record(EventId(1), {.kind = trace::Kind::Note});
    LinearizabilityChecker desk;
    EXPECT_FALSE(checkedBy(desk, trace, 1)->applies);
}

/// Forty concurrent swaps in a circle, and a read whose value could only come from another swap:
/// all sets of swaps must be tried.
trace::TracePtr hardRun()
{
    using Request = std::variant<kv::Put, kv::Get, kv::Cas>;
    trace::RunInfo about;
    about.card.request = describe::shapeOf<Request>();
    auto trace = std::make_shared<trace::Trace>(std::move(about));
    const auto record = [&](trace::Kind kind, std::uint32_t client, std::uint32_t sequence,
                            node::PayloadPtr payload) {
        trace::Event event;
        event.kind = kind;
        event.at = Instant(Duration(static_cast<std::int64_t>(trace->size()) + 1));
        event.node = clientId(client);
        event.request = {clientId(client), sequence};
        event.payload = std::move(payload);
        trace->record(EventId(trace->size() + 1), std::move(event));
    };
    const auto ask = [&](std::uint32_t client, std::uint32_t sequence, Request request) {
        record(trace::Kind::Request, client, sequence, node::makePayload(std::move(request)));
    };
    const auto answer = [&](std::uint32_t client, std::uint32_t sequence, kv::Result result) {
        record(trace::Kind::Reply, client, sequence, node::makePayload(std::move(result)));
    };
    for (std::uint32_t i = 1; i <= 40; ++i) {
        ask(i, 1, kv::Cas{"x", std::to_string(i % 7), std::to_string((i + 1) % 7)});
    }
    ask(90, 1, kv::Put{"x", "0"});
    answer(90, 1, {kv::Outcome::Done, {}});
    ask(90, 2, kv::Put{"x", "1"});
    answer(90, 2, {kv::Outcome::Done, {}});
    ask(92, 1, kv::Cas{"x", "8", "7"});
    ask(91, 1, kv::Get{"x"});
    answer(91, 1, {kv::Outcome::Found, "7"});
    for (std::uint32_t i = 1; i <= 40; ++i) {
        answer(i, 1, {kv::Outcome::Done, {}});
    }
    return trace;
}

TEST(Linearizability, GivesUpAtItsLimit)
{
    const auto trace = hardRun();
    LinearizabilityChecker desk({.timeout = 50ms, .minPause = 1ms});
    const auto found = checkedBy(desk, trace, trace->size());
    EXPECT_EQ(found->verdict.status(), VerdictStatus::NotChecked);
    EXPECT_THAT(found->verdict.text, testing::HasSubstr("takes too long"));
}

// A destructor that waits for the judgement makes this test hang.
TEST(Linearizability, CanBeDestroyedDuringAJudgement)
{
    LinearizabilityChecker desk({.timeout = 24h, .minPause = 1ms});
    const auto trace = hardRun();
    desk.setTrace(trace, trace->size());
    const auto healthy = healthyRun();
    EXPECT_EQ(checkedBy(desk, healthy, healthy->size())->verdict.status(), VerdictStatus::Holds)
        << "another run comes first";
    desk.setTrace(trace, trace->size());
}

} // namespace
} // namespace lightcone::session
