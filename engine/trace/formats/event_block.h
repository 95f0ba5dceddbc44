#pragma once

#include "engine/describe/shape.h"
#include "engine/trace/formats/blocks.h"
#include "engine/trace/formats/file_payload.h"
#include "engine/trace/trace.h"

#include <array>
#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <unordered_map>
#include <vector>

namespace lightcone::trace::formats {

/// Members get even codes and clients odd ones, so that both are short: member 3 is 6, client 3 is
/// 7.
constexpr std::uint64_t nodeCode(NodeId node)
{
    return isClient(node) ? (std::uint64_t{node.value} - firstClient) << 1 | 1
                          : std::uint64_t{node.value} << 1;
}

/// Returns NodeId {} and fails the reader if the code is invalid.
NodeId nodeFromCode(ByteReader&);

enum class Column : std::uint8_t {
    Kind, ///< one byte per event
    Detail, ///< one byte per event
    At, ///< nanoseconds since the previous event, zigzag; for a block's first event, since 0
    Cause, ///< distance to the causing event; 0: none
    Node, ///< a nodeCode()
    Peer, ///< a nodeCode()
    Tag,
    Request, ///< 0: none; 1: same as the cause's; otherwise the client's nodeCode() plus 2
    Sequence, ///< one sequence number for each client code in the Request column
    /// 0: none; 1: same as the cause's; 2: a new payload; otherwise 3 plus the distance from the
    /// newest payload.
    Payload,
    Shape, ///< one entry for each new payload, as in the next two columns
    PayloadTag,
    Size,
};
constexpr std::size_t columnCount = 13;

/// Encodes a range of events as columns and payload bytes.
class EventEncoder
{
public:
    EventEncoder(const Trace&, describe::ShapeTable&);

    void add(EventId, const Event&);

    [[nodiscard]] EventId first() const { return m_first; }
    [[nodiscard]] std::uint32_t count() const { return m_count; }
    [[nodiscard]] const Bytes& payloads() const { return m_payloads; }
    [[nodiscard]] Bytes columns() const;

    /// Removes all added events.
    void clear();

private:
    ByteWriter& column(Column which) { return m_writers[static_cast<std::size_t>(which)]; }
    void addRequest(const Event&);
    void addPayload(const Event&);

    const Trace* m_trace;
    describe::ShapeTable* m_shapes;
    std::array<Bytes, columnCount> m_columns;
    std::vector<ByteWriter> m_writers;
    Bytes m_payloads;
    std::unordered_map<const node::Payload*, std::uint64_t> m_known;
    EventId m_first{};
    std::uint32_t m_count = 0;
    Instant m_last{};
};

/// The data that is needed to decode an Events block, besides the block itself.
struct EventContext
{
    FileBytes file;
    std::shared_ptr<const std::vector<describe::ShapePtr>> shapes;
    const Block* payloads = nullptr; ///< the matching Payloads block; nullptr if the file has none
    std::function<bool(NodeId)> knownNode;
};

/// Appends a block's events to the trace, which must end right before the block's first event.
/// Returns false and appends nothing if the bytes are not an Events block.
bool decodeEvents(const BlockHeader&, BytesView raw, const EventContext&, Trace&);

} // namespace lightcone::trace::formats
