// What a user gets with one click or one key: a running cluster, and a presentation.

#include "tests/views/window/journey_window.h"
#include "views/window/commands/opening/start_commands.h"

#include <QProcess>
#include <QPushButton>
#include <QScreen>

namespace lightcone::window {
namespace {

using testing_support::waitUntil;

class Launch : public JourneyWindow
{
protected:
    /// Runs the current test in a process that has a laptop's screen and a projector, because Qt
    /// reads the screens only at its start.
    void runWithTwoScreens() const
    {
        const auto screens = write("screens.json", R"({"windowFrameMargins": false, "screens": [
            {"name": "laptop", "x": 0, "y": 0, "width": 1920, "height": 1080},
            {"name": "projector", "x": 1920, "y": 0, "width": 1280, "height": 720}]})");
        auto environment = QProcessEnvironment::systemEnvironment();
        environment.insert("QT_QPA_PLATFORM", "offscreen:configfile=" + screens);
        const auto* test = testing::UnitTest::GetInstance()->current_test_info();
        QProcess child;
        child.setProcessEnvironment(environment);
        child.start(QCoreApplication::applicationFilePath(),
                    {QString("--gtest_filter=Launch.") + test->name()});
        ASSERT_TRUE(child.waitForFinished(-1));
        EXPECT_EQ(child.exitStatus(), QProcess::NormalExit);
        EXPECT_EQ(child.exitCode(), 0) << child.readAllStandardOutput().toStdString();
    }
};

TEST_F(Launch, EachProtocolsCardRunsAClusterWithOneClick)
{
    restart([](Services& services) {
        addResources(services);
        services.lessonGroups = [scenarios =
                                     services.resources + "/scenarios"](const QString& language) {
            std::vector<panels::library::LessonGroup> groups;
            for (const auto& path : session::learningPaths(scenarios.toStdString())) {
                groups.push_back(lessonGroupOf(path, scenarios, language));
            }
            return groups;
        };
    });
    for (const auto* protocol : node::catalog()) {
        const auto& id = protocol->card().id;
        window().startPage().show();
        auto* button = window().findChild<QPushButton*>("run_" + q(id));
        ASSERT_NE(button, nullptr) << id;
        QTest::mouseClick(button, Qt::LeftButton);
        ASSERT_TRUE(waitUntil([&] {
            return run().trace() && run().trace()->about().card.id == id
                && lastEventOf(trace::Kind::Reply);
        })) << id;
        EXPECT_FALSE(window().startPage().isShown());
        EXPECT_TRUE(run().snapshot().running) << id;
    }
}

TEST_F(Launch, APresentationStaysOnTheWindowsScreenAndTakesItsScale)
{
    if (!qEnvironmentVariable("QT_QPA_PLATFORM").contains("configfile")) {
        runWithTwoScreens();
        return;
    }
    run().open(session::openScenario("cluster raft nodes=3").value());
    // The factors are the largest eighths at which the screens keep 840 by 500 pixels.
    for (const auto& [index, factor] : {std::pair(1, 1.375), std::pair(0, 2.125)}) {
        auto* screen = QGuiApplication::screens().at(index);
        window().setGeometry(screen->geometry().adjusted(20, 40, -20, -20));
        ASSERT_TRUE(waitUntil([&] { return window().screen() == screen; }));
        const auto place = window().geometry();
        window().actions()["present"]->trigger();
        ASSERT_TRUE(waitUntil([&] { return window().devicePixelRatioF() > 1; }));
        EXPECT_EQ(window().devicePixelRatioF(), factor);
        EXPECT_EQ(window().screen(), screen);
        EXPECT_EQ(window().geometry(), screen->geometry());
        window().actions()["present"]->trigger();
        ASSERT_TRUE(waitUntil([&] { return window().devicePixelRatioF() == 1; }));
        EXPECT_EQ(window().screen(), screen);
        EXPECT_EQ(window().size(), place.size());
    }
}

} // namespace
} // namespace lightcone::window
