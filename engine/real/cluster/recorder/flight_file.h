#pragma once

#include "engine/real/cluster/mirror/cluster_mirror.h"
#include "engine/real/cluster/storage/filesystem.h"

#include <filesystem>
#include <memory>
#include <string>

namespace lightcone::real::cluster {

class Transcriber;

/// Writes one part of a flight recording: first the cluster's state at the start of the part, then
/// the inputs. Another thread derives events and states from the inputs, and a later flush writes
/// those.
class FlightFile
{
public:
    /// Creates the file. `continues` is true if no input is missing between the previous part and
    /// this part. For `maxBacklog`, see Transcriber; the default is about ten seconds of work.
    static Result<FlightFile> create(Filesystem&, const std::filesystem::path&,
                                     const mirror::ClusterMirror&, bool continues,
                                     std::uint64_t maxBacklog = std::uint64_t{16} << 30);

    /// Appends an input that the mirror has just applied.
    void append(const mirror::Input&, const mirror::ClusterMirror&);

    /// Hands the new inputs to the operating system, so that they survive the end of this process.
    Result<void> writeInputs();

    /// Like writeInputs(), but also writes the events and states that are ready. May wait for the
    /// other thread if the states are small.
    Result<void> flush();

    /// Returns true if so many inputs are waiting for their states that a blocking flush() is
    /// needed before the next input.
    [[nodiscard]] bool isFull() const;

    /// Writes the remaining inputs, events and states. Nothing may be appended afterwards.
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
    std::size_t m_unflushed = 0; ///< bytes of inputs since the last flush()
    std::uint64_t m_head = 0;
    std::uint64_t m_inputs = 0;
    std::uint64_t m_size = 0;
    std::shared_ptr<Transcriber> m_transcriber;
};

} // namespace lightcone::real::cluster
