#include "engine/real/cluster/storage/recovery.h"

#include "engine/describe/described.h"
#include "engine/real/cluster/storage/folder.h"

#include <algorithm>
#include <fmt/format.h>
#include <utility>

namespace lightcone::real::cluster {

namespace {

/// The file names in a data directory by kind, ordered by number.
struct DirectoryListing
{
    std::vector<std::uint64_t> checkpoints;
    std::vector<std::uint64_t> segments;
    std::vector<std::string> spares;
    std::vector<std::string> unfinished;
};

DirectoryListing sorted(const std::vector<std::string>& names)
{
    DirectoryListing listing;
    for (const auto& name : names) {
        if (const auto checkpoint = numberInName(name, "checkpoint")) {
            listing.checkpoints.push_back(*checkpoint);
        } else if (const auto segment = numberInName(name, "log")) {
            listing.segments.push_back(*segment);
        } else if (numberInName(name, "spare")) {
            listing.spares.push_back(name);
        } else if (name.ends_with(".new")) {
            listing.unfinished.push_back(name);
        }
    }
    std::sort(listing.checkpoints.begin(), listing.checkpoints.end());
    std::sort(listing.segments.begin(), listing.segments.end());
    return listing;
}

class Recovery
{
public:
    Recovery(Filesystem& files, std::string directory, const node::Protocol& protocol, Owner owner,
             std::uint64_t minSegment)
        : m_files(&files)
        , m_directory(std::move(directory))
        , m_protocol(&protocol)
        , m_owner(std::move(owner))
        , m_minSegmentBytes(minSegment)
    {
    }

    Result<RecoveredData> run()
    {
        const auto names = m_files->list(m_directory);
        if (!names) {
            return names.error();
        }
        m_listing = sorted(*names);
        m_out.spares = m_listing.spares;
        m_out.unfinished = m_listing.unfinished;
        const bool hasWitness = std::ranges::find(*names, witnessName) != names->end();
        if (hasWitness) {
            if (const auto read = readWitness(); !read) {
                return read.error();
            }
        }
        const auto begun = m_listing.checkpoints.empty() ? begin() : readCheckpoint();
        if (!begun) {
            return begun.error();
        }
        for (const auto number : m_listing.segments) {
            if (number >= m_first) {
                if (const auto done = readSegment(number); !done) {
                    return done.error();
                }
            }
            m_out.last = segmentName(number);
            m_out.read.push_back(m_out.last);
        }
        if (!m_listing.checkpoints.empty() && m_expected == m_first) {
            return damage(segmentName(m_first), "is missing, and the log begins there");
        }
        if (m_witness && m_witness->durable >= m_record) {
            return damage(m_out.last.empty() ? witnessName : m_out.last,
                          fmt::format("shows that the log was truncated: record {} was durable, "
                                      "but the log ends with record {}",
                                      m_witness->durable, m_record - 1));
        }
        if (const auto noted = hasWitness ? Result<void>() : noteLostWitness(); !noted) {
            return noted.error();
        }
        if (!m_whyNoWitness.empty() && m_listing.checkpoints.empty()) {
            return damage(witnessName, m_whyNoWitness + ", and there is no checkpoint");
        }
        if (!m_whyNoWitness.empty() && m_isClosed) {
            m_out.notice = fmt::format("{}/{} {}, but the log is intact: it ends with a clean stop",
                                       m_directory, witnessName, m_whyNoWitness);
        }
        m_out.nextSegment = m_expected;
        m_out.nextRecord = m_record;
        return std::move(m_out);
    }

    /// Returns an error if neither a witness nor a clean stop proves that the log is complete. Call
    /// this after run() has succeeded.
    [[nodiscard]] std::optional<Error> unprovenEnd() const
    {
        if (m_whyNoWitness.empty() || m_isClosed) {
            return std::nullopt;
        }
        return fail(fmt::format("{}/{} {}, and the log does not end with a clean stop, so "
                                "acknowledged writes after its record {} may be lost",
                                m_directory, witnessName, m_whyNoWitness, m_record - 1));
    }

