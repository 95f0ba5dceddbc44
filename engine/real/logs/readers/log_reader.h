#pragma once

#include "engine/real/logs/readers/follow_plan.h"
#include "engine/real/support/process/process.h"

#include <chrono>
#include <cstdint>
#include <deque>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <sys/types.h>
#include <utility>

namespace lightcone::real::logs {

/// Reads one growing log without blocking, and passes its complete lines and its state to a
/// LineSink.
class LogReader
{
public:
    enum class Activity : std::uint8_t { Ended, Idle, Busy };

    LogReader(std::string name, LineSink& sink)
        : m_name(std::move(name))
        , m_sink(sink)
    {
    }
    LogReader(const LogReader&) = delete;
    LogReader& operator=(const LogReader&) = delete;
    virtual ~LogReader() = default;

    Activity poll();

protected:
    using State = session::LiveNode::State;
    using Clock = std::chrono::steady_clock;
    static constexpr std::size_t blockBytes = 1 << 18;

    virtual Activity readMore() = 0;

    /// Returns true if the complete line should be passed to the sink.
    virtual bool accepts(std::string_view /*line*/) { return true; }

    void feed(std::string_view bytes);
    void finishLine();

    /// Discards the incomplete line. Call it when the end of a line is lost: "term 1" may have been
    /// "term 12".
    void dropPartialLine();
    void skipToNextLine() { m_skipsLine = true; }

    /// Sets the log's state. The log gets its row in the snapshot with its first state.
    void setState(State state) { m_state = state; }
    void setState(State, std::string why);

    /// Shows the text beside the log's state, and adds it to the run's report.
    void reportRemark(std::string text);

    [[nodiscard]] const std::string& name() const { return m_name; }
    [[nodiscard]] std::uint64_t lineCount() const { return m_lineCount; }
    [[nodiscard]] std::optional<State> state() const { return m_state; }

private:
    std::string m_name;
    LineSink& m_sink;
    std::string m_partial;
    Clock::time_point m_lastWhole = Clock::now(); ///< when m_partial was last seen empty
    bool m_skipsLine = false;
    std::uint64_t m_lineCount = 0;
    std::optional<State> m_state;
    std::string m_why;
    std::optional<std::pair<State, std::string>> m_reported;
};

/// Identifies a file that was already read under another name, before a log rotation.
struct FileFingerprint
{
    std::string path;
    std::pair<dev_t, ino_t> inode;
    std::string head;
};

/// Returns a reader of a growing file. `inFolder` is true if the file was found in a folder and not
/// named by the user; such a file may vanish, or may not be a log.
std::unique_ptr<LogReader> fileReader(const std::string& path, bool inFolder,
                                      std::deque<FileFingerprint>& known, LineSink&);

/// Returns a reader of the pipe at `path`. "-" is the standard input.
std::unique_ptr<LogReader> pipeReader(const std::string& path, LineSink&);

std::unique_ptr<LogReader> commandReader(const LogCommand&, const support::process::Watchdog&,
                                         LineSink&);

} // namespace lightcone::real::logs
