#include "engine/describe/printable.h"
#include "engine/real/logs/readers/command_restarts.h"
#include "engine/real/logs/readers/log_reader.h"
#include "engine/real/logs/readers/replay_filter.h"

#include <algorithm>
#include <array>
#include <cerrno>
#include <cstring>
#include <fcntl.h>
#include <fmt/format.h>
#include <poll.h>
#include <unistd.h>

namespace lightcone::real::logs {
namespace {

class PipeLogReader final : public LogReader
{
public:
    PipeLogReader(const std::string& path, LineSink& sink)
        : LogReader(path == "-" ? "stdin" : path, sink)
        , m_pipe(path == "-" ? ::fcntl(STDIN_FILENO, F_DUPFD_CLOEXEC, 3)
                             : ::open(path.c_str(), O_RDONLY | O_CLOEXEC | O_NONBLOCK))
    {
        setState(m_pipe.isOpen() ? State::Connected : State::Refused,
                 m_pipe.isOpen() ? "" : std::strerror(errno));
    }

private:
    Activity readMore() override
    {
        if (pollfd requested{m_pipe.number(), POLLIN, 0}; ::poll(&requested, 1, 0) <= 0) {
            return m_pipe.isOpen() ? Activity::Idle : Activity::Ended;
        }
        m_block.resize(blockBytes);
        const auto got = ::read(m_pipe.number(), m_block.data(), m_block.size());
        if (got > 0) {
            feed({m_block.data(), static_cast<std::size_t>(got)});
        } else if (got == 0 || (errno != EINTR && errno != EAGAIN)) {
            setState(State::Ended, got == 0 ? "the input has ended" : std::strerror(errno));
            finishLine();
            dropSplitLines();
            return Activity::Ended;
        }
        return Activity::Busy;
    }

    support::process::Descriptor m_pipe;
    std::string m_block;
};

/// Reads the output of a command. Restarts the command after a failure, because its host may be
/// booting or rebooting. A command that follows a container is restarted even after a successful
/// exit.
class CommandLogReader final : public LogReader
{
public:
    CommandLogReader(const LogCommand& command, const support::process::Watchdog& watchdog,
                     LineSink& sink)
        : LogReader(command.node, sink)
        , m_program(command.program)
        , m_watchdog(watchdog)
        , m_replays({[this](std::string_view line) {
                         m_backoff = minBackoff;
                         passLine(line);
                     },
                     [this] {
                         dropSplitLines();
                         reportRemark(
                             fmt::format("lines may be missing after line {}", lineCount()));
                     }})
    {
    }

private:
    static constexpr std::chrono::seconds minBackoff{1};
    static constexpr std::chrono::seconds maxBackoff{30};
    /// A restarted command prints its old lines without delay, so a pause of this length ends the
    /// replay.
    static constexpr std::chrono::seconds replayPause{2};
    static constexpr std::size_t tailBytes = 200;

    Activity readMore() override
    {
        if (!m_process) {
            return Clock::now() < m_nextStart ? Activity::Idle : start();
        }
        support::process::Process::wait(std::array{m_process.get()}, Duration::zero());
        const auto bytes = m_process->takeOutput();
        if (!bytes.empty() && state() != State::Connected) {
            setState(State::Connected, {});
        }
        feed(bytes);
        if (!bytes.empty()) {
            m_lastOutput = Clock::now();
            m_outputTail.append(bytes);
            m_outputTail.erase(0, m_outputTail.size() - std::min(m_outputTail.size(), tailBytes));
        } else if (m_lastOutput && Clock::now() - *m_lastOutput > replayPause) {
            m_replays.flush();
        }
        while (const auto line = m_process->nextStderrLine()) {
            if (!line->empty() && (m_lastOutput || !isRefusedLogin(m_stderr))) {
                m_stderr = describe::printableLine(line->substr(0, 300));
                setState(state().value_or(State::Connecting), m_stderr);
            }
        }
        if (const auto ending = m_process->exitStatus()) {
            return handleExit(*ending);
        }
        return bytes.empty() ? Activity::Idle : Activity::Busy;
    }

    Activity handleExit(support::process::Process::ExitStatus ending)
    {
        const auto detail = m_stderr.empty() ? "" : " (" + m_stderr + ")";
        // With "2>&1", ssh's error message is at the end of stdout instead of on stderr.
        constexpr int statusOfSsh = 255;
        const bool endsWithRefusal =
            ending.status == statusOfSsh && m_stderr.empty() && isRefusedLogin(m_outputTail);
        if (endsWithRefusal || (!m_lastOutput && isRefusedLogin(m_stderr))) {
            setState(State::Refused);
            reportRemark("the login was refused, and is not tried again" + detail);
            return Activity::Ended;
        }
        const bool succeeded = ending.signal == 0 && ending.status == 0;
        if (succeeded && !followsContainer(m_program)) {
            finishLine();
            m_replays.flush();
            dropSplitLines();
            setState(State::Ended);
            reportRemark(fmt::format("the command ended after line {}", lineCount()));
            return Activity::Ended;
        }
        if (succeeded) {
            m_replays.flush();
        }
        dropPartialLine();
        const auto why = succeeded
            ? fmt::format(
                  "the container's log ended after line {}, and the command is started again",
                  lineCount())
            : fmt::format("the command failed with {} {} and is started again{}",
                          ending.signal != 0 ? "signal" : "status",
                          ending.signal != 0 ? ending.signal : ending.status, detail);
        if (m_backoff == minBackoff) { // report only the first of consecutive failures
            reportRemark(why);
        }
        return retry(why);
    }

    Activity start()
    {
        auto started = support::process::Process::start(m_program, &m_watchdog);
        if (!started) {
            return retry(started.error().message);
        }
        m_process = std::move(*started);
        m_stderr.clear();
        m_outputTail.clear();
        m_lastOutput.reset();
        m_replays.restart();
        setState(State::Connecting);
        return Activity::Busy;
    }

    Activity retry(const std::string& why)
    {
        setState(State::Unreachable, why);
        m_process.reset();
        m_nextStart = Clock::now() + m_backoff;
        m_backoff = std::min(2 * m_backoff, maxBackoff);
        return Activity::Idle;
    }

    void takeLine(std::string_view line) override { m_replays.add(line); }

    support::process::Program m_program;
    const support::process::Watchdog& m_watchdog;
    std::unique_ptr<support::process::Process> m_process;
    std::string m_stderr; ///< the last line on stderr, or the line that reported a refused login
    std::string m_outputTail; ///< the last bytes that the running process has printed
    Clock::time_point m_nextStart;
    std::chrono::seconds m_backoff = minBackoff;
    std::optional<Clock::time_point> m_lastOutput; ///< when the running process last printed
    ReplayFilter m_replays;
};

} // namespace

std::unique_ptr<LogReader> pipeReader(const std::string& path, LineSink& sink)
{
    return std::make_unique<PipeLogReader>(path, sink);
}

std::unique_ptr<LogReader> commandReader(const LogCommand& command,
                                         const support::process::Watchdog& watchdog, LineSink& sink)
{
    return std::make_unique<CommandLogReader>(command, watchdog, sink);
}

} // namespace lightcone::real::logs
