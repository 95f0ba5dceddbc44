// Views hear of another trace one by one. The whole window is painted between any two of them.

#include "tests/views/window/painting.h"
#include "tests/views/window/real_window.h"
#include "views/dialogs/general/run_until_dialog.h"
#include "views/pages/lesson/lesson_column.h"
#include "views/pages/start/new_run_dialog.h"
#include "views/panels/events/events_view.h"
#include "views/panels/timeline/timeline.h"
#include "views/panels/timeline/watch_row.h"

#include <QInputDialog>
#include <QTest>

namespace lightcone::window {
namespace {

using testing_support::waitUntil;

class AnotherTrace : public RealWindow
{
protected:
    void press(const QKeySequence& keys)
    {
        window().activateWindow();
        ASSERT_TRUE(waitUntil([&] { return window().isActiveWindow(); }));
        QTest::keySequence(&window(), keys);
    }

    /// Presses keys that open a modal dialog, types the answer if there is one, and presses Enter.
    void pressAndAnswer(const QKeySequence& keys, const QString& answer = {})
    {
        QTimer hand;
        bool answered = false;
        QObject::connect(&hand, &QTimer::timeout, [&] {
            if (auto* dialog = qobject_cast<QInputDialog*>(QApplication::activeModalWidget())) {
                QTest::keyClicks(dialog->focusWidget(), answer);
                QTest::keyClick(dialog->focusWidget(), Qt::Key_Return);
                answered = true;
            }
        });
        hand.start(10);
        press(keys);
        ASSERT_TRUE(answered) << keys.toString().toStdString();
    }

    template <class Dialog>
    Dialog& dialogAfter(const QKeySequence& keys)
    {
        press(keys);
        auto* dialog = window().findChild<Dialog*>();
        check(dialog != nullptr, "the keys open the dialog");
        dialog->activateWindow();
        EXPECT_TRUE(waitUntil([&] { return dialog->isActiveWindow(); }));
        return *dialog;
    }

    [[nodiscard]] panels::timeline::WatchRow* row() const
    {
        return window().findChild<panels::timeline::WatchRow*>();
    }

    /// Lets all views derive what they can from the trace.
    void settle()
    {
        ASSERT_TRUE(waitUntil([&] {
            return !run().snapshot().running && window().isUpToDate() && run().state()
                && (row() == nullptr || row()->isUpToDate())
                && !window().findChild<panels::events::EventsView*>()->model().progress();
        }));
    }

    void paintWhile(const std::function<void()>& change)
    {
        settle();
        const std::weak_ptr before = run().trace(); // which may then be freed
        const QScopedValueRollback painting(m_paints, 0);
        change();
        ASSERT_TRUE(waitUntil([&] { return run().trace() != before.lock() || !run().trace(); }));
        EXPECT_GE(m_paints, 30) << "one for each receiver";
    }

private:
    int m_paints = -1; ///< negative: does not paint
    BetweenNotifications m_between{*desktop, [this] {
                                       if (m_paints >= 0) {
                                           paintEverything();
                                           ++m_paints;
                                       }
                                   }};
};

TEST_F(AnotherTrace, AForkLeavesNoEventsInAWatchedRowOrAFilter)
{
    auto& start = dialogAfter<pages::start::NewRunDialog>(Qt::CTRL | Qt::Key_N);
    QTest::keySequence(&start, Qt::ALT | Qt::Key_L);
    ASSERT_TRUE(waitUntil([&] { return start.hasTraffic(); }));
    QTest::keyClick(&start, Qt::Key_Return);
    ASSERT_TRUE(waitUntil([&] { return run().eventCount() > 0; }));
    auto& until = dialogAfter<dialogs::general::RunUntilDialog>(Qt::Key_F6);
    until.findChild<QComboBox*>()->setEditText(QStringLiteral("kind == send"));
    QTest::keySequence(&until, Qt::ALT | Qt::Key_W);
    ASSERT_TRUE(waitUntil([&] { return row() != nullptr; }));
    pressAndAnswer(Qt::SHIFT | Qt::Key_F6, QStringLiteral("20s"));
    ASSERT_TRUE(waitUntil([&] { return run().now() >= Instant(std::chrono::seconds(20)); }));
    press(QKeySequence::Find);
    QTest::keyClicks(window().focusWidget(), QStringLiteral("kind == drop"));
    QTest::keyClick(window().focusWidget(), Qt::Key_Return);
    ASSERT_EQ(window().findChild<panels::events::EventsView*>()->model().filter(), "kind == drop");
    settle();
    const auto main = run().snapshot().current;
    const auto sends = row()->periods();
    ASSERT_GT(sends.size(), 100U);

    pressAndAnswer(Qt::CTRL | Qt::Key_G, QStringLiteral("7"));
    paintWhile([&] { pressAndAnswer(Qt::CTRL | Qt::Key_B); });
    settle();
    EXPECT_LT(row()->periods().size(), 7U);
    paintWhile([&] { run().session().switchTo(main); });
    settle();
    EXPECT_EQ(row()->periods(), sends);
}

TEST_F(AnotherTrace, NoPanelKeepsAnythingOfAnUndoneOrClosedRun)
{
    testing_support::perform(run(), testing_support::staleRead);
    ASSERT_TRUE(window().findChild<panels::timeline::Timeline*>()->addWatch("any(role == leader)"));
    window().actions()["operations"]->trigger();
    run().cursor().setNode(NodeId(2));
    const auto before = run().eventCount();
    run().act("crash n3");
    ASSERT_TRUE(waitUntil([&] { return run().eventCount() > before; }));
    runFor(std::chrono::seconds(1));
    paintWhile([&] { window().actions()["undo"]->trigger(); });
    EXPECT_EQ(run().eventCount(), before);
    paintWhile([&] { run().open(nullptr); });
}

TEST_F(AnotherTrace, ALessonKeepsNothingOfTheOneBefore)
{
    window().open(write(QStringLiteral("long.scenario"), R"(cluster raft nodes=5 seed=5
say "One"
run 500ms
say "Two"
ask "Who leads?" choices "one" | "two" answer "two"
)"));
    ASSERT_TRUE(waitUntil([&] {
        if (!window().lesson().isAwaitingAnswer()) {
            window().findChild<pages::lesson::LessonColumn*>()->goForward();
        }
        return window().lesson().isAwaitingAnswer();
    }));
    paintWhile([&] {
        window().open(write(QStringLiteral("short.scenario"), "cluster paxos\nsay \"Other\"\n"));
    });
    ASSERT_TRUE(waitUntil([&] { return window().lesson().currentLine() != nullptr; }));
    EXPECT_EQ(window().lesson().currentLine()->text, "Other");
}

} // namespace
} // namespace lightcone::window
