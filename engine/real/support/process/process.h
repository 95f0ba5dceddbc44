#pragma once

#include "engine/core/error.h"
#include "engine/core/time.h"
#include "engine/real/support/process/line_splitter.h"
#include "engine/real/support/process/program.h"

#include <cstddef>
#include <ctime>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace lightcone::real::support::process {

/// An open file descriptor.
class Descriptor
{
public:
    Descriptor() = default;
    explicit Descriptor(int number)
        : m_number(number)
    {
    }
    Descriptor(Descriptor&& other) noexcept
        : m_number(std::exchange(other.m_number, -1))
    {
    }
    Descriptor& operator=(Descriptor&& other) noexcept
    {
        std::swap(m_number, other.m_number);
        return *this;
    }
    Descriptor(const Descriptor&) = delete;
    Descriptor& operator=(const Descriptor&) = delete;
    ~Descriptor() { close(); }

    [[nodiscard]] int number() const { return m_number; }
    [[nodiscard]] bool isOpen() const { return m_number >= 0; }
    void close();

private:
    int m_number = -1;
};

/// A small helper process that kills all programs and their descendants when this process ends in
/// any way, even by SIGKILL. Create the watchdog before starting the first program.
class Watchdog
{
public:
    /// The watchdog removes `folder` with all its content after killing the programs. `folder` may
    /// be empty.
    explicit Watchdog(const std::string& folder);
    Watchdog()
        : Watchdog(std::string())
    {
    }
    Watchdog(const Watchdog&) = delete;
    Watchdog& operator=(const Watchdog&) = delete;
    ~Watchdog();

    void watch(int group) const { sendCommand(group); }
    void forget(int group) const { sendCommand(-group); }

private:
    void sendCommand(int group) const;

    Descriptor m_commandPipe;
    int m_id = -1;
};

/// A running program, whose output is read line by line. Destroying this object ends the program.
class Process
{
public:
    /// Starts the program. The calling thread must live as long as the program, because the system
    /// kills the program when that thread ends. A program that starts no child processes needs no
    /// watchdog.
    static Result<std::unique_ptr<Process>> start(const Program&, const Watchdog* = nullptr);

    Process(const Process&) = delete;
    Process& operator=(const Process&) = delete;
    ~Process();

    [[nodiscard]] int id() const { return m_id; }

    /// Writes to the program's stdin. Bytes that do not fit in the pipe are buffered.
    void send(std::string_view text);

    /// Returns the number of bytes that are buffered for stdin and have not entered the pipe yet.
    [[nodiscard]] std::size_t unsentBytes() const { return m_unsent.size(); }

    std::optional<std::string> nextLine(); ///< reads from stdout
    std::optional<std::string> nextStderrLine(); ///< long lines are returned in parts

    /// Returns all stdout output that has arrived, including an unfinished line.
    std::string takeOutput() { return m_lines.takeRest(); }

    /// Returns true if the unfinished stdout line exceeds the limit. Call this after nextLine() has
    /// returned nullopt.
    [[nodiscard]] bool hasOverlongLine() const { return m_lines.tooLong(); }

    void pause() const; ///< SIGSTOP
    void resume() const; ///< SIGCONT
    void terminate() const; ///< SIGTERM

    struct ExitStatus
    {
        int status = 0;
        int signal = 0; ///< 0 if the program exited by itself
    };

    /// Returns how the program exited. The status is available only once all of the program's
    /// output can be read.
    [[nodiscard]] const std::optional<ExitStatus>& exitStatus() const { return m_exitStatus; }

    /// Waits until one of the programs writes output or exits, but no longer than `maximum`.
    static void wait(std::span<Process* const>, Duration maximum);

    static constexpr std::size_t longestLine = std::size_t{16} << 20;
    /// Large, because a program writes its whole state as one line.
    static constexpr std::size_t longestStderrLine = std::size_t{1} << 20;

private:
    Process(int id, const Watchdog*, Descriptor input, Descriptor output, Descriptor errors);
    void flush();
    void reap();
    void forget() const;
    void forgetPaused() const;

    int m_id;
    const Watchdog* m_watchdog;
    std::time_t m_started = std::time(nullptr) - 1;
    /// The sessions of paused descendants, which have been registered with the watchdog too.
    mutable std::vector<int> m_paused;
    Descriptor m_input;
    Descriptor m_output;
    Descriptor m_errors;
    std::string m_unsent;
    LineSplitter m_lines{longestLine};
    LineSplitter m_stderrLines{longestStderrLine};
    std::optional<ExitStatus> m_exitStatus;
};

} // namespace lightcone::real::support::process
