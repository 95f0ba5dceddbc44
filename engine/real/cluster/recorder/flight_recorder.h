#pragma once

#include "engine/real/cluster/recorder/flight_file.h"
#include "engine/session/watching/flight_folder.h"

#include <future>
#include <optional>

namespace lightcone::real::cluster {

/// Writes a live run to a folder of its own, part after part. After an error it tries
/// again with a new part. For one thread.
class FlightRecorder
{
public:
    FlightRecorder(session::WatchSettings, const std::string& cluster);
    FlightRecorder(const FlightRecorder&) = delete;
    FlightRecorder& operator=(const FlightRecorder&) = delete;
    ~FlightRecorder();

    /// Call this before the world takes the input. events: of the whole run so far.
    void prepare(const mirror::Input&, const mirror::ClusterMirror&, std::uint64_t events);

    /// Call this after it.
    void record(const mirror::Input&, const mirror::ClusterMirror&);

    /// Whether the next input begins a part.
    [[nodiscard]] bool isPartDue(std::uint64_t events) const;

    // See FlightFile.
    void writeInputs();
    void flush();

    /// The next input begins a part that does not continue the last one.
    void beginAnew();

    /// The next input begins a part that replaces the end of the last one.
    void rewind() { m_isRewound = true; }

    /// Empty if nothing is recorded.
    [[nodiscard]] const std::filesystem::path& folder() const { return m_folder.path(); }

    /// Why inputs are not recorded at present; empty if they are.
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
    std::future<Result<void>> m_closing; ///< the part before, if its states are large
};

} // namespace lightcone::real::cluster