    /// Returns the data that run() had read before it failed.
    RecoveredData takePartialResult() { return std::move(m_out); }

private:
    Error damage(const std::string& name, const std::string& how) const
    {
        return fail(fmt::format(
            "{}/{} {}: the node does not start, because acknowledged writes would be lost. Return "
            "the data directory to the state in which the node left it",
            m_directory, name, how));
    }

    Error mismatch(const std::string& name, const Owner& found) const
    {
        const auto text = [](const Owner& owner) {
            return fmt::format("node {} of cluster '{}', protocol {}", owner.node.value,
                               owner.cluster, owner.protocol);
        };
        return fail(fmt::format("{}/{} belongs to {}; expected {}", m_directory, name, text(found),
                                text(m_owner)));
    }

    /// Decides whether a missing witness file was lost. Release 0.1 wrote no witness. Every release
    /// that stores the members writes a witness first, so stored members prove that a witness
    /// existed.
    Result<void> noteLostWitness()
    {
        const auto members = storedMembers(*m_files, m_directory);
        if (!members) {
            return members.error();
        }
        m_whyNoWitness = members->has_value() ? "is missing" : "";
        return {};
    }

    Result<void> readWitness()
    {
        const auto bytes = m_files->read(m_directory + "/" + witnessName);
        if (!bytes) {
            return bytes.error();
        }
        const auto witness = decodeWitness(*bytes);
        if (witness) {
            m_witness = *witness;
        } else {
            m_whyNoWitness = "cannot be read (" + witness.error().message + ")";
        }
        return {};
    }

    /// Detects truncation: segments are preallocated at their full size. Only the last segment
    /// needs this check, because the end of any other is recorded in its successor.
    Result<void> checkSize(const std::string& name, std::uint64_t number, std::uint64_t bytes) const
    {
        if (number != m_listing.segments.back()) {
            return {};
        }
        const auto prepared =
            m_witness && m_witness->segment == number ? m_witness->bytes : m_minSegmentBytes;
        if (bytes >= prepared) {
            return {};
        }
        return damage(
            name,
            fmt::format("was truncated: expected at least {1} bytes, found {0}", bytes, prepared));
    }

    /// Starts with an empty disk, for a directory without a checkpoint. Such a directory is new, or
    /// its first boot was interrupted, so its only segment must be empty.
    Result<void> begin()
    {
        m_out.disk = m_protocol->makeDisk();
        m_shapes = shapesOf(*m_protocol);
        m_writes = fingerprint(*m_shapes.write);
        m_first = m_expected = m_listing.segments.empty() ? 1 : m_listing.segments.front();
        m_mustBeEmpty = true;
        return {};
    }

    Result<void> readCheckpoint()
    {
        const auto number = m_listing.checkpoints.back();
        const auto name = checkpointName(number);
        const auto bytes = m_files->read(m_directory + "/" + name);
        if (!bytes) {
            return bytes.error();
        }
        const auto image = decodeCheckpoint(*bytes);
        if (!image) {
            return damage(name, "is damaged (" + image.error().message + ")");
        }
        if (image->owner != m_owner) {
            return mismatch(name, image->owner);
        }
        if (const auto restored = restore(*image); !restored) {
            return fail(fmt::format("{}/{} cannot be read by this build of {}: {}", m_directory,
                                    name, m_owner.protocol, restored.error().message));
        }
        m_out.incarnation = image->incarnation;
        m_first = m_expected = image->segment;
        m_record = image->firstRecord;
        for (const auto each : m_listing.checkpoints) {
            m_out.read.push_back(checkpointName(each));
        }
        return {};
    }

    Result<void> restore(const CheckpointImage& image)
    {
        const auto table = describe::ShapeTable::decode(image.shapes);
        if (!table) {
            return table.error();
        }
        m_shapes = {table->at(image.diskShape), table->at(image.writeShape)};
        if (!m_shapes.disk || !m_shapes.write) {
            return fail("it does not contain the types of its values");
        }
        m_writes = fingerprint(*m_shapes.write);
        m_isOurs = m_writes == fingerprint(*m_protocol->card().write);
        auto disk = decodeDisk(image.disk);
        if (!disk) {
            return disk.error();
        }
        m_out.disk = std::move(*disk);
        return {};
    }

