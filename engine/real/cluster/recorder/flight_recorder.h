#pragma once

#include "engine/real/cluster/recorder/flight_file.h"
#include "engine/session/watching/flight_folder.h"

#include <future>
#include <optional>

namespace lightcone::real::cluster {

/// Writes a live run to its own folder, as a sequence of part files. After an error, the recorder
/// retries with a new part. Not thread-safe.
class FlightRecorder
{
public:
    FlightRecorder(session::WatchSettings, const std::string& cluster);
    FlightRecorder(const FlightRecorder&) = delete;
    FlightRecorder& operator=(const FlightRecorder&) = delete;
    ~FlightRecorder();

    /// Call this before the mirror applies the input. `events` is the number of events in the whole
    /// run so far.
    void prepare(const mirror::Input&, const mirror::ClusterMirror&, std::uint64_t events);

    /// Call this after the mirror has applied the input.
    void record(const mirror::Input&, const mirror::ClusterMirror&);

    /// Returns true if the next input begins a new part.
    [[nodiscard]] bool isPartDue(std::uint64_t events) const;

    // See FlightFile.
    void writeInputs();
    void flush();

    /// Makes the next input begin a new part that does not continue the previous part.
    void beginAnew();

    /// Makes the next input begin a new part that replaces the end of the previous part.
    void rewind() { m_isRewound = true; }

    /// Returns the recording's folder, or an empty path if nothing is recorded.
    [[nodiscard]] const std::filesystem::path& folder() const { return m_folder.path(); }

    /// Returns why inputs are currently not being recorded, or an empty string if they are.
    [[nodiscard]] const std::string& problem() const { return m_problem; }

private:
    Result<void> beginPart(const mirror::ClusterMirror&);
    void finishPart();
    void failed(const Error&);

    session::FlightRecordingFolder m_folder;
    std::optional<FlightFile> m_part;
    std::uint64_t m_parts = 0;
    std::uint64_t m_partBegan = 0; ///< the number of events before this part
    bool m_isRewound = false;
    Instant m_now{};
    Instant m_nextTry{};
    std::string m_problem;
    std::future<Result<void>> m_closing; ///< finishes the previous part, if its states are large
};

} // namespace lightcone::real::cluster
