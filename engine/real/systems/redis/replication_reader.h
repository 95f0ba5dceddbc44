#pragma once

#include "engine/real/systems/redis/messages.h"
#include "engine/real/systems/redis/resp.h"

#include <cstdint>
#include <optional>
#include <string>

namespace lightcone::real::systems::redis {

/// Returns the command's name, or "?" if its first word does not look like a name.
std::string commandNameOf(const RespValue& command);

/// Parses what a primary sends after its response to PSYNC: an optional snapshot, and then the
/// stream of commands. Every byte of that stream advances the offset.
class ReplicationReader
{
public:
    /// If `chatter` is true, a part of the stream that has only Sentinels' hellos also becomes a
    /// message.
    ReplicationReader(std::uint64_t offset, bool hasSnapshot, bool chatter);

    /// Consumes bytes from the front, up to the end of the next Snapshot or Ship. Consumes nothing
    /// only if hasFailed().
    std::optional<Message> read(BytesView&);

    [[nodiscard]] bool hasFailed() const { return m_failed || m_reader.hasFailed(); }

    /// Returns the offset at the end of the newest write, or 0 before the first write.
    [[nodiscard]] std::uint64_t lastWrite() const { return m_lastWrite; }

private:
    enum class Part : std::uint8_t { Header, Snapshot, Commands };

    void readHeader(BytesView&);
    std::optional<Message> readSnapshot(BytesView&);
    std::optional<Message> readCommands(BytesView&);
    bool add(const RespValue& command, Ship&);

    Part m_part;
    bool m_chatter;
    bool m_failed = false;
    RespReader m_reader{{.text = 1024, .texts = 65'536, .elements = 256}};
    std::uint64_t m_offset; ///< the offset after the newest complete command
    std::uint64_t m_begun = 0; ///< the bytes of the next command so far
    std::uint64_t m_lastWrite = 0;
    std::string m_tail; ///< the header so far; later the last bytes, in which m_eofMarker may begin
    std::string m_eofMarker; ///< ends a snapshot whose size was not known
    std::uint64_t m_size = 0; ///< the size of a snapshot without m_eofMarker
    std::uint64_t m_received = 0;
};

} // namespace lightcone::real::systems::redis
