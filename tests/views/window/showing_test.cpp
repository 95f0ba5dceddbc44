#include "engine/trace/request_index.h"
#include "tests/views/real_run.h"
#include "tests/views/window/opened.h"
#include "views/dialogs/general/run_until_dialog.h"
#include "views/pages/compare/compare_page.h"
#include "views/panels/timeline/watch_row.h"

#include <QClipboard>
#include <QInputDialog>
#include <QListWidget>
#include <QPushButton>
#include <QTest>

namespace lightcone::window {

namespace {

using render::HitTarget;
using testing_support::waitUntil;

/// A window with a run that has two requests at once, a crash, and quiet times.
class Showing : public Opened
{
protected:
    Showing()
    {
        services.openText = [](const std::string& text) { return session::openScenario(text); };
        window.resize(1400, 900);
        window.show();
        testing_support::perform(run, story);
        canvas->fit();
        drawn(HitTarget::Kind::Message);
    }

    std::vector<render::DrawingItem> drawn(HitTarget::Kind kind)
    {
        EXPECT_TRUE(waitUntil([&] { return canvas->isUpToDate(); }));
        auto items = canvas->renderedTimeline()->drawing.items;
        std::erase_if(items, [&](const auto& item) { return item.hitTarget.kind != kind; });
        return items;
    }

    /// Fills in the next dialog: types the first text, or ticks all of them.
    void answer(const QStringList& texts)
    {
        QTimer::singleShot(0, &window, [texts] {
            auto* dialog = qobject_cast<QDialog*>(QApplication::activeModalWidget());
            ASSERT_NE(dialog, nullptr);
            for (const auto& text : texts) {
                if (auto* input = qobject_cast<QInputDialog*>(dialog)) {
                    input->setTextValue(text);
                } else {
                    dialog->findChild<QListWidget*>()
                        ->findItems(text, Qt::MatchExactly)
                        .at(0)
                        ->setCheckState(Qt::Checked);
                }
            }
            dialog->accept();
        });
    }

