#pragma once

#include "engine/real/logs/live/follower.h"
#include "engine/session/watching/capture_manager.h"
#include "engine/session/watching/flight_folder.h"

#include <future>
#include <set>

namespace lightcone::real::logs {

/// The newest import of followed logs, their flight recording, and the stretches around triggers.
/// For one thread.
class LogRecorder
{
public:
    explicit LogRecorder(const FollowOptions&);
    LogRecorder(const LogRecorder&) = delete;
    LogRecorder& operator=(const LogRecorder&) = delete;

    /// Writes the last part, and the stretch that is being kept.
    ~LogRecorder();

    void addRevision(LogRevision);
    [[nodiscard]] const std::shared_ptr<const LogRevision>& newest() const { return m_newest; }

    /// If there are too many lines, it records them and says which stay. shown: has the notes.
    std::optional<RetainedLines::Selection> trimLines(const FollowedRun& shown);

    /// now: any steady clock.
    void flush(Duration now);

    session::CaptureManager& captures() { return m_captures; }
    [[nodiscard]] session::RecorderStatus status() const;

private:
    [[nodiscard]] session::CaptureManager::Writer writerOf(const session::CaptureInterval&) const;
    void writePart();
    void handleWriteResult(const Result<void>&);

    ImportOptions m_options;
    std::shared_ptr<const LogRevision> m_newest;
    session::FlightRecordingFolder m_folder;
    std::future<Result<void>> m_part;
    std::uint64_t m_parts = 0;
    std::string m_problem;
    std::optional<QueryOnsetFinder> m_trigger;
    std::set<std::pair<std::string, std::string>> m_violatedRules; ///< runs and their rules
    session::CaptureManager m_captures;
};

} // namespace lightcone::real::logs
