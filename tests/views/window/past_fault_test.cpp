#include "tests/views/window/real_window.h"
#include "views/common/run/editing/past_fault_editor.h"
#include "views/pages/compare/compare_page.h"
#include "views/window/commands/opening/file_commands.h"
#include "views/window/parts/notice_bar.h"

#include <QTest>

#include <gmock/gmock.h>

namespace lightcone::window {
namespace {

using namespace std::chrono_literals;
using testing::HasSubstr;
using testing_support::waitUntil;

struct PastFault : RealWindow
{
    void open(const std::string& lines, Duration length = 11s)
    {
        window().open(write("own.scenario", "cluster raft nodes=3\n" + lines));
        runFor(length);
    }

    void goTo(Duration time)
    {
        run().cursor().setEvent(trace::eventAt(*run().trace(), Instant(time)), Instant(time));
    }

    void act(const std::string& line) { run().act(line, run().cursor().event()); }

    void settle()
    {
        ASSERT_TRUE(waitUntil([&] {
            return !run().pastFaults().isBusy()
                && run().snapshot().commands == run().session().commandsQueued();
        }));
    }

    void trigger(const char* id)
    {
        window().actions()[id]->trigger();
        settle();
    }

    std::string text() { return run().session().toScenarioText().value(); }
    NoticeBar& notice() { return *window().findChild<NoticeBar*>(); }
    std::string noticeText()
    {
        return notice().isVisible() ? notice().findChild<QLabel*>()->text().toStdString() : "";
    }
};

TEST_F(PastFault, KeepsTheLaterFaultsAndTheEndAndIsOneNamedStep)
{
    open("at 7s crash n3 for 1s\n");
    const auto original = text();
    goTo(4600ms);
    act("cut n1 n2");
    settle();
    EXPECT_THAT(text(), HasSubstr("cut n1 n2"));
    EXPECT_THAT(text(), HasSubstr("at 7s crash n3 for 1s"));
    EXPECT_EQ(run().now(), Instant(11s));
    EXPECT_EQ(run().snapshot().branches.size(), 1U);
    EXPECT_EQ(run().cursor().instant(), Instant(4600ms));
    EXPECT_FALSE(run().cursor().followsEnd());
    EXPECT_TRUE(waitUntil([&] { return run().state() && !run().state()->links.empty(); }));
    EXPECT_TRUE(files().hasUnsavedWork());
    EXPECT_THAT(window().actions()["undo"]->text().toStdString(),
                HasSubstr("Undo cut n1 n2 at 4.6"));

    goTo(9s);
    trigger("undo");
    EXPECT_EQ(text(), original);
    EXPECT_EQ(run().cursor().instant(), Instant(9s));
    EXPECT_FALSE(files().hasUnsavedWork());
    EXPECT_EQ(window().actions()["undo"]->text(), "&Undo");
    EXPECT_THAT(window().actions()["redo"]->text().toStdString(), HasSubstr("Redo cut n1 n2"));
}

TEST_F(PastFault, AShortcutAndRepairAllAreEditsToo)
{
    open("at 2s pause n2\nat 2s cut n1 n3\n");
    goTo(1s);
    run().cursor().setNode(run().trace()->about().members[0].id);
    trigger("isolate");
    EXPECT_THAT(text(), HasSubstr("at 1s isolate n1"));
    goTo(3s);
    const auto before = run().trace();
    window().actions()["repair"]->trigger();
    ASSERT_TRUE(waitUntil([&] { return run().trace() != before; }));
    settle();
    EXPECT_TRUE(waitUntil([&] { return run().state() && run().state()->links.empty(); }));
    EXPECT_EQ(run().now(), Instant(11s));
    EXPECT_EQ(run().snapshot().branches.size(), 1U);
    trigger("undo");
    trigger("undo");
    EXPECT_FALSE(run().session().canUndo());
}

TEST_F(PastFault, AnActAtTheEndRerunsNothingAndAPastRequestForks)
{
    open("");
    const auto trace = run().trace();
    act("crash n1");
    EXPECT_FALSE(run().pastFaults().isBusy());
    settle();
    EXPECT_EQ(run().trace(), trace);
    EXPECT_EQ(window().actions()["undo"]->text(), "&Undo crash n1");
    goTo(2s);
    act("request put x 1");
    settle();
    EXPECT_EQ(run().snapshot().branches.size(), 2U);
    EXPECT_LT(run().now(), Instant(3s));
}

TEST_F(PastFault, ForksInALesson)
{
    open("at 1m say \"Look.\"\n", 3s);
    goTo(2s);
    act("crash n1");
    settle();
    EXPECT_EQ(run().snapshot().branches.size(), 2U);
}

TEST_F(PastFault, QuickActsAreAllKept)
{
    open("");
    goTo(2s);
    act("crash n1");
    act("pause n2");
    run().act("isolate n3");
    settle();
    for (const auto* line : {"crash n1", "pause n2", "isolate n3"}) {
        EXPECT_THAT(text(), HasSubstr(line));
    }
    EXPECT_EQ(run().snapshot().branches.size(), 1U);
}

TEST_F(PastFault, PausesTheRun)
{
    open("", 1s);
    window().actions()["play"]->trigger();
    ASSERT_TRUE(waitUntil([&] { return run().snapshot().running; }));
    goTo(500ms);
    act("crash n1");
    settle();
    EXPECT_FALSE(run().snapshot().running);
    EXPECT_GE(run().now(), Instant(1s));
    EXPECT_THAT(text(), HasSubstr("at 500ms crash n1"));
}

TEST_F(PastFault, ListsTheLinesThatNoLongerApply)
{
    open("at 7s crash n3\n");
    goTo(2s);
    act("crash n3");
    settle();
    EXPECT_THAT(noticeText(), HasSubstr("no longer appl"));
    EXPECT_THAT(noticeText(), HasSubstr("crash n3 at 7"));
    trigger("undo");
    EXPECT_THAT(noticeText(), testing::Not(HasSubstr("no longer appl")));
}

TEST_F(PastFault, AnImpossibleFaultChangesNothingAndSaysWhy)
{
    open("");
    const auto trace = run().trace();
    goTo(2s);
    act("restart n3");
    settle();
    EXPECT_EQ(run().trace(), trace);
    EXPECT_THAT(noticeText(), HasSubstr("Cannot apply “restart n3 at 2"));
}

TEST_F(PastFault, EscapeTheButtonAndUndoCancel)
{
    open("");
    window().activateWindow();
    ASSERT_TRUE(QTest::qWaitForWindowActive(&window()));
    const auto trace = run().trace();
    const std::vector<std::function<void()>> ways{
        [&] { QTest::keyClick(&window(), Qt::Key_Escape); },
        [&] { notice().findChild<QPushButton*>("cancelWork")->click(); },
        [&] { window().actions()["undo"]->trigger(); }};
    for (const auto& cancel : ways) {
        goTo(2s);
        act("crash n3");
        ASSERT_TRUE(run().pastFaults().isBusy());
        cancel();
        EXPECT_FALSE(run().pastFaults().isBusy());
        settle();
        EXPECT_EQ(run().trace(), trace);
    }
}

TEST_F(PastFault, ASavedBranchIsComparedWithoutBeingShown)
{
    open("", 2s);
    run().session().fork(EventId(100), "side");
    settle();
    const auto events = run().snapshot().branches[0].events;
    const auto saved = run().session().toSessionText({}).value();
    files().markSaved();
    window().open(write("saved.scenario", saved));
    ASSERT_TRUE(run().snapshot().branches.at(0).unsimulated);
    window().compareWith({session::BranchId(1), {}, "main", {}});
    const auto* page = window().findChild<pages::compare::ComparePage*>();
    ASSERT_NE(page, nullptr);
    EXPECT_EQ(page->compared().run(1).last().value, events);
    EXPECT_FALSE(files().hasUnsavedWork());
}

} // namespace
} // namespace lightcone::window
