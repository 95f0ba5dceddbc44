#include "tests/views/real_run.h"
#include "tests/views/window/opened.h"

#include <QMenu>
#include <QToolButton>

namespace lightcone::window {
namespace {

using testing_support::waitUntil;

/// Whether a menu lists the action.
bool isListed(const MainWindow& window, QAction* action)
{
    return std::ranges::any_of(window.findChildren<QMenu*>(),
                               [&](const QMenu* menu) { return menu->actions().contains(action); });
}

TEST_F(Opened, CommandsSayWhatTheyDoNow)
{
    testing_support::perform(run, "cluster raft nodes=3 seed=1\nrun 150ms");
    MainWindow window({theme, cursor, run, transport, settings, services});
    transport.goToEnd();
    cursor.setNode(NodeId(2));
    const auto becomes = [&](const char* id, const char* text) {
        auto* action = window.actions()[QString::fromLatin1(id)];
        return waitUntil([&] { return action->text() == text && action->isEnabled(); })
            && isListed(window, action);
    };
    const auto life = [&] { return run.state()->node(NodeId(2))->life; };
    ASSERT_TRUE(becomes("pauseNode", "Pause node"));
    ASSERT_TRUE(becomes("crash", "Crash"));
    window.actions()["pauseNode"]->trigger();
    ASSERT_TRUE(becomes("pauseNode", "Resume node"));
    EXPECT_EQ(life(), trace::Life::Paused);
    window.actions()["pauseNode"]->trigger();
    ASSERT_TRUE(becomes("pauseNode", "Pause node"));
    EXPECT_EQ(life(), trace::Life::Up);
    window.actions()["crash"]->trigger();
    ASSERT_TRUE(becomes("crash", "Restart"));
    EXPECT_EQ(life(), trace::Life::Crashed);
    window.actions()["crash"]->trigger();
    ASSERT_TRUE(becomes("crash", "Crash"));
    EXPECT_EQ(life(), trace::Life::Up);
}

TEST_F(Opened, PaletteAndMenusOfferWhatANodeCanDo)
{
    MainWindow window({theme, cursor, run, transport, settings, services});
    transport.goToEnd();
    settle(); // n3 has crashed
    const auto texts = [&] {
        QStringList all;
        for (const auto& command : window.commands()) {
            all << command.text;
        }
        return all;
    };
    EXPECT_TRUE(texts().contains("restart n3"));
    EXPECT_FALSE(texts().contains("crash n3"));
    EXPECT_TRUE(texts().contains("crash n1"));
    EXPECT_FALSE(texts().contains("resume n1"));
    session->refused["crash n3"] = "n3 is down";
    transport.goTo(EventId(5)); // n3 is still up, so the past can be changed
    settle();
    EXPECT_TRUE(texts().contains("crash n3"));
    EXPECT_FALSE(texts().contains("restart n3"));
    cursor.setNode(NodeId(3));
    settle();
    EXPECT_EQ(window.actions()["crash"]->text(), "Crash");
    EXPECT_TRUE(window.actions()["crash"]->isEnabled());
}

TEST_F(Opened, PaletteDoesNotDoTheOpposite)
{
    MainWindow window({theme, cursor, run, transport, settings, services});
    transport.goToEnd();
    cursor.setNode(NodeId(3));
    settle();
    std::function<void()> restart;
    for (const auto& command : window.commands()) {
        restart = command.text == "Restart" ? command.run : restart;
    }
    ASSERT_TRUE(restart);
    transport.goTo(EventId(5)); // the palette is still open, and n3 is up again
    settle();
    session->log.clear();
    restart();
    EXPECT_TRUE(session->log.empty());
}

} // namespace
} // namespace lightcone::window
