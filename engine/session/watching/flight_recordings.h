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
        Captured, ///< a stretch around a trigger; only the user removes it
    };
    std::filesystem::path path{};
    Kind kind = Kind::Part;
    std::string cluster{};
    std::chrono::system_clock::time_point written{};
    std::uint64_t bytes = 0;
};

/// The newest first.
std::vector<FlightRecordingFile> listFlightRecordings(const std::filesystem::path& folder);

/// The user has been told of this interrupted recording. It is an ordinary part from now on.
void acknowledgeInterrupted(const FlightRecordingFile&);

Result<void> removeFlightRecording(const FlightRecordingFile&);

} // namespace lightcone::session
