#pragma once

#include "engine/core/bytes.h"
#include "engine/core/error.h"
#include "engine/real/cluster/wire/messages.h"

#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <vector>

/// Frames on a byte stream: the length of the rest as four little-endian bytes, one byte for the
/// kind, the body. Independent of sockets.
namespace lightcone::real::cluster {

constexpr std::size_t frameLengthBytes = 4;
constexpr std::size_t frameHeadBytes = frameLengthBytes + 1;

struct Frame
{
    FrameKind kind = FrameKind::Ping;
    BytesView body{}; ///< valid until the next call of space()
};

/// Appends a frame whose body is in two parts.
void appendFrame(FrameKind, BytesView head, BytesView rest, Bytes& out);

/// Whether this build knows the frame kind.
bool isFrameKind(std::uint8_t);

/// Splits a byte stream into frames. Memory grows with the received bytes, not with the claimed
/// length, and frames have a maximum length.
class FrameReader
{
public:
    /// most: the largest frame, without its length field.
    explicit FrameReader(std::size_t maximum)
        : m_maxFrameBytes(maximum)
    {
    }

    void setMaxFrameBytes(std::size_t maximum) { m_maxFrameBytes = maximum; }

    /// The buffer for the next received bytes; never empty. Invalidates the bodies of earlier
    /// frames.
    std::span<char> receiveBuffer();

    /// `count` bytes were written into space().
    void onBytesReceived(std::size_t count);

    /// The next complete frame; nothing until more bytes arrive. After an error every call returns
    /// the same error.
    Result<std::optional<Frame>> next();

    /// Received bytes that are not yet part of a returned frame.
    [[nodiscard]] std::size_t buffered() const { return m_end - m_begin; }

private:
    [[nodiscard]] Error tooLong(std::uint32_t length) const;

    std::size_t m_maxFrameBytes;
    std::vector<char> m_buffer;
    std::size_t m_begin = 0;
    std::size_t m_end = 0;
};

} // namespace lightcone::real::cluster
