#pragma once

#include "engine/core/bytes.h"
#include "engine/core/error.h"
#include "engine/core/ids.h"

#include <boost/describe.hpp>

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <string>

// The file formats of a data directory; the README here describes them. Decoders accept
// any input.
namespace lightcone::real::cluster {

/// The node that a file belongs to.
struct Owner
{
    std::string cluster{};
    std::string protocol{};
    NodeId node{};
    friend bool operator==(const Owner&, const Owner&) = default;
};
BOOST_DESCRIBE_STRUCT(Owner, (), (cluster, protocol, node))

/// The first page of a segment of the log.
struct SegmentHead
{
    Owner owner{};
    std::uint64_t segment = 0; ///< segments are numbered consecutively
    std::uint64_t firstRecord = 0; ///< the number of its first record; older segments end before it
    std::uint64_t incarnation = 0;
    std::uint64_t writes = 0; ///< the fingerprint of the records' type
};
BOOST_DESCRIBE_STRUCT(SegmentHead, (), (owner, segment, firstRecord, incarnation, writes))

/// The head has a page of its own, so that a torn record never damages it.
constexpr std::size_t segmentHeadBytes = 4096;

Bytes encodeSegmentHead(const SegmentHead&);
Result<SegmentHead> decodeSegmentHead(BytesView file);

enum class RecordKind : std::uint8_t {
    Write, ///< a write of the protocol
    Mark, ///< no content; after some idle time it states that all earlier records are durable
    Close, ///< no content; the log ends here on purpose
};

struct RecordHead
{
    RecordKind kind = RecordKind::Write;
    std::uint64_t number = 0; ///< starts at 1 in the directory's first segment; no gaps
    std::uint64_t durable = 0; ///< the newest durable record when this one was written
};

constexpr std::size_t recordHeadBytes = 25;

/// Reserves space for a record's head. Append the body, then call endRecord() to fill in the head.
std::size_t beginRecord(Bytes& out);
void endRecord(Bytes& out, std::size_t begin, std::uint64_t segment, const RecordHead&);

struct FoundRecord
{
    RecordHead head{};
    BytesView body{};
    std::size_t end = 0; ///< the position after the record
};

/// The record at that position; nothing when there is none or it is damaged.
std::optional<FoundRecord> recordAt(BytesView file, std::size_t position, std::uint64_t segment);

/// Why a segment has no readable record at a position.
enum class RecordGap : std::uint8_t {
    Nothing, ///< the log ends there
    Torn, ///< the write was interrupted; no one was told that it is durable
    Damaged, ///< it was durable: a later record says so
};

/// Why the record with that number cannot be read at that position.
RecordGap classifyGap(BytesView file, std::size_t position, std::uint64_t segment,
                      std::uint64_t number);

/// The complete disk content, and where the log continues. It includes the types as
/// describe::ShapeTable encodes them, so that a build with other types can read it.
struct CheckpointImage
{
    Owner owner{};
    std::uint64_t incarnation = 0;
    std::uint64_t segment = 0; ///< the first segment after it
    std::uint64_t firstRecord = 0; ///< the first record of that segment
    Bytes shapes{};
    std::uint32_t diskShape = 0; ///< index in the shape table
    std::uint32_t writeShape = 0;
    Bytes disk{};
};
BOOST_DESCRIBE_STRUCT(CheckpointImage, (),
                      (owner, incarnation, segment, firstRecord, shapes, diskShape, writeShape,
                       disk))

Bytes encodeCheckpoint(CheckpointImage);
Result<CheckpointImage> decodeCheckpoint(BytesView file);

/// Records in a separate file how much of the log is durable. The log alone cannot show that it was
/// truncated.
struct DurabilityWitness
{
    std::uint64_t segment = 0; ///< the newest segment
    std::uint64_t bytes = 0; ///< the size with which that segment was prepared
    std::uint64_t durable = 0; ///< the number of the newest durable record
};

/// The encoding has a fixed size, so the file can be overwritten in place. It has two copies, so
/// that a torn write leaves one. Releases up to 0.5 write and read only the first.
Bytes encodeWitness(const DurabilityWitness&);
Result<DurabilityWitness> decodeWitness(BytesView file);

constexpr const char* witnessName = "witness";

constexpr const char* identityName = "identity";

struct FolderIdentity;
Bytes encodeIdentity(const FolderIdentity&);
Result<FolderIdentity> decodeIdentity(BytesView file);

struct FolderFooting;
Bytes encodeFooting(const FolderFooting&);
Result<FolderFooting> decodeFooting(BytesView file);

struct FolderMembers;
Bytes encodeMembers(const FolderMembers&);
Result<FolderMembers> decodeMembers(BytesView file);

struct FolderParameters;
Bytes encodeFolderParameters(const FolderParameters&);
Result<FolderParameters> decodeFolderParameters(BytesView file);

struct FolderNews;
Bytes encodeDiskUpdates(const FolderNews&);
Result<FolderNews> decodeDiskUpdates(BytesView file);

struct FolderAncestry;
Bytes encodeFolderAncestry(const FolderAncestry&);
Result<FolderAncestry> decodeFolderAncestry(BytesView file);

struct PeerRecord;
Bytes encodePeerRecord(const PeerRecord&);
Result<PeerRecord> decodePeerRecord(BytesView file);

struct Roster;
Bytes encodeRoster(const Roster&);
Result<Roster> decodeRoster(BytesView file);

/// A backup of a cluster's keys and values.
struct StoreSnapshot
{
    std::string cluster{};
    std::string protocol{};
    std::int64_t taken = 0; ///< nanoseconds since the Unix epoch
    std::map<std::string, std::string> entries{};
};
BOOST_DESCRIBE_STRUCT(StoreSnapshot, (), (cluster, protocol, taken, entries))

Bytes encodeSnapshot(const StoreSnapshot&);
Result<StoreSnapshot> decodeSnapshot(BytesView file);

/// "log-0000000012", "checkpoint-0000000012".
std::string segmentName(std::uint64_t number);
std::string checkpointName(std::uint64_t number);

/// The number in a file name; nothing when the name is of another kind.
std::optional<std::uint64_t> numberInName(std::string_view name, std::string_view kind);

} // namespace lightcone::real::cluster
