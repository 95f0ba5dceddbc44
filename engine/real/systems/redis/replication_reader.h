#pragma once

#include "engine/real/systems/redis/messages.h"
#include "engine/real/systems/redis/resp.h"

#include <cstdint>
#include <optional>
#include <string>

namespace lightcone::real::systems::redis {

/// The command's name if it looks like one; otherwise "?".
std::string commandNameOf(const RespValue& command);

/// Reads what a primary sends after its answer to PSYNC: perhaps a snapshot, then the stream of
/// commands, in which every byte counts for the offset.
class ReplicationReader
{
public:
    /// chatter: a stretch with nothing but Sentinels' hellos is a message too.
    ReplicationReader(std::uint64_t offset, bool hasSnapshot, bool chatter);

    /// Takes bytes from the front, up to the end of the next Snapshot or Ship. It takes none only
    /// if it is broken.
    std::optional<Message> read(BytesView&);

    [[nodiscard]] bool hasFailed() const { return m_failed || m_reader.hasFailed(); }

    /// The offset at the end of the newest write; 0 before the first.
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
    std::uint64_t m_offset; ///< of the newest whole command
    std::uint64_t m_begun = 0; ///< bytes of the next one
    std::uint64_t m_lastWrite = 0;
    std::string m_tail; ///< the header so far; then the last bytes, in which the mark may begin
    std::string m_eofMarker; ///< ends a snapshot whose size was not known
    std::uint64_t m_size = 0; ///< of any other snapshot
    std::uint64_t m_received = 0;
};

} // namespace lightcone::real::systems::redis
