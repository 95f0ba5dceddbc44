#include "engine/core/dice.h"
#include "engine/session/saving/saved_branches.h"
#include "tests/engine/session/edited_session.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <tuple>

namespace lightcone::session {
namespace {

struct EditHistory : testing::Test
{
    EditHistory() { run.runTo(1000); }

    void moveCrash(std::int64_t milliseconds, const EditOptions& options = {"Move"})
    {
        const auto edited =
            run.editor().apply(ChangeFault{run.fault(0), instantAtMs(milliseconds)});
        ASSERT_TRUE(applyEdit(*run.session, run.branch().trace, edited.value(), options));
        run.rest();
    }

    /// All that an undo or a redo must restore.
    auto shown()
    {
        const auto branch = run.branch();
        return std::tuple(run.hash(), branch.now, branch.trace->about().scenario,
                          run.session->toScenarioText().value());
    }

    std::vector<trace::Annotation> notes()
    {
        return run.branch().trace->annotations().upTo(EventId(trace::Trace::maxEvents));
    }

    EditedSession run{"cluster raft nodes=3\nat 500ms crash n1\n"};
};

TEST_F(EditHistory, EditsAndActsAreNamedStepsInOneOrder)
{
    std::vector runs{shown()};
    moveCrash(600, {"Move the crash of n1"});
    runs.push_back(shown());
    ASSERT_TRUE(
        run.session->actTogether({"pause n2", "pause n3"}, EventId(run.branch().events), {}));
    runs.push_back(shown());
    moveCrash(700, {"Move it again"});
    runs.push_back(shown());
    moveCrash(800, {"And again"});
    runs.push_back(shown());
    const std::vector<std::string> names{"Move the crash of n1", "pause n2, pause n3",
                                         "Move it again", "And again"};
    for (int round = 0; round < 2; ++round) {
        for (auto step = names.size(); step-- > 0;) {
            EXPECT_EQ(run.rest().undoStep.name, names[step]);
            run.session->undo();
            EXPECT_EQ(run.hash(), std::get<0>(runs[step])) << step;
            EXPECT_EQ(run.rest().branches.size(), 1U);
        }
        EXPECT_EQ(shown(), runs.front());
        EXPECT_FALSE(run.session->canUndo());
        for (std::size_t step = 0; step < names.size(); ++step) {
            EXPECT_EQ(run.rest().redoStep.name, names[step]);
            run.session->redo();
            EXPECT_EQ(shown(), runs[step + 1]) << step;
        }
        EXPECT_FALSE(run.session->canRedo());
    }
}

TEST_F(EditHistory, RandomHistoriesComeBackExactly)
{
    for (std::uint64_t seed = 1; seed <= 4; ++seed) {
        Dice dice(seed);
        run = EditedSession("cluster raft nodes=3\nat 500ms crash n1\nrun 503ms\n");
        run.runTo(1000);
        std::size_t steps = 0;
        std::vector<decltype(shown())> beforeEdits;
        for (; steps < 8; ++steps) {
            run.runTo(1000 + 3 * static_cast<std::int64_t>(steps));
            if (dice.chance(0.6)) {
                beforeEdits.push_back(shown());
                moveCrash(100 + static_cast<std::int64_t>(dice.below(800)));
            } else {
                ASSERT_TRUE(run.act("request put x " + std::to_string(steps)));
            }
        }
        const auto last = shown();
        for (std::size_t i = 0; i < steps; ++i) {
            const bool isEdit = run.rest().undoStep.isEdit;
            run.session->undo();
            if (isEdit) {
                EXPECT_EQ(shown(), beforeEdits.back()) << seed;
                beforeEdits.pop_back();
            }
        }
        EXPECT_TRUE(beforeEdits.empty());
        for (std::size_t i = 0; i < steps; ++i) {
            run.session->redo();
        }
        EXPECT_EQ(shown(), last) << seed;
    }
}

TEST_F(EditHistory, OnlyTheNeighbouringRunKeepsItsEvents)
{
    std::vector<std::weak_ptr<const trace::Trace>> traces;
    for (std::int64_t step = 0; step < 6; ++step) {
        traces.emplace_back(run.branch().trace);
        moveCrash(600 + 10 * step);
    }
    const auto alive = [&] {
        return std::ranges::count(traces, false, [](const auto& each) { return each.expired(); });
    };
    EXPECT_EQ(alive(), 1);
}

TEST_F(EditHistory, AnAmendedEditIsOneStepUnlessAnActLiesBetween)
{
    const auto first = shown();
    moveCrash(600);
    moveCrash(700, {"Move", true});
    run.session->undo();
    EXPECT_EQ(shown(), first);
    run.session->redo();
    run.click(1000, "pause n2");
    const auto acted = shown();
    moveCrash(800, {"Move", true});
    run.session->undo();
    EXPECT_EQ(shown(), acted);
}

TEST_F(EditHistory, ANewStepEndsRedo)
{
    moveCrash(600);
    run.session->undo();
    moveCrash(700);
    EXPECT_FALSE(run.session->canRedo());
    run.session->undo();
    run.click(1000, "pause n2");
    EXPECT_FALSE(run.session->canRedo());
}

TEST_F(EditHistory, EarlierNotesSurviveEditsAndUndos)
{
    run.branch().trace->annotations().put({EventId(3), {}, "first"});
    moveCrash(600);
    moveCrash(700);
    run.branch().trace->annotations().put({EventId(5), {}, "second"});
    EXPECT_EQ(run.rest().branches.size(), 1U);
    const auto both = notes();
    ASSERT_EQ(both.size(), 2U);
    run.session->undo();
    run.session->undo();
    EXPECT_EQ(notes(), both);
}

TEST_F(EditHistory, AnEditThatWouldOrphanANoteForks)
{
    const auto first = shown();
    run.branch().trace->annotations().put(
        {{EventId(3), {}, "early"}, {EventId(run.branch().events), {}, "late"}});
    const auto both = notes();
    moveCrash(600);
    EXPECT_EQ(run.rest().branches.size(), 2U);
    EXPECT_TRUE(run.rest().lastEdit->forkedForNotes);
    EXPECT_EQ(notes(), std::vector{both.front()});
    moveCrash(700, {"Move", true});
    EXPECT_EQ(run.rest().branches.size(), 2U);
    run.session->undo();
    EXPECT_EQ(run.hash(), std::get<0>(first));
    EXPECT_EQ(notes(), both);
}

TEST_F(EditHistory, AnEditForksOnRequestAndInALesson)
{
    moveCrash(600, {.name = "Reload", .keepsOldBranch = true});
    EXPECT_EQ(run.rest().branches.size(), 2U);
    run = EditedSession("cluster raft nodes=3\nsay \"Look.\"\nat 500ms crash n1\n");
    run.runTo(1000);
    EXPECT_FALSE(run.rest().isFreeSimulation);
    moveCrash(600);
    moveCrash(700);
    moveCrash(800, {"Move", true});
    EXPECT_EQ(run.rest().branches.size(), 3U);
}

TEST_F(EditHistory, ForksKeepTheirRunsWhenTheirParentIsEdited)
{
    run.session->fork(EventId(run.branch().events), "side");
    const auto side = run.branch();
    run.session->switchTo(BranchId(1));
    moveCrash(300);
    EXPECT_LT(run.rest().branches[1].forkedAt, side.forkedAt);
    const auto saved = EditedSession(run.session->toSessionText({}).value()).rest();
    EXPECT_EQ(trace::traceHash(*saved.branch().trace), run.hash());
    EXPECT_EQ(trace::traceHash(*withEvents(saved.branches.at(1), {}).value().trace),
              trace::traceHash(*side.trace));
    run.session->undo();
    EXPECT_EQ(run.rest().branches[1].forkedAt, side.forkedAt);
}

TEST_F(EditHistory, AnEditReportsTheLinesThatNoLongerApply)
{
    run.click(1000, "crash n2");
    run.runTo(1200);
    const AddFault earlier{faults::actions::parseAct("crash n2").value(), instantAtMs(700)};
    const auto edited = run.editor().apply(earlier).value();
    ASSERT_TRUE(applyEdit(*run.session, run.branch().trace, edited, {"Add"}));
    const auto report = run.rest().lastEdit;
    ASSERT_EQ(report->skipped.size(), 1U);
    EXPECT_EQ(report->skipped[0].line, "crash n2");
    EXPECT_EQ(run.branch().now, instantAtMs(1200));
}

TEST_F(EditHistory, APastActGetsARoundTimeBeforeTheNextStep)
{
    const auto branch = run.branch();
    const auto& trace = *branch.trace;
    for (EventId event(1); event.value <= branch.events; ++event.value) {
        const auto time = timeOfActAfter(branch, event, trace[event].at);
        const auto sameInstant = trace::eventAt(trace, trace[event].at);
        ASSERT_EQ(time.has_value(), sameInstant.value < branch.events);
        if (time) {
            EXPECT_EQ(trace::eventAt(trace, *time - Duration(1)), sameInstant);
        }
    }
    const auto shownAt = instantAtMs(460);
    EXPECT_EQ(timeOfActAfter(branch, trace::eventAt(trace, shownAt), shownAt), shownAt);
}

TEST(PastActs, FaultsAndRepairsAreEditsAndAllOtherActsFork)
{
    const auto isEdit = [](const char* line) {
        return isEditInThePast(faults::actions::parseAct(line).value());
    };
    for (const auto* line : {"crash n1", "restart n1", "cut n1 n2", "heal", "close n1", "cpu n1 ok",
                             "disk n1 full", "rule drop Vote", "network reset"}) {
        EXPECT_TRUE(isEdit(line)) << line;
    }
    for (const auto* line : {"drop #12", "deliver #12", "request put x 1", "load stop"}) {
        EXPECT_FALSE(isEdit(line)) << line;
    }
}

} // namespace
} // namespace lightcone::session
