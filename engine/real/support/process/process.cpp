#include "engine/real/support/process/process.h"

#include "engine/real/support/process/process_tree.h"
#include "engine/real/support/process/script_diagnostics.h"

#include <algorithm>
#include <array>
#include <cerrno>
#include <chrono>
#include <csignal>
#include <cstring>
#include <fcntl.h>
#include <poll.h>
#include <sys/prctl.h>
#include <sys/syscall.h>
#include <sys/types.h>
#include <sys/wait.h>
#include <unistd.h>
#include <vector>

namespace lightcone::real::support::process {

namespace {

struct Pipe
{
    Descriptor reads;
    Descriptor writes;
};

/// Opens a pipe that other programs do not inherit. Its descriptors are above 2, because a new
/// process replaces 0 to 2 with its own streams.
Result<Pipe> openPipe()
{
    std::array<int, 2> ends{-1, -1};
    const int opened = ::pipe2(ends.data(), O_CLOEXEC);
    if (opened != 0) {
        return fail(std::string("no pipe to the program can be opened: ") + std::strerror(errno));
    }
    const Descriptor first(ends[0]);
    const Descriptor second(ends[1]);
    Pipe pipe{Descriptor(::fcntl(ends[0], F_DUPFD_CLOEXEC, 3)),
              Descriptor(::fcntl(ends[1], F_DUPFD_CLOEXEC, 3))};
    if (!pipe.reads.isOpen() || !pipe.writes.isOpen()) {
        return fail(std::string("no pipe to the program can be opened: ") + std::strerror(errno));
    }
    return Result<Pipe>(std::move(pipe));
}

void doNotBlock(const Descriptor& end)
{
    ::fcntl(end.number(), F_SETFL, ::fcntl(end.number(), F_GETFL) | O_NONBLOCK);
}

/// Everything that the child process needs between fork() and exec(), when it must not allocate
/// memory.
struct ProgramStart
{
    const char* file;
    char* const* arguments;
    const char* folder;
    int input;
    int output;
    int errors;
    int failure;
    pid_t parent;
    const User* user;
};

/// Switches to the user with raw system calls. After a fork, the C library's wrappers would wait
/// for threads that no longer exist.
bool becomeUser(const User& user)
{
    return ::syscall(SYS_setgroups, 0, nullptr) == 0 && ::syscall(SYS_setgid, user.group) == 0
        && ::syscall(SYS_setuid, user.id) == 0;
}

[[noreturn]] void becomeProgram(const ProgramStart& start)
{
    ::setsid();
    const int refusal = start.user == nullptr || becomeUser(*start.user) ? 0 : errno;
    // Set the parent-death signal after changing the user, because that change clears it.
    ::prctl(PR_SET_PDEATHSIG, SIGKILL);
    if (::getppid() != start.parent) {
        ::_exit(127); // the parent died before prctl() took effect
    }
    ::dup2(start.input, STDIN_FILENO);
    ::dup2(start.output, STDOUT_FILENO);
    ::dup2(start.errors, STDERR_FILENO);
#ifdef CLOSE_RANGE_CLOEXEC
    // The program must not inherit our files and sockets.
    ::close_range(3, ~0U, CLOSE_RANGE_CLOEXEC);
#endif
    sigset_t none;
    ::sigemptyset(&none);
    ::sigprocmask(SIG_SETMASK, &none, nullptr);
    ::signal(SIGPIPE, SIG_DFL);
    if (refusal == 0 && ::chdir(start.folder) == 0) {
        ::execv(start.file, start.arguments);
    }
    const int error = refusal != 0 ? refusal : errno;
    const auto written = ::write(start.failure, &error, sizeof error);
    ::_exit(written == sizeof error ? 127 : 126);
}

constexpr std::size_t maxGroups = 4096;

/// Removes the folder without allocating memory. This retries, because a program that is being
/// killed may still create a file.
void removeKeptFolder(const char* folder)
{
    for (int i = 0; i < 20 && ::access(folder, F_OK) == 0; ++i) {
        ::poll(nullptr, 0, 10 * i);
        const auto id = ::fork();
        if (id == 0) {
            ::execl("/bin/rm", "rm", "-rf", "--", folder, nullptr);
            ::_exit(127);
        }
        if (id > 0) {
            ::waitpid(id, nullptr, 0);
        }
    }
}

/// Runs the watchdog process. It reads process ids from the pipe, where a negative id cancels an
/// earlier one. When the pipe closes, it kills the remaining process trees and removes the folder.
[[noreturn]] void keepGroups(int orders, const char* folder)
{
    struct Group
    {
        int leader;
        std::time_t since;
    };
    std::array<Group, maxGroups> groups{};
    std::size_t count = 0;
    while (true) {
        int group = 0;
        const auto got = ::read(orders, &group, sizeof group);
        if (got < 0 && errno == EINTR) {
            continue;
        }
        if (got != sizeof group) {
            break;
        }
        if (group > 0 && count < maxGroups) {
            groups[count++] = {group, std::time(nullptr) - 1};
        } else {
            for (std::size_t i = 0; i < count; ++i) {
                if (groups[i].leader == -group) {
                    groups[i] = groups[--count];
                }
            }
        }
    }
    for (std::size_t i = 0; i < count; ++i) {
        killProcessTree(groups[i].leader, groups[i].since);
    }
    removeKeptFolder(folder);
    ::_exit(0);
}

/// Reads the available bytes, at most a few blocks, so that a busy program does not delay the
/// others.
void readSome(Descriptor& end, LineSplitter& lines)
{
    static constexpr std::size_t block = std::size_t{64} << 10;
    std::array<char, block> bytes; // NOLINT: filled by read()
    for (int i = 0; i < 4 && end.isOpen(); ++i) {
        const auto got = ::read(end.number(), bytes.data(), bytes.size());
        if (got > 0) {
            lines.add({bytes.data(), static_cast<std::size_t>(got)});
        } else if (got == 0 || (errno != EINTR && errno != EAGAIN)) {
            end.close();
        } else if (errno == EAGAIN) {
            return;
        }
    }
}

} // namespace

void Descriptor::close()
{
    if (m_number >= 0) {
        ::close(m_number);
        m_number = -1;
    }
}

Watchdog::Watchdog(const std::string& folder)
{
    // Writing to the pipe of a program that has exited must not kill this process.
    ::signal(SIGPIPE, SIG_IGN);
    auto pipe = openPipe();
    if (!pipe) {
        return;
    }
    m_id = ::fork();
    if (m_id == 0) {
        ::setsid();
        for (const auto each : {SIGINT, SIGTERM, SIGHUP, SIGQUIT}) {
            ::signal(each, SIG_IGN);
        }
        // Close all other descriptors. An inherited copy of another watchdog's pipe would keep that
        // watchdog from seeing its pipe close.
        ::dup2(pipe->reads.number(), STDIN_FILENO);
        ::closefrom(1);
        keepGroups(STDIN_FILENO, folder.c_str());
    }
    m_commandPipe = std::move(pipe->writes);
}

Watchdog::~Watchdog()
{
    m_commandPipe.close();
    if (m_id > 0) {
        ::waitpid(m_id, nullptr, 0);
    }
}

void Watchdog::sendCommand(int group) const
{
    if (m_commandPipe.isOpen()) {
        while (::write(m_commandPipe.number(), &group, sizeof group) < 0 && errno == EINTR) { }
    }
}

Process::Process(int id, const Watchdog* watchdog, Descriptor input, Descriptor output,
                 Descriptor errors)
    : m_id(id)
    , m_watchdog(watchdog)
    , m_input(std::move(input))
    , m_output(std::move(output))
    , m_errors(std::move(errors))
{
    doNotBlock(m_input);
    doNotBlock(m_output);
    doNotBlock(m_errors);
}

Result<std::unique_ptr<Process>> Process::start(const Program& program, const Watchdog* watchdog)
{
    auto input = openPipe();
    auto output = openPipe();
    auto errors = openPipe();
    auto failure = openPipe();
    for (const auto* pipe : {&input, &output, &errors, &failure}) {
        if (!*pipe) {
            return pipe->error();
        }
    }
    const auto file = program.file.string();
    const auto folder = program.folder.string();
    std::vector<char*> words{const_cast<char*>(file.c_str())};
    for (const auto& argument : program.arguments) {
        words.push_back(const_cast<char*>(argument.c_str()));
    }
    words.push_back(nullptr);
    const ProgramStart start{file.c_str(),
                             words.data(),
                             folder.c_str(),
                             input->reads.number(),
                             output->writes.number(),
                             errors->writes.number(),
                             failure->writes.number(),
                             ::getpid(),
                             program.user ? &*program.user : nullptr};
    const auto id = ::fork();
    if (id == 0) {
        // The child registers itself, because the parent may be killed before it runs again.
        if (watchdog != nullptr) {
            watchdog->watch(::getpid());
        }
        becomeProgram(start);
    }
    if (id < 0) {
        return fail(std::string("the program cannot be started: ") + std::strerror(errno));
    }
    failure->writes.close();
    int error = 0;
    if (::read(failure->reads.number(), &error, sizeof error) == sizeof error) {
        if (watchdog != nullptr) {
            watchdog->forget(id);
        }
        ::waitpid(id, nullptr, 0);
        const auto diagnostic =
            error == ENOENT || error == ENOEXEC ? diagnoseScript(program.file) : std::nullopt;
        return fail("'" + program.file.lexically_normal().string()
                    + "' cannot be started: " + diagnostic.value_or(std::strerror(error)));
    }
    return std::unique_ptr<Process>(new Process(id, watchdog, std::move(input->writes),
                                                std::move(output->reads),
                                                std::move(errors->reads)));
}

Process::~Process()
{
    if (!m_exitStatus) {
        killProcessTree(m_id, m_started);
        ::waitpid(m_id, nullptr, 0);
        forget();
    }
}

void Process::forgetPaused() const
{
    for (const auto session : std::exchange(m_paused, {})) {
        m_watchdog->forget(session);
    }
}

void Process::forget() const
{
    forgetPaused();
    if (m_watchdog != nullptr) {
        m_watchdog->forget(m_id);
    }
}

void Process::send(std::string_view text)
{
    m_unsent += text;
    flush();
}

void Process::flush()
{
    std::size_t sent = 0;
    while (m_input.isOpen() && sent < m_unsent.size()) {
        const auto wrote =
            ::write(m_input.number(), m_unsent.data() + sent, m_unsent.size() - sent);
        if (wrote > 0) {
            sent += static_cast<std::size_t>(wrote);
        } else if (errno == EAGAIN) {
            break;
        } else if (errno != EINTR) {
            m_input.close(); // the program has closed its stdin, or has exited
        }
    }
    if (!m_input.isOpen()) {
        m_unsent.clear();
    } else if (sent > 0) {
        m_unsent.erase(0, sent);
    }
}

std::optional<std::string> Process::nextLine()
{
    return m_lines.next();
}

std::optional<std::string> Process::nextStderrLine()
{
    auto note = m_stderrLines.next();
    if (!note && (m_stderrLines.tooLong() || m_exitStatus)) {
        if (auto rest = m_stderrLines.takeRest(); !rest.empty()) {
            note = std::move(rest);
        }
    }
    return note;
}

/// The program dies when this process dies, and its children in other sessions can then no longer
/// be found. A stopped child would stay forever, so their sessions are registered with the
/// watchdog.
void Process::pause() const
{
    if (m_exitStatus) {
        return;
    }
    for (const auto member : stopProcessTree(m_id)) {
        const auto session = m_watchdog != nullptr ? ::getsid(member) : 0;
        if (session > 0 && session != m_id && !std::ranges::contains(m_paused, session)) {
            m_paused.push_back(session);
            m_watchdog->watch(session);
        }
    }
}

void Process::terminate() const
{
    if (!m_exitStatus) {
        signalProcessTree(m_id, SIGTERM);
    }
}

void Process::resume() const
{
    if (!m_exitStatus) {
        signalProcessTree(m_id, SIGCONT);
    }
    forgetPaused();
}

/// Checks whether the program has ended. If so, kills the processes that it started.
void Process::reap()
{
    siginfo_t info{};
    if (m_exitStatus
        || ::waitid(P_PID, static_cast<id_t>(m_id), &info, WEXITED | WNOHANG | WNOWAIT) != 0
        || info.si_pid == 0) {
        return;
    }
    // Kill the tree before waitpid(), because until then the system cannot reuse the process id.
    killProcessTree(m_id, m_started);
    int status = 0;
    ::waitpid(m_id, &status, 0);
    forget();
    readSome(m_output, m_lines);
    readSome(m_errors, m_stderrLines);
    m_exitStatus =
        WIFSIGNALED(status) ? ExitStatus{0, WTERMSIG(status)} : ExitStatus{WEXITSTATUS(status), 0};
}

void Process::wait(std::span<Process* const> processes, Duration maximum)
{
    using std::chrono::milliseconds;
    // Other processes may keep a program's output open after it exits, so poll() may not signal the
    // exit. A short timeout makes sure that the exit is noticed.
    constexpr milliseconds longest{50};
    std::vector<pollfd> ends;
    const auto add = [&](const Descriptor& end, short what) {
        ends.push_back({end.number(), what, 0}); // poll() ignores a closed end, which is -1
    };
    for (const auto* process : processes) {
        add(process->m_output, POLLIN);
        add(process->m_errors, POLLIN);
        const bool waits = !process->m_unsent.empty();
        ends.push_back({waits ? process->m_input.number() : -1, POLLOUT, 0});
    }
    const auto time =
        std::clamp(std::chrono::ceil<milliseconds>(maximum), milliseconds(0), longest);
    const auto ready =
        ::poll(ends.data(), static_cast<nfds_t>(ends.size()), static_cast<int>(time.count()));
    for (std::size_t i = 0; i < processes.size(); ++i) {
        auto& process = *processes[i];
        if (ends[3 * i].revents != 0) {
            readSome(process.m_output, process.m_lines);
        }
        if (ends[3 * i + 1].revents != 0) {
            readSome(process.m_errors, process.m_stderrLines);
        }
        if (ends[3 * i + 2].revents != 0) {
            process.flush();
        }
        if (ready == 0 || !process.m_output.isOpen()) {
            process.reap();
        }
    }
}

} // namespace lightcone::real::support::process
