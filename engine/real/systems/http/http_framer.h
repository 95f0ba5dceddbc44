#pragma once

#include "engine/core/bytes.h"

#include <cstdint>
#include <functional>
#include <string>
#include <string_view>

namespace lightcone::real::systems {

/// Splits one direction of an HTTP/1.1 connection into parts. Unlike with a parser, each byte
/// belongs to exactly one part, so a proxy can forward exactly what it received.
class HttpFramer
{
public:
    enum class Part : std::uint8_t {
        Head, ///< the first line and the headers
        Data, ///< bytes of the body
        Framing, ///< the framing of a chunk
        End, ///< the last chunk and the trailers; empty for a body with a length
        Unknown, ///< not HTTP, or a body without a length; all later bytes are unknown too
    };
    using PartHandler = std::function<void(Part, BytesView)>;

    static constexpr std::size_t longestHead = std::size_t{64} << 10U;

    void read(BytesView, const PartHandler&);

    /// Returns true if the newest head announced a chunked body.
    [[nodiscard]] bool isChunked() const { return m_chunked; }

private:
    enum class ParseState : std::uint8_t {
        Head,
        Body,
        ChunkSize,
        ChunkData,
        ChunkEnd,
        Trailers,
        Lost
    };

    void takeHead(const PartHandler&);
    void takeLine(const PartHandler&);
    void stopParsing(const PartHandler&);

    ParseState m_at = ParseState::Head;
    Bytes m_lines; ///< the lines that have not been passed to the handler yet
    std::uint64_t m_left = 0; ///< the remaining bytes of the body or the chunk
    bool m_chunked = false;
};

/// Returns the value of a header, or an empty view if the header is missing. `name` must be in
/// lower case.
std::string_view headerIn(std::string_view head, std::string_view name);

/// Encodes the bytes as one chunk.
Bytes chunkOf(BytesView);

} // namespace lightcone::real::systems
