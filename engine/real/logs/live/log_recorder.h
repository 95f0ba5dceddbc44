#pragma once

#include "engine/real/logs/live/follower.h"
#include "engine/session/watching/capture_manager.h"
#include "engine/session/watching/flight_folder.h"

#include <future>
#include <set>

namespace lightcone::real::logs {

/// Holds the newest import of followed logs, writes their flight recording, and captures the
/// intervals around triggers. Not thread-safe.
class LogRecorder
{
public:
    explicit LogRecorder(const FollowOptions&);
    LogRecorder(const LogRecorder&) = delete;
    LogRecorder& operator=(const LogRecorder&) = delete;

    /// Writes the last part of the flight recording, and the capture that is in progress.
    ~LogRecorder();

    void addRevision(LogRevision);
    [[nodiscard]] const std::shared_ptr<const LogRevision>& newest() const { return m_newest; }

    /// If there are too many lines, writes them to the flight recording and returns the selection
    /// of lines to keep. `shown` is the run that has the user's notes.
    std::optional<RetainedLines::Selection> trimLines(const FollowedRun& shown);

    /// `now` may come from any steady clock.
    void flush(Duration now);

    session::CaptureManager& captures() { return m_captures; }
    [[nodiscard]] session::RecorderStatus status() const;

private:
    [[nodiscard]] session::CaptureManager::Writer writerOf(const session::CaptureInterval&) const;
    void writePart();
    void handleFileWriteResult(const Result<void>&);

    ImportOptions m_options;
    std::shared_ptr<const LogRevision> m_newest;
    session::FlightRecordingFolder m_folder;
    std::future<Result<void>> m_part;
    std::uint64_t m_parts = 0;
    std::string m_problem;
    std::optional<QueryOnsetFinder> m_trigger;
    std::set<std::pair<std::string, std::string>> m_violatedRules; ///< pairs of a run and a rule
    session::CaptureManager m_captures;
};

} // namespace lightcone::real::logs
