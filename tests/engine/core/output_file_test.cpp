#include "engine/core/held_signals.h"
#include "engine/core/output_file.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <array>
#include <csignal>
#include <fcntl.h>
#include <fstream>
#include <grp.h>
#include <iostream>
#include <sstream>
#include <sys/resource.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/xattr.h>
#include <thread>
#include <unistd.h>

namespace lightcone {
namespace {

namespace fs = std::filesystem;
using testing::HasSubstr;

std::string contentOf(const fs::path& path)
{
    std::ifstream in(path, std::ios::binary);
    std::ostringstream text;
    text << in.rdbuf();
    return text.str();
}

class OutputFileTest : public testing::Test
{
protected:
    OutputFileTest()
    {
        auto name = (fs::temp_directory_path() / "lightcone-output.XXXXXX").string();
        folder = ::mkdtemp(name.data());
    }
    ~OutputFileTest() override { fs::remove_all(folder); }

    [[nodiscard]] std::size_t entries() const
    {
        return static_cast<std::size_t>(
            std::distance(fs::directory_iterator(folder), fs::directory_iterator()));
    }

    fs::path folder;
};

TEST_F(OutputFileTest, AppearsOnlyWhenItIsComplete)
{
    const auto path = folder / "new";
    {
        auto file = OutputFile::open(path);
        ASSERT_TRUE(file);
        file->stream() << "first";
        EXPECT_FALSE(fs::exists(path));
        ASSERT_TRUE(file->finish());
    }
    EXPECT_EQ(contentOf(path), "first");
    EXPECT_EQ(entries(), 1U);
}

TEST_F(OutputFileTest, LeavesTheOldFileWithoutFinish)
{
    const auto path = folder / "old";
    ASSERT_TRUE(writeFile(path, "old"));
    {
        auto file = OutputFile::open(path);
        ASSERT_TRUE(file);
        file->stream() << std::string(1 << 20, 'x');
    }
    EXPECT_EQ(contentOf(path), "old");
    EXPECT_EQ(entries(), 1U);
}

TEST_F(OutputFileTest, KeepsPermissions)
{
    const auto path = folder / "secret";
    ASSERT_TRUE(writeFile(path, "old"));
    fs::permissions(path, fs::perms::owner_read | fs::perms::owner_write);
    ASSERT_TRUE(writeFile(path, "new"));
    EXPECT_EQ(contentOf(path), "new");
    EXPECT_EQ(fs::status(path).permissions(), fs::perms::owner_read | fs::perms::owner_write);
}

TEST_F(OutputFileTest, APrivateFileIsOnlyForItsOwner)
{
    const auto mask = ::umask(022);
    const auto modeOf = [&](const char* name) {
        return static_cast<int>(fs::status(folder / name).permissions());
    };
    for (const auto* name : {"ordinary", "replaced", "linked", "late"}) {
        EXPECT_TRUE(writeFile(folder / name, "old"));
    }
    fs::create_hard_link(folder / "linked", folder / "second name");
    for (const auto* name : {"new", "replaced", "linked"}) {
        EXPECT_TRUE(writeFile(folder / name, "secret", FileAccess::Private));
        EXPECT_EQ(contentOf(folder / name), "secret");
        EXPECT_EQ(modeOf(name), 0600) << name;
    }
    auto late = OutputFile::open(folder / "late").value();
    late.makePrivate();
    EXPECT_EQ(modeOf("late"), 0644) << "the old file is unchanged until the new one is complete";
    EXPECT_TRUE(late.finish());
    EXPECT_EQ(modeOf("late"), 0600);
    EXPECT_EQ(modeOf("second name"), 0600);
    EXPECT_EQ(modeOf("ordinary"), 0644);
    ::umask(mask);
}

TEST_F(OutputFileTest, KeepsTheAccessList)
{
    // The kernel's format: a version, then a tag, rights and an id for the owner, the user 61001,
    // the group, the mask and others.
    const std::vector<std::uint16_t> list{2,      0,      1,  6, 0xFFFF, 0xFFFF, 2,  6,
                                          61001,  0,      4,  0, 0xFFFF, 0xFFFF, 16, 6,
                                          0xFFFF, 0xFFFF, 32, 0, 0xFFFF, 0xFFFF};
    const auto* name = "system.posix_acl_access";
    const auto path = folder / "shared";
    ASSERT_TRUE(writeFile(path, "old"));
    if (::setxattr(path.c_str(), name, list.data(), 2 * list.size(), 0) != 0) {
        GTEST_SKIP() << "this file system has no access lists";
    }
    ASSERT_TRUE(writeFile(path, "new"));
    std::vector<std::uint16_t> kept(list.size());
    ::getxattr(path.c_str(), name, kept.data(), 2 * kept.size());
    EXPECT_EQ(kept, list);
}

TEST_F(OutputFileTest, KeepsTheGroupWhenAColleagueSaves)
{
    constexpr gid_t team = 61010;
    const auto path = folder / "shared";
    ASSERT_TRUE(writeFile(path, "old"));
    if (::chown(path.c_str(), 61001, team) != 0) {
        GTEST_SKIP() << "only root can act as two users";
    }
    fs::permissions(folder, fs::perms::all);
    fs::permissions(path, fs::perms::group_write, fs::perm_options::add);
    const auto saveAsColleague = [&] {
        const bool isColleague =
            ::setgroups(1, &team) == 0 && ::setgid(61002) == 0 && ::setuid(61002) == 0;
        ::_exit(isColleague && writeFile(path, "new") ? 0 : 1);
    };
    EXPECT_EXIT(saveAsColleague(), testing::ExitedWithCode(0), "");
    using Status = struct stat;
    Status status{};
    ::stat(path.c_str(), &status);
    EXPECT_EQ(status.st_gid, team);
    EXPECT_EQ(contentOf(path), "new");
}

TEST_F(OutputFileTest, WritesToTheEndOfSymbolicLinks)
{
    fs::create_directory(folder / "real");
    fs::create_symlink("real/file", folder / "second");
    fs::create_symlink("second", folder / "first");
    ASSERT_TRUE(writeFile(folder / "first", "new"));
    ASSERT_TRUE(writeFile(folder / "first", "newer"));
    EXPECT_TRUE(fs::is_symlink(folder / "first"));
    EXPECT_TRUE(fs::is_symlink(folder / "second"));
    EXPECT_EQ(contentOf(folder / "real" / "file"), "newer");
    fs::create_symlink("ring", folder / "ring");
    const auto error = writeFile(folder / "ring", "x");
    ASSERT_FALSE(error);
    EXPECT_THAT(error.error().text(), HasSubstr("broken symbolic link"));
}

TEST_F(OutputFileTest, AllNamesOfAFileShowTheNewContent)
{
    ASSERT_TRUE(writeFile(folder / "one", "a much longer old content"));
    fs::create_hard_link(folder / "one", folder / "other");
    ASSERT_TRUE(writeFile(folder / "one", "new"));
    EXPECT_EQ(contentOf(folder / "other"), "new");
    EXPECT_EQ(fs::hard_link_count(folder / "one"), 2U);
    EXPECT_EQ(entries(), 2U);
}

TEST_F(OutputFileTest, WritesThroughAPipe)
{
    const auto path = folder / "pipe";
    ASSERT_EQ(::mkfifo(path.c_str(), 0600), 0);
    std::string read;
    std::thread reader([&] { read = contentOf(path); });
    EXPECT_TRUE(writeFile(path, "through"));
    reader.join();
    EXPECT_EQ(read, "through");
    EXPECT_TRUE(fs::is_fifo(path));
}

TEST_F(OutputFileTest, SaysWhyItCannotBeWritten)
{
    const auto folderItself = writeFile(folder, "x");
    ASSERT_FALSE(folderItself);
    EXPECT_EQ(folderItself.error().text(), folder.string() + ": is a folder: expected a file");
    const auto nowhere = writeFile(folder / "no" / "such", "x");
    ASSERT_FALSE(nowhere);
    EXPECT_THAT(nowhere.error().text(), HasSubstr("cannot be written: No such file or directory"));
}

/// A limit ends writing in the middle, as a full disk does.
[[noreturn]] void writeAboveTheLimit(const fs::path& path)
{
    std::signal(SIGXFSZ, SIG_IGN);
    const rlimit limit{4096, 4096};
    ::setrlimit(RLIMIT_FSIZE, &limit);
    const auto done = writeFile(path, std::string(1 << 20, 'x'));
    std::cerr << (done ? "written" : done.error().text());
    std::_Exit(3);
}

TEST_F(OutputFileTest, AWriteErrorLeavesTheOldFile)
{
    const auto path = folder / "old";
    ASSERT_TRUE(writeFile(path, "old"));
    EXPECT_EXIT(writeAboveTheLimit(path), testing::ExitedWithCode(3),
                "could not be written: File too large; the old file is unchanged");
    EXPECT_EQ(contentOf(path), "old");
    EXPECT_EQ(entries(), 1U);
}

TEST_F(OutputFileTest, KnowsOneFileByTwoNames)
{
    ASSERT_TRUE(writeFile(folder / "a", "x"));
    ASSERT_TRUE(writeFile(folder / "b", "x"));
    fs::create_symlink("a", folder / "c");
    EXPECT_TRUE(isSameFile(folder / "a", folder / "c"));
    EXPECT_FALSE(isSameFile(folder / "a", folder / "b"));
    EXPECT_FALSE(isSameFile(folder / "a", folder / "none"));
}

std::string descriptorPath(int number)
{
    return "/proc/self/fd/" + std::to_string(number);
}

TEST_F(OutputFileTest, WritesThroughTheDescriptorOfAPipeOrSocket)
{
    for (const bool socket : {false, true}) {
        std::array<int, 2> ends{};
        ASSERT_EQ(socket ? ::socketpair(AF_UNIX, SOCK_STREAM, 0, ends.data()) : ::pipe(ends.data()),
                  0);
        EXPECT_TRUE(isWrittenDirectly(descriptorPath(ends[1])));
        EXPECT_TRUE(writeFile(descriptorPath(ends[1]), "through"));
        ::close(ends[1]);
        std::string read(20, ' ');
        EXPECT_EQ(::read(ends[0], read.data(), read.size()), 7);
        EXPECT_THAT(read, testing::StartsWith("through"));
        ::close(ends[0]);
    }
}

TEST_F(OutputFileTest, ContinuesTheFileBehindADescriptor)
{
    const auto path = folder / "log";
    const int number = ::open(path.c_str(), O_WRONLY | O_CREAT, 0600);
    fs::create_symlink(descriptorPath(number), folder / "link");
    ASSERT_EQ(::write(number, "1", 1), 1);
    EXPECT_TRUE(writeFile(folder / "link", "2"));
    ASSERT_EQ(::write(number, "3", 1), 1);
    ::close(number);
    EXPECT_EQ(contentOf(path), "123");
    EXPECT_FALSE(isWrittenDirectly(path));
    for (const int flags : {O_RDONLY, O_WRONLY | O_CLOEXEC}) {
        const int own = ::open(path.c_str(), flags);
        EXPECT_FALSE(writeFile(descriptorPath(own), "4"));
        ::close(own);
    }
    EXPECT_EQ(contentOf(path), "123");
}

void endWhileWriting(const fs::path& path, int signal)
{
    std::signal(signal, SIG_DFL);
    auto file = OutputFile::open(path);
    file->stream() << std::string(1 << 20, 'x');
    std::raise(signal);
}

TEST_F(OutputFileTest, ASignalLeavesOnlyTheOldFile)
{
    ASSERT_TRUE(writeFile(folder / "old", "old"));
    for (const int signal : {SIGINT, SIGTERM, SIGHUP, SIGKILL}) {
        EXPECT_EXIT(endWhileWriting(folder / "old", signal), testing::KilledBySignal(signal), "");
        EXPECT_EXIT(endWhileWriting(folder / "new", signal), testing::KilledBySignal(signal), "");
        EXPECT_EQ(contentOf(folder / "old"), "old");
        EXPECT_EQ(entries(), 1U);
    }
}

void signalAnotherThreadWhileHeld()
{
    std::signal(SIGTERM, SIG_DFL);
    std::signal(SIGHUP, SIG_IGN);
    const HeldSignals outer;
    {
        const HeldSignals inner;
        std::thread([] { std::raise(SIGTERM); }).join();
        std::raise(SIGHUP);
    }
    std::cerr << "went on";
}

TEST(HeldSignals, EndTheProcessAfterTheLastHolder)
{
    EXPECT_EXIT(signalAnotherThreadWhileHeld(), testing::KilledBySignal(SIGTERM), "went on");
}

} // namespace
} // namespace lightcone
