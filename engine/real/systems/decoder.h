#pragma once

#include "engine/core/bytes.h"
#include "engine/node/payload.h"

#include <any>
#include <cstdint>
#include <optional>
#include <utility>
#include <vector>

namespace lightcone::real::systems {

/// A direction of a connection. A message's sender is the member that wrote its bytes, whoever
/// has dialled.
enum class StreamDirection : std::uint8_t {
    FromDialler, ///< from the member that dialled
    ToDialler, ///< to it
};

/// A piece of a connection's bytes.
struct Frame
{
    Bytes bytes{};

    /// Of the card's message shape. nullptr for headers, keep-alives and the rest of a long body:
    /// these are never lost, and are no events.
    node::PayloadPtr message{};

    bool understood = true; ///< if not, its bytes are counted as unknown
    std::any memo{}; ///< for the decoder's own write()
};

/// Splits one connection between two members into frames. It has no socket and no clock. Its input
/// is hostile: it limits what it buffers, and gives out what it cannot read as a frame that is not
/// understood. While nothing is lost, the receiver must get the sender's bytes or their equal.
class Decoder
{
public:
    Decoder() = default;
    Decoder(const Decoder&) = delete;
    Decoder& operator=(const Decoder&) = delete;
    virtual ~Decoder() = default;

    /// Takes the next bytes, cut anywhere, and appends the frames that are complete.
    virtual void read(StreamDirection, BytesView, std::vector<Frame>&) = 0;

    /// The bytes that the receiver gets for a frame. It is called once for each frame, in the order
    /// of its way, perhaps long after read(). `lost`: its message must not arrive, which is asked
    /// only of systems whose cuts lose. Returning nothing resets the connection.
    virtual std::optional<Bytes> write(StreamDirection, Frame frame, bool lost)
    {
        return lost ? std::nullopt : std::optional(std::move(frame.bytes));
    }
};

} // namespace lightcone::real::systems
