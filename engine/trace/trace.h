#pragma once

#include "engine/core/check.h"
#include "engine/core/ids.h"
#include "engine/describe/text.h"
#include "engine/node/card.h"
#include "engine/trace/annotations.h"
#include "engine/trace/client_numbering.h"
#include "engine/trace/event.h"
#include "engine/trace/lanes.h"
#include "engine/trace/reasons.h"
#include "engine/trace/region.h"
#include "engine/trace/sink.h"

#include <array>
#include <atomic>
#include <cstdint>
#include <memory>
#include <mutex>
#include <optional>
#include <span>
#include <string>
#include <vector>

namespace lightcone::trace {

class WriteLosses;
class MarkLog;
class MappedArena;

/// Describes a run, so that a build can show it without knowing its protocol.
struct RunInfo
{
    node::Card card; ///< for a loaded run, only the parts that the file stores
    std::vector<node::Member> members;
    std::vector<std::string> clients; ///< names of clients 1, 2, …
    describe::Value parameters;
    std::uint64_t seed = 0;
    std::string scenario; ///< the text that replays the run; empty for live runs
    std::string origin; ///< "simulated", "live", "branch of …", a file's name

    /// The clients of real nodes so far; shared by copies.
    std::shared_ptr<ClientNumbering> clientNumbering = std::make_shared<ClientNumbering>();

    std::vector<Region> regions{}; ///< empty if all nodes are at one site

    /// Set for a run from a file: the release that simulated the run, or empty if the file names
    /// none.
    std::optional<std::string> savedBy{};

    [[nodiscard]] std::string nameOf(NodeId) const;

    /// Compares two clients in the order of their names.
    [[nodiscard]] bool precedes(NodeId client, NodeId other) const;

    [[nodiscard]] describe::NodeNames names() const; ///< the result refers to this object
};

/// An append-only record of events. One thread appends; any thread may read the published events
/// without a lock at the same time. Full chunks are immutable and shared between branches.
class Trace final : public EventSink
{
public:
    /// `arena` is the storage for the events; nullptr keeps them on the heap.
    explicit Trace(RunInfo about, std::shared_ptr<MappedArena> arena = {});
    Trace(const Trace&) = delete;
    Trace& operator=(const Trace&) = delete;
    ~Trace() override;

    [[nodiscard]] const RunInfo& about() const { return m_about; }

    /// The published events are 1 … size().
    [[nodiscard]] std::uint64_t size() const { return m_size.load(std::memory_order_acquire); }

    /// Checks that 1 ≤ id ≤ size().
    [[nodiscard]] const Event& operator[](EventId id) const
    {
        const auto index = id.value - 1;
        check(index < size(), "an event that the trace has");
        return m_chunks[index / chunkSize]
            .load(std::memory_order_acquire)
            ->events[index % chunkSize];
    }

    /// Returns the events from `first` up to at most `last` that are contiguous in memory, and
    /// always at least one event. Use this to process many events.
    [[nodiscard]] std::span<const Event> contiguousEvents(EventId first, EventId last) const;

    /// An event's cause must have a smaller number, and its instant must not be before the previous
    /// event's.
    void record(EventId id, Event event) override;

    void recordReason(EventId step, const node::Reason& reason) override
    {
        m_reasons.add(step, reason);
    }
    [[nodiscard]] const RefusalReasons& reasons() const { return m_reasons; }
    [[nodiscard]] RefusalReasons& reasons() { return m_reasons; }

    node::MarkSink* markerOf(EventId step) override;
    [[nodiscard]] const MarkLog& marks() const { return *m_marks; }
    [[nodiscard]] MarkLog& marks() { return *m_marks; }

    [[nodiscard]] const WriteLosses& losses() const { return *m_losses; }
    [[nodiscard]] WriteLosses& losses() { return *m_losses; }

    /// Returns the lane changes, which the recorder of the run appends.
    [[nodiscard]] const LaneTrack& lanes() const { return m_lanes; }
    [[nodiscard]] LaneTrack& lanes() { return m_lanes; }

    /// Returns the users' notes and arrows. They can be changed even through a const Trace.
    [[nodiscard]] Annotations& annotations() const { return m_annotations; }

    /// Returns state that all readers of this trace share, such as its requests or its rounds. The
    /// first call with each function `make` creates that state. A fork has its own state.
    [[nodiscard]] std::shared_ptr<void>
        sharedModel(std::shared_ptr<void> (*make)(const Trace&)) const;

    /// Returns a new trace that begins with the first `last` events of this trace.
    [[nodiscard]] std::shared_ptr<Trace> fork(EventId last, std::string origin) const;

    /// Like the overload above, but with a different RunInfo.
    [[nodiscard]] std::shared_ptr<Trace> fork(EventId last, RunInfo) const;

    /// Sets the storage for the events that are appended to a fork.
    void setArena(std::shared_ptr<MappedArena> arena) { m_arena = std::move(arena); }

    static constexpr std::uint64_t chunkSize = 4096;
    static constexpr std::uint64_t maxChunks = 1 << 16;
    static constexpr std::uint64_t maxEvents = chunkSize * maxChunks;

private:
    struct Chunk
    {
        std::array<Event, chunkSize> events;
    };

    [[nodiscard]] std::shared_ptr<Chunk> newChunk() const;

    RunInfo m_about;
    std::shared_ptr<MappedArena> m_arena;
    std::atomic<std::uint64_t> m_size{0};
    std::vector<std::atomic<Chunk*>> m_chunks;
    mutable std::mutex m_ownersMutex;
    std::vector<std::shared_ptr<Chunk>> m_owners;
    LaneTrack m_lanes;
    RefusalReasons m_reasons;
    std::unique_ptr<MarkLog> m_marks;
    std::unique_ptr<WriteLosses> m_losses;
    mutable Annotations m_annotations;
    /// By the function that made the model; guarded by m_ownersMutex.
    mutable std::vector<std::pair<std::shared_ptr<void> (*)(const Trace&), std::shared_ptr<void>>>
        m_models;
};

using TracePtr = std::shared_ptr<const Trace>;

/// Returns the last event at or before the instant, or EventId {} if the run began later.
EventId eventAt(const Trace&, Instant);

/// Calls visit(id, event) for first … last in order.
template <class Visit>
void forEach(const Trace& trace, EventId first, EventId last, Visit visit)
{
    for (auto number = first.value; number <= last.value;) {
        for (const auto& event : trace.contiguousEvents(EventId(number), last)) {
            visit(EventId(number), event);
            ++number;
        }
    }
}

} // namespace lightcone::trace
