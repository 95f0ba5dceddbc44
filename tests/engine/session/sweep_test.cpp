#include "engine/session/runner/sweep.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>

namespace lightcone::session {
namespace {

using namespace std::chrono_literals;
using testing::ElementsAre;
using testing::HasSubstr;

scenario::parser::PlanPtr planOfText(const std::string& text,
                                     const std::vector<scenario::parser::Setting>& overrides = {})
{
    return preparePlan(scenario::parser::parseScenario(text, "test.scenario").value(), overrides)
        .value();
}

const std::string oneLeader = "# A\ncluster raft nodes=3 seed=7 latency=5ms clientTimeout=200ms\n"
                              "until count(role == leader) == 1 within 2s\nrequest put x 1\n"
                              "run 1s\nexpect any(store.x == 1)\n";

std::string errorOf(const scenario::parser::PlanPtr& plan, const std::string& who)
{
    SweepRequest request;
    request.target = who;
    const auto rows = sweep(plan, request);
    return rows ? std::string() : rows.error().message;
}

TEST(Sweep, CrashesTheRoleAfterEachOfItsSteps)
{
    const auto plan = planOfText(oneLeader);
    SweepRequest request;
    request.target = "leader";
    request.durationColumns.push_back(
        sweepColumn(*plan, "no leader: not any(role == leader and up)").value());
    request.endColumns.push_back(sweepColumn(*plan, "all(store.x == 1)").value());
    const auto rows = sweep(plan, request).value();
    ASSERT_GT(rows.size(), 10U);
    EXPECT_FALSE(rows[0].victim) << "first the run without a crash";
    EXPECT_THAT(rows[0].outcomes, ElementsAre("done"));
    EXPECT_EQ(rows[0].endValues, std::vector<bool>{true});
    EXPECT_THAT(rows[1].eventText, HasSubstr("c1 asks"));
    std::vector<EventId> moments;
    for (std::size_t i = 1; i < rows.size(); ++i) {
        EXPECT_TRUE(rows[i].failures.empty()) << rows[i].eventText;
        EXPECT_EQ(rows[i].victim, rows[1].victim);
        EXPECT_THAT(rows[i].outcomes, ElementsAre("done")) << rows[i].eventText;
        EXPECT_GT(rows[i].durations[0], rows[0].durations[0]) << "somebody else had to be elected";
        EXPECT_GT(rows[i].messages, 0U);
        EXPECT_GT(rows[i].forcedWrites, 0U);
        moments.push_back(rows[i].after);
    }
    EXPECT_TRUE(std::is_sorted(moments.begin(), moments.end()));
    EXPECT_EQ(std::adjacent_find(moments.begin(), moments.end()), moments.end());
}

TEST(Sweep, SupportsNodesThatStayDown)
{
    const auto plan = planOfText(oneLeader);
    SweepRequest request;
    request.target = "n1";
    request.downtime = Duration::zero();
    request.endColumns.push_back(sweepColumn(*plan, "n1.crashed").value());
    const auto rows = sweep(plan, request).value();
    EXPECT_EQ(rows[0].endValues, std::vector<bool>{false});
    for (std::size_t i = 1; i < rows.size(); ++i) {
        EXPECT_EQ(rows[i].endValues, std::vector<bool>{true}) << rows[i].eventText;
    }
}

TEST(Sweep, WithoutARequestEveryStepCounts)
{
    const auto plan = planOfText("# A\ncluster raft nodes=3 seed=7\nrun 500ms\n");
    SweepRequest request;
    request.target = "n2";
    const auto rows = sweep(plan, request).value();
    ASSERT_GT(rows.size(), 3U);
    EXPECT_THAT(rows[1].eventText, HasSubstr("n2 starts"));
    EXPECT_TRUE(rows[1].outcomes.empty());
    EXPECT_GT(rows[0].messages, 10U) << "all of them count";
}

TEST(Sweep, IsTheSameEachTime)
{
    const auto plan = planOfText(oneLeader);
    SweepRequest request;
    request.target = "leader";
    const auto once = sweep(plan, request).value();
    const auto again = sweep(plan, request).value();
    ASSERT_EQ(once.size(), again.size());
    for (std::size_t i = 0; i < once.size(); ++i) {
        EXPECT_EQ(once[i].eventText, again[i].eventText);
        EXPECT_EQ(once[i].messages, again[i].messages);
    }
}

TEST(Sweep, ReportsFailures)
{
    const auto plan =
        planOfText(oneLeader, {{"mistake", "acknowledgesBeforeDurable", {0, 0}, {0, 0}}});
    SweepRequest request;
    request.target = "leader";
    const auto rows = sweep(plan, request).value();
    EXPECT_TRUE(std::any_of(rows.begin(), rows.end(), [](const SweepRow& row) {
        return std::any_of(row.failures.begin(), row.failures.end(),
                           [](const analysis::checkers::Verdict& failure) {
                               return failure.text.starts_with(
                                   "'durable acknowledgements' was violated");
                           });
    }));
}

TEST(Sweep, RejectsImpossibleRequests)
{
    const auto plan = planOfText(oneLeader);
    EXPECT_THAT(errorOf(plan, "n9"), HasSubstr("no node to crash: unknown node 'n9'"));
    EXPECT_THAT(errorOf(plan, ""), HasSubstr("no node to crash: "));
    EXPECT_EQ(errorOf(plan, "learner"), "no crash point was found: learner takes no step");
    EXPECT_THAT(sweepColumn(*plan, "x: any(rol == leader)").error().message, HasSubstr("rol"));
    EXPECT_EQ(sweepColumn(*plan, "any(up)").value().label, "any(up)");
    EXPECT_EQ(sweepColumn(*plan, "up: any(up)").value().label, "up");
    int reports = 0;
    Progress work;
    work.describe = [&](const std::string&) { ++reports; };
    work.cancelled = [&] { return reports == 3; };
    SweepRequest request;
    request.target = "leader";
    EXPECT_EQ(sweep(plan, request, work).error().message, "cancelled");
}

} // namespace
} // namespace lightcone::session
