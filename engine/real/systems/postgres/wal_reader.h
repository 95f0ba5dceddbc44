#pragma once

#include "engine/core/bytes.h"
#include "engine/real/systems/postgres/messages.h"

namespace lightcone::real::systems::postgres {

/// Finds the records in a stream of WAL. Where it loses its way, it goes on at the next page.
class WalReader
{
public:
    /// Takes the bytes from that position on, cut anywhere.
    Ship read(std::uint64_t position, BytesView);

private:
    void readPageHeader(BytesView&);
    void readRecords(BytesView, Ship&);

    std::uint64_t m_position = 0;
    Bytes m_header; ///< of the page, while it is incomplete
    bool m_inHeader = false;
    bool m_isLost = true;
    Bytes m_record; ///< its beginning
    std::uint64_t m_left = 0; ///< of the record; 0 between records
    bool m_skips = false; ///< the record began before the stream
};

} // namespace lightcone::real::systems::postgres
