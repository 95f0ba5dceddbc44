#pragma once

#include "engine/core/error.h"

#include <chrono>
#include <cstdint>
#include <filesystem>
#include <string>
#include <vector>

namespace lightcone::session {

/// A file in the folder of flight recordings.
struct FlightRecordingFile
{
    enum class Kind : std::uint8_t {
        Part,
        Growing, ///< the part that a window is writing
        Interrupted, ///< the last part of a window that crashed
        Captured, ///< the interval around a trigger; only the user removes it
    };
    std::filesystem::path path{};
    Kind kind = Kind::Part;
    std::string cluster{};
    std::chrono::system_clock::time_point written{};
    std::uint64_t bytes = 0;
};

/// Returns the recordings in the folder, newest first.
std::vector<FlightRecordingFile> listFlightRecordings(const std::filesystem::path& folder);

/// Turns an interrupted recording into an ordinary part. Call this once the user has been notified
/// of it.
void acknowledgeInterrupted(const FlightRecordingFile&);

Result<void> removeFlightRecording(const FlightRecordingFile&);

} // namespace lightcone::session
