// The first window of installer/run, and how it hands over to the full one.

#include "engine/session/open.h"
#include "tests/views/real_run.h"
#include "views/window/lesson/lesson_window.h"

#include <QFile>
#include <QProcess>
#include <QTemporaryDir>
#include <QTest>

#include <gtest/gtest.h>

namespace lightcone::window {
namespace {

using testing_support::waitUntil;

const QString firstLesson =
    QStringLiteral(LIGHTCONE_SOURCE_DIR "/resources/scenarios/raft/one_server.scenario");

class FirstWindow : public testing::Test
{
protected:
    FirstWindow()
    {
        theme.setReducedMotion(true);
        services.open = [](const std::string& path, const Progress&) {
            return session::openFile(path);
        };
        services.shelves = [](const QString&) {
            return std::vector{library::ProtocolGroup{
                "Consensus", "Raft", "A log.", {{"One server", "Why more?", firstLesson, 2}}}};
        };
        window = std::make_unique<LessonWindow>(
            WindowContext{theme, run.cursor(), run, transport, settings, services}, full);
        QObject::connect(window.get(), &LessonWindow::fullWindowWanted, window.get(),
                         [this](const QString& lesson) { wanted << lesson; });
        window->show();
    }

    void finishTheBuild() const
    {
        QFile file(full);
        ASSERT_TRUE(file.open(QIODevice::WriteOnly));
        file.write("#!/bin/sh\necho full window with $# files\n");
        file.setPermissions(QFile::ReadOwner | QFile::ExeOwner);
    }

    QTemporaryDir folder;
    QString full = folder.filePath("lightcone");
    Settings settings{folder.filePath("settings.ini")};
    theme::Theme theme;
    run::RunView run;
    Transport transport{run.cursor(), run};
    Services services;
    QStringList wanted;
    std::unique_ptr<LessonWindow> window;
};

TEST_F(FirstWindow, TellsTheFirstLessonToItsEnd)
{
    ASSERT_TRUE(QTest::qWaitForWindowActive(window.get()));
    QTest::keyClick(QApplication::focusWidget(), Qt::Key_Return);
    ASSERT_TRUE(waitUntil([&] { return window->lesson().isNarrating(); }));
    EXPECT_TRUE(waitUntil([&] {
        QTest::keyClick(window->windowHandle(),
                        window->lesson().asksNow() ? Qt::Key_1 : Qt::Key_Space);
        return settings.hasFinished(firstLesson);
    }));
    EXPECT_TRUE(wanted.isEmpty());
}

TEST_F(FirstWindow, InterruptsNoLessonWhenTheBuildEnds)
{
    window->open(firstLesson);
    auto* button = window->findChild<QPushButton*>("fullWindow");
    EXPECT_FALSE(button->isVisible());
    finishTheBuild();
    ASSERT_TRUE(waitUntil([&] { return button->isVisible(); }));
    EXPECT_TRUE(wanted.isEmpty());
    button->click();
    window->open("next.scenario");
    window->showStartPage();
    EXPECT_EQ(wanted, (QStringList{firstLesson, "next.scenario", ""}));
}

TEST_F(FirstWindow, SaysThatTheBuildHasFailed)
{
    QFile mark(folder.filePath("failed"));
    qputenv("LIGHTCONE_BUILD_FAILED", QFile::encodeName(mark.fileName()));
    const auto* progress = window->findChild<QLabel*>("buildProgress");
    window->open(firstLesson);
    EXPECT_TRUE(progress->text().contains("being built"));
    ASSERT_TRUE(mark.open(QIODevice::WriteOnly));
    EXPECT_TRUE(waitUntil([&] { return progress->text().contains("could not be built"); }));
    qunsetenv("LIGHTCONE_BUILD_FAILED");
}

TEST_F(FirstWindow, BecomesTheFullProgram)
{
    const auto built = QFileInfo(LIGHTCONE_DESKTOP_PATH).dir();
    ASSERT_TRUE(QFile::copy(built.filePath("lightcone-lessons"), folder.filePath("lessons")));
    finishTheBuild();
    QProcess program;
    program.start("env",
                  {"QT_QPA_PLATFORM=offscreen", "XDG_CONFIG_HOME=" + folder.path(),
                   "LD_LIBRARY_PATH=" + built.filePath("../lib"), folder.filePath("lessons")});
    ASSERT_TRUE(program.waitForFinished(120'000));
    EXPECT_EQ(program.readAllStandardOutput().toStdString(), "full window with 0 files\n");
}

} // namespace
} // namespace lightcone::window
