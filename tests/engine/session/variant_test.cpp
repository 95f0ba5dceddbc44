#include "engine/session/runner/recording.h"
#include "engine/trace/hash.h"
#include "tests/engine/session/watched.h"

#include <gtest/gtest.h>

/// Runs that leave their script, and variants beside a lesson.
namespace lightcone::session {
namespace {

const std::string scripted = "cluster ring seed=3\nrun 20ms\nask \"Who?\" choices a\n  | b\n"
                             "run 5ms\ncrash n2\nsay \"Gone.\"\n";

bool hasCrash(const Snapshot& snapshot)
{
    const auto& branch = snapshot.branch();
    for (std::uint64_t id = 1; id <= branch.events; ++id) {
        if ((*branch.trace)[EventId(id)].kind == trace::Kind::Crash) {
            return true;
        }
    }
    return false;
}

/// Leaves the script at its question, and runs on. Returns the question's event.
EventId leaveAtTheQuestion(Watched& watched)
{
    watched.session->runToNextText();
    const auto asked = watched.rest();
    EXPECT_TRUE(asked.question);
    watched.session->followScript(false);
    EXPECT_FALSE(watched.rest().question);
    watched.session->runFor(std::chrono::milliseconds(100));
    return EventId(asked.branch().events);
}

TEST(LeftScript, HasNoMoreLinesAlsoWhenItsPastIsComputedAgain)
{
    Watched watched(scripted);
    const auto asked = leaveAtTheQuestion(watched);
    const auto left = watched.rest();
    ASSERT_GT(left.branch().events, asked.value + 10);
    EXPECT_FALSE(hasCrash(left));
    for (const auto& node : watched.state(EventId(left.branch().events))->nodes) {
        EXPECT_EQ(node.life, trace::Life::Up);
    }
}

TEST(LeftScript, IsSavedAsTheScenarioWithoutThoseLines)
{
    Watched watched(scripted);
    leaveAtTheQuestion(watched);
    watched.rest();
    ASSERT_TRUE(watched.act("crash n3"));
    watched.session->runFor(std::chrono::milliseconds(50));
    const auto left = watched.rest();
    const auto text = watched.session->toScenarioText();
    ASSERT_TRUE(text);
    EXPECT_EQ(text->find("crash n2"), std::string::npos);
    const auto again = recordScenario(ringPlan(*text));
    ASSERT_TRUE(again);
    EXPECT_EQ(trace::traceHash(*again->trace), trace::traceHash(*left.branch().trace));
}

TEST(LeftScript, ComesBackInAForkFromBefore)
{
    Watched watched(scripted);
    const auto asked = leaveAtTheQuestion(watched);
    const auto left = watched.rest();
    watched.session->followScript(true);
    watched.session->fork(EventId(left.branch().events - 3), "later");
    watched.session->runFor(std::chrono::milliseconds(50));
    EXPECT_FALSE(hasCrash(watched.rest()));
    watched.session->fork(asked, "lesson");
    ASSERT_TRUE(watched.rest().question);
    watched.session->answer("a");
    watched.session->runToNextText();
    EXPECT_TRUE(hasCrash(watched.rest()));
}

TEST(RunVariant, PassesQuestionsAndReplacesTheOneBeforeUnlessItHoldsWork)
{
    Watched watched(scripted);
    const auto run = [&](const std::string& name) {
        const auto number = watched.session->runVariant({scripted + "run 9ms\n", name});
        return watched.until([&](const Snapshot& each) { return each.variants == number; });
    };
    const auto first = run("one");
    EXPECT_EQ(first.branch().name, "one");
    EXPECT_TRUE(hasCrash(first));
    EXPECT_FALSE(first.question);
    EXPECT_EQ(run("two").branches.size(), 2U);
    ASSERT_TRUE(watched.act("crash n1"));
    EXPECT_EQ(run("three").branches.size(), 3U);
}

TEST(RunVariant, SaysWhyItCannotRun)
{
    Watched watched(scripted);
    const auto number = watched.session->runVariant({scripted + "crash nobody\n", "wrong"});
    const auto done = watched.until([&](const Snapshot& each) { return each.variants == number; });
    EXPECT_EQ(done.branches.size(), 1U);
    EXPECT_TRUE(done.problem.starts_with("Cannot run 'wrong'")) << done.problem;
}

} // namespace
} // namespace lightcone::session
