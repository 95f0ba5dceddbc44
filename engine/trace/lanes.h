#pragma once

#include "engine/core/ids.h"
#include "engine/describe/facet.h"
#include "engine/describe/value.h"
#include "engine/trace/event.h"
#include "engine/trace/state.h"

#include <array>
#include <atomic>
#include <cstdint>
#include <map>
#include <memory>
#include <mutex>
#include <optional>
#include <string>
#include <vector>

namespace lightcone::trace {

/// A node's role, epoch and life from one event on, which determine the colours of its timeline
/// lane. Lane changes are much rarer than events, and cannot be derived from the events: only the
/// recorder of a run sees the states change.
struct LaneChange
{
    EventId event{};
    NodeId node{};
    Life life = Life::NotStarted;
    describe::Tone tone = describe::Tone::Neutral; ///< the tone of the role
    std::uint16_t role = 0; ///< the index of the role's enumerator
    std::uint64_t epoch = 0;

    [[nodiscard]] bool hasSameState(const LaneChange& other) const
    {
        return life == other.life && tone == other.tone && role == other.role
            && epoch == other.epoch;
    }
};

/// An append-only list of lane changes, ordered by event. One thread appends; any thread may read
/// the published part at the same time.
class LaneTrack
{
public:
    LaneTrack();

    [[nodiscard]] std::uint64_t size() const { return m_size.load(std::memory_order_acquire); }

    /// Requires index < size().
    [[nodiscard]] const LaneChange& operator[](std::uint64_t index) const
    {
        return m_chunks[index / chunkSize]
            .load(std::memory_order_acquire)
            ->changes[index % chunkSize];
    }

    /// Returns the index of the first change whose event is after `event`.
    [[nodiscard]] std::uint64_t firstIndexAfter(EventId event) const;

    /// Appends a change. Call this in event order. Changes beyond maxChanges are dropped.
    void append(const LaneChange& change);

    /// Copies the changes of `from` up to and including `last` to this empty track.
    void copy(const LaneTrack& from, EventId last);

    static constexpr std::uint64_t chunkSize = 1024;
    static constexpr std::uint64_t maxChunks = 1 << 14;
    static constexpr std::uint64_t maxChanges = chunkSize * maxChunks;

private:
    struct Chunk
    {
        std::array<LaneChange, chunkSize> changes;
    };

    std::atomic<std::uint64_t> m_size{0};
    std::vector<std::atomic<Chunk*>> m_chunks;
    std::vector<std::unique_ptr<Chunk>> m_owners;
};

/// Fills a LaneTrack from the nodes' states after each step. Appends only actual changes.
class LaneRecorder
{
public:
    /// `state`: the card's shape of a node's state; nullptr if unknown.
    explicit LaneRecorder(LaneTrack& track, const describe::ShapePtr& state);

    /// The names of the fields to read with node::Node::field() after a step; empty if the protocol
    /// has no such field.
    [[nodiscard]] const std::string& roleField() const { return m_roleField; }
    [[nodiscard]] const std::string& epochField() const { return m_epochField; }

    /// Call this after each step of the node. A value that does not exist() leaves the role or
    /// epoch unchanged.
    void recordStep(EventId event, NodeId node, const describe::Value& role,
                    const describe::Value& epoch);

    /// Call this after Start, Crash, Restart, Pause and Resume; other kinds change nothing.
    void recordLifeChange(EventId event, NodeId node, Kind kind);

    /// Call this after the Note that records a node's removal, even if the node has no lane yet.
    void recordRemoval(EventId event, NodeId node);

private:
    void put(const LaneChange& change);

    LaneTrack* m_track;
    std::string m_roleField;
    std::string m_epochField;
    std::map<NodeId, LaneChange> m_newest;
};

} // namespace lightcone::trace
