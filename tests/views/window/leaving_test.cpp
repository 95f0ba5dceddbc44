#include "tests/views/window/opened.h"

#include <QFile>

namespace lightcone::window {
namespace {

/// A window that opens fake runs from files.
class Leaving : public Opened
{
protected:
    Leaving()
    {
        services.open = [this](const std::string&, const Progress&) {
            auto made = std::make_unique<FakeSession>();
            session = made.get();
            return Result<std::unique_ptr<session::Session>>(std::move(made));
        };
        services.lessonGroups = [this](const QString&) {
            panels::library::LessonGroup raft{"Consensus", "Raft", {}, {}};
            raft.items.push_back({"The leader crashes", {}, lesson});
            return std::vector<panels::library::LessonGroup>{raft};
        };
        for (const auto& path : {lesson, own}) {
            EXPECT_TRUE(QFile(path).open(QIODevice::WriteOnly));
        }
        window = std::make_unique<MainWindow>(
            WindowContext{theme, cursor, run, transport, settings, services});
        files = window->findChild<FileCommands*>();
    }

    void crashANode()
    {
        session->scenario += "at #18 crash n1\nat #30 stop\n";
        session->undoable = true;
    }

    const QString lesson = folder.filePath("lesson.scenario");
    const QString own = folder.filePath("own.scenario");
    std::unique_ptr<MainWindow> window;
    FileCommands* files = nullptr;
};

TEST_F(Leaving, ALessonIsLeftWithoutAQuestion)
{
    window->open(lesson);
    ASSERT_EQ(window->path(), lesson);
    crashANode();
    EXPECT_FALSE(files->hasUnsavedWork());
    const auto* before = session;
    window->actions()["reload"]->trigger(); // would wait for an answer
    EXPECT_NE(session, before);
    EXPECT_EQ(window->path(), lesson);
}

TEST_F(Leaving, WhatAUserWantsToKeepIsAskedFor)
{
    window->open(lesson);
    crashANode();
    files->markWorthKeeping(); // a branch with a name, or a run that was saved before
    EXPECT_TRUE(files->hasUnsavedWork());
    session->undoable = false;
    EXPECT_FALSE(files->hasUnsavedWork()) << "nothing was done on this branch";
    window->open(lesson);
    crashANode();
    EXPECT_FALSE(files->hasUnsavedWork()) << "another run";
}

TEST_F(Leaving, OwnScenariosAreAskedFor)
{
    window->open(own);
    session->undoable = true;
    session->scenario += "at #30 stop\n";
    EXPECT_FALSE(files->hasUnsavedWork()) << "the run has only gone on";
    crashANode();
    EXPECT_TRUE(files->hasUnsavedWork());
}

} // namespace
} // namespace lightcone::window
