#include "tests/support/views/fake_session.h"
#include "views/panels/topology/legend.h"
#include "views/panels/topology/topology.h"

#include <QAccessible>
#include <QMenu>
#include <QSignalSpy>
#include <QTest>
#include <QToolButton>
#include <QWheelEvent>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace lightcone::panels::topology {
namespace {

using render::HitTarget;
using testing::Contains;
using testing::HasSubstr;
using testing::Not;
using testing_support::FakeSession;

class ShownTopology : public testing::Test
{
protected:
    ShownTopology()
    {
        theme.setMode(common::theme::ThemeMode::Dark);
        auto made = std::make_unique<FakeSession>();
        session = made.get();
        view = std::make_unique<Topology>(theme, cursor, run);
        view->enableToolbar();
        view->resize(900, 420);
        view->show();
        run.open(std::move(made));
        look(7);
    }

    void look(std::uint64_t event)
    {
        settle();
        cursor.setEvent(EventId(event), (*run.trace())[EventId(event)].at);
        settle();
    }

    void settle()
    {
        for (int i = 0; i < 5; ++i) {
            run.pollSoon();
            QCoreApplication::processEvents();
        }
    }

    void healLinks()
    {
        std::const_pointer_cast<trace::ClusterState>(run.state())->links.clear();
        emit run.selectionChanged(); // redraws the state
    }

    QPoint centreOf(std::uint32_t node)
    {
        const auto centre = view->layout().nodes.at(NodeId(node)).centre();
        return {int(centre.x), int(centre.y)};
    }

    /// A point on the link between two nodes without another item.
    QPoint onLink(std::uint32_t a, std::uint32_t b)
    {
        const auto from = centreOf(a);
        const auto to = centreOf(b);
        for (int step = 0; step < 30; ++step) {
            const double share = 0.2 + 0.02 * step;
            const QPoint at = from + (to - from) * share;
            const auto subject = view->drawing().hitTest({double(at.x()), double(at.y())}, 5);
            if (subject.kind == HitTarget::Kind::Link && subject.node == NodeId(a)
                && subject.peer == NodeId(b)) {
                return at;
            }
        }
        ADD_FAILURE() << "no link to point at";
        return {};
    }

    static QAction* action(QMenu& menu, const QString& line)
    {
        for (auto* each : menu.findChildren<QAction*>()) {
            if (each->data().toString() == line) {
                return each;
            }
        }
        return nullptr;
    }

