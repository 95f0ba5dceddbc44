#include "engine/node/catalog.h"
#include "engine/trace/card_evaluator.h"
#include "engine/trace/card_rows.h"
#include "engine/trace/formats/about_block.h"
#include "engine/trace/formats/blocks.h"
#include "engine/trace/formats/event_block.h"
#include "engine/trace/formats/file_states.h"
#include "engine/trace/formats/lane_block.h"
#include "engine/trace/formats/lightcone_file.h"
#include "engine/trace/formats/xxh64.h"
#include "engine/trace/losses.h"
#include "engine/trace/marks.h"
#include "engine/trace/origins.h"
#include "engine/trace/program_title.h"

#include <algorithm>
#include <filesystem>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <fstream>
#include <map>
#include <new>
#include <set>

namespace lightcone::trace::formats {

namespace {

/// Derives the failure replies from the card's episode rows. Cards of earlier releases have no
/// separate list of failures.
std::vector<node::WordsCard> failuresOfEpisodes(const RunInfo& about)
{
    std::vector<node::WordsCard> failures;
    for (const auto& row : about.card.pictures.episodes) {
        auto reply = fieldPathOf(row, "reply");
        if (!reply.empty() && fieldPathOf(row, "is") == "failure"
            && CardEvaluator(about, &about.parameters).holds(row.when)) {
            const auto type = takeUpTo(reply, " ");
            failures.push_back({std::string(type), std::string(reply), "answered with a failure"});
        }
    }
    return failures;
}

/// Marks a stored card's episode "snapshot" as part of a catch-up. Cards of earlier releases
/// identify that episode only by its name.
void markSnapshotAsCatchUp(node::Card& card)
{
    for (auto& row : card.pictures.episodes) {
        if (row.name == "snapshot" && fieldPathOf(row, "is").empty()) {
            row.fields.push_back({"is", "catchUp"});
        }
    }
}

/// The max size of a file, far above the size of the longest trace.
constexpr std::uint64_t largestFile = std::uint64_t{16} << 30U;

/// A position where the expected block is missing.
struct MissingBlock
{
    std::size_t offset = 0;
    bool fileEnds = false; ///< true if the file ends within the block
    std::optional<BlockHeader> header; ///< set if at least the header is valid
};

struct BlockScan
{
    std::vector<Block> blocks;
    std::vector<MissingBlock> holes;
    bool ended = false; ///< true if the End block was reached
};

std::optional<std::size_t> nextBlock(BytesView file, std::size_t from)
{
    for (auto at = file.find(blockMagic, from); at != BytesView::npos;
         at = file.find(blockMagic, at + 1)) {
        if (readHeader(file.substr(at))) {
            return at;
        }
    }
    return std::nullopt;
}

/// Finds all blocks. After a damaged header, searches for the magic bytes of the next block.
BlockScan scan(BytesView file)
{
    BlockScan found;
    auto offset = preambleSize;
    while (offset < file.size() && !found.ended) {
        const auto rest = file.substr(offset);
        const auto header = readHeader(rest);
        if (!header) {
            const auto next = nextBlock(file, offset + 1);
            found.holes.push_back({offset, !next && rest.size() < blockHeaderSize, std::nullopt});
            if (!next) {
                break;
            }
            offset = *next;
            continue;
        }
        if (header->storedSize > rest.size() - blockHeaderSize) {
            found.holes.push_back({offset, true, header});
            break;
        }
        const Block block{*header, offset, rest.substr(blockHeaderSize, header->storedSize)};
        if (xxh64(block.stored) == header->checksum) {
            found.blocks.push_back(block);
            found.ended = header->kind == BlockKind::End;
        } else {
            found.holes.push_back({offset, false, header});
        }
        offset += blockHeaderSize + header->storedSize;
    }
    return found;
}

struct EndBlock
{
    std::uint64_t events = 0;
    std::uint64_t hash = 0;
};

std::optional<EndBlock> readEnd(const Block& block)
{
    const auto raw = unpack(block);
    ByteReader reader(raw ? BytesView(*raw) : BytesView{});
    EndBlock end;
    end.events = reader.varint();
    end.hash = reader.fixed64();
    return reader.ok() ? std::optional(end) : std::nullopt;
}

std::optional<std::string> refusal(BytesView file)
{
    if (file.substr(0, fileMagic.size()) != fileMagic.substr(0, file.size()) || file.empty()) {
        return "is not a Lightcone file: it does not begin with the Lightcone signature";
    }
    if (file.size() < preambleSize) {
        return fmt::format("ends at byte {}, inside its {}-byte header: nothing can be read",
                           file.size(), preambleSize);
    }
    ByteReader reader(file.substr(fileMagic.size(), preambleSize - fileMagic.size()));
    const auto version = static_cast<std::uint16_t>(reader.byte() | reader.byte() << 8);
    reader.raw(2);
    if (reader.fixed32() != static_cast<std::uint32_t>(xxh64(file.substr(0, 12)))) {
        return "is damaged at byte 8, in its version: nothing can be read";
    }
    if (version == 0 || version > fileVersion) {
        return fmt::format("has format version {}, but this build reads versions up to {}", version,
                           fileVersion);
    }
    return std::nullopt;
}

/// Formats a number with thousands separators, such as "1,234,567".
std::string grouped(std::uint64_t number)
{
    auto digits = std::to_string(number);
    for (auto place = digits.size(); place > 3; place -= 3) {
        digits.insert(place - 3, ",");
    }
    return digits;
}

class TraceLoader
{
public:
    TraceLoader(FileBytes file, const Progress& progress)
        : m_file(std::move(file))
        , m_progress(&progress)
        , m_scan(scan(*m_file))
    {
    }

