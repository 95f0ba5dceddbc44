#include "engine/real/cluster/storage/storage.h"

#include "engine/core/check.h"
#include "engine/real/cluster/storage/block_writer.h"
#include "engine/real/cluster/storage/discarded_writes.h"
#include "engine/real/cluster/storage/recovery.h"

#include <algorithm>
#include <cerrno>
#include <fmt/format.h>
#include <system_error>

namespace lightcone::real::cluster {

namespace {

// The max number of spare segments. It covers the segments that the log fills between two
// checkpoints, so that a node in a steady state creates no new segment files.
constexpr std::size_t maxSpares = 4;
constexpr std::size_t portionBytes = std::size_t{256} << 10;

/// Writes and syncs the first `bytes` bytes of the file in small portions, so that a concurrent
/// commit does not wait long. Stops and returns false as soon as `goOn` returns false.
template <class Portion>
Result<bool> fill(File& file, std::uint64_t bytes, const Storage::ShouldContinue& goOn,
                  Portion portion)
{
    for (std::uint64_t at = 0; at < bytes; at += portionBytes) {
        const auto size = std::min<std::uint64_t>(portionBytes, bytes - at);
        if (const auto written = file.writeAt(at, portion(at, size)); !written) {
            return written.error();
        }
        if (const auto synced = file.sync(); !synced) {
            return synced.error();
        }
        if (!goOn()) {
            return false;
        }
    }
    return true;
}

bool always()
{
    return true;
}

} // namespace

Result<std::unique_ptr<Storage>> Storage::open(const std::string& directory,
                                               const node::Protocol& protocol,
                                               const StorageIdentity& identity,
                                               const StorageLimits& limits, Filesystem& files)
{
    std::unique_ptr<Storage> storage(new Storage(directory, protocol, identity, limits, files));
    if (const auto booted = storage->boot(); !booted) {
        return booted.error();
    }
    return storage;
}

Storage::Storage(std::string directory, const node::Protocol& protocol,
                 const StorageIdentity& identity, const StorageLimits& limits, Filesystem& files)
    : m_directory(std::move(directory))
    , m_protocol(&protocol)
    , m_owner{identity.cluster, protocol.card().id, identity.node}
    , m_clusters(identity.clusters)
    , m_limits(limits)
    , m_files(&files)
{
}

/// Every boot writes a checkpoint and continues in a new segment, whose head says where the
/// previous one ends. So a torn tail is never overwritten or read again. The segment exists before
/// the checkpoint that refers to it.
Result<void> Storage::boot()
{
    if (const auto made = m_files->makeDirectory(m_directory); !made) {
        return made.error();
    }
    auto lock = m_files->lock(m_directory);
    if (!lock) {
        return lock.error();
    }
    m_lock = std::move(*lock);
    auto folder = identityOf(*m_files, m_directory, m_clusters);
    if (!folder) {
        return folder.error();
    }
    m_folder = std::move(*folder);
    auto recovered = recover(*m_files, m_directory, *m_protocol, m_owner,
                             std::min(m_limits.firstSegmentBytes, m_limits.segmentBytes));
    if (!recovered) {
        return recovered.error();
    }
    m_disk = std::move(recovered->disk);
    m_incarnation = recovered->incarnation + 1;
    m_notice = std::move(recovered->notice);
    m_nextRecord = recovered->nextRecord;
    m_durable = m_nextRecord - 1;
    m_segmentNumber = recovered->nextSegment - 1;
    for (const auto* names : {&recovered->unfinished, &recovered->spares}) {
        if (const auto done = recycle(*names); !done) {
            return done.error();
        }
    }
    // Write the identity only now, after recovery has confirmed that the directory belongs to this
    // node.
    if (const auto kept = saveIdentity(*m_files, m_directory, m_folder); !kept) {
        return kept.error();
    }
    // Save the discarded writes again, because the node may have crashed before it saved them.
    for (const auto& writes : recovered->discarded) {
        if (const auto kept = cluster::saveDiscarded(*m_files, m_directory, writes); !kept) {
            return kept.error();
        }
    }
    if (const auto settled = syncLastSegment(recovered->last); !settled) {
        return settled.error();
    }
    // Write the checkpoint's content first, so that a boot that fails on a full disk leaves no new
    // segment behind.
    const CheckpointPlan plan{m_segmentNumber + 1, m_nextRecord};
    const auto bytes = fillCheckpoint(plan, *m_disk);
    if (!bytes) {
        return bytes.error();
    }
    const auto spare = takeSpare();
    const auto segment = spare ? Result<std::optional<SpareSegment>>(spare)
                               : makeSpare(m_limits.firstSegmentBytes, always);
    if (!segment) {
        return segment.error();
    }
    if (const auto moved = startSegment(**segment); !moved) {
        return moved.error();
    }
    if (const auto begun = beginWitness(); !begun) {
        return begun.error();
    }
    if (const auto written = finishCheckpoint(plan, *bytes); !written) {
        return written.error();
    }
    for (const auto* name : {lockName, witnessName}) {
        if (const auto noted = requireFile(name, true); !noted) {
            return noted.error();
        }
    }
    // Require only that the file exists, because marking the directory as outdated replaces it.
    m_requiredFiles[identityName] = {};
    return recycle(recovered->read);
}

void Storage::saveDiscarded(const node::DiscardedWrites& writes)
{
    const auto inPlace = checkFiles();
    onDiscarded(writes.size(),
                inPlace ? cluster::saveDiscarded(*m_files, m_directory, writes) : inPlace.error());
}

Result<void> Storage::requireFile(const std::string& name, bool isOpen)
{
    const auto stamp = m_files->stamp(path(name));
    if (!stamp) {
        return stamp.error();
    }
    const std::lock_guard guard(m_shared);
    m_requiredFiles[name] = {stamp->value_or(FileStamp{}), isOpen};
    return {};
}

Result<void> Storage::checkRequiredFile(const std::string& name, const RequiredFile& needed) const
{
    const auto found = m_files->stamp(path(name));
    if (!found) {
        return found.error();
    }
    if (!*found) {
        const auto directory = m_files->stamp(m_directory);
        return fail((directory && !*directory ? "the data directory " + m_directory : path(name))
                    + " was deleted or moved while the node ran");
    }
    const auto& [device, inode, bytes] = **found;
    if (needed.isOpen && (device != needed.stamp.device || inode != needed.stamp.inode)) {
        return fail(path(name) + " was replaced by another file while the node ran");
    }
    if (bytes < needed.stamp.bytes) {
        return fail(path(name) + " was truncated while the node ran");
    }
    return {};
}

Result<void> Storage::checkFiles()
{
    // Hold the lock throughout. A checkpoint removes files from the list before it deletes them, so
    // they are never reported as lost.
    const std::lock_guard guard(m_shared);
    for (auto each = m_requiredFiles.begin(); !m_lost && each != m_requiredFiles.end(); ++each) {
        if (const auto same = checkRequiredFile(each->first, each->second); !same) {
            m_lost = same.error();
        }
    }
    return m_lost ? Result<void>(*m_lost) : Result<void>();
}

/// Syncs the last segment, because a crash can leave records that were written but are not durable.
/// The node relies on those records from now on, and the next segment's head counts them.
Result<void> Storage::syncLastSegment(const std::string& segment)
{
    if (segment.empty()) {
        return {};
    }
    const auto file = m_files->open(path(segment));
    return file ? (*file)->sync() : file.error();
}

/// Creates the witness file. Every boot writes a new file, which replaces a damaged one. The
/// directory is synced later, with the boot's checkpoint.
Result<void> Storage::beginWitness()
{
    const auto unfinished = path(std::string(witnessName) + ".new");
    auto file = m_files->create(unfinished);
    if (!file) {
        return file.error();
    }
    m_witness = std::move(*file);
    if (const auto written = renewWitness(); !written) {
        return written.error();
    }
    if (const auto synced = m_witness->sync(); !synced) {
        return synced.error();
    }
    return m_files->rename(unfinished, path(witnessName));
}

/// Call this after the log is synced. The witness itself needs no sync: if a power failure restores
/// an older version, that version is still a valid lower bound.
Result<void> Storage::renewWitness()
{
    return m_witness->writeAt(0, encodeWitness({m_segmentNumber, m_capacity, m_durable}));
}

const node::Disk& Storage::disk() const
{
    check(m_disk != nullptr, "a disk that nobody has taken");
    return *m_disk;
}

Result<void> Storage::failPermanently(const Error& error)
{
    m_fatalError = error;
    return error;
}

Result<void> Storage::commit(std::span<const node::PayloadPtr> records)
{
    const auto committed = commitUnwitnessed(records);
    return committed ? updateWitness() : committed;
}

Result<void> Storage::updateWitness()
{
    if (m_fatalError) {
        return *m_fatalError;
    }
    const auto renewed = renewWitness();
    return renewed ? renewed : failPermanently(renewed.error());
}

Result<void> Storage::commitUnwitnessed(std::span<const node::PayloadPtr> records)
{
    if (m_fatalError) {
        return *m_fatalError;
    }
    auto number = m_nextRecord;
    const auto encode = [&] {
        m_buffer.clear();
        number = m_nextRecord;
        for (const auto& record : records) {
            if (m_protocol->isLargeCompaction(*record)) {
                m_lacksCompaction = true;
                continue;
            }
            const auto begin = beginRecord(m_buffer);
            record->encode(m_buffer);
            endRecord(m_buffer, begin, m_segmentNumber, {RecordKind::Write, number++, m_durable});
        }
    };
    encode();
    // A file cannot grow on a full disk. So the records, and the mark and the close that may
    // follow, go to the next segment unless they fit completely.
    const auto needed = m_buffer.size() + 2 * recordHeadBytes;
    if (m_position >= m_capacity
        || (m_position + needed > m_capacity && needed <= m_limits.segmentBytes)) {
        const auto before = m_segmentNumber;
        if (const auto rotated = rotate(); !rotated) {
            return failPermanently(rotated.error());
        }
        if (m_segmentNumber != before) {
            encode();
        }
    }
    m_nextRecord = number;
    if (const auto written = m_segment->writeAt(m_position, m_buffer); !written) {
        return failPermanently(written.error());
    }
    if (const auto synced = m_segment->sync(); !synced) {
        return failPermanently(synced.error());
    }
    m_durable = m_nextRecord - 1;
    m_position += m_buffer.size();
    m_sinceCheckpoint += m_buffer.size();
    m_reserve = m_capacity - std::min(m_position, m_capacity);
    return {};
}

Result<void> Storage::append(RecordKind kind, bool durable)
{
    if (m_fatalError) {
        return *m_fatalError;
    }
    m_buffer.clear();
    const auto begin = beginRecord(m_buffer);
    endRecord(m_buffer, begin, m_segmentNumber, {kind, m_nextRecord++, m_durable});
    if (const auto written = m_segment->writeAt(m_position, m_buffer); !written) {
        return failPermanently(written.error());
    }
    m_position += m_buffer.size();
    if (durable) {
        if (const auto synced = m_segment->sync(); !synced) {
            return failPermanently(synced.error());
        }
        m_durable = m_nextRecord - 1;
        if (const auto renewed = renewWitness(); !renewed) {
            return failPermanently(renewed.error());
        }
        if (const auto synced = m_witness->sync(); !synced) {
            return failPermanently(synced.error());
        }
    }
    return {};
}

Result<void> Storage::writeMarkRecord()
{
    // The mark needs no sync, because it only confirms that earlier records are durable.
    return append(RecordKind::Mark, false);
}

Result<void> Storage::close()
{
    return append(RecordKind::Close, true);
}

bool Storage::wantsCheckpoint() const
{
    const std::lock_guard guard(m_shared);
    auto due = m_isLowOnSpace ? std::max(smallSegmentBytes(), m_checkpointBytes) / 2
                              : std::max(m_limits.checkpointBytes, 2 * m_checkpointBytes);
    if (m_lacksCompaction) {
        due = std::min(due, m_checkpointBytes / 4);
    }
    return !m_checkpointing && !m_spares.empty() && m_sinceCheckpoint >= due;
}

std::uint64_t Storage::checkpointBytes() const
{
    const std::lock_guard guard(m_shared);
    return m_checkpointBytes;
}

Result<CheckpointPlan> Storage::beginCheckpoint()
{
    if (m_fatalError) {
        return *m_fatalError;
    }
    {
        const std::lock_guard guard(m_shared);
        m_checkpointing = true;
    }
    const auto before = m_segmentNumber;
    if (const auto rotated = rotate(); !rotated) {
        failPermanently(rotated.error());
        return rotated.error();
    }
    check(m_segmentNumber == before + 1, "a checkpoint is begun where wantsCheckpoint() said so");
    m_sinceCheckpoint = 0;
    m_lacksCompaction = false;
    return CheckpointPlan{m_segmentNumber, m_nextRecord};
}

Result<void> Storage::writeCheckpoint(const CheckpointPlan& plan, const node::Disk& disk)
{
    // Check the files before and after writing. If they were moved or deleted, the directory's path
    // may belong to another node by now.
    auto inPlace = checkFiles();
    const auto bytes = inPlace ? fillCheckpoint(plan, disk) : inPlace.error();
    inPlace = bytes ? checkFiles() : bytes.error();
    return inPlace ? finishCheckpoint(plan, *bytes) : inPlace;
}

/// Writes the checkpoint under a temporary name and returns its size.
Result<std::uint64_t> Storage::fillCheckpoint(const CheckpointPlan& plan, const node::Disk& disk)
{
    CheckpointImage image{m_owner, m_incarnation, plan.segment, plan.firstRecord, {}, 0, 0, {}};
    describe::ShapeTable shapes;
    const auto stored = shapesOf(*m_protocol);
    image.diskShape = shapes.add(stored.disk);
    image.writeShape = shapes.add(stored.write);
    image.shapes = shapes.encode();
    // Reserve the likely size, so that the buffer is not copied as it grows.
    image.disk.reserve(2 * checkpointBytes() + m_limits.checkpointBytes);
    disk.encode(image.disk);
    const auto bytes = encodeCheckpoint(std::move(image));
    if (const auto free = m_files->availableBytes(m_directory); free && *free < bytes.size()) {
        return noSpace(bytes.size());
    }

    const auto name = checkpointName(plan.segment);
    const auto unfinished = path(name + ".new");
    const auto file = m_files->create(unfinished);
    if (!file) {
        return file.error();
    }
    const auto portion = [&](std::uint64_t at, std::uint64_t size) {
        return BytesView(bytes).substr(at, size);
    };
    if (const auto filled = fill(**file, bytes.size(), always, portion); !filled) {
        // Remove the unfinished file, which would keep a full disk full.
        static_cast<void>(m_files->remove(unfinished));
        return filled.error();
    }
    return std::uint64_t{bytes.size()};
}

Result<void> Storage::finishCheckpoint(const CheckpointPlan& plan, std::uint64_t bytes)
{
    const auto name = checkpointName(plan.segment);
    const auto unfinished = path(name + ".new");
    if (const auto renamed = m_files->rename(unfinished, path(name)); !renamed) {
        return renamed.error();
    }
    if (const auto synced = m_files->syncDirectory(m_directory); !synced) {
        return synced.error();
    }
    if (const auto noted = requireFile(name, false); !noted) {
        return noted.error();
    }
    std::vector<std::string> old;
    {
        const std::lock_guard guard(m_shared);
        for (auto number = m_checkpoint; number != 0 && number < plan.segment; ++number) {
            old.push_back(segmentName(number));
        }
        // The previous checkpoint may be the same file, if an earlier attempt completed the file
        // and then failed.
        if (m_checkpoint != 0 && m_checkpoint != plan.segment) {
            old.push_back(checkpointName(m_checkpoint));
        }
        for (const auto& each : old) {
            m_requiredFiles.erase(each);
        }
        m_checkpoint = plan.segment;
        m_checkpointBytes = bytes;
        m_checkpointing = false;
    }
    return recycle(old);
}

/// Removes files that are no longer needed. Segments of the right size are kept for reuse.
Result<void> Storage::recycle(const std::vector<std::string>& names)
{
    for (const auto& name : names) {
        const bool isSpare = numberInName(name, "spare").has_value();
        const auto bytes = m_files->size(path(name));
        if (!bytes) {
            return bytes.error();
        }
        bool room = false;
        std::string spare;
        {
            const std::lock_guard guard(m_shared);
            room = !m_isLowOnSpace && m_spares.size() < maxSpares;
            if (isSpare) {
                m_spareNumber = std::max(m_spareNumber, *numberInName(name, "spare"));
                spare = name;
            } else {
                spare = fmt::format("spare-{:010}", ++m_spareNumber);
            }
        }
        const bool fits = *bytes >= m_limits.segmentBytes && *bytes <= 2 * m_limits.segmentBytes;
        if (!room || !fits || !(isSpare || numberInName(name, "log"))) {
            if (const auto removed = m_files->remove(path(name)); !removed) {
                return removed.error();
            }
            continue;
        }
        if (!isSpare) {
            if (const auto renamed = m_files->rename(path(name), path(spare)); !renamed) {
                return renamed.error();
            }
        }
        keepSpare({spare, *bytes});
    }
    return {};
}

bool Storage::wantsSegment() const
{
    const std::lock_guard guard(m_shared);
    // A checkpoint frees old segments for reuse. So no new segment is prepared while a small
    // checkpoint is being written, or any checkpoint on a nearly full disk.
    const bool checkpointFirst = m_isLowOnSpace || m_checkpointBytes < m_limits.segmentBytes / 2;
    return m_spares.empty() && !(checkpointFirst && m_checkpointing);
}

bool Storage::isOutOfSegments() const
{
    const std::lock_guard guard(m_shared);
    return m_isLowOnSpace && m_spares.empty() && m_reserve == 0;
}

std::uint64_t Storage::smallSegmentBytes() const
{
    return std::max(m_limits.segmentBytes / 4,
                    std::min(m_limits.firstSegmentBytes, m_limits.segmentBytes));
}

Error Storage::noSpace(std::uint64_t needed) const
{
    return fail(fmt::format("{} needs {} MiB of free space: {}", m_directory, (needed >> 20U) + 1,
                            std::generic_category().message(ENOSPC)));
}

/// Returns the size for the next segment, leaving enough free space for a checkpoint and a boot.
/// The next checkpoint is at most as large as the last checkpoint plus the log since then.
Result<std::uint64_t> Storage::nextSegmentBytes()
{
    const auto free = m_files->availableBytes(m_directory);
    const std::lock_guard guard(m_shared);
    const auto kept =
        m_checkpointBytes + m_sinceCheckpoint + m_reserve + 2 * m_limits.firstSegmentBytes;
    m_isLowOnSpace = free && *free < kept + 3 * m_limits.segmentBytes;
    if (!m_isLowOnSpace) {
        return m_limits.segmentBytes;
    }
    if (*free < kept + smallSegmentBytes()) {
        return noSpace(kept + smallSegmentBytes());
    }
    return smallSegmentBytes();
}

Result<void> Storage::prepareSegment(const ShouldContinue& goOn)
{
    const auto inPlace = checkFiles();
    const auto bytes = inPlace ? nextSegmentBytes() : inPlace.error();
    if (!bytes) {
        return bytes.error();
    }
    auto spare = makeSpare(*bytes, goOn);
    if (!spare) {
        return spare.error();
    }
    if (*spare) {
        keepSpare(std::move(**spare));
    }
    return {};
}

Result<std::optional<Storage::SpareSegment>> Storage::makeSpare(std::uint64_t bytes,
                                                                const ShouldContinue& goOn)
{
    std::string name;
    {
        const std::lock_guard guard(m_shared);
        name = fmt::format("spare-{:010}", ++m_spareNumber);
    }
    const auto unfinished = path(name + ".new");
    auto file = m_files->create(unfinished);
    if (!file) {
        return file.error();
    }
    BlockWriter writer(std::move(*file));
    const Bytes zeros(portionBytes, '\0');
    const auto portion = [&](std::uint64_t, std::uint64_t size) {
        return BytesView(zeros).substr(0, size);
    };
    const auto filled = fill(writer, bytes, goOn, portion);
    if (!filled || !*filled) {
        // Remove the unfinished file, which would keep a full disk full.
        static_cast<void>(m_files->remove(unfinished));
        return filled ? Result<std::optional<SpareSegment>>(std::nullopt) : filled.error();
    }
    if (const auto renamed = m_files->rename(unfinished, path(name)); !renamed) {
        return renamed.error();
    }
    return std::optional<SpareSegment>(SpareSegment{std::move(name), bytes});
}

Result<void> Storage::rotate()
{
    // The last mark may not be durable yet, but the next segment's head will count it.
    if (m_durable + 1 != m_nextRecord) {
        if (const auto synced = m_segment->sync(); !synced) {
            return synced.error();
        }
        m_durable = m_nextRecord - 1;
    }
    if (auto inPlace = checkFiles(); !inPlace) {
        return inPlace;
    }
    const auto spare = takeSpare();
    // Without a prepared segment, the current segment keeps growing. That is slower, but just as
    // safe.
    return spare ? startSegment(*spare) : Result<void>{};
}

/// Turns a spare file into the next segment. The head is written before the file is renamed, so
/// that every segment has a head.
Result<void> Storage::startSegment(const SpareSegment& spare)
{
    auto file = m_files->open(path(spare.name));
    if (!file) {
        return file.error();
    }
    auto writer = std::make_unique<BlockWriter>(std::move(*file));
    const SegmentHead head{m_owner, m_segmentNumber + 1, m_nextRecord, m_incarnation,
                           fingerprint(*m_protocol->card().write)};
    if (const auto written = writer->writeAt(0, encodeSegmentHead(head)); !written) {
        return written.error();
    }
    if (const auto synced = writer->sync(); !synced) {
        return synced.error();
    }
    const auto name = segmentName(head.segment);
    if (const auto renamed = m_files->rename(path(spare.name), path(name)); !renamed) {
        return renamed.error();
    }
    if (const auto synced = m_files->syncDirectory(m_directory); !synced) {
        return synced.error();
    }
    if (const auto noted = requireFile(name, true); !noted) {
        return noted.error();
    }
    {
        const std::lock_guard guard(m_shared);
        if (const auto last = m_requiredFiles.find(segmentName(m_segmentNumber));
            last != m_requiredFiles.end()) {
            last->second.isOpen = false;
        }
    }
    m_segment = std::move(writer);
    m_segmentNumber = head.segment;
    m_position = segmentHeadBytes;
    m_capacity = spare.bytes;
    m_reserve = m_capacity - std::min(m_position, m_capacity);
    return {};
}

std::optional<Storage::SpareSegment> Storage::takeSpare()
{
    const std::lock_guard guard(m_shared);
    if (m_spares.empty()) {
        return std::nullopt;
    }
    auto spare = std::move(m_spares.back());
    m_spares.pop_back();
    return spare;
}

void Storage::keepSpare(SpareSegment spare)
{
    const std::lock_guard guard(m_shared);
    m_spares.push_back(std::move(spare));
}

std::string Storage::path(const std::string& name) const
{
    return m_directory + "/" + name;
}

} // namespace lightcone::real::cluster
