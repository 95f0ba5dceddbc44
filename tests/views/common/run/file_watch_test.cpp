#include "tests/support/waiting.h"
#include "views/common/run/files/file_watch.h"

#include <QCoreApplication>
#include <QTemporaryDir>

#include <gtest/gtest.h>

#include <filesystem>
#include <fstream>
#include <string>

namespace lightcone::common::run {
namespace {

/// a.scenario links to links/a.scenario, which links to current/a.scenario. `current` links to the
/// folder `first`.
class LinkedScenario : public testing::Test
{
protected:
    LinkedScenario()
    {
        for (const auto* name : {"links", "first", "second"}) {
            std::filesystem::create_directory(root / name);
        }
        write("first/a.scenario");
        std::filesystem::create_directory_symlink("first", root / "current");
        std::filesystem::create_symlink("../current/a.scenario", root / "links/a.scenario");
        std::filesystem::create_symlink("links/a.scenario", root / "a.scenario");
        QObject::connect(&watch, &FileWatch::fileChanged, &watch,
                         [this](const QString& text) { m_reported = text.toStdString(); });
        watch.watch(folder.filePath("a.scenario"));
    }

    /// Writes a text that differs from all earlier ones.
    void write(const std::string& name)
    {
        m_written = "cluster raft\nrun " + std::to_string(++m_version) + "s\n";
        std::ofstream(root / name) << m_written;
    }

    void saveByRenaming(const std::string& name)
    {
        write(name + ".new");
        std::filesystem::rename(root / (name + ".new"), root / name);
    }

    bool reportsLastText()
    {
        return test::comesTrue([this] {
            QCoreApplication::processEvents();
            return m_reported == m_written;
        });
    }

    const QTemporaryDir folder;
    const std::filesystem::path root = folder.path().toStdString();
    FileWatch watch;

private:
    int m_version = 0;
    std::string m_written;
    std::string m_reported;
};

TEST_F(LinkedScenario, IsReloadedAfterEverySave)
{
    for (int save = 1; save <= 3; ++save) {
        saveByRenaming("first/a.scenario");
        ASSERT_TRUE(reportsLastText()) << save;
    }
    write("first/a.scenario");
    EXPECT_TRUE(reportsLastText());
}

TEST_F(LinkedScenario, FollowsALinkThatGetsAnotherTarget)
{
    write("second/a.scenario");
    std::filesystem::create_directory_symlink("second", root / "next");
    std::filesystem::rename(root / "next", root / "current");
    ASSERT_TRUE(reportsLastText());
    saveByRenaming("second/a.scenario");
    ASSERT_TRUE(reportsLastText());
    saveByRenaming("links/a.scenario"); // replaces the link with a file
    EXPECT_TRUE(reportsLastText());
}

} // namespace
} // namespace lightcone::common::run
