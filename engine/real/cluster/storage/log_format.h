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
    /// The number of the segment's first record; older segments end before that record.
    std::uint64_t firstRecord = 0;
    std::uint64_t incarnation = 0;
    std::uint64_t writes = 0; ///< the fingerprint of the records' type
};
BOOST_DESCRIBE_STRUCT(SegmentHead, (), (owner, segment, firstRecord, incarnation, writes))

/// The segment head has a page of its own, so that a torn record never damages the head.
constexpr std::size_t segmentHeadBytes = 4096;

Bytes encodeSegmentHead(const SegmentHead&);
Result<SegmentHead> decodeSegmentHead(BytesView file);

enum class RecordKind : std::uint8_t {
    Write, ///< a write of the protocol
    Mark, ///< no body; written after some idle time, to confirm that earlier records are durable
    Close, ///< no body; marks a clean end of the log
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

/// Returns the record at this position, or nullopt if there is none or the record is damaged.
std::optional<FoundRecord> recordAt(BytesView file, std::size_t position, std::uint64_t segment);

/// Why a segment has no readable record at a position.
enum class RecordGap : std::uint8_t {
    Nothing, ///< the log ends at this position
    Torn, ///< the write was interrupted, and was never reported as durable
    Damaged, ///< a later record shows that the unreadable record had been durable
};

/// Determines why record `number` cannot be read at this position.
RecordGap classifyGap(BytesView file, std::size_t position, std::uint64_t segment,
                      std::uint64_t number);

/// The content of a checkpoint file: the protocol's complete disk, and the position at which the
/// log continues. The image includes its types, encoded by describe::ShapeTable, so that a build
/// with different types can read it.
struct CheckpointImage
{
    Owner owner{};
    std::uint64_t incarnation = 0;
    std::uint64_t segment = 0; ///< the first segment after the checkpoint
    std::uint64_t firstRecord = 0; ///< the number of the first record in `segment`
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
    std::uint64_t bytes = 0; ///< the preallocated size of the newest segment
    std::uint64_t durable = 0; ///< the number of the newest durable record
};

/// Encodes the witness with a fixed size, so that the file can be overwritten in place. The
/// encoding has two copies, so that one survives a torn write. Releases up to 0.5 write and read
/// only the first copy.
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

/// Return file names such as "log-0000000012" and "checkpoint-0000000012".
std::string segmentName(std::uint64_t number);
std::string checkpointName(std::uint64_t number);

/// Returns the number in a file name, such as 12 for "log-0000000012". Returns nullopt if the name
/// is not of the given kind.
std::optional<std::uint64_t> numberInName(std::string_view name, std::string_view kind);

} // namespace lightcone::real::cluster
