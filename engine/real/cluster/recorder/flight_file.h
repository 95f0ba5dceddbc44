#pragma once

#include "engine/core/progress.h"
#include "engine/real/cluster/mirror/cluster_mirror.h"
#include "engine/real/cluster/storage/filesystem.h"
#include "engine/session/runner/recording.h"

#include <filesystem>
#include <memory>
#include <string>

namespace lightcone::real::cluster {

class Transcriber;

/// Writes one part of a flight recording: the cluster at its beginning, then the inputs. Another
/// thread makes their events and states, which are written at a later flush.
class FlightFile
{
public:
    /// continues: no input is missing between the previous part and this one. For maxBacklog see
    /// Transcriber; the default is the work of some ten seconds.
    static Result<FlightFile> create(Filesystem&, const std::filesystem::path&,
                                     const mirror::ClusterMirror&, bool continues,
                                     std::uint64_t maxBacklog = std::uint64_t{16} << 30);

    /// The world has just taken the input.
    void append(const mirror::Input&, const mirror::ClusterMirror&);

    /// Hands the new inputs to the system. From then on they survive the end of this process.
    Result<void> writeInputs();

    /// The same, with the events and states that are ready. It may wait for small ones.
    Result<void> flush();

    /// Whether so many inputs wait for their states that flush() must wait before the next one.
    [[nodiscard]] bool isFull() const;

    /// Writes the remaining inputs, events and states. Nothing may follow.
    Result<void> finish();
    [[nodiscard]] bool finishesSlowly() const;

    [[nodiscard]] std::size_t waitingBytes() const { return m_unflushed; }
    [[nodiscard]] std::uint64_t size() const { return m_size; }
    [[nodiscard]] std::uint64_t headBytes() const { return m_head; }
    [[nodiscard]] std::uint64_t inputBytes() const { return m_inputs; }

private:
    Result<void> write(BytesView);

    std::unique_ptr<File> m_file;
    Bytes m_waiting;
    bool m_waitsWithStates = false;
    std::size_t m_unflushed = 0; ///< bytes of inputs
    std::uint64_t m_head = 0;
    std::uint64_t m_inputs = 0;
    std::uint64_t m_size = 0;
    std::shared_ptr<Transcriber> m_transcriber;
};

/// Opens a part, up to its first damage. If this build takes the same steps, the part before it is
/// included, because the last part may be very short. A part of release 0.2 has only inputs: it
/// opens up to the first step that this build takes differently.
Result<session::Recording> openFlight(const std::filesystem::path&, const Progress& = {});

} // namespace lightcone::real::cluster