    const std::string story =
        "cluster raft nodes=3 seed=7 clients=2\nrun 10ms\nfire n1 election\nrun 400ms\nrequest put "
        "x 1 from c1\nrequest put y 1 from c2\nrun 400ms\ncrash n1\nrun 800ms";
    MainWindow window{WindowContext{theme, cursor, run, transport, settings, services}};
    panels::timeline::Canvas* canvas = window.findChild<panels::timeline::Canvas*>();
};

TEST_F(Showing, TypesAreHiddenAndComeBack)
{
    const auto appends = [&] {
        return std::ranges::count_if(drawn(HitTarget::Kind::Message), [&](const auto& item) {
            return (*run.trace())[item.hitTarget.event].payload->name() == "AppendEntries";
        });
    };
    transport.goTo(EventId(1));
    answer({"AppendEntries"});
    window.actions()["hideTypes"]->trigger();
    EXPECT_EQ(appends(), 0);
    EXPECT_FALSE(drawn(HitTarget::Kind::Message).empty());
    window.actions()["showAll"]->trigger();
    EXPECT_GT(appends(), 20);
}

TEST_F(Showing, FoldedNodesKeepTheirMessagesToOthers)
{
    const auto between = [&](std::uint32_t from, std::uint32_t to) {
        return std::ranges::any_of(drawn(HitTarget::Kind::Message), [&](const auto& item) {
            return item.hitTarget.node == NodeId(from) && item.hitTarget.peer == NodeId(to);
        });
    };
    ASSERT_TRUE(between(2, 3));
    answer({"n2", "n3"});
    window.actions()["foldNodes"]->trigger();
    EXPECT_FALSE(between(2, 3));
    EXPECT_TRUE(between(1, 3));
    ASSERT_EQ(canvas->renderedTimeline()->lanes.size(), 4U);
    const auto lanes = render::layOutLanes(run.trace()->about(),
                                           {.lanes = canvas->renderedTimeline()->lanes,
                                            .steps = canvas->showsSteps(),
                                            .fillsHeight = true},
                                           canvas->height());
    QTest::mouseClick(canvas, Qt::LeftButton, {}, QPointF(10, lanes.y(1, 0)).toPoint());
    EXPECT_TRUE(between(2, 3));
}

TEST_F(Showing, QuietStretchesBecomeMarksThatAClickUnfolds)
{
    const auto before = canvas->scale().nanosecondsPerPixel;
    window.actions()["foldQuiet"]->trigger();
    const auto marks = drawn(HitTarget::Kind::Fold);
    const auto folds = canvas->scale().folds.size();
    ASSERT_GE(folds, 3U);
    EXPECT_LT(canvas->scale().nanosecondsPerPixel, before / 3);
    const auto mark = std::get<render::RectItem>(marks.at(0).shape).rect;
    QTest::mouseClick(canvas, Qt::LeftButton, {}, QPointF(mark.centre().x, mark.y + 4).toPoint());
    EXPECT_EQ(canvas->scale().folds.size(), folds - 1);
}

TEST_F(Showing, TheConeOfARequestLeavesOutItsNeighbour)
{
    transport.goTo(drawn(HitTarget::Kind::Operation).at(0).hitTarget.event);
    cursor.setShowsCone(true);
    int betweenNodes = 0;
    for (const auto& item : drawn(HitTarget::Kind::Message)) {
        const auto& message = item.hitTarget;
        EXPECT_TRUE(
            item.dimmed
            || (message.node != clientId(2)
                && (*run.trace())[message.event].at < Instant(std::chrono::milliseconds(500))));
        betweenNodes += !item.dimmed && !isClient(message.node) && !isClient(message.peer) ? 1 : 0;
    }
    EXPECT_GE(betweenNodes, 4);
}

TEST_F(Showing, AWatchedConditionShowsItsPeriods)
{
    window.actions()["until"]->trigger();
    auto* dialog = window.findChild<dialogs::general::RunUntilDialog*>();
    dialog->findChild<QComboBox*>()->setEditText("any(role == leader and up)");
    dialog->findChild<QPushButton*>("watch")->click();
    auto* row = window.findChild<panels::timeline::WatchRow*>();
    ASSERT_NE(row, nullptr);
    ASSERT_TRUE(waitUntil([&] { return row->isUpToDate(); }));
    ASSERT_EQ(row->periods().size(), 2U);
    EXPECT_EQ((*run.trace())[row->periods()[0].end].kind, trace::Kind::Crash);
    EXPECT_FALSE(row->periods()[1].end);
    QTest::keyClick(row, Qt::Key_Left);
    EXPECT_EQ(cursor.event(), row->periods()[1].begin);
    run.act("crash (role == leader and up)");
    EXPECT_TRUE(waitUntil([&] { return bool(row->periods().at(1).end); }));
}

TEST_F(Showing, ACopiedTextOpensAtItsEventWithNotesAndArrows)
{
    transport.goTo(EventId(20));
    answer({"<b>look"});
    window.actions()["note"]->trigger();
    window.actions()["arrow"]->trigger();
    transport.goTo(EventId(90));
    answer({"because"});
    QTest::keyClick(canvas, Qt::Key_Return);
    const std::vector<trace::Annotation> written{{EventId(20), {}, "<b>look"},
                                                 {EventId(20), EventId(90), "because"}};
    EXPECT_EQ(drawn(HitTarget::Kind::Annotation).size(), 5U); // two cards with a text, and a line
    EXPECT_TRUE(window.findChild<FileCommands*>()->hasUnsavedWork());
    window.actions()["copyText"]->trigger();
    const auto events = run.eventCount();
    run.open(nullptr);
    auto* clipboard = QApplication::clipboard();
    clipboard->setText("See this:\n```\n" + clipboard->text() + "```\n");
    window.actions()["pasteText"]->trigger();
    settle();
    ASSERT_EQ(run.eventCount(), events);
    EXPECT_EQ(cursor.event(), EventId(90));
    EXPECT_EQ(run.trace()->annotations().upTo(EventId(events)), written);
    EXPECT_FALSE(window.findChild<FileCommands*>()->hasUnsavedWork());
}

TEST_F(Showing, AComparisonLeadsToTheFirstDifferentLeader)
{
    auto text = story;
    text.replace(text.find("fire n1"), 7, "fire n2");
    const auto other =
        session::recordScenario(preparePlan(scenario::parser::parseScenario(text).value()).value())
            .value();
    pages::compare::ComparedRuns compared;
    ASSERT_TRUE(compared.analyse(session::RunPrefix::from(run.snapshot().branch()),
                                 session::RunPrefix::from(other)));
    pages::compare::ComparePage both(theme, std::move(compared));
    EXPECT_EQ(both.findChild<QPushButton*>("divergence")->focusPolicy(), Qt::TabFocus);
    for (int round = 0; round < 2; ++round) {
        both.findChild<QPushButton*>("divergence")->click();
        EXPECT_EQ((*run.trace())[both.side(0).currentEvent()].node, NodeId(1));
        EXPECT_EQ((*other.trace)[both.side(1).currentEvent()].node, NodeId(2));
        EXPECT_LT(both.side(1).currentEvent(), EventId(60));
        both.goTo(EventId(200));
    }
}

TEST_F(Showing, AFailingRunIsShrunkToALesson)
{
    testing_support::perform(
        run,
        "cluster raft nodes=3 mistake=acknowledgesBeforeDurable\nrun 1ms\npause "
        "n3\nrun 5ms\nresume n3\nrequest put x 1\nrun 600ms");
    window.actions()["shrink"]->trigger();
    const auto text = run.trace()->about().scenario;
    EXPECT_TRUE(text.starts_with("# Invariant violated")) << text;
    EXPECT_EQ(text.find("resume"), std::string::npos) << text;
}

} // namespace

} // namespace lightcone::window
