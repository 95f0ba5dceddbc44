#include "engine/real/cluster/recorder/flight_part.h"

#include "engine/describe/described.h"
#include "engine/real/cluster/mirror/run_clock.h"
#include "engine/real/cluster/storage/filesystem.h"
#include "engine/session/native/memory_limit.h"
#include "engine/trace/formats/xxh64.h"

#include <algorithm>
#include <fstream>

namespace lightcone::real::cluster {

namespace {

bool hasBelievableTimes(const mirror::Input& input)
{
    const auto fits = [](std::int64_t time) { return time == mirror::clampTimestamp(time); };
    const auto near = [&](Duration time) {
        return time != Duration::min() && fits(std::chrono::abs(time).count());
    };
    const auto* part = std::get_if<mirror::PartBegan>(&input.what);
    return near(input.at.time_since_epoch()) && fits(input.began.value_or(0))
        && near(input.offset.value_or(Duration{}))
        && (part == nullptr
            || std::ranges::all_of(part->members, near, &mirror::MemberImage::offset));
}

/// Returns true for a block of inputs. Such blocks are interleaved with those of a .lightcone file,
/// whose Events blocks always have a nonzero count.
bool holdsInputs(const trace::formats::BlockHeader& header)
{
    return header.kind == trace::formats::BlockKind::Events && header.count == 0;
}

std::size_t offsetAfter(const trace::formats::Block& block)
{
    return block.offset + trace::formats::blockHeaderSize + block.stored.size();
}

/// Decodes the next input. `shape` is nullptr if the file has this build's type of inputs.
std::optional<mirror::Input> nextStoredInput(ByteReader& reader, const describe::ShapePtr& shape)
{
    mirror::Input input;
    const auto before = reader.position();
    if (!shape) {
        input = describe::decode<mirror::Input>(reader);
    } else if (describe::assign(describe::decodeValue(shape, reader), input)) {
        return std::nullopt;
    }
    const bool isValid = reader.ok() && reader.position() > before && hasBelievableTimes(input);
    return isValid ? std::optional(std::move(input)) : std::nullopt;
}

/// Releases 0.6 to 0.8 stored the settings with which they replayed a node of an earlier release.
bool isRetiredHint(const mirror::Input& input)
{
    const auto* remark = std::get_if<mirror::Remarked>(&input.what);
    return input.node && remark != nullptr && remark->text.starts_with("settings:");
}

} // namespace

Result<FlightPart> FlightPart::open(const std::filesystem::path& path)
{
    // Check the magic bytes before reading the whole file, because an unrelated file may not fit in
    // memory.
    const Error isNone{"expected a flight recording header", path.string()};
    Bytes mark(flightMagic.size(), '\0');
    if (std::ifstream in(path, std::ios::binary);
        in.read(mark.data(), static_cast<std::streamsize>(mark.size())) && mark != flightMagic) {
        return isNone;
    }
    const auto size = posixFilesystem().size(path.string());
    if (size && *size > session::memoryLeft().value_or(*size)) {
        return Error{"the recording does not fit in memory", path.string()};
    }
    auto bytes = posixFilesystem().read(path.string());
    if (!bytes) {
        return bytes.error();
    }
    FlightPart part;
    part.m_bytes = std::move(*bytes);
    const auto block =
        part.m_bytes.starts_with(flightMagic) ? part.blockAt(flightMagic.size()) : std::nullopt;
    if (!block) {
        return isNone;
    }
    auto head = FlightHead::decode(*block);
    if (!head) {
        return isNone;
    }
    part.m_head = std::move(*head);
    part.m_begin = offsetAfter(*block);
    auto end = part.m_begin;
    while (const auto next = part.blockAt(end)) {
        end = offsetAfter(*next);
    }
    if (end < part.m_bytes.size()) {
        part.m_damagedAt = end;
    }
    return part;
}

FlightPart::Transcript FlightPart::transcript() const
{
    Transcript found;
    for (auto block = blockAt(m_begin); block; block = blockAt(offsetAfter(*block))) {
        const auto& header = block->header;
        if (!holdsInputs(header)) {
            found.file.append(found.file.empty() ? trace::formats::preamble() : Bytes())
                .append(m_bytes, block->offset, offsetAfter(*block) - block->offset);
        }
        found.lastState = header.holdsStates() ? header.last() : found.lastState;
        found.hasLargeStates |= header.kind == trace::formats::BlockKind::MoreStates;
    }
    return found;
}

void FlightPart::forEachInput(const Progress& progress,
                              const std::function<bool(mirror::Input&)>& take)
{
    const auto& stored = m_head.layout.input;
    const auto shape =
        haveSameEncoding(*stored, *describe::shapeOf<mirror::Input>()) ? nullptr : stored;
    auto time = Instant{};
    for (auto offset = m_begin; offset < m_bytes.size() && !progress.cancelled();) {
        const auto block = blockAt(offset);
        const auto raw = !block          ? std::nullopt
            : holdsInputs(block->header) ? trace::formats::unpack(*block)
                                         : Bytes();
        if (!block || !raw) {
            m_damagedAt = offset;
            return;
        }
        for (ByteReader reader(*raw); !reader.atEnd();) {
            auto input = nextStoredInput(reader, shape);
            if (!input) {
                m_damagedAt = offset;
                return;
            }
            // Releases up to 0.5 stored late inputs in the order of arrival.
            time = input->at = std::max(input->at, time);
            if (!isRetiredHint(*input) && !take(*input)) {
                return;
            }
        }
        offset = offsetAfter(*block);
        progress.report(static_cast<double>(offset) / static_cast<double>(m_bytes.size()));
    }
}

std::optional<trace::formats::Block> FlightPart::blockAt(std::size_t offset) const
{
    const auto rest = BytesView(m_bytes).substr(offset);
    const auto header = trace::formats::readHeader(rest);
    if (!header) {
        return std::nullopt;
    }
    const auto stored = rest.substr(trace::formats::blockHeaderSize, header->storedSize);
    if (stored.size() != header->storedSize || trace::formats::xxh64(stored) != header->checksum) {
        return std::nullopt;
    }
    return trace::formats::Block{*header, offset, stored};
}

} // namespace lightcone::real::cluster
