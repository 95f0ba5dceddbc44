#pragma once

#include "engine/session/watching/capture_manager.h"
#include "engine/session/watching/flight_folder.h"
#include "engine/session/watching/polled_run.h"

#include <memory>
#include <string>

namespace lightcone::session {

/// Stores a polled run: the latest events for the window, the flight recording, and the captures
/// around triggers. The recorder reads no clock. Use it on one thread.
class PollRecorder
{
public:
    PollRecorder(trace::RunInfo, trace::TimeOfDay began, Instant origin, const WatchSettings&);
    PollRecorder(const PollRecorder&) = delete;
    PollRecorder& operator=(const PollRecorder&) = delete;

    /// Completes the flight recording, and writes the pending capture.
    ~PollRecorder();

    void addPoll(const PollSample&);
    [[nodiscard]] const PolledRun& run() const { return m_run; }

    /// Drops the older events if the run is too long, and returns true if it did. If `needed` is
    /// true, the user needs the older events, so they are kept as long as the limits allow.
    bool dropOldEvents(bool needed);

    /// Writes the data that is due, so that it survives the end of this process.
    void flush(Instant ofWatch);

    CaptureManager& captures() { return m_captures; }
    [[nodiscard]] RecorderStatus status() const;

private:
    class PartFile;

    void beginPart(Instant ofWatch);
    void handleFileWriteResult(const Result<void>& written, Instant ofWatch);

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
