#include "engine/real/support/process/process.h"
#include "engine/real/support/process/process_tree.h"
#include "tests/support/waiting.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <array>
#include <chrono>
#include <csignal>
#include <fcntl.h>
#include <filesystem>
#include <fstream>
#include <sstream>
#include <string>
#include <sys/shm.h>
#include <sys/wait.h>
#include <unistd.h>

namespace lightcone::real::support::process {
namespace {

using namespace std::chrono_literals;
using testing::HasSubstr;

Program shellProgram(const std::string& script)
{
    return findProgram({"sh", "-c", script}, std::filesystem::temp_directory_path()).value();
}

/// Waits for the program's end, at most for 20 seconds.
void waitForEnd(Process& process)
{
    Process* const one = &process;
    for (int i = 0; i < 400 && !process.exitStatus(); ++i) {
        Process::wait({&one, 1}, 50ms);
    }
}

TEST(Programs, AreFoundAsAShellFindsThem)
{
    const auto folder = std::filesystem::temp_directory_path();
    EXPECT_TRUE(findProgram({"sh"}, folder)->file.is_absolute());
    EXPECT_EQ(shellProgram("echo 1").text(), "sh -c \"echo 1\"");
    const auto whyNot = [&](const std::string& name) {
        return findProgram({name}, folder).error().message;
    };
    EXPECT_THAT(whyNot("no-such-program"), HasSubstr("in PATH"));
    EXPECT_THAT(whyNot("./no-such-program"), HasSubstr("there is no program"));
    EXPECT_FALSE(findProgram({}, folder));
}

TEST(Processes, ReadAndWriteLines)
{
    const Watchdog watchdog;
    auto process = Process::start(
        shellProgram("read x; echo \"got $x\"; echo note >&2; printf rest >&2; exit 3"), &watchdog);
    ASSERT_TRUE(process);
    (*process)->send("tea\n");
    waitForEnd(**process);
    ASSERT_TRUE((*process)->exitStatus());
    EXPECT_EQ((*process)->exitStatus()->status, 3);
    EXPECT_EQ((*process)->nextLine(), "got tea");
    EXPECT_EQ((*process)->nextLine(), std::nullopt);
    EXPECT_EQ((*process)->nextStderrLine(), "note");
    EXPECT_EQ((*process)->nextStderrLine(), "rest");
    EXPECT_EQ((*process)->nextStderrLine(), std::nullopt);
    (*process)->send("it has ended\n"); // and that is no error
}

// Rust and Node.js write an empty line before the reason of a crash, and Go after it.
TEST(Processes, KeepWhatFollowsAnEmptyLineWhenTheyHaveEnded)
{
    const auto process = Process::start(shellProgram("printf '\\nwhy\\n' >&2")).value();
    waitForEnd(*process);
    ASSERT_TRUE(process->exitStatus());
    EXPECT_EQ(process->nextStderrLine(), "");
    EXPECT_EQ(process->nextStderrLine(), "why");
    EXPECT_EQ(process->nextStderrLine(), std::nullopt);
}

TEST(Processes, SayWhyAProgramDoesNotStart)
{
    const Watchdog watchdog;
    auto program = shellProgram("true");
    program.folder = "/no/such/folder";
    const auto process = Process::start(program, &watchdog);
    ASSERT_FALSE(process);
    EXPECT_THAT(process.error().message, HasSubstr("No such file or directory"));
}

#ifdef __linux__

/// "T" if the process is stopped; empty if it is gone.
std::string systemStateOf(const std::string& id)
{
    std::ifstream file("/proc/" + id + "/stat");
    std::string word;
    file >> word >> word >> word;
    return word;
}

/// Whether that process runs; one that has ended may still wait for its parent.
bool stillRuns(const std::string& id)
{
    const auto state = systemStateOf(id);
    return !state.empty() && state != "Z" && state != "X";
}

// timeout makes a process group, and setsid a session.
TEST(Processes, TakeTheirChildrenInOtherGroupsAlong)
{
    for (const std::string wrapper : {"timeout 1000", "setsid -w", "timeout 1000 setsid -w"}) {
        auto process =
            Process::start(shellProgram(wrapper + " sh -c 'echo $$; exec sleep 1000'; exit"))
                .value();
        Process* const one = process.get();
        std::string child;
        ASSERT_TRUE(test::comesTrue([&] {
            Process::wait({&one, 1}, 0ms);
            child = one->nextLine().value_or(child);
            return !child.empty();
        }));
        process->pause();
        EXPECT_TRUE(test::comesTrue([&] { return systemStateOf(child) == "T"; })) << wrapper;
        process->resume();
        EXPECT_TRUE(test::comesTrue([&] { return systemStateOf(child) == "S"; })) << wrapper;
        process.reset();
        EXPECT_TRUE(test::comesTrue([&] { return !stillRuns(child); })) << wrapper;
    }
}

// The main thread waits in the kernel (CLONE_VFORK), as it would for a disk, and takes no signal.
TEST(Processes, AnswerOnNoThreadWhileTheyArePaused)
{
    const auto program =
        shellProgram("exec python3 -uc 'import ctypes, os, threading\n"
                     "libc, stack = ctypes.CDLL(None), ctypes.create_string_buffer(65536)\n"
                     "threading.Thread(target=lambda: print(input())).start()\n"
                     "print(os.getpid())\n"
                     "libc.clone(libc.pause, ctypes.byref(stack, 32768), 0x4000, None)'");
    const auto process = Process::start(program).value();
    std::string line;
    const auto answers = [&] {
        Process::wait(std::array{process.get()}, 100ms);
        line = process->nextLine().value_or("");
        return !line.empty();
    };
    ASSERT_TRUE(test::comesTrue(answers));
    ASSERT_TRUE(test::comesTrue([&] { return processTreeOf(std::stoi(line)).size() == 2; }));
    process->pause();
    process->send("tea\n");
    for (int i = 0; i < 4; ++i) {
        ASSERT_FALSE(answers()) << line;
    }
    process->resume();
    EXPECT_TRUE(test::comesTrue(answers));
    EXPECT_EQ(line, "tea");
}

// The program has started a child process that only it knows about.
TEST(Processes, DoNotOutliveUsWhenWeAreKilled)
{
    const auto path = std::filesystem::temp_directory_path()
        / ("lightcone_foreign_" + std::to_string(::getpid()));
    const auto program =
        shellProgram("timeout 1000 sleep 1000 & echo $! > " + path.string() + ".new; mv "
                     + path.string() + ".new " + path.string() + "; wait");
    const auto host = ::fork();
    ASSERT_GE(host, 0);
    if (host == 0) {
        const Watchdog watchdog;
        const auto process = Process::start(program, &watchdog);
        while (true) {
            ::pause();
        }
    }
    EXPECT_TRUE(test::comesTrue([&] { return std::filesystem::exists(path); }));
    std::string sleeper;
    std::ifstream(path) >> sleeper;
    std::filesystem::remove(path);
    ASSERT_FALSE(sleeper.empty());
    EXPECT_TRUE(stillRuns(sleeper));
    ::kill(host, SIGKILL);
    ::waitpid(host, nullptr, 0);
    EXPECT_TRUE(test::comesTrue([&] { return !stillRuns(sleeper); }));
}

// As PostgreSQL: another user if we are root, shared memory, and a child in a session of its own.
TEST(Processes, LeaveNothingWhenWeAreKilledDuringTheirPause)
{
    auto program =
        shellProgram("exec python3 -c 'import ctypes, os, subprocess\n"
                     "child = subprocess.Popen([\"sleep\", \"1000\"], "
                     "start_new_session=True)\n"
                     "print(os.getuid(), child.pid, ctypes.CDLL(None).shmget(0, 8, 0o666), "
                     "flush=True); child.wait()'");
    program.folder = "/";
    program.user = ::geteuid() == 0 ? std::optional(User{65534, 65534}) : std::nullopt;
    std::array<int, 2> ends{};
    ASSERT_EQ(::pipe2(ends.data(), O_CLOEXEC), 0);
    const Descriptor reads(ends[0]);
    Descriptor writes(ends[1]);
    const auto host = ::fork();
    ASSERT_GE(host, 0);
    if (host == 0) {
        const Watchdog watchdog;
        const auto process = Process::start(program, &watchdog).value();
        Process* const one = process.get();
        std::optional<std::string> line;
        while (!(line = one->nextLine()) && !one->exitStatus()) {
            Process::wait({&one, 1}, 50ms);
        }
        one->pause();
        ::dprintf(writes.number(), "%s", line.value_or("").c_str());
        ::raise(SIGKILL);
    }
    writes.close();
    std::string line(100, ' ');
    ASSERT_GT(::read(reads.number(), line.data(), line.size()), 0);
    ::waitpid(host, nullptr, 0);
    uid_t user = 0;
    std::string child;
    int segment = -1;
    std::istringstream(line) >> user >> child >> segment;
    EXPECT_EQ(user, program.user ? program.user->id : ::getuid());
    ASSERT_GE(segment, 0);
    EXPECT_TRUE(test::comesTrue([&] { return !stillRuns(child); }));
    shmid_ds status{};
    EXPECT_TRUE(test::comesTrue([&] { return ::shmctl(segment, IPC_STAT, &status) != 0; }));
}

#endif

} // namespace
} // namespace lightcone::real::support::process
