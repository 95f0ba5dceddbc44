#pragma once

#include "engine/core/error.h"
#include "engine/session/live_watch.h"

#include <cstdint>
#include <filesystem>
#include <string>

namespace lightcone::session {

/// Returns the file name of a part of a flight recording, such as "000012.flight". Parts are
/// numbered from 1.
std::string flightPartName(std::uint64_t number);

/// After an error, a recorder waits this long before it begins a new part.
constexpr Duration recorderRetryDelay = std::chrono::seconds(10);

/// The folder in which one connection is recorded. Only its owner can read the folder. It is locked
/// and marked as unfinished while this object exists.
class FlightRecordingFolder
{
public:
    FlightRecordingFolder(WatchSettings, const std::string& cluster);
    FlightRecordingFolder(const FlightRecordingFolder&) = delete;
    FlightRecordingFolder& operator=(const FlightRecordingFolder&) = delete;
    ~FlightRecordingFolder();

    /// Returns an empty path if nothing is recorded.
    [[nodiscard]] const std::filesystem::path& path() const { return m_path; }
    [[nodiscard]] const WatchSettings& settings() const { return m_settings; }

    /// Creates and locks the folder. May be called again, because the folder may have been removed.
    Result<void> createAndLock();

    /// Removes the oldest parts of all connections, as far as they exceed the limits.
    void removeOldest() const;

private:
    void unlock();

    WatchSettings m_settings;
    std::filesystem::path m_path;
    int m_lock = -1; ///< a file descriptor
};

} // namespace lightcone::session
