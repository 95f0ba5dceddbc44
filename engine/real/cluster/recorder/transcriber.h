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

/// Turns inputs into the blocks of a .lightcone file, on another thread. It has a world of its own,
/// which begins with the part, so that the events are those that a reader gets from the inputs.
class Transcriber
{
public:
    /// maxBacklog: how much work may wait, as the bytes of states that its steps will compare.
    Transcriber(const scenario::parser::PlanPtr&, std::uint64_t maxBacklog);

    /// The world has the states that the input brings. Large ones are shared with it.
    void add(const mirror::Input&, const mirror::ClusterMirror&);

    /// Returns the blocks that are ready, and goes on with the new inputs. While the states are
    /// small, it waits for those of the last call. If it is full, it waits for room.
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
            lender{}; ///< then there is one input, without states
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

    // While m_work runs, only it uses these:
    std::ostringstream m_out;
    mirror::Transcript m_transcript;
    trace::formats::LightconeWriter m_writer;

    std::future<void> m_work; ///< the last member, because its destructor waits
};

} // namespace lightcone::real::cluster