    Result<LoadedTrace> open()
    {
        auto about = readAbout();
        if (!about) {
            return fail(fmt::format(
                "is damaged at byte {}, in the description of the run: nothing can be read",
                preambleSize));
        }
        for (const auto& member : about->about.members) {
            m_members.insert(member.id);
        }
        // A file of an earlier release has no pictures, so take them from the built-in protocol.
        auto& card = about->about.card;
        if (const auto* protocol = node::findProtocol(card.id);
            protocol != nullptr && card.pictures.empty()) {
            card.pictures = protocol->card().pictures;
            card.pictures.waits.clear(); // such a file has no marks either
            card.pictures.algorithm.clear();
        } else if (protocol != nullptr && card.pictures.failures.empty()) {
            card.pictures.failures = protocol->card().pictures.failures;
        }
        if (const auto* protocol = node::findProtocol(card.id)) {
            card.pictures.parseStepPlans = protocol->card().pictures.parseStepPlans;
            if (card.pictures.stalls.empty() && !card.pictures.waits.empty()) {
                card.pictures.stalls = protocol->card().pictures.stalls;
            }
            if (card.pictures.meanings.empty()) {
                card.pictures.meanings = protocol->card().pictures.meanings;
            }
        }
        if (card.pictures.failures.empty()) {
            card.pictures.failures = failuresOfEpisodes(about->about);
        }
        markSnapshotAsCatchUp(card);
        if (about->about.origin == programsOrigin) {
            card.title = programTitle(card.title); // Older files have all arguments in their title.
        }
        m_opened.trace = std::make_shared<Trace>(std::move(about->about));
        takeShapes(about->shapes);
        if (!takeBlocks()) {
            return fail("was not opened: cancelled");
        }
        if (!m_segments.empty()) {
            m_opened.states = std::make_shared<FileStates>(m_file, m_opened.trace, m_shapes,
                                                           std::move(m_segments));
        }
        if (m_lanes) {
            const EventId last(m_opened.trace->size());
            if (const auto lanes = decodeLanes(*m_lanes, last)) {
                m_opened.trace->lanes().copy(*lanes, last);
            }
        }
        m_opened.damage = damage();
        return std::move(m_opened);
    }

private:
    std::optional<DecodedAbout> readAbout() const
    {
        if (m_scan.blocks.empty() || m_scan.blocks.front().header.kind != BlockKind::About) {
            return std::nullopt;
        }
        const auto raw = unpack(m_scan.blocks.front());
        return raw ? decodeAbout(*raw) : std::nullopt;
    }

    void takeShapes(const describe::ShapeTable& table)
    {
        m_shapes = std::make_shared<const std::vector<describe::ShapePtr>>(table.shapes());
    }

