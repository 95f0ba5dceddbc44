#include "engine/real/cluster/storage/log_format.h"

#include "engine/core/check.h"
#include "engine/core/crc32c.h"
#include "engine/describe/described.h"
#include "engine/real/cluster/storage/folder.h"
#include "engine/real/cluster/storage/peer_records.h"
#include "engine/trace/parsed_number.h"

#include <algorithm>
#include <fmt/format.h>
#include <limits>
#include <utility>

namespace lightcone::real::cluster {

namespace {

constexpr BytesView segmentMagic{"LCLOG\r\n\x1A", 8};
constexpr BytesView checkpointMagic{"LCKPT\r\n\x1A", 8};
constexpr BytesView witnessMagic{"LCWIT\r\n\x1A", 8};
constexpr BytesView identityMagic{"LCIDN\r\n\x1A", 8};
constexpr BytesView footingMagic{"LCFTG\r\n\x1A", 8};
constexpr BytesView membersMagic{"LCFIX\r\n\x1A", 8};
constexpr BytesView parametersMagic{"LCPAR\r\n\x1A", 8};
constexpr BytesView diskUpdatesMagic{"LCREP\r\n\x1A", 8};
constexpr BytesView ancestryMagic{"LCANC\r\n\x1A", 8};
constexpr BytesView peerMagic{"LCPER\r\n\x1A", 8};
constexpr BytesView rosterMagic{"LCMEM\r\n\x1A", 8};
constexpr BytesView snapshotMagic{"LCSNP\r\n\x1A", 8};
constexpr std::uint32_t formatVersion = 1;
constexpr std::size_t fileHeadBytes = 8 + 4 + 8; ///< magic, version, size of the body
constexpr std::size_t checksumBytes = 4;

Bytes frameHead(BytesView magic, std::size_t bodyBytes)
{
    Bytes out(magic);
    ByteWriter writer(out);
    writer.fixed32(formatVersion);
    writer.fixed64(bodyBytes);
    return out;
}

/// Returns the magic bytes, the version, the body's size and the body, followed by their checksum.
Bytes framed(BytesView magic, BytesView body)
{
    auto out = frameHead(magic, body.size());
    out.reserve(fileHeadBytes + body.size() + checksumBytes);
    ByteWriter writer(out);
    writer.raw(body);
    writer.fixed32(crc32c(out));
    return out;
}

Result<BytesView> unframed(BytesView magic, BytesView file)
{
    ByteReader reader(file);
    if (reader.raw(magic.size()) != magic) {
        return fail("it does not start with the expected magic bytes");
    }
    const auto version = reader.fixed32();
    if (reader.ok() && version != formatVersion) {
        return fail(fmt::format("it has format {}, and this build reads format {}", version,
                                formatVersion));
    }
    const auto size = reader.fixed64();
    const auto body = reader.raw(size);
    const auto sum = reader.fixed32();
    if (!reader.ok()) {
        return fail("it ends too early");
    }
    if (crc32c(file.substr(0, fileHeadBytes + body.size())) != sum) {
        return fail("its checksum does not match");
    }
    return body;
}

template <class T>
Result<T> decodeFramed(BytesView magic, BytesView file)
{
    const auto body = unframed(magic, file);
    if (!body) {
        return body.error();
    }
    auto value = describe::fromBytes<T>(*body);
    if (!value) {
        return value.error();
    }
    return std::move(*value);
}

void put(Bytes& out, std::size_t at, std::uint64_t value, std::size_t size)
{
    for (std::size_t i = 0; i < size; ++i) {
        out[at + i] = static_cast<char>(static_cast<std::uint8_t>(value >> (8 * i)));
    }
}

std::uint64_t fixedAt(BytesView bytes, std::size_t at, std::size_t size)
{
    std::uint64_t value = 0;
    for (std::size_t i = 0; i < size; ++i) {
        value |= static_cast<std::uint64_t>(static_cast<std::uint8_t>(bytes[at + i])) << (8 * i);
    }
    return value;
}

// A record's fields and their sizes in bytes: checksum (4), size of the body (4), record number
// (8), newest durable record (8), kind (1), and then the body.
constexpr std::size_t sizeAt = 4;
constexpr std::size_t numberAt = 8;
constexpr std::size_t durableAt = 16;
constexpr std::size_t kindAt = 24;

/// Returns a record's checksum. It includes the segment's number, so that a stale record in a
/// reused file is never accepted.
std::uint32_t recordSum(BytesView afterSum, std::uint64_t segment)
{
    Bytes seed;
    ByteWriter(seed).fixed64(segment);
    return crc32c(afterSum, crc32c(seed));
}

std::string numbered(std::string_view kind, std::uint64_t number)
{
    return fmt::format("{}-{:010}", kind, number);
}

} // namespace

Bytes encodeSegmentHead(const SegmentHead& head)
{
    auto out = framed(segmentMagic, describe::toBytes(head));
    check(out.size() <= segmentHeadBytes, "a segment's head has room in its page");
    out.resize(segmentHeadBytes, '\0');
    return out;
}

Result<SegmentHead> decodeSegmentHead(BytesView file)
{
    return decodeFramed<SegmentHead>(segmentMagic, file.substr(0, segmentHeadBytes));
}

std::size_t beginRecord(Bytes& out)
{
    const auto begin = out.size();
    out.resize(begin + recordHeadBytes);
    return begin;
}

void endRecord(Bytes& out, std::size_t begin, std::uint64_t segment, const RecordHead& head)
{
    const auto bodySize = out.size() - begin - recordHeadBytes;
    check(bodySize <= std::numeric_limits<std::uint32_t>::max(), "a record is below 4 GiB");
    put(out, begin + sizeAt, bodySize, 4);
    put(out, begin + numberAt, head.number, 8);
    put(out, begin + durableAt, head.durable, 8);
    put(out, begin + kindAt, static_cast<std::uint64_t>(head.kind), 1);
    put(out, begin, recordSum(BytesView(out).substr(begin + sizeAt), segment), 4);
}

std::optional<FoundRecord> recordAt(BytesView file, std::size_t position, std::uint64_t segment)
{
    if (position > file.size() || file.size() - position < recordHeadBytes) {
        return std::nullopt;
    }
    const auto bytes = file.substr(position);
    const auto size = fixedAt(bytes, sizeAt, 4);
    const auto kind = fixedAt(bytes, kindAt, 1);
    if (size > bytes.size() - recordHeadBytes
        || kind > static_cast<std::uint64_t>(RecordKind::Close)) {
        return std::nullopt;
    }
    const auto whole = bytes.substr(0, recordHeadBytes + size);
    if (recordSum(whole.substr(sizeAt), segment) != fixedAt(bytes, 0, 4)) {
        return std::nullopt;
    }
    const RecordHead head{static_cast<RecordKind>(kind), fixedAt(bytes, numberAt, 8),
                          fixedAt(bytes, durableAt, 8)};
    return FoundRecord{head, whole.substr(recordHeadBytes), position + whole.size()};
}

RecordGap classifyGap(BytesView file, std::size_t position, std::uint64_t segment,
                      std::uint64_t number)
{
    // The size of a damaged record cannot be trusted, so look for a later record at every byte
    // offset. Zeros and stale content have lower record numbers, so they are not mistaken for one.
    const std::uint64_t maxAhead = file.size() / recordHeadBytes;
    const auto rest = file.substr(std::min(position, file.size()));
    const bool stub =
        rest.size() < recordHeadBytes && rest.find_first_not_of('\0') != BytesView::npos;
    auto why = stub ? RecordGap::Torn : RecordGap::Nothing;
    for (auto at = position; at + recordHeadBytes <= file.size(); ++at) {
        // Skip zeros, which fill most of a prepared segment and cannot be a record number.
        const auto first = file.find_first_not_of('\0', at + numberAt);
        if (first == BytesView::npos) {
            break;
        }
        at = std::max(at, first - std::min(first, numberAt + 7));
        if (at + recordHeadBytes > file.size()) {
            break;
        }
        const auto found = fixedAt(file, at + numberAt, 8);
        if (found < number || found - number > maxAhead) {
            continue;
        }
        if (at == position && found == number) {
            why = RecordGap::Torn; // the expected header is there, but the checksum fails
        }
        // Random bytes can look like a header with a large size. This cheap test avoids computing
        // most of their checksums.
        const bool plausible = fixedAt(file, at + durableAt, 8) < found;
        const auto record = plausible ? recordAt(file, at, segment) : std::nullopt;
        if (!record) {
            continue;
        }
        if (record->head.durable >= number) {
            return RecordGap::Damaged;
        }
        why = RecordGap::Torn;
    }
    return why;
}

/// Encodes the checkpoint in the buffer that already holds the disk, because the disk can be too
/// large to copy.
Bytes encodeCheckpoint(CheckpointImage image)
{
    auto file = std::exchange(image.disk, {});
    auto fields = describe::toBytes(image);
    // Remove the length of the emptied disk, which is the last field, and append the real length.
    fields.pop_back();
    ByteWriter(fields).varint(file.size());
    file.insert(0, frameHead(checkpointMagic, fields.size() + file.size()) + fields);
    ByteWriter(file).fixed32(crc32c(file));
    return file;
}

Result<CheckpointImage> decodeCheckpoint(BytesView file)
{
    return decodeFramed<CheckpointImage>(checkpointMagic, file);
}

Bytes encodeWitness(const DurabilityWitness& witness)
{
    Bytes body;
    ByteWriter writer(body);
    writer.fixed64(witness.segment);
    writer.fixed64(witness.bytes);
    writer.fixed64(witness.durable);
    const auto copy = framed(witnessMagic, body);
    return copy + copy;
}

Result<DurabilityWitness> decodeWitness(BytesView file)
{
    auto body = unframed(witnessMagic, file);
    if (!body) {
        const auto second = unframed(witnessMagic, file.substr(file.size() / 2));
        body = second ? second : body;
    }
    if (!body) {
        return body.error();
    }
    ByteReader reader(*body);
    const auto segment = reader.fixed64();
    const auto bytes = reader.fixed64();
    const auto durable = reader.fixed64();
    if (!reader.ok()) {
        return fail("it ends too early");
    }
    return DurabilityWitness{segment, bytes, durable};
}

Bytes encodeIdentity(const FolderIdentity& identity)
{
    return framed(identityMagic, describe::toBytes(identity));
}

Result<FolderIdentity> decodeIdentity(BytesView file)
{
    return decodeFramed<FolderIdentity>(identityMagic, file);
}

Bytes encodeFooting(const FolderFooting& footing)
{
    return framed(footingMagic, describe::toBytes(footing));
}

Result<FolderFooting> decodeFooting(BytesView file)
{
    return decodeFramed<FolderFooting>(footingMagic, file);
}

Bytes encodeMembers(const FolderMembers& members)
{
    return framed(membersMagic, describe::toBytes(members));
}

Result<FolderMembers> decodeMembers(BytesView file)
{
    return decodeFramed<FolderMembers>(membersMagic, file);
}

Bytes encodeFolderParameters(const FolderParameters& parameters)
{
    return framed(parametersMagic, describe::toBytes(parameters));
}

Result<FolderParameters> decodeFolderParameters(BytesView file)
{
    return decodeFramed<FolderParameters>(parametersMagic, file);
}

Bytes encodeDiskUpdates(const FolderNews& news)
{
    return framed(diskUpdatesMagic, describe::toBytes(news));
}

Result<FolderNews> decodeDiskUpdates(BytesView file)
{
    return decodeFramed<FolderNews>(diskUpdatesMagic, file);
}

Bytes encodeFolderAncestry(const FolderAncestry& ancestry)
{
    return framed(ancestryMagic, describe::toBytes(ancestry));
}

Result<FolderAncestry> decodeFolderAncestry(BytesView file)
{
    auto found = decodeFramed<FolderAncestry>(ancestryMagic, file);
    if (found && !faults::disk_guard::isValid(found->known)) {
        return fail("expected disks in order, each with a boot");
    }
    return found;
}

Bytes encodePeerRecord(const PeerRecord& record)
{
    return framed(peerMagic, describe::toBytes(record));
}

Result<PeerRecord> decodePeerRecord(BytesView file)
{
    return decodeFramed<PeerRecord>(peerMagic, file);
}

std::string segmentName(std::uint64_t number)
{
    return numbered("log", number);
}

std::string checkpointName(std::uint64_t number)
{
    return numbered("checkpoint", number);
}

std::optional<std::uint64_t> numberInName(std::string_view name, std::string_view kind)
{
    if (!name.starts_with(kind) || name.substr(kind.size(), 1) != "-") {
        return std::nullopt;
    }
    const auto number = trace::parsedNumber<std::uint64_t>(name.substr(kind.size() + 1));
    return number && numbered(kind, *number) == name ? number : std::nullopt;
}

Bytes encodeRoster(const Roster& roster)
{
    return framed(rosterMagic, describe::toBytes(roster));
}

Result<Roster> decodeRoster(BytesView file)
{
    return decodeFramed<Roster>(rosterMagic, file);
}

Bytes encodeSnapshot(const StoreSnapshot& snapshot)
{
    return framed(snapshotMagic, describe::toBytes(snapshot));
}

Result<StoreSnapshot> decodeSnapshot(BytesView file)
{
    return decodeFramed<StoreSnapshot>(snapshotMagic, file);
}

} // namespace lightcone::real::cluster
