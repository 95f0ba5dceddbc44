#pragma once

#include "engine/real/logs/input/cri_lines.h"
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

    /// Returns true once a poll has found nothing more to read.
    [[nodiscard]] bool hasReachedEnd() const { return m_hasReachedEnd; }

    /// Takes over the split lines with which a rotated file ends. Call it before the first poll().
    void continueAfter(LogReader& older) { m_joiner = std::exchange(older.m_joiner, {}); }

protected:
    using State = session::LiveNode::State;
    using Clock = std::chrono::steady_clock;
    static constexpr std::size_t blockBytes = 1 << 18;

    virtual Activity readMore() = 0;

    /// Receives each complete line, and decides when to pass it on.
    virtual void takeLine(std::string_view line) { passLine(line); }
    void passLine(std::string_view line);

    void feed(std::string_view bytes);

    /// Completes the last line at the regular end of the log.
    void finishLine();

    /// Discards the incomplete line. Call it when the end of a line is lost: "term 1" may have been
    /// "term 12".
    void dropPartialLine();
    void skipToNextLine() { m_skipsLine = true; }

    /// Discards the pieces of the lines that a container runtime has split. Call it when the next
    /// line may not be the one that the node has written next.
    void dropSplitLines();

    /// Sets the log's state. The log gets its row in the snapshot with its first state.
    void setState(State state) { m_state = state; }
    void setState(State, std::string why);

    /// Shows the text beside the log's state, and adds it to the run's report.
    void reportRemark(std::string text);

    [[nodiscard]] const std::string& name() const { return m_name; }
    [[nodiscard]] std::uint64_t lineCount() const { return m_lineCount; }
    [[nodiscard]] bool hasPartialLine() const { return !m_partial.empty(); }
    [[nodiscard]] std::optional<State> state() const { return m_state; }

private:
    std::string m_name;
    LineSink& m_sink;
    std::string m_partial;
    CriLineJoiner m_joiner;
    std::string m_passedLines; ///< poll() appends them to the sink
    Clock::time_point m_lastWhole = Clock::now(); ///< when no line was last seen incomplete
    bool m_hasReachedEnd = false;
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
    off_t offset = 0; ///< how far the file was read
    std::string tail{}; ///< the bytes before `offset`
    bool wasTruncated = false;
};
using FileFingerprints = std::deque<std::shared_ptr<FileFingerprint>>;

/// Returns a reader of a growing file. `inFolder` is true if the file was found in a folder and not
/// named by the user; such a file may vanish, or may not be a log.
std::unique_ptr<LogReader> fileReader(const std::string& path, bool inFolder,
                                      FileFingerprints& known, LineSink&);

/// Returns a reader of the pipe at `path`. "-" is the standard input.
std::unique_ptr<LogReader> pipeReader(const std::string& path, LineSink&);

std::unique_ptr<LogReader> commandReader(const LogCommand&, const support::process::Watchdog&,
                                         LineSink&);

} // namespace lightcone::real::logs