    /// Reads all blocks. Returns false if cancelled.
    bool takeBlocks()
    {
        const Block* payloads = nullptr;
        for (const auto& block : m_scan.blocks) {
            bool sound = true;
            switch (block.header.kind) {
            case BlockKind::Shapes:
                sound = takeShapes(block);
                break;
            case BlockKind::Payloads:
                payloads = &block;
                break;
            case BlockKind::Events:
                sound = takeEvents(block, payloads);
                break;
            case BlockKind::States:
            case BlockKind::LargeStates:
            case BlockKind::MoreStates:
                takeStates(block);
                break;
            case BlockKind::Lanes:
                m_lanes = unpack(block);
                break;
            case BlockKind::Annotations: {
                const auto raw = unpack(block);
                sound = raw && m_opened.trace->annotations().decode(*raw);
                break;
            }
            case BlockKind::Reasons: {
                const auto raw = unpack(block);
                sound = raw && m_opened.trace->reasons().decode(*raw);
                break;
            }
            case BlockKind::Marks: {
                const auto raw = unpack(block);
                sound = raw && m_opened.trace->marks().decode(*raw);
                break;
            }
            case BlockKind::Rules: {
                const auto raw = unpack(block);
                sound = raw && m_opened.trace->marks().rules().decode(*raw);
                break;
            }
            case BlockKind::Losses: {
                const auto raw = unpack(block);
                sound = raw && m_opened.trace->losses().decode(*raw);
                break;
            }
            case BlockKind::End:
                m_end = readEnd(block);
                break;
            default:
                break; // skip a block kind that a newer build has added
            }
            if (!sound) {
                m_scan.holes.push_back({block.offset, false, block.header});
            }
            if (m_progress->cancelled()) {
                return false;
            }
            m_progress->report(static_cast<double>(block.offset + block.stored.size())
                               / static_cast<double>(m_file->size()));
        }
        std::sort(m_scan.holes.begin(), m_scan.holes.end(),
                  [](const MissingBlock& a, const MissingBlock& b) { return a.offset < b.offset; });
        const auto size = m_opened.trace->size();
        while (!m_segments.empty() && m_segments.back().first.value > size) {
            m_segments.pop_back();
        }
        if (!m_segments.empty()) {
            m_segments.back().last = std::min(m_segments.back().last, EventId(size));
        }
        if (m_end) {
            m_opened.hash = m_end->hash;
        }
        return true;
    }

    bool takeShapes(const Block& block)
    {
        const auto raw = unpack(block);
        if (!raw) {
            return false;
        }
        const auto table = describe::ShapeTable::decode(*raw);
        // Existing type numbers keep their meaning, so a new table cannot be smaller than the
        // previous table.
        if (!table || table->shapes().size() < m_shapes->size()) {
            return false;
        }
        takeShapes(*table);
        return true;
    }

    bool takeEvents(const Block& block, const Block* payloads)
    {
        const auto& header = block.header;
        if (m_eventsEnd) {
            return true;
        }
        const auto size = m_opened.trace->size();
        if (header.first.value != size + 1 || header.count == 0
            || header.count > Trace::maxEvents - size) {
            m_eventsEnd = true;
            // Events are missing before this block, and that damage is reported separately.
            return true;
        }
        EventContext context;
        context.file = m_file;
        context.shapes = m_shapes;
        const bool belongs = payloads != nullptr && payloads->header.first == header.first;
        context.payloads = belongs ? payloads : nullptr;
        context.knownNode = [this](NodeId node) { return knows(node); };
        const auto raw = unpack(block);
        const bool decoded = raw && decodeEvents(header, *raw, context, *m_opened.trace);
        m_eventsEnd = !decoded;
        return decoded;
    }

    /// Returns true if the node id is acceptable. Without a limit, a small file could create a lane
    /// with every byte. Clients of real nodes have random ids, so only their count is limited.
    bool knows(NodeId node)
    {
        constexpr std::uint32_t maximum = 4096;
        constexpr std::size_t maxClients = 65536;
        if (!isClient(node)) {
            return node.value <= maximum || m_members.contains(node);
        }
        if (!hasRandomId(node) || m_clients.contains(node)) {
            return true;
        }
        return m_clients.size() < maxClients && m_clients.insert(node).second;
    }

    void takeStates(const Block& block)
    {
        const auto& header = block.header;
        const auto next =
            m_segments.empty() ? EventId(1) : EventId(m_segments.back().last.value + 1);
        if (header.count == 0 || header.first < next || header.first.value > Trace::maxEvents) {
            return;
        }
        if (header.kind != BlockKind::MoreStates) {
            m_segments.push_back({header.first, header.last(), {block}});
        } else if (!m_segments.empty() && header.first == next) {
            m_segments.back().last = header.last();
            m_segments.back().blocks.push_back(block);
        }
    }

