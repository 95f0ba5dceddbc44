#pragma once

#include "engine/core/bytes.h"

#include <cstdint>
#include <functional>
#include <string>
#include <string_view>

namespace lightcone::real::systems {

/// Finds the parts of HTTP/1.1 in one direction of a connection. Each byte belongs to exactly one
/// part, so a proxy can pass on what it got, which a parser would not allow.
class HttpFramer
{
public:
    enum class Part : std::uint8_t {
        Head, ///< the first line and the headers
        Data, ///< of the body
        Framing, ///< of a chunk
        End, ///< the last chunk and the trailers; empty for a body with a length
        Unknown, ///< no HTTP, or a body without a length; all that follows is unknown too
    };
    using PartHandler = std::function<void(Part, BytesView)>;

    static constexpr std::size_t longestHead = std::size_t{64} << 10U;

    void read(BytesView, const PartHandler&);

    /// Whether the newest head announced chunks.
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
    Bytes m_lines; ///< that are not given out yet
    std::uint64_t m_left = 0; ///< of the body or the chunk
    bool m_chunked = false;
};

/// The value of a header, whose name is given in lower case; empty if there is none.
std::string_view headerIn(std::string_view head, std::string_view name);

/// The bytes as one chunk.
Bytes chunkOf(BytesView);

} // namespace lightcone::real::systems
