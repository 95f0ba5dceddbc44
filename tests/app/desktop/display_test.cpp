#include <QDir>
#include <QLibraryInfo>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <sstream>
#include <string>
#include <sys/wait.h>

namespace lightcone::desktop {
namespace {

using testing::HasSubstr;
using testing::IsEmpty;
using testing::StartsWith;

struct Outcome
{
    int status = -1;
    std::string out;
    std::string err;
};

/// Runs the desktop program without a working display.
class WithoutDisplay : public testing::Test
{
public:
    ~WithoutDisplay() override { std::filesystem::remove_all(folder); }

protected:
    WithoutDisplay()
        : folder(std::filesystem::temp_directory_path()
                 / (std::string("lightcone_desktop_")
                    + testing::UnitTest::GetInstance()->current_test_info()->name()))
    {
        std::filesystem::remove_all(folder);
        std::filesystem::create_directories(folder);
        std::filesystem::permissions(folder, std::filesystem::perms::owner_all);
    }

    std::string at(const std::string& name) const { return (folder / name).string(); }

    std::string read(const std::string& name) const
    {
        std::ifstream in(folder / name, std::ios::binary);
        std::ostringstream text;
        text << in.rdbuf();
        return text.str();
    }

    Outcome lightcone(const std::string& words) const
    {
        const auto command = "env " + display + " HOME=" + folder.string()
            + " XDG_RUNTIME_DIR=" + folder.string() + " " + LIGHTCONE_DESKTOP_PATH + " " + words
            + " >" + at("out") + " 2>" + at("err");
        const int status = std::system(command.c_str());
        return {WIFEXITED(status) ? WEXITSTATUS(status) : -1, read("out"), read("err")};
    }

    /// One sentence on stderr, nothing else.
    void expectComplaint(const std::string& words, int status, const std::string& part) const
    {
        const auto outcome = lightcone(words);
        EXPECT_EQ(outcome.status, status) << words;
        EXPECT_THAT(outcome.err, StartsWith("lightcone: ")) << words;
        EXPECT_THAT(outcome.err, HasSubstr(part)) << words;
        EXPECT_EQ(std::ranges::count(outcome.err, '\n'), 1) << outcome.err;
        EXPECT_THAT(outcome.out, IsEmpty()) << words;
    }

    std::filesystem::path folder;
    std::string display = "-u WAYLAND_DISPLAY DISPLAY=:4242 QT_QPA_PLATFORM=xcb";
};

TEST_F(WithoutDisplay, SaysItsVersionAndItsOptions)
{
    for (const auto* word : {"--version", "-v"}) {
        const auto outcome = lightcone(word);
        EXPECT_EQ(outcome.status, 0) << word;
        EXPECT_THAT(outcome.out, StartsWith("lightcone 0.")) << word;
        EXPECT_THAT(outcome.err, IsEmpty()) << word;
    }
    for (const auto* word : {"--help", "-h", "--help-all"}) {
        const auto outcome = lightcone(word);
        EXPECT_EQ(outcome.status, 0) << word;
        EXPECT_THAT(outcome.out, HasSubstr("--picture <OUT>")) << word;
        EXPECT_THAT(outcome.err, IsEmpty()) << word;
    }
}

TEST_F(WithoutDisplay, DrawsAPicture)
{
    const auto scenario = LIGHTCONE_SOURCE_DIR "/resources/scenarios/raft/an_election.scenario";
    const auto outcome = lightcone("--size 640x480 --picture " + at("window.png") + " " + scenario);
    EXPECT_EQ(outcome.status, 0);
    EXPECT_THAT(outcome.err, IsEmpty());
    EXPECT_THAT(read("window.png"), StartsWith("\x89PNG"));
}

TEST_F(WithoutDisplay, ComplainsOfWrongWords)
{
    expectComplaint("--colour", 2, "colour");
    expectComplaint("--picture", 2, "picture");
    expectComplaint("--theme blue", 2, "--theme must be light or dark, not blue.");
    expectComplaint("--size 10x10", 2, "--size");
    expectComplaint("--at noon", 2, "--at must be an event number.");
    expectComplaint("--language fr", 2, "--language must be en or zh_CN, not fr.");
    expectComplaint("one.scenario two.scenario", 2, "expected one file");
    expectComplaint("--picture " + at("no.png") + " " + at("nowhere.scenario"), 2, "nowhere");
}

TEST_F(WithoutDisplay, RepeatsNoPassword)
{
    const auto picture = "--picture " + at("no.png") + " ";
    const auto module = picture + "--protocol-module ";
    for (const std::string before : {"--theme ", module.c_str(), "--picture ", picture.c_str()}) {
        expectComplaint(before + "db://me:secret@127.0.0.1:x", 2, "me:***@127.0.0.1:x");
    }
}

TEST_F(WithoutDisplay, SaysThatAWindowNeedsOne)
{
    expectComplaint("", 3, "there is no display to open a window on");
    expectComplaint("-style fusion --theme dark", 3, "there is no display");
}

TEST_F(WithoutDisplay, NamesAMissingWaylandPlugin)
{
    const QDir plugins(QLibraryInfo::path(QLibraryInfo::PluginsPath) + "/platforms");
    const auto* reason =
        plugins.entryList({"*wayland*"}).isEmpty() ? "qt6-wayland" : "there is no display";
    display = "-u DISPLAY -u QT_QPA_PLATFORM WAYLAND_DISPLAY=nobody";
    const auto outcome = lightcone("");
    EXPECT_EQ(outcome.status, 3);
    EXPECT_THAT(outcome.err, HasSubstr(reason));
    display = "-u DISPLAY QT_QPA_PLATFORM=xcb WAYLAND_DISPLAY=nobody";
    expectComplaint("", 3, "there is no display");
}

TEST_F(WithoutDisplay, LeavesQtItsOwnOptions)
{
    const auto outcome = lightcone("-platform offscreen -style=fusion --version");
    EXPECT_EQ(outcome.status, 0);
    EXPECT_THAT(outcome.out, StartsWith("lightcone 0."));
}

} // namespace
} // namespace lightcone::desktop
