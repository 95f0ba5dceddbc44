#pragma once

#include "engine/core/error.h"
#include "engine/session/live_watch.h"

#include <cstdint>
#include <filesystem>
#include <string>

namespace lightcone::session {

/// The name of a part of a flight recording, counted from 1: "000012.flight".
std::string flightPartName(std::uint64_t number);

/// After an error, a recorder begins a new part so much later.
constexpr Duration recorderRetryDelay = std::chrono::seconds(10);

/// The folder in which one connection is recorded. Only its owner can read it. It is locked and
/// marked as unfinished while this object lives.
class FlightRecordingFolder
{
public:
    FlightRecordingFolder(WatchSettings, const std::string& cluster);
    FlightRecordingFolder(const FlightRecordingFolder&) = delete;
    FlightRecordingFolder& operator=(const FlightRecordingFolder&) = delete;
    ~FlightRecordingFolder();

    /// Empty if nothing is recorded.
    [[nodiscard]] const std::filesystem::path& path() const { return m_path; }
    [[nodiscard]] const WatchSettings& settings() const { return m_settings; }

    /// Makes the folder and locks it; also again, because somebody may have removed it.
    Result<void> createAndLock();

    /// Removes the parts of all connections that are beyond the limits.
    void removeOldest() const;

private:
    void unlock();

    WatchSettings m_settings;
    std::filesystem::path m_path;
    int m_lock = -1; ///< a descriptor
};

} // namespace lightcone::session
