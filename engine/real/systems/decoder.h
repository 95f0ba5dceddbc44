#pragma once

#include "engine/core/bytes.h"
#include "engine/node/payload.h"

#include <any>
#include <cstdint>
#include <optional>
#include <utility>
#include <vector>

namespace lightcone::real::systems {

/// One direction of a connection. The sender of a message is the member that wrote its bytes,
/// regardless of which member dialled.
enum class StreamDirection : std::uint8_t {
    FromDialler, ///< from the member that dialled
    ToDialler, ///< to the member that dialled
};

/// A contiguous part of a connection's bytes, with the message that it holds, if any.
struct Frame
{
    Bytes bytes{};

    /// The message, in the card's message shape. It is nullptr for headers, keep-alives and the
    /// rest of a long body; such frames are never dropped, and produce no events.
    node::PayloadPtr message{};

    bool understood = true; ///< if false, the frame's bytes are counted as unknown
    std::any memo{}; ///< data that the decoder passes from read() to write()
};

/// Splits one connection between two members into frames. A decoder has no socket and no clock. Its
/// input is untrusted, so it limits its buffers, and returns bytes that it cannot parse as a frame
/// with `understood` false. As long as no message is lost, the receiver must get the sender's
/// bytes, or equivalent bytes.
class Decoder
{
public:
    Decoder() = default;
    Decoder(const Decoder&) = delete;
    Decoder& operator=(const Decoder&) = delete;
    virtual ~Decoder() = default;

    /// Consumes the next bytes, which may be split anywhere, and appends the complete frames.
    virtual void read(StreamDirection, BytesView, std::vector<Frame>&) = 0;

    /// Returns the bytes that the receiver gets for a frame, or nullopt to reset the connection. Is
    /// called once for each frame, in the order of its direction, possibly long after read(). If
    /// `lost` is true, the frame's message must not arrive; this happens only for systems with
    /// CutBehaviour::Lose.
    virtual std::optional<Bytes> write(StreamDirection, Frame frame, bool lost)
    {
        return lost ? std::nullopt : std::optional(std::move(frame.bytes));
    }
};

} // namespace lightcone::real::systems
