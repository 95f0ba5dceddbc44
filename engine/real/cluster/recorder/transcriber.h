#pragma once

#include "engine/real/cluster/mirror/mirrored_run.h"
#include "engine/trace/formats/lightcone_file.h"

#include <atomic>
#include <cstdint>
#include <future>
#include <memory>
#include <sstream>
#include <vector>

namespace lightcone::real::cluster {

/// Converts inputs into the blocks of a .lightcone file, on another thread. The transcriber has its
/// own mirror, which starts with the part, so that the events equal those that a reader would
/// derive from the inputs.
class Transcriber
{
public:
    /// `maxBacklog` limits the queued work, measured in the bytes of state that the queued steps
    /// will compare.
    Transcriber(const scenario::parser::PlanPtr&, std::uint64_t maxBacklog);

    /// Queues an input. The given mirror holds the states that the input carries, and large states
    /// are shared with that mirror.
    void add(const mirror::Input&, const mirror::ClusterMirror&);

    /// Returns the blocks that are ready, and starts work on the new inputs. While the states are
    /// small, waits for the blocks of the previous call's inputs. If the backlog is full, waits
    /// until there is room.
    Bytes flush();

    [[nodiscard]] bool isFull() const { return m_backlog > m_maxBacklog; }

    [[nodiscard]] bool mayLag() const { return m_mayLag; }

    /// Returns all remaining blocks.
    Bytes finish();

private:
    struct Batch
    {
        std::uint64_t costPerInput = 0;
        Bytes inputs{};
        std::shared_ptr<const mirror::ClusterMirror>
            lender{}; ///< if set, the batch has one input, without states
    };

    void append(const mirror::Input&, const mirror::ClusterMirror&);
    void seal();
    Bytes advance();
    void transcribe(std::vector<Batch>);
    [[nodiscard]] bool hasLargeState() const;
    Bytes takeOutput();

    std::uint64_t m_maxBacklog;
    std::atomic<std::uint64_t> m_backlog = 0; ///< the cost of the inputs that have no events yet
    Batch m_added;
    std::vector<Batch> m_waiting;
    bool m_mayLag = false;

    // While m_work runs, only that task may use these members:
    std::ostringstream m_out;
    mirror::Transcript m_transcript;
    trace::formats::LightconeWriter m_writer;

    std::future<void> m_work; ///< the last member, because its destructor waits
};

} // namespace lightcone::real::cluster