    /// Decodes the disk. Only a disk with the types of another build goes through describe::Value,
    /// which takes many times as much memory.
    [[nodiscard]] Result<std::unique_ptr<node::Disk>> decodeDisk(BytesView bytes) const
    {
        if (fingerprint(*m_shapes.disk) == fingerprint(*shapesOf(*m_protocol).disk)) {
            return m_protocol->disk(bytes);
        }
        const auto value = describe::decodeValue(m_shapes.disk, bytes);
        return value ? m_protocol->restoreDisk(*value) : value.error();
    }

    Result<void> readSegment(std::uint64_t number)
    {
        const auto name = segmentName(number);
        if (number != m_expected) {
            return damage(segmentName(m_expected), "is missing, and " + name + " is there");
        }
        const auto bytes = m_files->read(m_directory + "/" + name);
        if (!bytes) {
            return bytes.error();
        }
        if (const auto whole = checkSize(name, number, bytes->size()); !whole) {
            return whole.error();
        }
        const auto head = decodeSegmentHead(*bytes);
        if (!head) {
            return damage(name, "is damaged (" + head.error().message + ")");
        }
        if (head->owner != m_owner) {
            return mismatch(name, head->owner);
        }
        if (head->segment != number || (head->firstRecord != m_record && !m_mustBeEmpty)) {
            return damage(name,
                          fmt::format("does not continue the log: it begins with record {} of "
                                      "segment {}, expected record {}",
                                      head->firstRecord, head->segment, m_record));
        }
        m_record = head->firstRecord;
        const auto last = replay(name, number, *bytes, head->writes);
        if (!last) {
            return last.error();
        }
        ++m_expected;
        return {};
    }

    /// Returns the number of the next segment's first record, which is where this segment ends.
    /// Returns nullopt for the last segment.
    Result<std::optional<std::uint64_t>> beginOfNext(std::uint64_t number)
    {
        const auto& segments = m_listing.segments;
        const auto next = std::upper_bound(segments.begin(), segments.end(), number);
        if (next == segments.end()) {
            return std::optional<std::uint64_t>{};
        }
        const auto name = segmentName(*next);
        const auto bytes = m_files->read(m_directory + "/" + name);
        if (!bytes) {
            return bytes.error();
        }
        const auto head = decodeSegmentHead(*bytes);
        if (!head) {
            return damage(name, "is damaged (" + head.error().message + ")");
        }
        return std::optional(head->firstRecord);
    }

    Result<void> replay(const std::string& name, std::uint64_t number, BytesView file,
                        std::uint64_t writes)
    {
        const auto end = beginOfNext(number);
        if (!end) {
            return end.error();
        }
        std::size_t position = segmentHeadBytes;
        m_isClosed = false;
        while (*end != m_record) {
            const auto found = recordAt(file, position, number);
            if (!found || found->head.number != m_record) {
                return *end ? lostRecordError(name, position)
                            : handleGap(name, number, file, position);
            }
            if (m_mustBeEmpty) {
                return damage(name, "contains records, but there is no checkpoint before it");
            }
            if (const auto applied = apply(*found, writes); !applied) {
                return damage(name,
                              fmt::format("has an invalid record {} at byte {} ({})", m_record,
                                          position, applied.error().message));
            }
            m_isClosed = found->head.kind == RecordKind::Close;
            position = found->end;
            ++m_record;
        }
        return {};
    }

    Error lostRecordError(const std::string& name, std::size_t position) const
    {
        return damage(
            name,
            fmt::format(
                "is damaged at byte {}: record {} cannot be read, although later records exist",
                position, m_record));
    }