    common::theme::Theme theme;
    common::run::RunView run;
    common::theme::Cursor& cursor = run.cursor();
    FakeSession* session = nullptr;
    std::unique_ptr<Topology> view;
};

TEST_F(ShownTopology, FocusIsDrawnAsAFrame)
{
    const auto ground = theme.colorOf(render::ColorRole::Background);
    view->activateWindow();
    view->setFocus();
    settle();
    ASSERT_TRUE(view->hasFocus());
    const auto image = view->grab().toImage().convertToFormat(QImage::Format_RGB32);
    const auto scale = static_cast<int>(image.devicePixelRatio());
    EXPECT_NE(image.pixelColor(0, image.height() / 2), ground);
    EXPECT_EQ(image.pixelColor(5 * scale, 5 * scale), ground);
}

TEST_F(ShownTopology, ARealNodeThatIsNotHeardDoesNotKeepItsRole)
{
    const auto texts = [this] {
        std::vector<std::string> all;
        for (const auto& item : view->drawing().items) {
            if (const auto* text = std::get_if<render::TextItem>(&item.shape)) {
                all.push_back(text->text);
            }
        }
        return all;
    };
    const auto setAll = [this](session::LiveNode::State state) {
        session->change([&](session::Snapshot& now) {
            now.branches.front().abilities = session::realNodeAbilities;
            now.nodes.clear();
            for (const auto& member : run.trace()->about().members) {
                now.nodes.push_back({member.id, member.name, "", state});
            }
        });
        settle();
    };
    look(run.trace()->size());
    cursor.setFollowsEnd(true);
    setAll(session::LiveNode::State::Connected);
    ASSERT_THAT(texts(), Contains("leader"));
    setAll(session::LiveNode::State::Silent);
    EXPECT_THAT(texts(), testing::Not(Contains("leader")));
    EXPECT_THAT(texts(), Contains("no response"));
    EXPECT_THAT(texts(), Contains("was leader"));
}

TEST_F(ShownTopology, EachNodeHasACardAndAClickSelectsIt)
{
    EXPECT_EQ(view->layout().nodes.size(), run.trace()->about().members.size());
    QTest::mouseClick(view.get(), Qt::LeftButton, {}, centreOf(2));
    EXPECT_EQ(cursor.node(), NodeId(2));
}

TEST_F(ShownTopology, AClickOnALinkCutsItAndWithShiftOneWay)
{
    QTest::mouseClick(view.get(), Qt::LeftButton, {}, onLink(1, 2));
    EXPECT_THAT(session->log, Contains("act cut n1 n2 @7"));
    QTest::mouseClick(view.get(), Qt::LeftButton, Qt::ShiftModifier, onLink(1, 2));
    EXPECT_THAT(session->log, Contains("act cut n1 -> n2 @7"));
}

TEST_F(ShownTopology, ALineAcrossLinksPartitions)
{
    healLinks();
    const auto first = centreOf(1);
    const int y = (first.y() + std::min(centreOf(2).y(), centreOf(3).y())) / 2;
    QTest::mousePress(view.get(), Qt::LeftButton, {}, {20, y});
    QTest::mouseMove(view.get(), {300, y});
    QTest::mouseMove(view.get(), {880, y});
    QTest::mouseRelease(view.get(), Qt::LeftButton, {}, {880, y});
    EXPECT_THAT(session->log, Contains(HasSubstr("partition {")));
    EXPECT_THAT(session->log, Contains(HasSubstr("{n2 n3}")));
}

TEST_F(ShownTopology, ThePartitionToolSaysWhatToDoUntilItIsDone)
{
    healLinks();
    auto* button = &view->toolbar().buttonOf(FaultTool::Partition);
    ASSERT_TRUE(button->isVisible());
    const auto items = view->drawing().items.size();
    button->click();
    EXPECT_GT(view->drawing().items.size(), items) << "the hint";
    // Now a line may even begin on a card.
    const auto from = centreOf(2) - QPoint(20, 0);
    const QPoint to(from.x(), 5);
    QTest::mousePress(view.get(), Qt::LeftButton, {}, from);
    QTest::mouseMove(view.get(), to);
    QTest::mouseRelease(view.get(), Qt::LeftButton, {}, to);
    EXPECT_THAT(session->log, Contains(HasSubstr("partition {n1 n3} {n2}")));
    EXPECT_FALSE(button->isChecked());
    EXPECT_EQ(view->drawing().items.size(), items);
}

TEST_F(ShownTopology, ANarrowToolbarMovesItsLastToolsIntoTheMenu)
{
    auto* trailing = new QWidget;
    trailing->setFixedWidth(200);
    view->addToToolbar(trailing);
    view->resize(400, 300);
    auto& toolbar = view->toolbar();
    EXPECT_TRUE(toolbar.buttonOf(FaultTool::Crash).isVisible());
    ASSERT_FALSE(toolbar.buttonOf(FaultTool::Slow).isVisible());
    EXPECT_LE(view->findChild<QWidget*>("clusterMenu")->geometry().right(), trailing->x());
    const std::unique_ptr<QMenu> menu(view->selectionMenu());
    const auto actions = menu->actions();
    const auto slow =
        std::ranges::find(actions, toolbar.buttonOf(FaultTool::Slow).text(), &QAction::text);
    ASSERT_NE(slow, actions.end());
    (*slow)->trigger();
    EXPECT_EQ(toolbar.tool(), FaultTool::Slow);
    view->resize(330, 300);
    EXPECT_FALSE(trailing->isVisible());
    EXPECT_TRUE(toolbar.buttonOf(FaultTool::Partition).isVisible());
}

TEST_F(ShownTopology, ARefusedCrashKeepsTheTool)
{
    look(run.eventCount());
    session->refused["crash n2"] = "n2 is not to be touched";
    view->toolbar().setTool(FaultTool::Crash);
    QTest::mouseClick(view.get(), Qt::LeftButton, {}, centreOf(2));
    EXPECT_THAT(session->log, Not(Contains(HasSubstr("crash"))));
    QTest::mouseClick(view.get(), Qt::LeftButton, {}, centreOf(1));
    EXPECT_THAT(session->log, Contains(HasSubstr("act crash n1")));
}

TEST_F(ShownTopology, AClickOnTheWallHeals)
{
    auto& links = std::const_pointer_cast<trace::ClusterState>(run.state())->links;
    for (const auto other : {NodeId(2), NodeId(3)}) {
        links.push_back({NodeId(1), other, true});
        links.push_back({other, NodeId(1), true});
    }
    view->resize(900, 400);
    const auto& items = view->drawing().items;
    const auto wall =
        std::ranges::find(items, HitTarget{HitTarget::Kind::Wall}, &render::DrawingItem::hitTarget);
    ASSERT_NE(wall, items.end());
    EXPECT_FALSE(view->tooltipOf(wall->hitTarget).isEmpty());
    const auto at = std::get<render::PathItem>(wall->shape).points.at(1);
    QTest::mouseClick(view.get(), Qt::LeftButton, {}, QPointF(at.x, at.y).toPoint());
    EXPECT_THAT(session->log, Contains("act heal @7"));
}

/// Counts how often a widget is painted.
struct TopologyPaints : QObject
{
    int count = 0;

