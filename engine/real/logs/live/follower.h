#pragma once

#include "engine/real/logs/live/follow.h"
#include "engine/real/logs/live/retained_lines.h"

#include <atomic>
#include <condition_variable>
#include <mutex>
#include <optional>
#include <thread>

namespace lightcone::real::logs {

/// The lines at one moment, and their import.
struct LogRevision
{
    RetainedLines lines{};
    std::shared_ptr<const FollowedRun> run{}; ///< an earlier one if there is a problem
    std::string problem{};
    bool isFull = false; ///< it can take no more lines

    /// With a run without nodes.
    static LogRevision empty();

    /// Drops the lines that are not selected, adds the new ones, and imports all.
    [[nodiscard]] LogRevision next(const std::optional<RetainedLines::Selection>&,
                                   const LineBatches&, const ImportOptions&,
                                   const Progress& = {}) const;
};

/// Reads a source on a thread of its own, and holds its lines until they are taken.
class LineInbox final : public LineSink
{
public:
    /// wake: is called on that thread when there is something new.
    LineInbox(std::unique_ptr<LineSource>, std::uint64_t maxWeight, std::function<void()> wake);
    ~LineInbox() override;

    void append(const std::string& log, std::string_view lines) override;
    void setState(const std::string& log, session::LiveNode::State, std::string why) override;
    void remark(const std::string& log, std::string sentence) override;

    LineBatches takeLines();
    [[nodiscard]] std::vector<session::LiveNode> logs() const;

    /// It is full, or nothing more can come.
    [[nodiscard]] bool needsImportNow() const;

    /// The source has ended, and all was taken.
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
