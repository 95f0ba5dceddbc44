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

/// What is known about an in-flight message in addition to its Send or Duplicate event.
struct FlightStatus
{
    std::optional<Instant> due; ///< nullopt: the message is due at its Deliver or Drop event
    bool held = false;
    friend bool operator==(const FlightStatus&, const FlightStatus&) = default;
};

/// Tracks the messages in flight, keyed by their Send or Duplicate event, and the latest step of
/// each node.
struct InFlightTracker
{
    std::map<EventId, FlightStatus> flights;
    std::map<NodeId, EventId> steps;

    void observe(EventId, const Event&);
};

/// What a change in a States block applies to. Values from FirstNode on identify nodes.
enum class ChangeTarget : std::uint8_t {
    Links = 0,
    Rules = 1,
    Flight = 2,
    NewNode = 3,
    FirstNode = 4
};

/// Encodes the states of a run as blocks: a keyframe with the complete state, and then only
/// changes. If the states are large, most blocks omit the keyframe and continue the previous block.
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

    /// Ends the current segment at event `last`.
    void finish(EventId last);

    /// Returns the segments that were completed since the previous call.
    std::vector<Segment> takeReady();

    /// The number of events per block, unless the states are large.
    static constexpr std::uint64_t defaultBlockEvents = 16384;

    /// Returns how many bytes the patches in a block of the given size may write.
    static constexpr std::uint64_t maxWrittenBytes(std::uint64_t blockSize)
    {
        return (std::uint64_t{32} << 20) + 256 * blockSize;
    }

private:
    struct NodePart
    {
        NodeId node;
        PatchedBytes bytes{};
        std::size_t stateBegin = 0; ///< the offset of the protocol's state in `bytes`
        /// Set while the node is reported only through recordMachine().
        std::unique_ptr<describe::ChangeEncoder> changes{};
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
    EventId m_newest{}; ///< the event of the latest change
    Bytes m_block;
    bool m_continues = false; ///< true if m_block has no keyframe
    std::uint64_t m_sinceKeyframe = 0; ///< the size of the blocks that m_block continues
    std::uint64_t m_length = defaultBlockEvents; ///< the length of the block, in events
    std::uint64_t m_patched = 0; ///< the total size of the buffers that the block's patches change
    std::uint64_t m_written = 0; ///< the bytes that the block's patches write
    std::vector<NodePart> m_parts;
    PatchedBytes m_links;
    PatchedBytes m_rules;
    InFlightTracker m_inFlight; ///< as it was before event m_first
    std::map<EventId, FlightStatus> m_notes; ///< the statuses reported since m_first
    std::vector<Segment> m_ready;
    Bytes m_scratch;
    std::vector<describe::Piece> m_pieces;
};

} // namespace lightcone::trace::formats
