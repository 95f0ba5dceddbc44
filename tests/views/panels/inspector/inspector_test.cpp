#include "tests/support/views/fake_session.h"
#include "tests/views/real_run.h"
#include "views/panels/inspector/checks_view.h"
#include "views/panels/inspector/inspector.h"
#include "views/panels/inspector/pending_events_view.h"

#include <QAbstractItemModelTester>
#include <QCoreApplication>
#include <QSignalSpy>
#include <QToolButton>

#include <gtest/gtest.h>

namespace lightcone::panels::inspector {
namespace {

using testing_support::FakeSession;

class Watched : public testing::Test
{
protected:
    Watched()
    {
        theme.setMode(common::theme::ThemeMode::Dark);
        auto made = std::make_unique<FakeSession>();
        session = made.get();
        run.open(std::move(made));
    }

    void look(std::uint64_t event, NodeId node)
    {
        cursor.setNode(node);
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

    static bool shows(const QWidget& widget, const QString& text)
    {
        for (const auto* label : widget.findChildren<QLabel*>()) {
            if (label->isVisibleTo(&widget) && label->text().contains(text)) {
                return true;
            }
        }
        return false;
    }

    common::theme::Theme theme;
    common::run::RunView run;
    common::theme::Cursor& cursor = run.cursor();
    FakeSession* session = nullptr;
};

TEST_F(Watched, InspectorShowsChangesAndTheirReason)
{
    Inspector inspector(theme, cursor, run);
    look(11, NodeId(1));
    EXPECT_TRUE(shows(inspector, "candidate → leader"));
    EXPECT_TRUE(shows(inspector, "from n2"));
    EXPECT_TRUE(shows(inspector, "14 ms"));
    const auto* tree = inspector.findChild<FieldTree*>();
    const auto role = tree->model()->index(0, FieldModel::Before);
    EXPECT_EQ(role.data().toString(), "candidate");
    EXPECT_TRUE(role.data(FieldModel::ChangedRole).toBool());
}

TEST_F(Watched, InspectorMarksNothingForAnEarlierStep)
{
    Inspector inspector(theme, cursor, run);
    look(14, NodeId(1));
    const auto* tree = inspector.findChild<FieldTree*>();
    EXPECT_FALSE(tree->model()->index(0, 0).data(FieldModel::ChangedRole).toBool());
    EXPECT_TRUE(shows(inspector, "before the cursor"));
}

TEST_F(Watched, TheInspectorAsksForANode)
{
    Inspector inspector(theme, cursor, run);
    EXPECT_TRUE(shows(inspector, "Select a node"));
}

TEST_F(Watched, InspectorFollowsEventsWithoutASelection)
{
    Inspector inspector(theme, cursor, run);
    look(11, NodeId());
    EXPECT_TRUE(shows(inspector, "candidate → leader"));
    look(11, NodeId(2));
    EXPECT_FALSE(shows(inspector, "candidate → leader")) << "n2 is selected";
}

TEST_F(Watched, TheInspectorDropsAMessageAtTheCursor)
{
    Inspector inspector(theme, cursor, run);
    look(7, NodeId(1));
    QToolButton* drop = nullptr;
    for (auto* button : inspector.findChildren<QToolButton*>()) {
        if (button->text() == "Drop" && drop == nullptr) {
            drop = button;
        }
    }
    ASSERT_NE(drop, nullptr);
    drop->click();
    ASSERT_FALSE(session->log.empty());
    EXPECT_EQ(session->log.back(), "act drop #6 @7");
}

TEST_F(Watched, FlightsListMessagesAndTimersSoonestFirst)
{
    PendingEventModel model(theme, run);
    QAbstractItemModelTester tester(&model, QAbstractItemModelTester::FailureReportingMode::Fatal);
    look(7, NodeId(1));
    ASSERT_EQ(model.rowCount(), 3);
    EXPECT_EQ(model.messageCount(), 2);
    EXPECT_EQ(model.at(0).line, "pick #6");
    EXPECT_EQ(model.executeNowLine(2), "fire n2 election");
    EXPECT_EQ(model.at(1).blocker, session::Choice::Blocker::LinkCut);
    look(10, NodeId(1));
    EXPECT_EQ(model.messageCount(), 1);
}

TEST_F(Watched, FlightsKeepTheSelectionWhileOthersArrive)
{
    PendingEventModel model(theme, run);
    look(7, NodeId(1));
    const QPersistentModelIndex timer = model.index(2, 0);
    look(8, NodeId(1));
    ASSERT_TRUE(timer.isValid());
    EXPECT_EQ(model.at(timer.row()).name, "election");
}

TEST_F(Watched, PickingAFlightMakesItHappenNext)
{
    PendingEventsView flights(theme, cursor, run);
    look(7, NodeId(1));
    auto* list = flights.findChild<QTreeView*>();
    list->setCurrentIndex(list->model()->index(1, 0));
    flights.pickSelected();
    EXPECT_EQ(session->log.back(), "act pick #7 @7");
}

TEST_F(Watched, ChecksLeadToTheBreakingEvent)
{
    ChecksView checks(theme, cursor, run);
    QAbstractItemModelTester tester(checks.findChild<QTreeView*>()->model(),
                                    QAbstractItemModelTester::FailureReportingMode::Fatal);
    const QSignalSpy counted(&checks, &ChecksView::countsChanged);
    settle();
    EXPECT_EQ(checks.model().rowCount(), 4); // two invariants, linearizability, one expectation
    EXPECT_EQ(checks.model().holdingCount(), 3);
    // Narration and guesses of users are not checks.
    session->change([](auto& snapshot) {
        using Lesson = session::LineResult;
        snapshot.lineResults.push_back(
            {7, "soon", Lesson::State::NotReached, {}, Lesson::Kind::Say});
        snapshot.lineResults.push_back(
            {8, "who?", Lesson::State::Failed, EventId(3), Lesson::Kind::Ask});
    });
    settle();
    EXPECT_EQ(checks.model().rowCount(), 4);
    const auto linearizable = checks.model().index(2, CheckModel::Outcome);
    EXPECT_EQ(linearizable.data().toString(), "not applicable");
    session->change([](auto& snapshot) {
        snapshot.checks[0].recorded = EventId(12);
        snapshot.checks[0].verdict = analysis::checkers::Verdict::violated("n1 and n2 both lead");
    });
    settle();
    EXPECT_EQ(checks.model().holdingCount(), 2);
    const auto broken = checks.model().index(0, 0);
    EXPECT_TRUE(broken.data(Qt::ToolTipRole).toString().contains("n1 and n2 both lead"));
    EXPECT_EQ(broken.data(CheckModel::EventRole).toULongLong(), 12U);
    EXPECT_EQ(broken.data(Qt::ForegroundRole).value<QColor>(),
              theme.colorOf(render::ColorRole::Bad));
}

TEST_F(Watched, UnjudgedChecksHaveTheirOwnState)
{
    ChecksView checks(theme, cursor, run);
    const QSignalSpy counted(&checks, &ChecksView::countsChanged);
    session->change([](auto& snapshot) {
        snapshot.checks[0].recorded = EventId(9);
        snapshot.checks[0].verdict = analysis::checkers::Verdict::notChecked("n2 was killed");
    });
    settle();
    EXPECT_FALSE(counted.isEmpty());
    const auto& model = checks.model();
    EXPECT_EQ(model.holdingCount(), 2);
    EXPECT_EQ(model.decidedCount(), 2);
    EXPECT_EQ(model.uncheckedCount(), 1);
    const auto line = model.index(0, CheckModel::What);
    EXPECT_EQ(line.siblingAtColumn(CheckModel::Outcome).data().toString(),
              "not checked from event 9");
    EXPECT_TRUE(line.data(Qt::ToolTipRole).toString().startsWith("n2 was killed\n"));
    EXPECT_EQ(line.data(Qt::ForegroundRole).value<QColor>(),
              theme.colorOf(render::ColorRole::Muted));
    const auto pictureOf = [](const QVariant& icon) {
        return icon.value<QIcon>().pixmap(14, 14).toImage();
    };
    for (const auto state :
         {CheckModel::State::Holds, CheckModel::State::Violated, CheckModel::State::Pending}) {
        EXPECT_NE(pictureOf(line.data(Qt::DecorationRole)),
                  CheckModel::icon(theme, state).pixmap(14, 14).toImage());
    }
    emit checks.findChild<QTreeView*>()->clicked(line);
    EXPECT_EQ(cursor.event(), EventId(9));
    // Violated invariants stay violated.
    session->change([](auto& snapshot) {
        snapshot.checks[0].recorded = EventId(5);
        snapshot.checks[0].verdict = analysis::checkers::Verdict::violated("n1 and n2 both lead");
    });
    settle();
    EXPECT_EQ(model.uncheckedCount(), 0);
    EXPECT_EQ(model.decidedCount(), 3);
    EXPECT_EQ(line.data(CheckModel::EventRole).toULongLong(), 5U);
}

TEST_F(Watched, AStaleReadLeadsToItsReply)
{
    ChecksView checks(theme, cursor, run);
    testing_support::perform(run, testing_support::staleRead);
    const auto& model = checks.model();
    int row = 0;
    while (row < model.rowCount() && model.index(row, 0).data().toString() != "Linearizable") {
        ++row;
    }
    ASSERT_LT(row, model.rowCount());
    const auto line = model.index(row, CheckModel::What);
    const EventId reply(line.data(CheckModel::EventRole).toULongLong());
    EXPECT_EQ(reply, run.linearizability()->verdict.event);
    EXPECT_EQ(line.siblingAtColumn(CheckModel::Outcome).data().toString(),
              QString("violated at event %1").arg(reply.value));
    EXPECT_TRUE(line.data(Qt::ToolTipRole).toString().contains("could only have held 2"));
    emit checks.findChild<QTreeView*>()->clicked(line);
    EXPECT_EQ(cursor.event(), reply);
    EXPECT_EQ((*run.trace())[reply].kind, trace::Kind::Reply);
}

TEST_F(Watched, InspectorFoldsWhatFewPeopleNeed)
{
    testing_support::perform(run, "cluster raft nodes=3 seed=1\nrun 150ms");
    Inspector inspector(theme, cursor, run);
    cursor.setNode(NodeId(1));
    cursor.setInstant(EventId(run.eventCount()), run.now());
    const auto* tree = inspector.findChild<FieldTree*>();
    ASSERT_TRUE(testing_support::waitUntil([&] { return tree->model()->rowCount() > 20; }));
    const auto visible = [&] {
        QStringList names;
        for (int row = 0; row < tree->model()->rowCount(); ++row) {
            const auto index = tree->model()->index(row, 0);
            if (!tree->isRowHidden(row, {}) && !index.data(FieldModel::ChangedRole).toBool()) {
                names << index.data().toString();
            }
        }
        return names;
    };
    EXPECT_LE(visible().size(), 12);
    for (const auto* field : {"role", "term", "votedFor", "log", "commitIndex", "leader"}) {
        EXPECT_TRUE(visible().contains(field)) << field;
    }
    EXPECT_FALSE(visible().contains("leaseUntil"));
    EXPECT_FALSE(visible().contains("votes")) << "a raw structure";
    const int height = tree->height();
    const QSignalSpy changed(&inspector, &Inspector::allFieldsChanged);
    QToolButton* more = nullptr;
    for (auto* each : inspector.findChildren<QToolButton*>()) {
        more = each->text().contains("more fields") ? each : more;
    }
    ASSERT_NE(more, nullptr);
    more->click();
    EXPECT_TRUE(visible().contains("leaseUntil") && visible().contains("votes"));
    EXPECT_GT(tree->height(), height);
    ASSERT_EQ(changed.count(), 1);
    EXPECT_TRUE(changed[0][0].toBool());
    more->click();
    EXPECT_EQ(tree->height(), height);
}

} // namespace
} // namespace lightcone::panels::inspector
