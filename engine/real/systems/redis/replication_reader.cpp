#include "engine/real/systems/redis/replication_reader.h"

#include <algorithm>
#include <utility>

namespace lightcone::real::systems::redis {

namespace {

constexpr std::size_t snapshotMarkSize = 40;
constexpr std::size_t longestSnapshotHeader = snapshotMarkSize + 7;
constexpr std::size_t entriesPerShip = 64;

} // namespace

std::string commandNameOf(const RespValue& command)
{
    auto name = command[0].text;
    for (auto& c : name) {
        c = c >= 'a' && c <= 'z' ? static_cast<char>(c - 'a' + 'A') : c;
    }
    const bool isName = !name.empty() && name.size() <= 24
        && name.find_first_not_of("ABCDEFGHIJKLMNOPQRSTUVWXYZ_.") == std::string::npos;
    return isName ? name : "?";
}

ReplicationReader::ReplicationReader(std::uint64_t offset, bool hasSnapshot, bool chatter)
    : m_part(hasSnapshot ? Part::Header : Part::Commands)
    , m_chatter(chatter)
    , m_offset(offset)
{
}

std::optional<Message> ReplicationReader::read(BytesView& bytes)
{
    if (m_part == Part::Header) {
        readHeader(bytes);
        return std::nullopt;
    }
    return m_part == Part::Snapshot ? readSnapshot(bytes) : readCommands(bytes);
}

void ReplicationReader::readHeader(BytesView& bytes)
{
    // Skip the empty lines that the primary sends as keep-alives while it creates the snapshot.
    while (!bytes.empty() && !m_tail.ends_with('\n') && m_tail.size() < longestSnapshotHeader) {
        if (!m_tail.empty() || bytes.front() != '\n') {
            m_tail += bytes.front();
        }
        bytes.remove_prefix(1);
    }
    if (!m_tail.ends_with('\n') && m_tail.size() < longestSnapshotHeader) {
        return;
    }
    if (m_tail.starts_with("$EOF:") && m_tail.size() == longestSnapshotHeader) {
        m_eofMarker = m_tail.substr(5, snapshotMarkSize);
    } else if (m_tail.starts_with('$') && m_tail.size() > 3) {
        m_size = countIn(std::string_view(m_tail).substr(1, m_tail.size() - 3));
    }
    m_failed = !m_tail.ends_with("\r\n") || (m_eofMarker.empty() && m_size == 0);
    m_tail.clear();
    m_part = Part::Snapshot;
}

std::optional<Message> ReplicationReader::readSnapshot(BytesView& bytes)
{
    auto size = bytes.size();
    bool ends = false;
    if (m_eofMarker.empty()) {
        size = std::min<std::uint64_t>(size, m_size - m_received);
        ends = m_received + size == m_size;
    } else {
        const auto before = m_tail.size();
        m_tail += bytes;
        const auto mark = m_tail.find(m_eofMarker);
        ends = mark != std::string::npos;
        size = ends ? mark + snapshotMarkSize - before : size;
        m_tail = m_tail.substr(m_tail.size() - std::min(m_tail.size(), snapshotMarkSize - 1));
    }
    m_received += size;
    bytes.remove_prefix(size);
    if (!ends) {
        return std::nullopt;
    }
    m_part = Part::Commands;
    return Snapshot{m_offset, m_received - m_eofMarker.size()};
}

std::optional<Message> ReplicationReader::readCommands(BytesView& bytes)
{
    Ship ship{{}, m_offset};
    bool tells = false;
    while (!bytes.empty() && !hasFailed() && ship.entries.size() < entriesPerShip) {
        auto rest = bytes;
        const auto command = m_reader.read(rest);
        m_begun += bytes.size() - rest.size();
        bytes = rest;
        if (command) {
            m_offset += std::exchange(m_begun, 0);
            tells = add(*command, ship) || tells;
        }
    }
    ship.offset = m_offset;
    return tells ? std::optional<Message>(std::move(ship)) : std::nullopt;
}

/// Adds a replicated write to `ship`. Returns true if the command should appear as a message.
bool ReplicationReader::add(const RespValue& command, Ship& ship)
{
    const auto name = commandNameOf(command);
    if (name == "PING" || name == "REPLCONF") {
        return true;
    }
    if (name == "SELECT" || name == "MULTI" || name == "EXEC"
        || (name == "PUBLISH" && command[1].text == "__sentinel__:hello")) {
        return m_chatter;
    }
    m_lastWrite = m_offset;
    if (name == "SET" && command.number >= 3) {
        ship.entries.emplace_back(kv::Put{clipped(command[1].text), clipped(command[2].text)});
    } else if ((name == "DEL" || name == "UNLINK") && command.number == 2) {
        ship.entries.emplace_back(kv::Delete{clipped(command[1].text)});
    } else {
        ship.entries.emplace_back(Command{name});
    }
    return true;
}

} // namespace lightcone::real::systems::redis
