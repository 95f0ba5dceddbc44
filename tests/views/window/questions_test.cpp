#include "engine/render/timeline/timeline.h"
#include "tests/views/real_run.h"
#include "tests/views/window/opened.h"
#include "views/dialogs/general/run_until_dialog.h"
#include "views/panels/charts/charts_view.h"
#include "views/panels/events/events_view.h"
#include "views/panels/operations/operation_model.h"
#include "views/panels/operations/operations_view.h"
#include "views/panels/timeline/timeline.h"
#include "views/window/stage/filter_bar.h"

#include <QAbstractItemModelTester>
#include <QCompleter>
#include <QPushButton>
#include <QScrollBar>
#include <QTableView>
#include <QTest>

namespace lightcone::window {

namespace {

using panels::operations::OperationModel;
using testing_support::waitUntil;

/// A window with a real run: a quick request, one that waits for an election, and one that nobody
/// answers.
class Questions : public Opened
{
protected:
    Questions()
    {
        window.resize(1400, 900);
        window.show();
        testing_support::perform(run, R"(cluster raft nodes=3 seed=7 clientPatience=2s
until count(role == leader) == 1
request put x 1
until replied
crash leader
request put x 2
until replied within 3s
crash (role == leader and up)
request put x 3
run 3s)");
    }

    /// The requests in the table, from the top.
    QString listed()
    {
        auto& model = table->model();
        EXPECT_TRUE(waitUntil([&] { return model.isUpToDate() && model.totalCount() == 3; }));
        QStringList names;
        for (int row = 0; row < model.rowCount(); ++row) {
            names << model.index(row, OperationModel::Name).data().toString();
        }
        return names.join(u' ');
    }

    MainWindow window{WindowContext{theme, cursor, run, transport, settings, services}};
    panels::operations::OperationsView* table =
        window.findChild<panels::operations::OperationsView*>();
};

TEST_F(Questions, OperationsAreSortedAndFiltered)
{
    const QAbstractItemModelTester tester(&table->model(),
                                          QAbstractItemModelTester::FailureReportingMode::Fatal);
    window.actions()["operations"]->trigger();
    EXPECT_EQ(listed(), "c1#3 c1#2 c1#1");
    table->findChild<QTableView*>()->sortByColumn(OperationModel::Begin, Qt::AscendingOrder);
    EXPECT_EQ(listed(), "c1#1 c1#2 c1#3");
    auto* filter = window.findChild<FilterBar*>()->findChild<QLineEdit*>();
    filter->setText("kind == reply and latency < 50ms");
    QTest::keyClick(filter, Qt::Key_Return);
    EXPECT_EQ(listed(), "c1#1");
    emit window.findChild<panels::charts::ChartsView*>()->percentileChosen(99);
    EXPECT_EQ(listed(), "c1#3 c1#2");
    table->findChild<QComboBox*>()->setCurrentText("No response");
    EXPECT_EQ(listed(), "c1#3");
}

TEST_F(Questions, AChosenOperationOffersItsEvents)
{
    window.actions()["operations"]->trigger();
    listed();
    emit table->findChild<QTableView*>()->clicked(table->model().index(1, 0));
    ASSERT_TRUE(waitUntil([&] { return window.stage().isShown(PanelId::Timeline); }));
    EXPECT_EQ(cursor.event(), table->model().rows()[1].request.end);
    EXPECT_EQ(listed(), "c1#3 c1#2 c1#1") << "the other rows stay";
    emit window.findChild<QWidget*>("requestStory")->findChild<QLabel*>()->linkActivated("events");
    ASSERT_TRUE(waitUntil([&] { return window.stage().isShown(PanelId::Events); }));
    auto* list = window.findChild<panels::events::EventsView*>();
    const auto* field = window.findChild<FilterBar*>()->findChild<QLineEdit*>();
    EXPECT_EQ(list->model().filter(), "operation == c1#2");
    emit list->filterRequested("kind == crash");
    EXPECT_EQ(field->text(), "kind == crash");
}

TEST_F(Questions, MomentsAreFoundInThePast)
{
    const auto events = run.eventCount();
    transport.goTo(EventId(2));
    window.actions()["until"]->trigger();
    auto* dialog = window.findChild<dialogs::general::RunUntilDialog*>();
    dialog->findChild<QComboBox*>()->setEditText("any(role == leader and up)");
    const auto answerTo = [&](const char* button) {
        dialog->findChild<QPushButton*>(button)->click();
        return dialog->findChild<QLabel*>("moment")->text();
    };
    const auto first = answerTo("first");
    const auto second = answerTo("next");
    EXPECT_TRUE(second.contains("Event ") && second != first);
    EXPECT_EQ(answerTo("next"), "There is no later match.");
    EXPECT_EQ(answerTo("previous"), first);
    EXPECT_EQ(cursor.event(), EventId(2));
    QTest::keyClick(dialog, Qt::Key_Return);
    EXPECT_TRUE(first.contains(QString("Event %1,").arg(cursor.event().value)));
    EXPECT_EQ(run.eventCount(), events);
}

TEST_F(Questions, EveryWordIsCompleted)
{
    window.actions()["operations"]->trigger();
    auto* filter = window.findChild<FilterBar*>()->findChild<QLineEdit*>();
    QTest::keyClicks(filter, "kind == reply and laten");
    QTest::keyClick(filter->findChild<QCompleter*>()->popup(), Qt::Key_Tab);
    EXPECT_EQ(filter->text(), "kind == reply and latency");
}

TEST_F(Questions, ASelectedNodeAmongManyGetsALaneInView)
{
    testing_support::perform(run, "cluster raft nodes=99\nrun 110ms");
    auto& canvas = window.findChild<panels::timeline::Timeline*>()->canvas();
    ASSERT_TRUE(waitUntil(
        [&] { return canvas.isUpToDate() && canvas.renderedTimeline()->lanes.size() < 99; }));
    cursor.setNode(NodeId(70));
    ASSERT_TRUE(waitUntil([&] {
        return canvas.isUpToDate()
            && std::ranges::count(canvas.renderedTimeline()->lanes, NodeId(70)) == 1;
    }));
    const auto& lanes = canvas.renderedTimeline()->lanes;
    const auto place =
        static_cast<std::size_t>(std::ranges::find(lanes, NodeId(70)) - lanes.begin());
    const auto y =
        render::layOutLanes(run.trace()->about(),
                            {.lanes = lanes, .steps = canvas.showsSteps(), .fillsHeight = true},
                            canvas.height())
            .y(place, canvas.laneScroll());
    EXPECT_GT(y, 0);
    EXPECT_LT(y, canvas.height());
}

} // namespace

} // namespace lightcone::window
