#include "engine/trace/formats/blocks.h"

#include "engine/core/check.h"
#include "engine/trace/formats/xxh64.h"

#include <limits>
#include <memory>
#include <zstd.h>

namespace lightcone::trace::formats {

namespace {

constexpr int zstdLevel = 3;
constexpr std::size_t minSizeToCompress = 512;
constexpr std::size_t skippableHeader = 8;

/// Appends a skippable zstd frame, which decompresses to nothing (RFC 8878 §3.1.2).
void appendPadding(Bytes& out, std::size_t size)
{
    const auto content = size > skippableHeader ? size - skippableHeader : 0;
    ByteWriter writer(out);
    writer.fixed32(0x184D2A50);
    writer.fixed32(static_cast<std::uint32_t>(content));
    out.append(content, '\0');
}

std::optional<Bytes> pack(BytesView raw)
{
    if (raw.size() < minSizeToCompress) {
        return std::nullopt;
    }
    const auto bound = ZSTD_compressBound(raw.size());
    // Leave the buffer uninitialised, because most of it is never written.
    const auto room = std::make_unique_for_overwrite<char[]>(bound);
    const auto size = ZSTD_compress(room.get(), bound, raw.data(), raw.size(), zstdLevel);
    if (ZSTD_isError(size) != 0 || size > raw.size() - raw.size() / 8) {
        return std::nullopt;
    }
    Bytes packed(room.get(), size);
    const auto minimum = raw.size() / maxExpansion + 1;
    if (size < minimum) {
        appendPadding(packed, minimum - size);
    }
    return packed;
}

} // namespace

Bytes preamble()
{
    Bytes out(fileMagic);
    ByteWriter writer(out);
    writer.byte(fileVersion & 0xFF);
    writer.byte(fileVersion >> 8);
    writer.byte(0);
    writer.byte(0);
    writer.fixed32(static_cast<std::uint32_t>(xxh64(out)));
    return out;
}

Bytes makeBlock(BlockKind kind, EventId first, std::uint32_t count, BytesView raw)
{
    check(raw.size() <= std::numeric_limits<std::uint32_t>::max(), "a block of at most 4 GiB");
    const auto packed = pack(raw);
    const auto stored = packed ? BytesView(*packed) : raw;
    Bytes out;
    out.reserve(blockHeaderSize + stored.size());
    ByteWriter writer(out);
    writer.raw(blockMagic);
    writer.byte(static_cast<std::uint8_t>(kind));
    writer.byte(static_cast<std::uint8_t>(packed ? Compression::Zstd : Compression::Plain));
    writer.byte(0);
    writer.byte(0);
    writer.fixed32(static_cast<std::uint32_t>(stored.size()));
    writer.fixed32(static_cast<std::uint32_t>(raw.size()));
    writer.fixed64(first.value);
    writer.fixed32(count);
    writer.fixed32(static_cast<std::uint32_t>(xxh64(out)));
    writer.fixed64(xxh64(stored));
    writer.raw(stored);
    return out;
}

std::optional<BlockHeader> readHeader(BytesView bytes)
{
    if (bytes.size() < blockHeaderSize || bytes.substr(0, blockMagic.size()) != blockMagic) {
        return std::nullopt;
    }
    constexpr std::size_t checked = 28;
    ByteReader reader(bytes.substr(blockMagic.size(), blockHeaderSize - blockMagic.size()));
    BlockHeader header;
    header.kind = static_cast<BlockKind>(reader.byte());
    header.packing = static_cast<Compression>(reader.byte());
    reader.raw(2);
    header.storedSize = reader.fixed32();
    header.rawSize = reader.fixed32();
    header.first = EventId(reader.fixed64());
    header.count = reader.fixed32();
    const auto headerCheck = reader.fixed32();
    header.checksum = reader.fixed64();
    if (headerCheck != static_cast<std::uint32_t>(xxh64(bytes.substr(0, checked)))) {
        return std::nullopt;
    }
    return header;
}

std::optional<Bytes> unpack(const Block& block)
{
    const auto& header = block.header;
    if (header.packing == Compression::Plain) {
        return header.rawSize == header.storedSize ? std::optional(Bytes(block.stored))
                                                   : std::nullopt;
    }
    if (header.packing != Compression::Zstd || header.rawSize > maxExpansion * header.storedSize) {
        return std::nullopt;
    }
    Bytes raw(header.rawSize, '\0');
    const auto size =
        ZSTD_decompress(raw.data(), raw.size(), block.stored.data(), block.stored.size());
    if (ZSTD_isError(size) != 0 || size != raw.size()) {
        return std::nullopt;
    }
    return raw;
}

} // namespace lightcone::trace::formats