    Result<void> handleGap(const std::string& name, std::uint64_t number, BytesView file,
                           std::size_t position)
    {
        switch (classifyGap(file, position, number, m_record)) {
        case RecordGap::Nothing:
            return {};
        case RecordGap::Damaged:
            return lostRecordError(name, position);
        case RecordGap::Torn:
            m_out.notice = fmt::format("{}/{} ends at byte {} with an unfinished write: record {} "
                                       "and later ones were never acknowledged and are ignored",
                                       m_directory, name, position, m_record);
            return {};
        }
        return {};
    }

    Result<void> apply(const FoundRecord& record, std::uint64_t writes)
    {
        if (record.head.kind != RecordKind::Write) {
            return {};
        }
        if (writes != m_writes) {
            return fail("the segment and its checkpoint were written by different builds");
        }
        if (m_isOurs) {
            const auto write = m_protocol->payload(node::PayloadRole::Write, record.body);
            return write ? applied(*write) : write.error();
        }
        const auto value = describe::decodeValue(m_shapes.write, record.body);
        if (!value) {
            return value.error();
        }
        const auto write = m_protocol->payload(node::PayloadRole::Write, *value);
        return write ? applied(*write) : write.error();
    }

    Result<void> applied(const node::PayloadPtr& write)
    {
        if (m_discarding != nullptr) {
            if (auto writes = m_discarding->discardedBy(*m_out.disk, *write); !writes.empty()) {
                m_out.discarded.push_back(std::move(writes));
            }
        }
        m_out.disk->apply(*write);
        return {};
    }

    Filesystem* m_files;
    std::string m_directory;
    const node::Protocol* m_protocol;
    const node::Discarding* m_discarding = node::discardingOf(*m_protocol);
    Owner m_owner;
    std::uint64_t m_minSegmentBytes;
    std::optional<DurabilityWitness> m_witness;
    std::string m_whyNoWitness; ///< empty if the witness was read or never existed
    bool m_isClosed = false; ///< the last record that was read is a Close
    DirectoryListing m_listing;
    RecoveredData m_out;
    StoredShapes m_shapes;
    std::uint64_t m_writes = 0; ///< the fingerprint of the records' type
    bool m_isOurs = true; ///< true if the records have this build's type
    bool m_mustBeEmpty = false;
    std::uint64_t m_first = 0; ///< the first segment to read
    std::uint64_t m_expected = 0; ///< the number of the next segment
    std::uint64_t m_record = 1; ///< the number of the next record
};

} // namespace

Result<RecoveredData> recover(Filesystem& files, const std::string& directory,
                              const node::Protocol& protocol, const Owner& owner,
                              std::uint64_t minSegment)
{
    Recovery recovery(files, directory, protocol, owner, minSegment);
    auto whole = recovery.run();
    if (const auto unproven = whole ? recovery.unprovenEnd() : std::nullopt) {
        return fail(unproven->message);
    }
    return whole;
}

Result<SalvagedData> salvage(Filesystem& files, const std::string& directory,
                             const node::Protocol& protocol, const Owner& owner,
                             std::uint64_t minSegment)
{
    Recovery recovery(files, directory, protocol, owner, minSegment);
    auto whole = recovery.run();
    if (whole) {
        return SalvagedData{std::move(*whole), {}, recovery.unprovenEnd()};
    }
    auto part = recovery.takePartialResult();
    if (part.incarnation == 0) {
        return whole.error();
    }
    return SalvagedData{std::move(part), whole.error()};
}

Result<void> acceptLogEnd(Filesystem& files, const std::string& directory,
                          const RecoveredData& recovered)
{
    const auto path = directory + "/" + recovered.last;
    const auto segment = files.open(path);
    const auto synced = segment ? (*segment)->sync() : segment.error();
    const auto bytes = synced ? files.size(path) : synced.error();
    if (!bytes) {
        return bytes.error();
    }
    return replaceFile(
        files, directory, witnessName,
        encodeWitness({recovered.nextSegment - 1, *bytes, recovered.nextRecord - 1}));
}

StoredShapes shapesOf(const node::Protocol& protocol)
{
    return {protocol.makeDisk()->describe().shape(), protocol.card().write};
}

} // namespace lightcone::real::cluster
