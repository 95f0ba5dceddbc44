#include "engine/lessons/tasks/task_checker.h"
#include "engine/lessons/variation.h"

#include <gtest/gtest.h>

namespace lightcone::session {
namespace {

// The window waits for a task's judge when it closes or changes its language.
TEST(TaskChecker, ReadsNoMoreStatesOnceItIsCancelled)
{
    const auto plan =
        preparePlan(scenario::parser::parseScenario("cluster raft nodes=3\nrun 2s\n").value());
    const auto run = recordScenario(plan.value()).value();
    scenario::parser::Task task;
    task.steps.emplace_back().conditions.push_back({"count(role == leader) == 1"});
    const auto reached = [&](bool cancelled) {
        Progress progress;
        progress.cancelled = [cancelled] { return cancelled; };
        auto checker = lessons::TaskChecker::create(task, run.trace, EventId(5)).value();
        return checker.advance(*run.states, EventId(run.trace->size()), progress);
    };
    EXPECT_GT(reached(false).value, 10U);
    EXPECT_EQ(reached(true).value, 0U);
}

} // namespace
} // namespace lightcone::session
