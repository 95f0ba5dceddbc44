#pragma once

#include "engine/core/bytes.h"
#include "engine/real/systems/postgres/messages.h"

namespace lightcone::real::systems::postgres {

/// Finds the records in a WAL stream. If the reader loses the record boundaries, it resumes at the
/// next page.
class WalReader
{
public:
    /// Consumes the WAL bytes that start at `position`. The stream may be split anywhere.
    Ship read(std::uint64_t position, BytesView);

private:
    void readPageHeader(BytesView&);
    void readRecords(BytesView, Ship&);

    std::uint64_t m_position = 0;
    Bytes m_header; ///< the page header, while it is incomplete
    bool m_inHeader = false;
    bool m_isLost = true;
    Bytes m_record; ///< the beginning of the current record
    std::uint64_t m_left = 0; ///< the remaining bytes of the record; 0 between records
    bool m_skips = false; ///< true if the record began before the stream
};

} // namespace lightcone::real::systems::postgres
