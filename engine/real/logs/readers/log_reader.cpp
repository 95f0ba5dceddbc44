#include "engine/real/logs/readers/log_reader.h"

#include "engine/real/logs/input/rotations.h"

#include <algorithm>
#include <fmt/format.h>
#include <map>
#include <thread>
#include <vector>

namespace lightcone::real::logs {
namespace {

constexpr std::size_t maxFollowedLineBytes = 1 << 20;
constexpr std::size_t maxFollowedFiles = 500; ///< each file needs a file descriptor

/// Reads the files, pipes and commands of a FollowPlan. It polls, because inotify misses writes
/// from other machines to a shared folder.
class PlannedLineSource final : public LineSource
{
public:
    explicit PlannedLineSource(FollowPlan plan)
        : m_plan(std::move(plan))
    {
    }

    bool read(LineSink& sink) override
    {
        using namespace std::chrono_literals;
        for (const auto& command : std::exchange(m_plan.commands, {})) {
            m_streams.push_back(
                commandReader(command, m_watchdog ? *m_watchdog : m_watchdog.emplace(), sink));
        }
        if (const auto now = std::chrono::steady_clock::now(); now >= m_nextScan) {
            scan(sink);
            orderNewFiles();
            m_nextScan = now + 400ms;
        }
        bool isBusy = false;
        const auto hasEnded = [&](const std::unique_ptr<LogReader>& reader) {
            const auto activity = reader->poll();
            isBusy = isBusy || activity == LogReader::Activity::Busy;
            return activity == LogReader::Activity::Ended;
        };
        std::erase_if(m_streams, hasEnded);
        std::erase_if(m_files, [&](const auto& each) {
            return !waitsForOlderFile(each.first) && hasEnded(each.second);
        });
        std::this_thread::sleep_for(isBusy ? 4ms : 50ms);
        return !m_streams.empty() || !m_plan.paths.empty();
    }

private:
    /// Returns true while the rotated predecessor of this file is still being read. The older file
    /// must be read first, because the rotation may have split a line between the two files.
    bool waitsForOlderFile(const std::string& path)
    {
        const auto waiting = m_olderFiles.find(path);
        if (waiting == m_olderFiles.end()) {
            return false;
        }
        if (const auto older = m_files.find(waiting->second); older != m_files.end()) {
            if (!older->second->hasReachedEnd()) {
                return true;
            }
            m_files.at(path)->continueAfter(*older->second);
        }
        m_olderFiles.erase(waiting);
        return false;
    }

    void orderNewFiles()
    {
        const auto paths = std::exchange(m_newFiles, {});
        for (const auto& sequence : rotationSequences(paths)) {
            for (std::size_t i = 1; i < sequence.size(); ++i) {
                m_olderFiles[paths[sequence[i]]] = paths[sequence[i - 1]];
            }
        }
    }

    void scan(LineSink& sink)
    {
        for (const auto& path : std::exchange(m_plan.paths, {})) {
            std::error_code ignored;
            if (path == "-" || std::filesystem::is_fifo(path, ignored)) {
                m_files.erase(path);
                m_streams.push_back(pipeReader(path, sink));
                continue;
            }
            m_plan.paths.push_back(path);
            if (!std::filesystem::is_directory(path, ignored)) {
                addFile(path, path, sink);
                continue;
            }
            if (m_files.erase(path) > 0) { // the folder was missing, so it was treated as a file
                sink.setState(path, session::LiveNode::State::Connected, {});
            }
            for (const auto& file : filesBelow(path)) {
                const auto extension = std::filesystem::path(file).extension();
                if (extension != ".gz" && extension != ".mapping" && extension != ".follow") {
                    addFile(file, path, sink);
                }
            }
        }
    }

    void addFile(const std::string& path, const std::string& given, LineSink& sink)
    {
        if (m_files.contains(path)) {
            return;
        }
        if (m_files.size() < maxFollowedFiles) {
            m_files[path] = fileReader(path, path != given, m_known, sink);
            m_newFiles.push_back(path);
        } else if (!std::exchange(m_wasFull, true)) {
            sink.setState(given, session::LiveNode::State::Refused,
                          fmt::format("only {} files are followed", maxFollowedFiles));
        }
    }