    bool eventFilter(QObject* /*watched*/, QEvent* event) override
    {
        count += event->type() == QEvent::Paint ? 1 : 0;
        return false;
    }
};

TEST_F(ShownTopology, DrawsNothingWhileNothingMoves)
{
    TopologyPaints paints;
    view->installEventFilter(&paints);
    emit run.stateChanged();
    emit cursor.changed();
    settle();
    EXPECT_EQ(paints.count, 0);
    cursor.setNode(NodeId(2));
    settle();
    EXPECT_GT(paints.count, 0);
}

TEST_F(ShownTopology, AScreenReaderHearsWhichNodeIsSelected)
{
    const auto heard = [&] {
        return QAccessible::queryAccessibleInterface(view.get())->text(QAccessible::Name);
    };
    QTest::mouseClick(view.get(), Qt::LeftButton, {}, centreOf(2));
    const auto first = heard();
    EXPECT_THAT(first.toStdString(), HasSubstr("selected: n2, "));
    look(8);
    EXPECT_EQ(heard(), first) << "once, not for each event";
}

TEST_F(ShownTopology, ALineThatCrossesNothingDoesNothing)
{
    QTest::mousePress(view.get(), Qt::LeftButton, {}, {8, 8});
    QTest::mouseMove(view.get(), {20, 30});
    QTest::mouseRelease(view.get(), Qt::LeftButton, {}, {22, 34});
    EXPECT_THAT(session->log, Not(Contains(HasSubstr("partition"))));
}

TEST_F(ShownTopology, TheNodesMenuSaysWhyNot)
{
    look(run.eventCount()); // before the end, every act begins a branch
    session->refused["crash n2"] = "n2 is not to be touched";
    const std::unique_ptr<QMenu> menu(view->nodeMenu(NodeId(2)));
    auto* crash = action(*menu, "crash n2");
    ASSERT_NE(crash, nullptr);
    EXPECT_FALSE(crash->isEnabled());
    EXPECT_EQ(crash->toolTip(), "n2 is not to be touched");
    auto* isolate = action(*menu, "isolate n2");
    ASSERT_NE(isolate, nullptr);
    isolate->trigger();
    EXPECT_THAT(session->log, Contains("act isolate n2 @" + std::to_string(run.eventCount())));
}

TEST_F(ShownTopology, ACrashedNodeIsOfferedARestart)
{
    look(run.eventCount());
    ASSERT_EQ(run.state()->node(NodeId(3))->life, trace::Life::Crashed);
    const std::unique_ptr<QMenu> menu(view->nodeMenu(NodeId(3)));
    EXPECT_NE(action(*menu, "restart n3"), nullptr);
    EXPECT_EQ(action(*menu, "crash n3"), nullptr);
}

TEST_F(ShownTopology, MessageHasAMenu)
{
    HitTarget flight{HitTarget::Kind::Flight, EventId(6)};
    const std::unique_ptr<QMenu> menu(view->messageMenu(flight));
    for (const auto* line : {"deliver #6", "drop #6", "duplicate #6", "delay #6 10ms"}) {
        auto* each = action(*menu, line);
        ASSERT_NE(each, nullptr) << line;
        each->trigger();
        EXPECT_THAT(session->log, Contains(HasSubstr(line)));
    }
}

TEST_F(ShownTopology, MessageMenuIncludesItsLink)
{
    HitTarget flight{HitTarget::Kind::Flight, EventId(6), NodeId(1), NodeId(2)};
    const std::unique_ptr<QMenu> menu(view->messageMenu(flight));
    auto* link = menu->actions().back()->menu();
    ASSERT_NE(link, nullptr);
    auto* cut = action(*link, "cut n1 n2");
    ASSERT_NE(cut, nullptr);
    cut->trigger();
    EXPECT_THAT(session->log, Contains(HasSubstr("cut n1 n2")));
}

TEST_F(ShownTopology, CardsStayWhereTheyAreDraggedTo)
{
    QSignalSpy changed(view.get(), &Topology::placementChanged);
    const auto from = centreOf(1);
    const QPoint to(200, 300);
    QTest::mousePress(view.get(), Qt::LeftButton, {}, from);
    QTest::mouseMove(view.get(), from + QPoint(10, 10));
    QTest::mouseMove(view.get(), to);
    QTest::mouseRelease(view.get(), Qt::LeftButton, {}, to);
    EXPECT_EQ(changed.size(), 1);
    EXPECT_LT((centreOf(1) - to).manhattanLength(), 4);
    const auto text = view->placement();
    view->resetPlacement();
    EXPECT_LT((centreOf(1) - from).manhattanLength(), 4);
    view->setPlacement(text);
    EXPECT_LT((centreOf(1) - to).manhattanLength(), 4);
    view->setPlacement("nonsense;1:7,8;x:y");
    EXPECT_LT((centreOf(1) - from).manhattanLength(), 4) << "what makes no sense is left out";
}

TEST_F(ShownTopology, TheWheelZoomsAroundThePointerAndADoubleClickResets)
{
    const auto from = centreOf(2);
    const double before = view->layout().nodes.at(NodeId(2)).width;
    const auto turn = [&](int notches) {
        QWheelEvent wheel(from, view->mapToGlobal(from), {}, {0, 120 * notches}, Qt::NoButton,
                          Qt::NoModifier, Qt::NoScrollPhase, false);
        QCoreApplication::sendEvent(view.get(), &wheel);
    };
    turn(3);
    EXPECT_GT(view->layout().nodes.at(NodeId(2)).width, 1.5 * before);
    EXPECT_LT((centreOf(2) - from).manhattanLength(), 3) << "what is under the pointer stays";
    turn(-9);
    EXPECT_EQ(view->zoom(), render::Zoom()) << "never smaller than the whole picture";
    turn(2);
    ASSERT_GT(view->zoom().factor, 1);
    QPoint ground(3, 3);
    ASSERT_EQ(view->drawing().hitTest({3, 3}, 5).kind, HitTarget::Kind::None);
    QTest::mouseDClick(view.get(), Qt::LeftButton, {}, ground);
    EXPECT_EQ(view->zoom(), render::Zoom());
}

TEST_F(ShownTopology, ZoomingKeepsDraggedCards)
{
    view->setPlacement("1:0.3000,0.4000");
    const auto placed = centreOf(1);
    view->setFocus();
    QTest::keyClick(view.get(), Qt::Key_Plus, Qt::ControlModifier);
    EXPECT_GT(view->zoom().factor, 1);
    // A card that is dragged in the enlarged picture lies under the pointer, too.
    const auto from = centreOf(1);
    const auto to = from + QPoint(60, 30);
    QTest::mousePress(view.get(), Qt::LeftButton, {}, from);
    QTest::mouseMove(view.get(), from + QPoint(10, 10));
    QTest::mouseMove(view.get(), to);
    QTest::mouseRelease(view.get(), Qt::LeftButton, {}, to);
    EXPECT_LT((centreOf(1) - to).manhattanLength(), 4);
    view->setPlacement("1:0.3000,0.4000");
    QTest::keyClick(view.get(), Qt::Key_0, Qt::ControlModifier);
    EXPECT_EQ(view->zoom(), render::Zoom());
    EXPECT_LT((centreOf(1) - placed).manhattanLength(), 3);
}

TEST_F(ShownTopology, TheMiddleButtonMovesAnEnlargedPicture)
{
    view->setZoom({2, {0.5, 0.5}});
    const auto from = centreOf(1);
    QTest::mousePress(view.get(), Qt::MiddleButton, {}, {400, 200});
    QTest::mouseMove(view.get(), {430, 190});
    QTest::mouseRelease(view.get(), Qt::MiddleButton, {}, {430, 190});
    EXPECT_LT((centreOf(1) - from - QPoint(30, -10)).manhattanLength(), 3);
}

TEST_F(ShownTopology, ATextLightsWhatItIsAboutAndAQuestionCoversItsAnswer)
{
    const auto has = [&](const std::string& expected) {
        return std::ranges::any_of(view->drawing().items, [&](const render::DrawingItem& item) {
            const auto* text = std::get_if<render::TextItem>(&item.shape);
            return text != nullptr && text->text == expected;
        });
    };
    const auto items = view->drawing().items.size();
    view->setHighlight({{NodeId(2)}, {}, {}});
    EXPECT_GT(view->drawing().items.size(), items) << "the glow";
    view->setHighlight({});
    EXPECT_EQ(view->drawing().items.size(), items);
    EXPECT_FALSE(has("?"));
    view->setHiddenFields({"role"});
    EXPECT_TRUE(has("?"));
    view->setHiddenFields({});
    EXPECT_FALSE(has("?"));
}

TEST_F(ShownTopology, TheLegendExplainsTheMarks)
{
    auto* button = view->findChild<QToolButton*>("clusterMenu");
    ASSERT_TRUE(button->isVisible());
    const std::unique_ptr<QMenu> menu(view->selectionMenu());
    menu->actions().back()->trigger();
    EXPECT_TRUE(view->isLegendShown());
    const auto* legend = view->findChild<Legend*>();
    ASSERT_NE(legend, nullptr);
    EXPECT_FALSE(legend->drawing().items.empty());
    EXPECT_LE(legend->drawing().height, legend->height());
    EXPECT_TRUE(legend->accessibleDescription().contains(Legend::tr("A cut link")));
    view->showLegend(false);
    EXPECT_FALSE(view->isLegendShown());
    run.open(nullptr);
    settle();
    EXPECT_FALSE(button->isVisible());
}

TEST_F(ShownTopology, TabGoesFromNodeToNodeAndDeleteCrashes)
{
    view->setFocus();
    QTest::keyClick(view.get(), Qt::Key_Tab);
    EXPECT_EQ(cursor.node(), NodeId(1));
    QTest::keyClick(view.get(), Qt::Key_Tab);
    EXPECT_EQ(cursor.node(), NodeId(2));
    QTest::keyClick(view.get(), Qt::Key_Backtab, Qt::ShiftModifier);
    EXPECT_EQ(cursor.node(), NodeId(1));
    QTest::keyClick(view.get(), Qt::Key_Delete);
    EXPECT_THAT(session->log, Contains("act crash n1 @7"));
    QTest::keyClick(view.get(), Qt::Key_Backtab, Qt::ShiftModifier);
    EXPECT_EQ(cursor.node(), NodeId(1)) << "who goes on can read in the inspector what is selected";
    QTest::keyClick(view.get(), Qt::Key_Escape);
    EXPECT_EQ(cursor.node(), NodeId());
}

TEST_F(ShownTopology, EverythingPointedAtIsDescribed)
{
    for (const auto& item : view->drawing().items) {
        if (item.hitTarget.kind != HitTarget::Kind::None) {
            EXPECT_FALSE(view->tooltipOf(item.hitTarget).isEmpty());
        }
    }
}

TEST_F(ShownTopology, ShowsAHintWithoutARun)
{
    run.open(nullptr);
    settle();
    EXPECT_TRUE(view->drawing().items.empty());
    QTest::mouseClick(view.get(), Qt::LeftButton, {}, {300, 200});
    QTest::keyClick(view.get(), Qt::Key_Delete);
    view->grab();
}

} // namespace
} // namespace lightcone::panels::topology
