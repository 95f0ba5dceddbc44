// The shipped tasks that need manual stepping, solved by clicks.

#include "tests/views/window/stepping_window.h"
#include "views/pages/lesson/lesson_player.h"

#include <QPushButton>

namespace lightcone::window {
namespace {

class SteppedTask : public SteppingWindow
{
protected:
    /// Reads a lesson to its end, and opens the task whose text begins with `task`.
    void beginTask(const char* lesson, const QString& task)
    {
        window().setWindowState(Qt::WindowNoState);
        window().resize(1280, 800);
        window().open(QStringLiteral(LIGHTCONE_SOURCE_DIR "/resources/scenarios/%1.scenario")
                          .arg(QString::fromLatin1(lesson)));
        ASSERT_TRUE(testing_support::waitUntil([&] {
            clickButtonWith(machine().hasEnded() ? task : QStringLiteral("Continue"));
            return machine().attempt().task.has_value();
        }));
        ASSERT_TRUE(stepper().isActive()) << "the task turns manual stepping on";
        settle();
    }

    void clickButtonWith(const QString& text) const
    {
        for (auto* button : window().findChildren<QPushButton*>()) {
            if (button->isVisible() && button->isEnabled() && button->text().contains(text)) {
                QTest::mouseClick(button, Qt::LeftButton);
                return;
            }
        }
    }

    void fire(const char* timer, const char* node)
    {
        take(QStringLiteral("^%1 timer, %2")
                 .arg(QString::fromLatin1(timer), QString::fromLatin1(node)));
    }

    void expectSolved()
    {
        ASSERT_FALSE(HasFatalFailure());
        EXPECT_TRUE(testing_support::waitUntil([this] { return machine().isSolved(0); }));
        EXPECT_TRUE(stepper().isActive());
    }

    [[nodiscard]] const lessons::LessonMachine& machine() const
    {
        return window().lesson().machine();
    }
};

TEST_F(SteppedTask, BuildsADuel)
{
    ASSERT_NO_FATAL_FAILURE(beginTask("paxos/build_a_duel", "Let n1 and n2"));
    clickButtonWith("Propose blue to n1");
    settle();
    deliver("c1", "n1");
    deliver("n1", "n2");
    window().actions()["undo"]->trigger();
    settle();
    ASSERT_TRUE(stepper().isActive()) << "an undo starts no playback";
    exchange("n1", "n3");
    clickButtonWith("Propose green to n2");
    settle();
    deliver("c2", "n2");
    exchange("n2", "n3");
    for (const auto* proposer : {"n1", "n2"}) {
        EXPECT_FALSE(machine().isSolved(0));
        exchange(proposer, "n3"); // its accept is refused
        fire("back-off", proposer);
        exchange(proposer, "n3");
    }
    expectSolved();

    ASSERT_NO_FATAL_FAILURE(followLink(QStringLiteral("Back to the lesson")));
    EXPECT_TRUE(testing_support::waitUntil([this] { return !stepper().isActive(); }));
}

TEST_F(SteppedTask, BuildsFigure8)
{
    ASSERT_NO_FATAL_FAILURE(beginTask("raft/build_figure_8", "Build figure 8"));
    fire("election", "n1");
    deliver("n1", "n5");
    exchange("n1", "n2");
    exchange("n1", "n3");
    deliver("n1", "n2");
    actOnNode("n1", "Crash");

    fire("election", "n5");
    exchange("n5", "n3");
    exchange("n5", "n4");
    actOnNode("n5", "Crash");

    actOnNode("n1", "Restart");
    fire("election", "n1");
    fire("election", "n1"); // n3 has voted in term 2
    exchange("n1", "n2");
    exchange("n1", "n3");
    exchange("n1", "n2");
    exchange("n1", "n3"); // n3 lacks the first entry
    exchange("n1", "n3");
    actOnNode("n1", "Crash");

    actOnNode("n5", "Restart");
    fire("election", "n5");
    fire("election", "n5");
    exchange("n5", "n3");
    EXPECT_FALSE(machine().isSolved(0));
    exchange("n5", "n4");
    expectSolved();
}

} // namespace
} // namespace lightcone::window
