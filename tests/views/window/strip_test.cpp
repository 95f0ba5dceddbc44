#include "engine/trace/hash.h"
#include "tests/support/sample.h"
#include "tests/views/window/painting.h"
#include "tests/views/window/strip_fixture.h"
#include "views/common/run/selection.h"
#include "views/panels/editor/scenario_document.h"
#include "views/panels/strip/fault_strip.h"
#include "views/panels/topology/board_view.h"
#include "views/panels/topology/topology.h"

#include <QLabel>
#include <QMenu>
#include <QPlainTextEdit>
#include <QTest>
#include <QTextDocumentFragment>
#include <QToolButton>

#include <gmock/gmock.h>

namespace lightcone::window {
namespace {

using namespace std::chrono_literals;
using testing::ElementsAre;
using testing::HasSubstr;
using testing_support::waitUntil;

TEST_F(Strip, TheRunFollowsADragAndOneUndoTakesItBack)
{
    open();
    const auto old = run().trace();
    const auto lanes = canvas().renderedTimeline()->image;
    EXPECT_TRUE(showsHarmAt(1300ms));
    hold(view(), onBar(1, 1500ms), onBar(1, 3s));
    EXPECT_EQ(run().trace(), old);
    EXPECT_FALSE(showsHarmAt(1300ms));
    EXPECT_EQ(outlinesAt(onAnswers(1300ms)), 1);
    EXPECT_EQ(outlinesAt(onBar(1, 1300ms)), 1);
    EXPECT_TRUE(waitUntil([&] { return canvas().renderedTimeline()->image != lanes; }));
    const auto change = view().editor().result()->costChange;
    EXPECT_THAT(change, testing::ContainsRegex("outage .*s → "));
    EXPECT_THAT(view().editLabel().toStdString(), HasSubstr(change));

    release(view());
    EXPECT_THAT(bars(), ElementsAre("n1 is down 500-1500", "n2 is paused 2500-3500"));
    EXPECT_EQ(view().editLabel().toStdString(), change);
    EXPECT_EQ(run().snapshot().branches.size(), 1U);
    EXPECT_EQ(run().snapshot().undoStep.name, "Move the process pause of n2");
    EXPECT_TRUE(canvas().showsOverview());

    window().actions()["undo"]->trigger();
    ASSERT_TRUE(waitUntil([&] { return run().trace() == old; }));
    EXPECT_EQ(run().snapshot().branches.size(), 1U);
    EXPECT_TRUE(view().editLabel().isEmpty());
}

TEST_F(Strip, TheTextFollowsADragWhichIsUnsavedWork)
{
    open("at 1s crash n1 for 1s # mine\n");
    window().actions()["scenarioText"]->trigger();
    settle();
    const auto* text =
        window().stage().panel(PanelId::Scenario).content->findChild<QPlainTextEdit*>();
    const auto isMoved = [&] {
        return text->toPlainText().contains("at 2s crash n1 for 1s # mine");
    };
    hold(view(), onBar(0, 1500ms), onBar(0, 2500ms));
    EXPECT_TRUE(isMoved());
    EXPECT_FALSE(files().hasUnsavedWork());
    release(view());
    EXPECT_TRUE(waitUntil(isMoved));
    EXPECT_TRUE(files().hasUnsavedWork());
}

TEST_F(Strip, TheNodesAndTheBoardFollowADragAtTheTimeOfTheCursor)
{
    open("at 500ms crash n1 for 1s\n");
    const Instant at(3s);
    run().cursor().setEvent(trace::eventAt(*run().trace(), at), at);
    ASSERT_TRUE(
        waitUntil([&] { return run().state() && run().state()->event == run().cursor().event(); }));
    const auto& nodes = *window().findChild<panels::topology::Topology*>();
    const auto picturesWithCrash = [&] {
        const auto saysCrashed = [](const render::DrawingItem& item) {
            const auto* text = std::get_if<render::TextItem>(&item.shape);
            return text != nullptr && text->text == "crashed";
        };
        return int{std::ranges::any_of(nodes.drawing().items, saysCrashed)}
        + int{std::ranges::any_of(nodes.board().board().drawing.items, saysCrashed)};
    };
    hold(view(), onBar(0, 1s), onBar(0, 3s));
    EXPECT_EQ(picturesWithCrash(), 2);
    press({Qt::Key_Escape});
    release(view());
    EXPECT_EQ(picturesWithCrash(), 0);
    drag(view(), onBar(0, 1s), onBar(0, 3s));
    EXPECT_EQ(run().cursor().instant(), at);
    EXPECT_TRUE(waitUntil([&] { return picturesWithCrash() == 2; }));
}

TEST_F(Strip, ADragMovesNoLane)
{
    open();
    const auto room = canvas().size();
    drag(view(), onBar(1, 1500ms), onBar(1, 3s));
    settle();
    EXPECT_EQ(canvas().height(), room.height());
}

TEST_F(Strip, FaultsThatAreDrawnAsOneMoveAlone)
{
    open("at 500ms pause n1 for 1ms\nat 510ms pause n1 for 1ms\nat 1s pause n1 for 1s\n"
         "pause n2 for 1s\npause n3 for 1s\npause n4 for 1s\nat 1200ms crash n5 for 400ms\n",
         "raft nodes=5");
    ASSERT_EQ(bars().size(), 7U);
    drag(view(), onBar(6, 1400ms), onBar(6, 2400ms));
    EXPECT_EQ(bars().back(), "n5 is down 2200-2600");
    drag(view(), onBar(1, 520ms), onBar(1, 3510ms));
    EXPECT_EQ(bars().front(), "n1 is paused 500-501");
    EXPECT_EQ(bars().back(), "n1 is paused 3500-3501");
}

TEST_F(Strip, APartitionAndAnotherCutKeepTheirOwnEnds)
{
    open("at 500ms partition {n1} for 1s\nat 2s isolate n2 for 1s\n", "raft nodes=5");
    drag(view(), onBar(0, 1s), onBar(0, 2s));
    EXPECT_THAT(bars(), ElementsAre("n1 is cut off 1500-2500", "n2 is cut off 2000-3000"));
    drag(view(), onBar(0, 2s), onBar(0, 1s));
    EXPECT_THAT(bars(), ElementsAre("n1 is cut off 500-1500", "n2 is cut off 2000-3000"));
}

TEST_F(Strip, ADragInANarratedScenarioIsLikeAnyOther)
{
    open("say \"It begins.\"\nat 1s crash n1 for 1s\n");
    drag(view(), onBar(0, 1500ms), onBar(0, 2500ms));
    EXPECT_THAT(bars(), ElementsAre("n1 is down 2000-3000"));
    EXPECT_FALSE(view().editLabel().isEmpty());
    EXPECT_TRUE(view().isVisible() && canvas().showsOverview());
    EXPECT_TRUE(files().hasUnsavedWork());
}

TEST_F(Strip, ADragDoesNotDropATextWithErrors)
{
    open();
    auto& document = *window().findChild<panels::editor::ScenarioDocument*>();
    document.edit("cluster raft\ncrahs n1");
    ASSERT_TRUE(waitUntil(
        [&] { return document.state() == panels::editor::ScenarioDocument::State::Invalid; }));
    drag(view(), onBar(1, 1500ms), onBar(1, 3s));
    EXPECT_EQ(run().snapshot().branches.size(), 1U);
    EXPECT_EQ(document.text(), "cluster raft\ncrahs n1");
    EXPECT_TRUE(window().stage().isShown(PanelId::Scenario));
}

TEST_F(Strip, ALongSessionThatWasSavedAtItsEndOpensOnItsLanes)
{
    open("", "raft nodes=7");
    const auto saved = run().session().toSessionText(EventId(run().eventCount())).value();
    canvas().showMessages();
    window().open(write("saved.scenario", saved));
    settle();
    EXPECT_TRUE(canvas().showsOverview());
}

TEST_F(Strip, EndsMoveAloneAndTheEndOfTheRunRemovesTheRepair)
{
    open("at 1s crash n1 for 1s\n");
    drag(view(), onBar(0, 1s), onBar(0, 600ms));
    EXPECT_THAT(bars(), ElementsAre("n1 is down 600-2000"));
    drag(view(), onBar(0, 2s), onBar(0, 9s));
    EXPECT_THAT(bars(), ElementsAre("n1 is down 600-"));
    drag(view(), onBar(0, 4s), onBar(0, 3s));
    EXPECT_THAT(bars(), ElementsAre("n1 is down 600-3000"));
}

TEST_F(Strip, LanesMakeFaultsAndTakeThem)
{
    open("");
    held = Qt::ShiftModifier;
    drag(canvas(), onLane(0, 2s), onLane(0, 1s));
    held = {};
    EXPECT_THAT(bars(), ElementsAre("n1 is paused 1000-2000"));
    drag(canvas(), onLane(0, 1500ms), onLane(1, 2500ms));
    EXPECT_THAT(bars(), ElementsAre("n2 is paused 2000-3000"));
    const auto from = onBar(0, 2500ms);
    drag(view(), from, {from.x(), view().mapFromGlobal(canvas().mapToGlobal(onLane(2, 1s))).y()});
    EXPECT_THAT(bars(), ElementsAre("n3 is paused 2000-3000"));
}

TEST_F(Strip, TheNearestLaneTakesADragThatMissesIt)
{
    open("");
    const QPointF below(0, (onLane(1, 1s) - onLane(0, 1s)).y() * 0.45);
    drag(canvas(), onLane(0, 1s) + below, onLane(0, 2s) + below);
    EXPECT_THAT(bars(), ElementsAre("n1 is down 1000-2000"));
}

TEST_F(Strip, OverlappingCutsHaveABarEachAndAMenu)
{
    open("at 1s isolate n1 for 1s\nat 1500ms isolate n2 for 1s\n");
    EXPECT_THAT(bars(), ElementsAre("n1 is cut off 1000-2000", "n2 is cut off 1500-2500"));
    const auto at = onBar(0, 1200ms).toPoint();
    QContextMenuEvent event(QContextMenuEvent::Mouse, at, view().mapToGlobal(at));
    QApplication::sendEvent(&view(), &event);
    auto* menu = view().findChild<QMenu*>();
    EXPECT_THAT(entriesOf(*menu),
                ElementsAre("Edit this fault…", "Delete this fault", "Move to n2", "Move to n3",
                            "Add a fault here…"));
    menu->close();
    menu->actions().at(1)->trigger();
    settle();
    EXPECT_THAT(bars(), ElementsAre("n2 is cut off 1500-2500"));
}

TEST_F(Strip, KeysDoTheSame)
{
    open("at 1s crash n1 for 1s\n");
    press({Qt::Key_Down, Qt::Key_Right, Qt::Key_Right, Qt::SHIFT | Qt::Key_Right,
           Qt::CTRL | Qt::Key_Left, Qt::SHIFT | Qt::Key_Up, Qt::Key_Return});
    EXPECT_THAT(bars(), ElementsAre("n3 is down 1050-2150"));
    EXPECT_EQ(run().snapshot().undoStep.name, "Move the crash of n1");
    press({Qt::Key_Delete});
    EXPECT_THAT(bars(), ElementsAre());
    run().selection().selectRange(Instant(2s), Instant(3s));
    press({Qt::SHIFT | Qt::Key_Right, Qt::Key_N, Qt::SHIFT | Qt::Key_Down, Qt::Key_Return});
    EXPECT_THAT(bars(), ElementsAre("n2 is down 2000-3050"));
}

TEST_F(Strip, ACancelledOrImpossibleDragChangesNothing)
{
    open("at 500ms crash n1 for 1s\nat 2s crash n1 for 1s\n");
    hold(view(), onBar(1, 2500ms), onBar(1, 3s));
    press({Qt::Key_Escape});
    release(view());
    hold(view(), onBar(1, 2500ms), onBar(1, 3s));
    mouse(view(), QEvent::MouseMove, onBar(1, 2500ms));
    release(view());
    hold(view(), onBar(1, 2500ms), onBar(1, 1500ms));
    EXPECT_THAT(view().editLabel().toStdString(), HasSubstr("n1"));
    EXPECT_EQ(view().editor().preview(), nullptr);
    release(view());
    EXPECT_EQ(run().session().snapshot().branches.size(), 1U);
}

TEST_F(Strip, AnotherRunEndsADrag)
{
    open();
    hold(view(), onBar(1, 1500ms), onBar(1, 3s));
    open("", "saga");
    mouse(view(), QEvent::MouseMove, {300, 30});
    release(view());
    paintEverything();
    EXPECT_THAT(bars(), ElementsAre());
    EXPECT_EQ(run().snapshot().branches.size(), 1U);
}

TEST_F(Strip, ARangeOfAForeignHistoryHasFiguresAndRequests)
{
    std::string history;
    for (int second = 0; second < 5; ++second) {
        history +=
            fmt::format("{{:type :invoke :f :write :value {0} :process 0 :time {1}}}\n"
                        "{{:type :ok :f :write :value {0} :process 0 :time {2}}}\n",
                        second, second * 1'000'000'000LL, second * 1'000'000'000LL + 1'000'000);
    }
    window().open(write("history.edn", history));
    ASSERT_TRUE(waitUntil([&] { return run().eventCount() > 0; }));
    settle();
    EXPECT_FALSE(view().editor().canEdit());
    drag(view(), onAnswers(3500ms), onAnswers(500ms));
    EXPECT_EQ(run().selection().range(), (common::run::TimeRange{Instant(500ms), Instant(3500ms)}));
    auto* label = window().findChild<QLabel*>("rangeSummary");
    ASSERT_TRUE(label->isVisible());
    ASSERT_TRUE(waitUntil([&] { return label->text().contains("<b>3</b> neither"); }));
    EXPECT_THAT(QTextDocumentFragment::fromHtml(label->text()).toPlainText().toStdString(),
                HasSubstr("successes\n3"));
    emit label->linkActivated(label->text().section(u'"', 1, 1));
    ASSERT_TRUE(waitUntil([&] { return run().selection().request() != nullptr; }));
    EXPECT_EQ(run().selection().path().size(), 2U);
}

class StripOfProtocol : public Strip, public testing::WithParamInterface<std::string>
{
};

INSTANTIATE_TEST_SUITE_P(All, StripOfProtocol,
                         testing::ValuesIn(test::sampleOf({"raft", "paxos", "two_phase_commit",
                                                           "saga", "replication", "partitioning",
                                                           "load_balancer"})));

TEST_P(StripOfProtocol, TwoFaultsAreMadeDraggedApartSavedAndReopened)
{
    open("", GetParam());
    drag(canvas(), onLane(1, 500ms), onLane(1, 1500ms));
    drag(canvas(), onLane(2, 1s), onLane(2, 2s));
    drag(view(), onBar(1, 1500ms), onBar(1, 3s));
    const auto made = bars();
    EXPECT_THAT(
        made, ElementsAre(testing::EndsWith("down 500-1500"), testing::EndsWith("down 2500-3500")));
    const auto trace = run().trace();
    run().open(session::openScenario(run().session().toSessionText({}).value()).value());
    ASSERT_TRUE(waitUntil([&] { return run().eventCount() == trace->size(); }));
    settle();
    EXPECT_EQ(bars(), made);
    EXPECT_EQ(traceHash(*run().trace()), traceHash(*trace));
}

} // namespace
} // namespace lightcone::window
