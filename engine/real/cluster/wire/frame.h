#pragma once

#include "engine/core/bytes.h"
#include "engine/core/error.h"
#include "engine/real/cluster/wire/messages.h"

#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <vector>

/// Splits a byte stream into frames, independently of sockets. A frame consists of its remaining
/// length (four bytes, little-endian), its kind (one byte) and its body.
namespace lightcone::real::cluster {

constexpr std::size_t frameLengthBytes = 4;
constexpr std::size_t frameHeadBytes = frameLengthBytes + 1;

struct Frame
{
    FrameKind kind = FrameKind::Ping;
    BytesView body{}; ///< valid until the next call of receiveBuffer()
};

/// Appends a frame whose body is in two parts.
void appendFrame(FrameKind, BytesView head, BytesView rest, Bytes& out);

/// Returns whether this build knows the frame kind.
bool isFrameKind(std::uint8_t);

/// Splits a byte stream into frames. Memory grows with the received bytes, not with the claimed
/// length, and frames have a maximum length.
class FrameReader
{
public:
    /// `maximum` is the size of the largest allowed frame, excluding its length field.
    explicit FrameReader(std::size_t maximum)
        : m_maxFrameBytes(maximum)
    {
    }

    void setMaxFrameBytes(std::size_t maximum) { m_maxFrameBytes = maximum; }

    /// Returns the buffer to receive the next bytes into, which is never empty. Invalidates the
    /// bodies of earlier frames.
    std::span<char> receiveBuffer();

    /// Call this after writing `count` bytes into receiveBuffer().
    void onBytesReceived(std::size_t count);

    /// Returns the next complete frame, or nullopt if more bytes are needed. After an error, every
    /// call returns the same error.
    Result<std::optional<Frame>> next();

    /// Returns the number of received bytes that are not yet part of a returned frame.
    [[nodiscard]] std::size_t buffered() const { return m_end - m_begin; }

private:
    [[nodiscard]] Error tooLong(std::uint32_t length) const;

    std::size_t m_maxFrameBytes;
    std::vector<char> m_buffer;
    std::size_t m_begin = 0;
    std::size_t m_end = 0;
};

} // namespace lightcone::real::cluster
