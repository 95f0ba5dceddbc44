#include "engine/core/dice.h"
#include "engine/session/runner/sweep.h"
#include "engine/session/runner/traced_simulation.h"
#include "engine/session/sources/simulated/simulated_source.h"
#include "tests/engine/session/step_keeper.h"
#include "tests/engine/session/watched.h"

#include <gtest/gtest.h>

#include <memory>
#include <string>
#include <vector>

/// Each step is shown to the invariants once, not again when a later event makes no step.
namespace lightcone::session {
namespace {

using std::chrono::milliseconds;

const std::string askedToTell = "request add " + std::to_string(KeepsSteps::reportingAmount);

/// Compares the steps that the invariant has seen with the existing ones.
void expectEachOnce(TracedSimulation& simulation, const std::string& about)
{
    const auto verdict = [&] { return simulation.run().monitor().checkAt(0); };
    ASSERT_FALSE(verdict().verdict.isViolated()) << about << ": " << verdict().verdict.text;
    ASSERT_TRUE(simulation.intervene(readAct(simulation.run().plan(), askedToTell).value()))
        << about;
    while (!verdict().verdict.isViolated() && simulation.advance()) { }
    EXPECT_EQ(verdict().verdict.text, KeepsSteps::all(*simulation.trace(), verdict().verdict.event))
        << about;
}

std::unique_ptr<TracedSimulation> played(const std::string& text)
{
    auto simulation = std::make_unique<TracedSimulation>(keepingPlan(text));
    while (!simulation->run().isOver() && simulation->advance()) { }
    return simulation;
}

TEST(Steps, AreShownOnceWhateverLineComesAfterThem)
{
    const std::string before = "cluster ring nodes=4 seed=3\nrun 30ms\ncrash n2\nuntil kind == ";
    for (const auto* after : {"pause n2",
                              "crash n2",
                              "restart n3",
                              "crash (round > 999)",
                              "unrule none",
                              "stop",
                              "expect always true",
                              "expect never n1.round > 999",
                              "expect eventually true within 1ms",
                              "expect true",
                              "expect broken",
                              "say \"x\"",
                              "run 1ms",
                              "until n1.up",
                              "crash n3",
                              "request add -1",
                              "request add 1 to n3",
                              "drop #1",
                              "at +0s pause n2",
                              "pause n3\npause n3",
                              "expect always true\nexpect always true\nstop"}) {
        for (const auto* step : {"timer", "deliver"}) {
            expectEachOnce(*played(before + step + "\n" + after + "\n"), after);
        }
    }
}

TEST(Steps, AreShownOnceWhereADeedCannotBeDoneOrStopsTheRun)
{
    const std::string text = "cluster ring nodes=4 seed=3\nrun 60ms\n";
    const auto whole = played(text);
    for (std::uint64_t event = 5; event < whole->trace()->size(); event += 3) {
        const auto at = "at #" + std::to_string(event);
        expectEachOnce(*played(text + at + " restart n3\n"), at);
        expectEachOnce(*played(text + at + " stop\n"), at);
    }
}

TEST(Steps, AreShownOnceOnBranchesAndWhereTheRunIsRepeated)
{
    const auto simulation =
        played("cluster ring nodes=4 seed=5 loss=0.05\nrun 100ms\ncrash n2\n"
               "expect always true\nrun 200ms\nrestart n2\nrun 900ms\npause n2\n"
               "run 10ms\npause n2\n");
    const auto view = simulation->view();
    ASSERT_GT(view.events, 500U);
    for (std::uint64_t event = 0; event <= view.events; event += 23) {
        const auto about = "from " + std::to_string(event);
        TracedSimulation branch(view, view.replayTo(EventId(event)), about);
        for (const auto* vain : {"restart n1", "resume n4"}) {
            EXPECT_FALSE(branch.intervene(readAct(branch.run().plan(), vain).value()));
        }
        for (int i = 0; i < 7; ++i) {
            branch.advance();
        }
        expectEachOnce(branch, about);
    }
}

TEST(Steps, AreShownOnceInASweep)
{
    SweepRequest request;
    request.target = "n2";
    request.settle = milliseconds(50);
    const auto rows = sweep(
        keepingPlan("cluster ring nodes=3 seed=2\nrun 40ms\nexpect always true\nstop\n"), request);
    ASSERT_TRUE(rows);
    ASSERT_GT(rows->size(), 5U);
    for (const auto& row : *rows) {
        EXPECT_TRUE(row.failures.empty()) << row.eventText << ": " << row.failures.front().text;
    }
}

/// Random clicks, many without effect.
class VainClicks : public testing::TestWithParam<std::uint64_t>
{
};

TEST_P(VainClicks, ShowEachStepOnce)
{
    Dice dice(GetParam());
    const auto plan =
        keepingPlan("cluster ring nodes=4 clients=2 seed=" + std::to_string(GetParam())
                    + "\nrun 20ms\nexpect always true\nrun 50ms\nrestart n1\n");
    Watched watched(simulatedSession(plan));
    const std::vector<std::string> lines{
        "crash n2", "restart n2",   "pause n3",           "resume n3",
        "drop #3",  "restart n1",   "unrule 7",           "request add 1",
        "heal",     "fire n2 pass", "crash (round > 999)"};
    for (int i = 0; i < 30; ++i) {
        const auto events = watched.rest().branch().events;
        switch (dice.below(6)) {
        case 0:
            watched.session->step(1 + dice.below(9));
            break;
        case 1:
            watched.session->runFor(milliseconds(dice.below(20)));
            break;
        case 2:
            watched.session->undo();
            break;
        case 3:
            watched.session->redo();
            break;
        default:
            ASSERT_TRUE(
                watched.session->act(lines[dice.below(lines.size())],
                                     EventId(dice.chance(0.3) ? dice.below(events + 1) : events)));
            break;
        }
    }
    for (const auto& branch : watched.rest().branches) {
        watched.session->switchTo(branch.id);
        ASSERT_FALSE(watched.rest().checks.front().verdict.isViolated())
            << watched.rest().checks.front().verdict.text;
        ASSERT_TRUE(watched.act(askedToTell));
        watched.session->runFor(std::chrono::seconds(1));
        const auto snapshot = watched.rest();
        const auto& check = snapshot.checks.front();
        ASSERT_TRUE(check.verdict.isViolated());
        const auto& trace = *snapshot.branch().trace;
        EXPECT_EQ(check.verdict.text, KeepsSteps::all(trace, trace[check.recorded].cause));
    }
}

INSTANTIATE_TEST_SUITE_P(Seeds, VainClicks, testing::Range<std::uint64_t>(1, 11));

} // namespace
} // namespace lightcone::session
