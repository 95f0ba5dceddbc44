#include "engine/describe/printable.h"
#include "engine/real/logs/readers/log_reader.h"

#include <algorithm>
#include <array>
#include <cerrno>
#include <cstring>
#include <fcntl.h>
#include <fmt/format.h>
#include <poll.h>
#include <unistd.h>
#include <vector>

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
            return Activity::Ended;
        }
        return Activity::Busy;
    }

    support::process::Descriptor m_pipe;
    std::string m_block;
};

/// Starts a command again after it has failed: its host may be late, or reboot.
class CommandLogReader final : public LogReader
{
public:
    CommandLogReader(const LogCommand& command, const support::process::Watchdog& watchdog,
                     LineSink& sink)
        : LogReader(command.node, sink)
        , m_program(command.program)
        , m_watchdog(watchdog)
    {
    }

private:
    static constexpr std::chrono::seconds minBackoff{1};
    static constexpr std::chrono::seconds maxBackoff{30};
    static constexpr std::size_t maxHashes = 1'000'000;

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
        while (const auto line = m_process->nextStderrLine()) {
            if (!line->empty()) {
                m_stderr = describe::printableLine(line->substr(0, 300));
                setState(state().value_or(State::Connecting), m_stderr);
            }
        }
        const auto ending = m_process->exitStatus();
        if (!ending) {
            return bytes.empty() ? Activity::Idle : Activity::Busy;
        }
        if (ending->signal == 0 && ending->status == 0) {
            finishLine();
            setState(State::Ended);
            reportRemark(fmt::format("the command ended after line {}", lineCount()));
            return Activity::Ended;
        }
        dropPartialLine();
        const auto why = fmt::format("the command failed with {} {} and is started again{}",
                                     ending->signal != 0 ? "signal" : "status",
                                     ending->signal != 0 ? ending->signal : ending->status,
                                     m_stderr.empty() ? "" : " (" + m_stderr + ")");
        if (m_backoff == minBackoff) { // one remark for a series of failures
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
        m_earlier.assign(m_hashes.begin(), m_hashes.end());
        std::ranges::sort(m_earlier);
        m_overlaps = false;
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

    /// `journalctl -f` and `kubectl logs -f` begin with old lines. Read twice, they would show a
    /// term that falls.
    bool accepts(std::string_view line) override
    {
        const auto hash = std::hash<std::string_view>()(line);
        if (std::ranges::binary_search(m_earlier, hash)) {
            m_overlaps = hash == m_hashes.back();
            return false;
        }
        if (!std::exchange(m_earlier, {}).empty() && !m_overlaps) {
            reportRemark(fmt::format("lines may be missing after line {}", lineCount()));
        }
        m_hashes.push_back(hash);
        if (m_hashes.size() > maxHashes) {
            m_hashes.pop_front();
        }
        m_backoff = minBackoff;
        return true;
    }

    support::process::Program m_program;
    const support::process::Watchdog& m_watchdog;
    std::unique_ptr<support::process::Process> m_process;
    std::string m_stderr; ///< its last line
    Clock::time_point m_nextStart;
    std::chrono::seconds m_backoff = minBackoff;
    std::deque<std::size_t> m_hashes; ///< of the lines that were passed on
    std::vector<std::size_t> m_earlier; ///< the same, sorted; from a restart to its first new line
    bool m_overlaps = false; ///< the repeated lines end with the last one that was passed on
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
