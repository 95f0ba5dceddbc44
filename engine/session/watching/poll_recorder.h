#pragma once

#include "engine/session/watching/capture_manager.h"
#include "engine/session/watching/flight_folder.h"
#include "engine/session/watching/polled_run.h"

#include <memory>
#include <string>

namespace lightcone::session {

/// Everything that remains of a polled run: its newest events for the window, the flight recording,
/// and the stretches around triggers. It reads no clock. For one thread.
class PollRecorder
{
public:
    PollRecorder(trace::RunInfo, trace::TimeOfDay began, Instant origin, const WatchSettings&);
    PollRecorder(const PollRecorder&) = delete;
    PollRecorder& operator=(const PollRecorder&) = delete;

    /// Completes the flight recording, and writes the stretch that is being kept.
    ~PollRecorder();

    void addPoll(const PollSample&);
    [[nodiscard]] const PolledRun& run() const { return m_run; }

    /// Replaces a run that is too long by one with its newest events, and returns whether it did.
    /// needed: the user needs the older events, so they stay as long as they may.
    bool dropOldEvents(bool needed);

    /// Writes what is due. From then on it survives the end of this process.
    void flush(Instant ofWatch);

    CaptureManager& captures() { return m_captures; }
    [[nodiscard]] RecorderStatus status() const;

private:
    class PartFile;

    void beginPart(Instant ofWatch);
    void handleWriteResult(const Result<void>& written, Instant ofWatch);

    PolledRun m_run;
    FlightRecordingFolder m_folder;
    std::unique_ptr<PartFile> m_part;
    std::uint64_t m_parts = 0;
    Instant m_nextTry{};
    std::string m_problem;
    std::uint64_t m_truncations = 0;
    CaptureManager m_captures;
};

} // namespace lightcone::session
