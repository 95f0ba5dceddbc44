#include "engine/session/saving/saved_branches.h"
#include "tests/engine/session/edited_session.h"

#include <gtest/gtest.h>

namespace lightcone::session {
namespace {

/// A session with the branches "main", "crash n1" and "side". The last is current.
struct ThreeBranches : testing::Test
{
    ThreeBranches()
    {
        EditedSession run("cluster raft nodes=3\nask \"Who?\" choices \"n1\" | \"n2\"\n");
        run.session->step(1000);
        run.rest();
        run.session->answer("n2");
        run.runTo(2000);
        run.branch().trace->annotations().put({EventId(200), {}, "only on main"});
        EXPECT_TRUE(run.session->act("crash n1", EventId(100)));
        run.runTo(1500);
        run.session->fork(EventId(150), "side");
        run.runTo(1000);
        left = run.rest();
        text = run.session->toSessionText({}).value();
    }

    void expectAsLeft(const Branch& branch) const
    {
        const auto& before = left.branches.at(branch.id.value - 1);
        EXPECT_FALSE(branch.unsimulated);
        EXPECT_EQ(trace::traceHash(*branch.trace), trace::traceHash(*before.trace));
        EXPECT_EQ(branch.trace->annotations().upTo(EventId(branch.events)),
                  before.trace->annotations().upTo(EventId(before.events)));
    }

    Snapshot left;
    std::string text;
};

TEST_F(ThreeBranches, OpeningSimulatesOnlyTheCurrentBranch)
{
    const auto opened = EditedSession(text).rest();
    expectAsLeft(opened.branch());
    for (const std::size_t index : {0U, 1U}) {
        const auto& branch = opened.branches.at(index);
        const auto& before = left.branches.at(index);
        ASSERT_TRUE(branch.unsimulated);
        EXPECT_EQ(branch.trace->size(), 0U);
        EXPECT_EQ(branch.unsimulated->events, before.events);
        EXPECT_EQ(branch.now, (*before.trace)[EventId(before.events)].at);
        expectAsLeft(withEvents(branch, {}).value());
    }
    const auto& forked = left.branches[1];
    EXPECT_EQ(opened.branches[1].unsimulated->forkTime, (*forked.trace)[forked.forkedAt].at);
}

TEST_F(ThreeBranches, ABranchThatWasNeverShownIsSavedUnchanged)
{
    EditedSession run(text);
    EXPECT_EQ(run.session->toSessionText({}).value(), text);
    run.click(1200, "pause n2");
    const auto before = readBranches(text, {}).value();
    const auto after = readBranches(run.session->toSessionText({}).value(), {}).value();
    ASSERT_EQ(after.size(), 3U);
    EXPECT_EQ(after[0].scenario, before[0].scenario);
    EXPECT_EQ(after[1].scenario, before[1].scenario);
    EXPECT_TRUE(run.rest().branches[0].unsimulated);
}

TEST_F(ThreeBranches, SwitchingRemovingAndUndoingSimulateTheBranchThatIsShownNext)
{
    EditedSession switched(text);
    switched.session->switchTo(BranchId(1));
    expectAsLeft(switched.branch());
    EXPECT_EQ(switched.rest().lineResults.at(0).userAnswer, "n2");
    EXPECT_TRUE(switched.rest().branches[1].unsimulated);
    EXPECT_EQ(userChangesIn(switched.session->toSessionText({}).value()), userChangesIn(text));

    EditedSession removed(text);
    removed.session->remove(BranchId(3));
    EXPECT_EQ(removed.branch().name, "crash n1");
    expectAsLeft(removed.branch());
    removed.session->undo();
    EXPECT_EQ(removed.branch().name, "main");
    expectAsLeft(removed.branch());
}

TEST_F(ThreeBranches, AnotherScenarioRunsBesideAFirstBranchThatWasNeverShown)
{
    EditedSession run(text);
    EXPECT_TRUE(run.session->addBranch("cluster raft nodes=1\n", "found"));
    EXPECT_TRUE(run.rest().branches[0].unsimulated);
}

} // namespace
} // namespace lightcone::session
