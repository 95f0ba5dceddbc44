#pragma once

#include "engine/core/bytes.h"
#include "engine/core/error.h"
#include "engine/core/ids.h"

#include <cstdint>
#include <optional>
#include <ostream>
#include <string_view>

namespace lightcone::trace::formats {

/// The structure of a .lightcone file: a preamble, then blocks. README.md in this folder describes
/// it.
constexpr std::string_view fileMagic("\x89LCONE\r\n", 8);
constexpr std::uint16_t fileVersion = 1;
constexpr std::size_t preambleSize = 16;

constexpr std::string_view blockMagic("LCbk", 4);
constexpr std::size_t blockHeaderSize = 40;
constexpr std::string_view endMagic("LCONEend", 8);
constexpr std::size_t trailerSize = 16;

enum class BlockKind : std::uint8_t {
    About = 1,
    Shapes = 2,
    Payloads = 3,
    Events = 4,
    States = 5,
    Lanes = 6,
    End = 7,
    LargeStates = 8,
    Annotations = 9,
    Reasons = 10,
    Marks = 11,
    Losses = 12,
    Rules = 13,
    MoreStates = 14,
};

enum class Compression : std::uint8_t { Plain = 0, Zstd = 1 };

struct BlockHeader
{
    BlockKind kind = BlockKind::About;
    Compression packing = Compression::Plain;
    std::uint32_t storedSize = 0; ///< bytes in the file after the header
    std::uint32_t rawSize = 0; ///< bytes after unpacking
    EventId first{}; ///< the first event that the block covers
    std::uint32_t count = 0; ///< the number of events
    std::uint64_t checksum = 0; ///< xxh64 of the stored bytes

    [[nodiscard]] EventId last() const { return EventId(first.value + count - 1); }
    [[nodiscard]] bool holdsStates() const
    {
        return kind == BlockKind::States || kind == BlockKind::LargeStates
            || kind == BlockKind::MoreStates;
    }
};

/// A block of a file in memory.
struct Block
{
    BlockHeader header;
    std::size_t offset = 0; ///< the position of its header in the file
    BytesView stored;
};

/// The maximum ratio of a block's unpacked size to its stored size. Writers pad blocks to stay
/// within this ratio, which limits the memory that a hostile file can make a reader allocate.
constexpr std::uint64_t maxExpansion = 64;

/// Returns the first 16 bytes of a file.
Bytes preamble();

/// Creates a block with its header. The content is packed if that saves at least an eighth.
Bytes makeBlock(BlockKind, EventId first, std::uint32_t count, BytesView raw);

/// Returns nullopt if the bytes do not begin with a valid header.
std::optional<BlockHeader> readHeader(BytesView);

/// Unpacks a block. Returns nullopt if the result does not have the declared size.
std::optional<Bytes> unpack(const Block&);

} // namespace lightcone::trace::formats
