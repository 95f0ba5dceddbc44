#include "engine/trace/hash.h"
#include "tests/support/sample.h"
#include "tests/views/window/painting.h"
#include "tests/views/window/real_window.h"
#include "views/common/run/selection.h"
#include "views/panels/editor/scenario_document.h"
#include "views/panels/strip/fault_strip.h"
#include "views/panels/timeline/strips.h"
#include "views/panels/topology/board_view.h"
#include "views/panels/topology/topology.h"

#include <QLabel>
#include <QMenu>
#include <QPlainTextEdit>
#include <QTest>
#include <QTextDocumentFragment>

#include <gmock/gmock.h>

namespace lightcone::window {
namespace {

using namespace std::chrono_literals;
using testing::ElementsAre;
using testing::HasSubstr;
using testing_support::waitUntil;

class Strip : public RealWindow
{
protected:
    void open(const std::string& faults = "at 500ms crash n1 for 1s\nat 1s pause n2 for 1s\n",
              const std::string& protocol = "raft nodes=3")
    {
        window().open(write("run.scenario",
                            "cluster " + protocol + " clients=8\nload loop=open rate=20/s\n"
                                + faults + "at 4s stop\n"));
        window().revealPanel(PanelId::Episodes); // leaves a lesson
        runFor(4s);
        window().setWindowState(Qt::WindowNoState);
        window().resize(1280, 800);
        canvas().showOverview();
        settle();
        ASSERT_GT(view().runStrip()->scale.width, 800);
    }

    [[nodiscard]] panels::strip::FaultStrip& view() const
    {
        return *window().findChild<panels::strip::FaultStrip*>();
    }
    [[nodiscard]] panels::timeline::Canvas& canvas() const
    {
        return *window().findChild<panels::timeline::Canvas*>();
    }

    /// Until all is drawn of the run, or of the draft while it is edited.
    void settle() const
    {
        const auto& editor = view().editor();
        QCoreApplication::processEvents();
        ASSERT_TRUE(waitUntil([&] {
            return run().isFullyChecked() && view().isUpToDate()
                && (editor.isEditing() ? editor.result() && editor.result()->draft == editor.draft()
                                       : !editor.isActive() && canvas().isUpToDate());
        }));
    }

    /// With their times in milliseconds.
    [[nodiscard]] std::vector<std::string> bars() const
    {
        std::vector<std::string> all;
        for (const auto& bar : view().runStrip()->bars) {
            all.push_back(
                fmt::format("{} {}-{}", bar.label, bar.from.time_since_epoch() / 1ms,
                            bar.to ? std::to_string(bar.to->time_since_epoch() / 1ms) : ""));
        }
        return all;
    }

    [[nodiscard]] QPointF onBar(std::size_t index, Duration at) const
    {
        return {view().runStrip()->scale.x(Instant(at)),
                view().runStrip()->bars.at(index).rect.centre().y};
    }
    [[nodiscard]] QPointF onAnswers(Duration at) const
    {
        return {view().runStrip()->scale.x(Instant(at)), view().height() - 10.0};
    }
    [[nodiscard]] QPointF onLane(std::size_t index, Duration at) const
    {
        const auto node = view().runStrip()->members.at(index);
        for (const auto& item : canvas().renderedTimeline()->drawing.items) {
            if (item.hitTarget.kind == render::HitTarget::Kind::Lane
                && item.hitTarget.node == node) {
                return {canvas().scale().x(Instant(at)),
                        std::get<render::RectItem>(item.shape).rect.centre().y};
            }
        }
        throw std::runtime_error("the node has no lane");
    }

    void mouse(QWidget& target, QEvent::Type type, QPointF at) const
    {
        QMouseEvent event(type, at, target.mapToGlobal(at),
                          type == QEvent::MouseMove ? Qt::NoButton : Qt::LeftButton,
                          type == QEvent::MouseButtonRelease ? Qt::NoButton : Qt::LeftButton, held);
        QApplication::sendEvent(&target, &event);
    }
    void hold(QWidget& target, QPointF from, QPointF to) const
    {
        mouse(target, QEvent::MouseButtonPress, from);
        mouse(target, QEvent::MouseMove, (from + to) / 2);
        mouse(target, QEvent::MouseMove, to);
        settle();
    }
    void release(QWidget& target) const
    {
        mouse(target, QEvent::MouseButtonRelease, {});
        settle();
    }
    void drag(QWidget& target, QPointF from, QPointF to) const
    {
        hold(target, from, to);
        release(target);
    }
    void press(std::initializer_list<QKeyCombination> keys) const
    {
        for (const auto key : keys) {
            QTest::keyClick(&view(), key.key(), key.keyboardModifiers());
        }
        settle();
    }

    [[nodiscard]] std::ptrdiff_t outlinesAt(QPointF at) const
    {
        return std::ranges::count_if(view().drawing().items, [&](const render::DrawingItem& item) {
            const auto* box = std::get_if<render::RectItem>(&item.shape);
            return box != nullptr && box->stroke.dash == render::Dash::Dashed
                && box->rect.contains({at.x(), at.y()});
        });
    }
    [[nodiscard]] bool showsHarmAt(Duration time) const
    {
        const auto at = onAnswers(time);
        return view().drawing().hitTest({at.x(), at.y()}).kind
            == render::HitTarget::Kind::Operation;
    }

    Qt::KeyboardModifiers held;
};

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
    EXPECT_EQ(run().snapshot().branches.size(), 2U);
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

TEST_F(Strip, ReplacesTheMinimapAndADragMovesNoLane)
{
    open();
    const auto room = canvas().size();
    drag(view(), onBar(1, 1500ms), onBar(1, 3s));
    canvas().showMessages();
    settle();
    EXPECT_EQ(canvas().height(), room.height());
    window().stage().maximizePanel(PanelId::Timeline);
    EXPECT_TRUE(window().findChild<panels::timeline::Minimap*>()->isVisible());
    EXPECT_TRUE(window().findChild<panels::timeline::BranchBar*>()->isVisible());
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
    EXPECT_EQ(menu->actions().back()->text(), "Move to n3");
    menu->close();
    menu->actions().front()->trigger();
    settle();
    EXPECT_THAT(bars(), ElementsAre("n2 is cut off 1500-2500"));
}

TEST_F(Strip, KeysDoTheSame)
{
    open("at 1s crash n1 for 1s\n");
    press({Qt::Key_Down, Qt::Key_Right, Qt::Key_Right, Qt::SHIFT | Qt::Key_Right,
           Qt::CTRL | Qt::Key_Left, Qt::SHIFT | Qt::Key_Up, Qt::Key_Return});
    EXPECT_THAT(bars(), ElementsAre("n3 is down 1050-2150"));
    EXPECT_EQ(run().snapshot().branches.size(), 2U);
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