    /// Maps the last event of a block of states to the last event of the MoreStates blocks that
    /// continue it.
    std::map<EventId, EventId> continuations() const
    {
        std::map<EventId, EventId> ends;
        for (auto block = m_scan.blocks.rbegin(); block != m_scan.blocks.rend(); ++block) {
            if (const auto& header = block->header; header.kind == BlockKind::MoreStates) {
                ends[EventId(header.first.value - 1)] =
                    std::max(header.last(), ends[header.last()]);
            }
        }
        return ends;
    }

    std::optional<std::string> damage() const
    {
        const auto size = m_opened.trace->size();
        const auto total = m_end ? std::optional(m_end->events) : std::nullopt;
        const bool whole = total && *total == size;
        if (m_scan.holes.empty() && m_scan.ended && whole) {
            return std::nullopt;
        }
        if (m_scan.holes.empty() && !m_scan.ended) {
            return fmt::format("The file is incomplete: it ends at event {}.", grouped(size));
        }
        if (m_scan.holes.empty()) {
            return fmt::format("The file's event count is {}, but it contains {}.",
                               grouped(total.value_or(0)), grouped(size));
        }
        const auto& hole = m_scan.holes.front();
        const auto where = hole.fileEnds
            ? fmt::format("The file is truncated in the block that begins at byte {}",
                          grouped(hole.offset))
            : fmt::format("The file is damaged in the block that begins at byte {}",
                          grouped(hole.offset));
        return where + ": " + lost(size, total, whole) + ".";
    }

    std::string lost(std::uint64_t size, std::optional<std::uint64_t> total, bool whole) const
    {
        std::vector<std::string> parts;
        if (total && !whole) {
            parts.push_back(
                fmt::format("events {} to {} are lost", grouped(size + 1), grouped(*total)));
        } else if (!total) {
            parts.push_back(size == 0
                                ? std::string("all its events are lost")
                                : fmt::format("everything after event {} is lost", grouped(size)));
        }
        auto continued = continuations();
        for (const auto& hole : m_scan.holes) {
            if (!hole.header || hole.header->first.value > size) {
                continue;
            }
            if (hole.header->holdsStates()) {
                const auto own = hole.header->last();
                const auto last = std::min(std::max(own, continued[own]).value, size);
                parts.push_back(fmt::format("the nodes' states at events {} to {} are lost",
                                            grouped(hole.header->first.value), grouped(last)));
            } else if (hole.header->kind == BlockKind::Lanes) {
                parts.emplace_back("the nodes' roles along the timeline are lost");
            } else if (hole.header->kind == BlockKind::Annotations) {
                parts.emplace_back("the notes and arrows are lost");
            } else if (hole.header->kind == BlockKind::Reasons) {
                parts.emplace_back("the reasons for refusals are lost");
            } else if (hole.header->kind == BlockKind::Marks) {
                parts.emplace_back("the records of what the nodes waited for are lost");
            } else if (hole.header->kind == BlockKind::Rules) {
                parts.emplace_back("the rules that steps followed are lost");
            } else if (hole.header->kind == BlockKind::Losses) {
                parts.emplace_back("the list of lost writes is lost");
            }
        }
        return parts.empty() ? "some of the nodes' states are lost"
                             : fmt::format("{}", fmt::join(parts, ", and "));
    }

