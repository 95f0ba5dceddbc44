// The formats are defined in PostgreSQL's xlog_internal.h, xlogrecord.h and heapam_xlog.h. They use
// this machine's byte order, because the servers run on this machine.
#include "engine/real/systems/postgres/wal_reader.h"

#include "engine/describe/utf8.h"

#include <algorithm>
#include <cstring>
#include <utility>

namespace lightcone::real::systems::postgres {

namespace {

constexpr std::uint64_t walPageSize = 8192;
constexpr std::size_t recordHeaderSize = 24;
constexpr std::size_t maxKeptOfRecord = 4096;
constexpr std::size_t maxShownEntries = 4;

/// Reads a number at `place`. Returns 0 if the number would extend past the end.
template <class Number>
Number numberAt(BytesView bytes, std::size_t place)
{
    Number number = 0;
    if (place <= bytes.size() && sizeof number <= bytes.size() - place) {
        std::memcpy(&number, bytes.data() + place, sizeof number);
    }
    return number;
}

BytesView bytesFrom(BytesView bytes, std::size_t place)
{
    return bytes.substr(std::min(place, bytes.size()));
}

/// Reads a text column at `place` and advances `place`. Returns nullopt if the value is compressed,
/// stored out of line, or malformed.
std::optional<std::string> takeText(BytesView row, std::size_t& place)
{
    constexpr std::size_t longestShown = 64;
    const auto first = numberAt<std::uint8_t>(row, place);
    const bool isShort = (first & 1U) != 0;
    place = isShort ? place : (place + 3) / 4 * 4;
    const auto word = numberAt<std::uint32_t>(row, place);
    const std::size_t size = isShort ? first >> 1U : word >> 2U;
    const std::size_t header = isShort ? 1 : 4;
    if (size < header || (!isShort && (word & 3U) != 0) || place + size > row.size()) {
        return std::nullopt;
    }
    const auto text = row.substr(place + header, size - header);
    place += size;
    return describe::asUtf8(describe::utf8Prefix(text, longestShown));
}

/// Decodes a row of the table `kv`, which is recognised by having exactly two text columns. For a
/// deleted row, the WAL contains only the key.
std::optional<Entry> entryOfTuple(BytesView tuple, bool isDeleted)
{
    constexpr std::size_t loggedHeader = 5;
    constexpr std::size_t fullHeader = 23;
    const auto columns = numberAt<std::uint16_t>(tuple, 0) & 0x7FFU;
    const std::size_t dataAt = numberAt<std::uint8_t>(tuple, 4);
    if (columns != 2 || dataAt < fullHeader) {
        return std::nullopt;
    }
    const auto row = bytesFrom(tuple, loggedHeader + dataAt - fullHeader);
    std::size_t place = 0;
    auto key = takeText(row, place);
    auto value = isDeleted ? std::optional<std::string>("") : takeText(row, place);
    if (!key || !value || place != row.size()) {
        return std::nullopt;
    }
    return isDeleted ? Entry(kv::Delete{std::move(*key)})
                     : kv::Put{std::move(*key), std::move(*value)};
}

struct RecordParts
{
    std::uint32_t relation = 0; ///< the relation of the first block
    BytesView blockData{}; ///< the data of the first block
    BytesView mainData{};
};

RecordParts partsOfRecord(BytesView record)
{
    constexpr std::uint8_t highestBlock = 32;
    RecordParts parts;
    std::size_t place = recordHeaderSize;
    std::size_t dataAt = 0;
    std::size_t dataSize = 0;
    for (bool first = true; numberAt<std::uint8_t>(record, place) <= highestBlock; first = false) {
        if (place >= record.size()) {
            return {};
        }
        const auto flags = numberAt<std::uint8_t>(record, place + 1);
        dataSize = first ? numberAt<std::uint16_t>(record, place + 2) : dataSize;
        place += 4;
        // A full-page image follows. Lightcone's configuration never enables its compression.
        if ((flags & 0x10U) != 0) {
            dataAt = first ? numberAt<std::uint16_t>(record, place) : dataAt;
            place += 5;
        }
        // The relation is stored only if it differs from that of the previous block.
        if ((flags & 0x80U) == 0) {
            parts.relation = first ? numberAt<std::uint32_t>(record, place + 8) : parts.relation;
            place += 12;
        }
        place += 4;
    }
    const auto id = numberAt<std::uint8_t>(record, place);
    const std::size_t mainSize = id == 255 ? numberAt<std::uint8_t>(record, place + 1)
                                           : numberAt<std::uint32_t>(record, place + 1);
    if (id < 254 || mainSize > record.size()) {
        return {};
    }
    parts.blockData = bytesFrom(record, place + (id == 255 ? 2 : 5) + dataAt).substr(0, dataSize);
    parts.mainData = record.substr(record.size() - mainSize);
    return parts;
}

void countRecord(BytesView record, Ship& ship)
{
    constexpr std::uint8_t transactionManager = 1;
    constexpr std::uint8_t heapManager = 10;
    // The single-user server, which creates the schema, assigns OIDs from this value upwards.
    constexpr std::uint32_t firstUserRelation = 12000;
    const auto operation = numberAt<std::uint8_t>(record, 16) & 0x70U;
    const auto manager = numberAt<std::uint8_t>(record, 17);
    ++ship.records;
    if (manager == transactionManager && (operation == 0x00 || operation == 0x30)) {
        ++ship.commits;
    }
    const bool deletes = operation == 0x10;
    const bool writes = operation == 0x00 || operation == 0x20 || operation == 0x40;
    if (manager != heapManager || !(deletes || writes) || ship.entries.size() == maxShownEntries
        || numberAt<std::uint32_t>(record, 0) != record.size()) {
        return;
    }
    const auto parts = partsOfRecord(record);
    auto entry = entryOfTuple(deletes ? bytesFrom(parts.mainData, 8) : parts.blockData, deletes);
    if (entry && parts.relation >= firstUserRelation) {
        ship.entries.push_back(std::move(*entry));
    }
}

} // namespace

Ship WalReader::read(std::uint64_t position, BytesView bytes)
{
    Ship ship{position + bytes.size(), bytes.size()};
    if (position != m_position) {
        *this = {};
        m_position = position;
    }
    while (!bytes.empty()) {
        if (m_inHeader || m_position % walPageSize == 0) {
            readPageHeader(bytes);
            continue;
        }
        const auto piece = bytes.substr(0, walPageSize - m_position % walPageSize);
        const auto end = m_position + piece.size();
        bytes.remove_prefix(piece.size());
        readRecords(piece, ship);
        m_position = end;
    }
    return ship;
}

void WalReader::readPageHeader(BytesView& bytes)
{
    const auto flags = [this] { return numberAt<std::uint16_t>(m_header, 2); };
    const auto size = [&]() -> std::size_t { return (flags() & 2U) != 0 ? 40 : 24; };
    const auto piece = bytes.substr(0, size() - m_header.size());
    m_header += piece;
    m_position += piece.size();
    bytes.remove_prefix(piece.size());
    m_inHeader = m_header.size() < size();
    if (m_inHeader) {
        return;
    }
    const auto rest = (flags() & 1U) != 0 ? numberAt<std::uint32_t>(m_header, 16) : 0;
    if (m_isLost || rest != m_left) {
        m_record.clear();
        m_left = rest;
        m_skips = rest > 0;
    }
    m_isLost = numberAt<std::uint64_t>(m_header, 8) != m_position - m_header.size();
    m_header.clear();
}

/// Reads WAL records from bytes that lie within one page. Each record is aligned to 8 bytes and
/// starts with its length.
void WalReader::readRecords(BytesView bytes, Ship& ship)
{
    while (!bytes.empty() && !m_isLost) {
        const bool between = m_left == 0 && m_record.empty();
        const auto padding = between ? (8 - m_position % 8) % 8 : 0;
        const auto piece = bytes.substr(0,
                                        padding > 0      ? padding
                                            : m_left > 0 ? m_left
                                                         : 4 - m_record.size());
        bytes.remove_prefix(piece.size());
        m_position += piece.size();
        if (padding > 0) {
            continue;
        }
        m_record += piece.substr(0, maxKeptOfRecord - m_record.size());
        if (m_left > 0) {
            m_left -= piece.size();
            if (m_left == 0 && !std::exchange(m_skips, false)) {
                countRecord(m_record, ship);
            }
            m_record.resize(m_left == 0 ? 0 : m_record.size());
        } else if (m_record.size() == 4) {
            const auto length = numberAt<std::uint32_t>(m_record, 0);
            // After a segment switch, the rest of the segment is zeros, which read as length 0.
            m_isLost = length < recordHeaderSize;
            m_left = m_isLost ? 0 : length - 4;
        }
    }
}

} // namespace lightcone::real::systems::postgres
