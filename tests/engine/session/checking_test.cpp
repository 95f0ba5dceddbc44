#include "engine/session/runner/sweep.h"
#include "engine/session/sources/simulated/simulated_source.h"
#include "tests/engine/session/ring_plan.h"
#include "tests/engine/session/watched.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <memory>
#include <string>
#include <vector>

/// Scenario lines with queries about stored texts and about earlier states.
namespace lightcone::session {
namespace {

using std::chrono::milliseconds;
using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;

/// A leader whose store has x=5 and word=hello, followed by the line.
scenario::parser::PlanPtr storePlan(const std::string& first, const std::string& last)
{
    const auto text = "cluster raft nodes=3 seed=4\n" + first
        + "\nuntil count(role == leader) == 1\nrequest put x 5\nrequest put word hello\n"
          "until all(store.word == hello) within 3s\n"
        + last + "\nsay \"the end\"";
    auto plan = preparePlan(scenario::parser::parseScenario(text, "test.scenario").value());
    if (!plan) {
        throw std::runtime_error(plan.error().text());
    }
    return *plan;
}

std::vector<std::string> failuresWith(const std::string& first, const std::string& last)
{
    std::vector<std::string> all;
    for (const auto& failure : performed(storePlan(first, last)).run->failures()) {
        all.push_back(std::to_string(failure.line) + ": " + failure.text);
    }
    return all;
}

TEST(Checking, StoredNumbersAreComparedAsNumbers)
{
    EXPECT_THAT(failuresWith("", "expect n1.store.x < 9 and sum(store.x) == 15"), IsEmpty());
    EXPECT_THAT(failuresWith("expect never n1.store.x < 9", ""),
                ElementsAre(HasSubstr("2: 'expect never n1.store.x < 9' was broken at ")));
    EXPECT_THAT(failuresWith("expect always not max(store.x) > 3", ""),
                ElementsAre(HasSubstr("was broken at ")));
    EXPECT_THAT(failuresWith("expect eventually min(store.x) + 1 == 6 within 3s", ""), IsEmpty());
}

TEST(Checking, ALineThatCannotBeEvaluatedFailsAndNamesTheValue)
{
    const std::string why = ": expected a number for '<', found \"hello\" in n";
    for (const auto* line :
         {"expect all(store.word < 9)", "until all(store.word < 9) within 1s",
          "expect not any(store.word < 9)", "expect eventually any(store.word < 9) within 1s"}) {
        EXPECT_THAT(
            failuresWith("", line),
            ElementsAre(testing::AllOf(
                HasSubstr(std::string("7: '") + line + "' cannot be judged at "), HasSubstr(why))));
    }
    for (const auto* line :
         {"expect never any(store.word < 9)", "expect always all(not store.word < 9)"}) {
        EXPECT_THAT(failuresWith(line, ""), ElementsAre(HasSubstr(why))) << "from the moment on";
    }
    EXPECT_THAT(failuresWith("", "crash (store.word < 9)"),
                ElementsAre(HasSubstr("7: cannot crash (store.word < 9)" + why)));
    EXPECT_THAT(failuresWith("expect never msg.value > 6", ""),
                ElementsAre(HasSubstr("found \"hello\" in msg.value of event ")));
}

TEST(Checking, NothingRunsAfterAnUntilThatCannotBeEvaluated)
{
    const auto done = performed(storePlan("", "until all(store.word < 9)"));
    EXPECT_EQ(done.run->lines().back().status,
              scenario::interpreter::LineState::Status::NotReached);
    const auto went = performed(storePlan("", "expect all(store.word < 9)"));
    EXPECT_EQ(went.run->lines().back().status, scenario::interpreter::LineState::Status::Done);
}

TEST(Checking, ABreakpointThatCannotBeEvaluatedStopsTheRunAndSaysWhy)
{
    const auto plan = storePlan("", "run 1s");
    for (const auto* question :
         {"n1.store.word > 3", "kind == timer and n1.store.word > 3", "msg.value > 6"}) {
        Watched watched(simulatedSession(plan));
        ASSERT_TRUE(watched.session->runUntil(question));
        const auto snapshot = watched.until(
            [](const Snapshot& each) { return !each.running && each.branch().events > 0; });
        EXPECT_THAT(snapshot.status.detail,
                    HasSubstr(std::string("'") + question
                              + "' cannot be evaluated: expected a number for '>', "
                                "found \"hello\" in "));
    }
}

TEST(Checking, ASweepDoesNotFillInWhatCannotBeEvaluated)
{
    const auto plan = storePlan("", "");
    SweepRequest request;
    request.target = "n2";
    request.endColumns.push_back(sweepColumn(*plan, "small: all(store.word < 9)").value());
    const auto ends = sweep(plan, request);
    ASSERT_FALSE(ends);
    EXPECT_THAT(ends.error().message, HasSubstr("'all(store.word < 9)' cannot be evaluated at "));
    std::swap(request.endColumns, request.durationColumns);
    EXPECT_FALSE(sweep(plan, request));
}

/// The token had gone round twice before the crash.
const std::string pastStates = "kind == crash preceded by (n1.round >= 4 and n1.round < 7)";

TEST(Checking, CopiesAndLaterLinesKnowEarlierStates)
{
    const auto text = [](const std::string& when) {
        return "cluster ring seed=7\nuntil n1.round >= " + when
            + "\ncrash n1\nrun 1ms\nexpect never " + pastStates
            + "\nrestart n1\nuntil n1.round >= 20\ncrash n1\nrun 100ms\n";
    };
    for (const auto* when : {"1", "4", "8"}) {
        const auto plan = ringPlan(text(when));
        const auto whole = performed(plan);
        ASSERT_EQ(whole.run->failures().size(), 1U) << when;

        auto again = std::make_shared<trace::Trace>(plan->about);
        auto run = std::make_unique<ScenarioRunner>(plan);
        while (!run->isOver() && run->advance({again.get(), again})) {
            run = std::make_unique<ScenarioRunner>(*run);
        }
        ASSERT_EQ(run->failures().size(), 1U) << when;
        EXPECT_EQ(run->failures()[0].text, whole.run->failures()[0].text);
    }
}

TEST(Checking, ABreakpointKnowsTheStatesFromBeforeItWasSet)
{
    Watched watched("cluster ring seed=7\n");
    ASSERT_TRUE(watched.session->runUntil("n1.round >= 20"));
    watched.until([](const Snapshot& each) { return !each.running && each.branch().events > 0; });
    ASSERT_TRUE(watched.session->runUntil("kind == timer preceded by n1.round == 3"));
    const auto before = watched.rest().branch().events;
    EXPECT_EQ(watched.rest().status.detail, "kind == timer preceded by n1.round == 3");
    ASSERT_TRUE(watched.session->runUntil("kind == timer preceded by n1.round == 5 or time > 2s"));
    const auto after = watched.rest();
    EXPECT_GE(after.branch().now, Instant(std::chrono::seconds(2))) << "n1 never has that number";
    EXPECT_GT(after.branch().events, before);
}

} // namespace
} // namespace lightcone::session