    FileBytes m_file;
    const Progress* m_progress;
    BlockScan m_scan;
    LoadedTrace m_opened;
    std::set<NodeId> m_members;
    std::set<NodeId> m_clients; ///< the clients with random ids seen so far
    std::shared_ptr<const std::vector<describe::ShapePtr>> m_shapes;
    std::vector<FileStates::Segment> m_segments;
    std::optional<Bytes> m_lanes;
    std::optional<EndBlock> m_end;
    bool m_eventsEnd = false;
};

std::optional<Bytes> readBytes(std::istream& in, std::uint64_t offset, std::uint64_t size)
{
    Bytes bytes(size, '\0');
    in.seekg(static_cast<std::streamoff>(offset));
    in.read(bytes.data(), static_cast<std::streamsize>(size));
    if (static_cast<std::uint64_t>(in.gcount()) != size) {
        return std::nullopt;
    }
    return bytes;
}

/// A file stream and its size.
struct InputFile
{
    std::ifstream in;
    std::uint64_t size = 0;
};

Result<InputFile> openSource(const std::string& path)
{
    std::error_code error;
    const auto status = std::filesystem::status(path, error);
    if (!std::filesystem::exists(status)) {
        return Error{"does not exist", path};
    }
    if (!std::filesystem::is_regular_file(status)) {
        return Error{"is not a file", path};
    }
    InputFile source{std::ifstream(path, std::ios::binary),
                     std::filesystem::file_size(path, error)};
    if (!source.in || error) {
        return Error{"cannot be opened for reading", path};
    }
    return source;
}

} // namespace

Result<LoadedTrace> readLightcone(Bytes file, const std::string& name, const Progress& progress)
{
    if (const auto why = refusal(file)) {
        return Error{*why, name};
    }
    auto opened = TraceLoader(std::make_shared<const Bytes>(std::move(file)), progress).open();
    if (!opened) {
        return Error{opened.error().message, name};
    }
    return opened;
}

Result<LoadedTrace> openLightcone(const std::string& path, const Progress& progress)
{
    auto source = openSource(path);
    if (!source) {
        return source.error();
    }
    // Check the header before reading the rest, because a file of another format may be larger than
    // the memory.
    const auto begin =
        readBytes(source->in, 0, std::min<std::uint64_t>(source->size, preambleSize));
    if (const auto why = begin ? refusal(*begin) : std::optional<std::string>("cannot be read")) {
        return Error{*why, path};
    }
    if (source->size > largestFile) {
        return Error{fmt::format("has {} bytes, but a trace file can have at most {} GiB",
                                 grouped(source->size), largestFile >> 30U),
                     path};
    }
    try {
        auto bytes = readBytes(source->in, 0, source->size);
        if (!bytes) {
            return Error{"cannot be read", path};
        }
        return readLightcone(std::move(*bytes), path, progress);
    } catch (const std::bad_alloc&) {
        return Error{"does not fit in memory", path};
    }
}

Result<FileSummary> readSummary(const std::string& path)
{
    auto source = openSource(path);
    if (!source) {
        return source.error();
    }
    auto& in = source->in;
    const auto size = source->size;
    const auto begin =
        readBytes(in, 0, std::min<std::uint64_t>(size, preambleSize + blockHeaderSize));
    if (const auto why = begin ? refusal(*begin) : std::optional<std::string>("cannot be read")) {
        return Error{*why, path};
    }
    const auto damaged = [&] {
        return Error{
            fmt::format("is damaged at byte {}, in the description of the run: nothing can be read",
                        preambleSize),
            path};
    };
    const auto blockAt = [&](std::uint64_t offset, Bytes& bytes) -> std::optional<Block> {
        if (offset > size || size - offset < blockHeaderSize) {
            return std::nullopt;
        }
        in.clear();
        const auto head = readBytes(in, offset, blockHeaderSize);
        const auto header = head ? readHeader(*head) : std::nullopt;
        if (!header || header->storedSize > size - offset - blockHeaderSize) {
            return std::nullopt;
        }
        auto stored = readBytes(in, offset + blockHeaderSize, header->storedSize);
        if (!stored || xxh64(*stored) != header->checksum) {
            return std::nullopt;
        }
        bytes = std::move(*stored);
        return Block{*header, static_cast<std::size_t>(offset), bytes};
    };
    Bytes bytes;
    const auto block = blockAt(preambleSize, bytes);
    const auto raw =
        block && block->header.kind == BlockKind::About ? unpack(*block) : std::nullopt;
    auto about = raw ? decodeAbout(*raw) : std::nullopt;
    if (!about) {
        return damaged();
    }
    FileSummary summary{std::move(about->about), std::nullopt, std::move(about->creator)};
    in.clear();
    const auto trailer =
        size >= trailerSize ? readBytes(in, size - trailerSize, trailerSize) : std::nullopt;
    if (trailer && trailer->substr(8) == endMagic) {
        const auto end = blockAt(ByteReader(*trailer).fixed64(), bytes);
        const auto read = end && end->header.kind == BlockKind::End ? readEnd(*end) : std::nullopt;
        summary.events = read ? std::optional(read->events) : std::nullopt;
    }
    return summary;
}

} // namespace lightcone::trace::formats
