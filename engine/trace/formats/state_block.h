#pragma once

#include "engine/describe/change_encoder.h"
#include "engine/describe/shape.h"
#include "engine/trace/formats/blocks.h"
#include "engine/trace/formats/patch.h"
#include "engine/trace/state_source.h"
#include "engine/trace/trace.h"

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <vector>

namespace lightcone::trace::formats {

/// What is known about a message under way besides its own event.
struct FlightStatus
{
    std::optional<Instant> due; ///< unknown: it ends when the trace says so
    bool held = false;
    friend bool operator==(const FlightStatus&, const FlightStatus&) = default;
};

/// The messages under way at some event, by Send or Duplicate, and the newest step of each node.
struct InFlightTracker
{
    std::map<EventId, FlightStatus> flights;
    std::map<NodeId, EventId> steps;

    void observe(EventId, const Event&);
};

/// The subject of a change in a States block. Numbers from firstNode on stand for nodes.
enum class ChangeTarget : std::uint8_t {
    Links = 0,
    Rules = 1,
    Flight = 2,
    NewNode = 3,
    FirstNode = 4
};

/// Encodes the states of a run as blocks: the complete state at a block's beginning, then only
/// changes. Large states are seldom repeated: most of their blocks continue the one before.
class StateEncoder final : public StateRecorder
{
public:
    StateEncoder(const Trace&, describe::ShapeTable&);

    void recordNode(EventId, const NodeState&, const describe::ShapePtr&, BytesView state) override;
    void recordPatch(EventId, const NodeState&, const describe::ShapePtr&, BytesView state,
                     describe::Pieces) override;
    void recordMachine(EventId, const NodeState&, const describe::ShapePtr&,
                       describe::Object) override;
    void recordFlight(EventId, EventId message, Instant due, bool held) override;
    void recordLinks(EventId, const std::vector<LinkState>&) override;
    void recordRules(EventId, const std::vector<std::string>&) override;

    struct Segment
    {
        EventId first{};
        EventId last{};
        Bytes raw;
        BlockKind kind = BlockKind::States;
    };

    /// Ends the current range at that event.
    void finish(EventId last);

    /// The ranges that were completed since the last call.
    std::vector<Segment> takeReady();

    /// The events of a block, unless the states are large.
    static constexpr std::uint64_t defaultBlockEvents = 16384;

    /// How many bytes the patches of a block of that size may write.
    static constexpr std::uint64_t maxWrittenBytes(std::uint64_t blockSize)
    {
        return (std::uint64_t{32} << 20) + 256 * blockSize;
    }

private:
    struct NodePart
    {
        NodeId node;
        PatchedBytes bytes{};
        std::size_t stateBegin = 0; ///< in `bytes`
        std::unique_ptr<describe::ChangeEncoder> changes{}; ///< while only machine() reports it
    };

    NodePart& partOf(EventId, NodeId);
    void write(EventId, NodePart&, const NodeState&, const describe::ShapePtr&,
               describe::Pieces state);
    void begin(EventId);
    void finishBlock(EventId last);
    [[nodiscard]] std::size_t stateBytes() const;
    void writeKeyframe();
    void beginChange(EventId, std::uint64_t what);
    void writeChange(EventId, std::uint64_t what, PatchedBytes& known, describe::Pieces now);

    const Trace* m_trace;
    describe::ShapeTable* m_shapes;
    bool m_hasStates = false;
    EventId m_first{1};
    EventId m_newest{}; ///< of the newest change
    Bytes m_block;
    bool m_continues = false; ///< m_block has no keyframe
    std::uint64_t m_sinceKeyframe = 0; ///< the bytes of the blocks that it continues
    std::uint64_t m_length = defaultBlockEvents; ///< of the block, in events
    std::uint64_t m_patched = 0; ///< the sum of the sizes of what its patches change
    std::uint64_t m_written = 0; ///< the bytes that they write
    std::vector<NodePart> m_parts;
    PatchedBytes m_links;
    PatchedBytes m_rules;
    InFlightTracker m_inFlight; ///< before m_first
    std::map<EventId, FlightStatus> m_notes; ///< reported since then
    std::vector<Segment> m_ready;
    Bytes m_scratch;
    std::vector<describe::Piece> m_pieces;
};

} // namespace lightcone::trace::formats