    FollowPlan m_plan; ///< commands and pipes are removed once they have a reader
    std::optional<support::process::Watchdog> m_watchdog;
    FileFingerprints m_known;
    std::vector<std::unique_ptr<LogReader>> m_streams;
    std::map<std::string, std::unique_ptr<LogReader>> m_files;
    std::vector<std::string> m_newFiles; ///< added by the current scan
    std::map<std::string, std::string> m_olderFiles; ///< maps each unread file to its predecessor
    std::chrono::steady_clock::time_point m_nextScan;
    bool m_wasFull = false;
};

} // namespace

LogReader::Activity LogReader::poll()
{
    const auto activity = readMore();
    m_hasReachedEnd = m_hasReachedEnd || activity != Activity::Busy;
    if (!m_passedLines.empty()) {
        m_sink.append(m_name, std::exchange(m_passedLines, {}));
    }
    const auto now = Clock::now();
    m_lastWhole = m_partial.empty() && m_joiner.pendingBytes() == 0 ? now : m_lastWhole;
    if (m_state) {
        const bool waits =
            m_state == State::Connected && now - m_lastWhole > std::chrono::seconds(1);
        if (waits) {
            // Otherwise the old reason would be reported again once the line is complete.
            m_why.clear();
        }
        const std::pair shown(*m_state, waits ? "the last line is not complete yet" : m_why);
        if (std::exchange(m_reported, shown) != shown) {
            m_sink.setState(m_name, shown.first, shown.second);
        }
    }
    return activity;
}

void LogReader::passLine(std::string_view line)
{
    m_joiner.add(line, m_passedLines);
    m_passedLines += '\n';
    ++m_lineCount;
    if (m_joiner.pendingBytes() > maxFollowedLineBytes) {
        reportRemark(fmt::format("a line over 1 MiB is left out after line {}", m_lineCount));
        m_joiner.skipPendingLines();
    }
    if (m_passedLines.size() > blockBytes) {
        m_sink.append(m_name, std::exchange(m_passedLines, {}));
    }
}

void LogReader::feed(std::string_view bytes)
{
    while (!bytes.empty()) {
        const auto end = bytes.find('\n');
        auto piece = bytes.substr(0, end);
        bytes.remove_prefix(std::min(piece.size() + 1, bytes.size()));
        // A writer without O_APPEND leaves a hole of zeros after a truncation.
        piece.remove_prefix(std::min(piece.find_first_not_of('\0'), piece.size()));
        if (!m_skipsLine) {
            m_partial += piece;
        }
        if (m_partial.size() > maxFollowedLineBytes) {
            reportRemark(fmt::format("a line over 1 MiB is left out after line {}", m_lineCount));
            m_partial.clear();
            m_skipsLine = true;
        }
        if (end != bytes.npos) {
            if (!std::exchange(m_skipsLine, false)) {
                takeLine(m_partial);
            }
            m_partial.clear();
        }
    }
}

void LogReader::finishLine()
{
    feed(m_partial.empty() ? "" : "\n");
}

void LogReader::dropPartialLine()
{
    m_skipsLine = false;
    if (!std::exchange(m_partial, {}).empty()) {
        reportRemark(fmt::format("half a line is left out after line {}", m_lineCount));
    }
}

void LogReader::dropSplitLines()
{
    if (std::exchange(m_joiner, {}).pendingBytes() > 0) {
        reportRemark(fmt::format("half a line is left out after line {}", m_lineCount));
    }
}

void LogReader::setState(State state, std::string why)
{
    m_state = state;
    m_why = std::move(why);
    // Restart the timer, or poll() could replace `why` with its message about an incomplete line.
    m_lastWhole = Clock::now();
}

void LogReader::reportRemark(std::string text)
{
    m_sink.remark(m_name, fmt::format("Log {}: {}.", m_name, text));
    setState(m_state.value_or(State::Connected), std::move(text));
}

std::unique_ptr<LineSource> lineSourceOf(const FollowPlan& plan)
{
    return std::make_unique<PlannedLineSource>(plan);
}

} // namespace lightcone::real::logs
