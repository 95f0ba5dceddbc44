#pragma once

#include "engine/real/logs/live/follow.h"
#include "engine/real/logs/live/retained_lines.h"

#include <atomic>
#include <condition_variable>
#include <mutex>
#include <optional>
#include <thread>

namespace lightcone::real::logs {

/// The retained lines at one moment, and the run that was imported from them.
struct LogRevision
{
    RetainedLines lines{};
    /// The run of an earlier revision if `problem` is set.
    std::shared_ptr<const FollowedRun> run{};
    std::string problem{};
    bool isFull = false; ///< true if no more lines can be added

    /// Returns a revision whose run has no nodes.
    static LogRevision empty();

    /// Returns the next revision: drops the lines that are not selected, adds the new lines, and
    /// imports all lines again.
    [[nodiscard]] LogRevision next(const std::optional<RetainedLines::Selection>&,
                                   const LineBatches&, const ImportOptions&,
                                   const Progress& = {}) const;
};

/// Reads a LineSource on its own thread, and buffers the lines until takeLines() is called.
class LineInbox final : public LineSink
{
public:
    /// `wake` is called on the reading thread whenever something new has arrived.
    LineInbox(std::unique_ptr<LineSource>, std::uint64_t maxWeight, std::function<void()> wake);
    ~LineInbox() override;

    void append(const std::string& log, std::string_view lines) override;
    void setState(const std::string& log, session::LiveNode::State, std::string why) override;
    void remark(const std::string& log, std::string sentence) override;

    LineBatches takeLines();
    [[nodiscard]] std::vector<session::LiveNode> logs() const;

    /// Returns true if the inbox is full, or if no more lines can come.
    [[nodiscard]] bool needsImportNow() const;

    /// Returns true if the source has ended and all its lines have been taken.
    [[nodiscard]] bool isDrained() const;

private:
    session::LiveNode& rowOf(const std::string& log);

    std::unique_ptr<LineSource> m_source;
    std::uint64_t m_maxWeight;
    std::function<void()> m_wake;
    std::atomic<bool> m_closes = false;
    std::atomic<bool> m_hasEnded = false;
    mutable std::mutex m_mutex; ///< guards the next three members
    LineBatches m_arrivals;
    std::uint64_t m_weight = 0;
    std::map<std::string, session::LiveNode> m_logs;
    std::condition_variable m_taken;
    std::thread m_thread; ///< last, because it uses the members above
};

} // namespace lightcone::real::logs
