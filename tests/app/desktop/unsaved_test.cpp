// The desktop program and the copies of unsaved work in the user's data folder.

#include "views/window/recovery/unsaved_copy.h"

#include <QDeadlineTimer>
#include <QDir>
#include <QProcess>
#include <QTemporaryDir>

#include <gtest/gtest.h>

namespace lightcone::desktop {
namespace {

using window::UnsavedCopy;

// The program removes the copies beyond its limit when it offers the others.
TEST(UnsavedCopies, AWindowOffersThemAndAPictureDoesNot)
{
    const QTemporaryDir home;
    const auto folder = home.filePath("data/lightcone/unsaved");
    for (std::size_t i = 0; i <= UnsavedCopy::maxKept; ++i) {
        ASSERT_TRUE(UnsavedCopy::create(folder).value()->write({.session = "cluster raft\n"}));
    }
    const auto count = [&folder] {
        return static_cast<std::size_t>(QDir(folder).entryList({"copy-*"}, QDir::Dirs).size());
    };
    auto environment = QProcessEnvironment::systemEnvironment();
    environment.insert("QT_QPA_PLATFORM", "offscreen");
    environment.insert("HOME", home.path());
    environment.insert("XDG_CONFIG_HOME", home.filePath("config"));
    environment.insert("XDG_DATA_HOME", home.filePath("data"));
    QProcess program;
    program.setProcessEnvironment(environment);

    program.start(LIGHTCONE_DESKTOP_PATH,
                  {"--size", "640x480", "--picture", home.filePath("a.png")});
    ASSERT_TRUE(program.waitForFinished(120'000));
    EXPECT_EQ(program.exitCode(), 0);
    EXPECT_EQ(count(), UnsavedCopy::maxKept + 1);

    program.start(LIGHTCONE_DESKTOP_PATH, QStringList());
    const QDeadlineTimer deadline(60'000);
    while (count() > UnsavedCopy::maxKept && !deadline.hasExpired()) {
        ASSERT_FALSE(program.waitForFinished(50));
    }
    program.terminate(); // while the offer is open
    ASSERT_TRUE(program.waitForFinished());
    EXPECT_EQ(program.exitStatus(), QProcess::NormalExit);
    EXPECT_EQ(UnsavedCopy::takeAbandoned(folder).size(), UnsavedCopy::maxKept);
    EXPECT_FALSE(deadline.hasExpired()) << "nothing was offered";
}

} // namespace
} // namespace lightcone::desktop
