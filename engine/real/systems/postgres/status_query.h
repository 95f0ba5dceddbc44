#pragma once

#include "engine/describe/utf8.h"
#include "engine/real/systems/postgres/sql_connection.h"
#include "engine/real/systems/postgres/statements.h"

#include <algorithm>
#include <set>

/// The only queries that are sent to a watched server. The role pg_monitor may run them, from
/// PostgreSQL 12 on.
namespace lightcone::real::systems::postgres {

/// The functions and views of the status query that a database role may not use.
using DeniedObjects = std::set<std::string, std::less<>>;

/// Returns the status query. Its results are the status, the standbys, the slots, the subscriptions
/// and the prepared transactions. A denied object yields NULL, or no rows.
std::string statusSql(const DeniedObjects&, bool listsAllPrepared);

std::string deniedSql();
DeniedObjects deniedIn(const SqlRows&);

/// Returns true if the status query includes the rows of that view.
bool mayRead(const DeniedObjects&, std::string_view view);

/// Reads a row from an untrusted server. A missing cell reads as empty.
class RowReader
{
public:
    explicit RowReader(const SqlRow& row)
        : m_row(row)
    {
    }

    [[nodiscard]] std::string_view raw(std::size_t i) const
    {
        return i < m_row.size() ? std::string_view(m_row[i]) : "";
    }
    [[nodiscard]] std::string text(std::size_t i) const
    {
        return describe::asUtf8(describe::utf8Prefix(raw(i), 200));
    }
    [[nodiscard]] bool isTrue(std::size_t i) const { return raw(i) == "t"; }
    [[nodiscard]] std::uint64_t position(std::size_t i) const { return parseLsn(raw(i)); }
    [[nodiscard]] std::uint32_t count(std::size_t i) const
    {
        return static_cast<std::uint32_t>(
            std::clamp<std::int64_t>(integerIn(raw(i)), 0, INT32_MAX));
    }
    [[nodiscard]] Duration millis(std::size_t i) const
    {
        constexpr std::int64_t longest = std::int64_t{1} << 42;
        return std::chrono::milliseconds(std::clamp<std::int64_t>(integerIn(raw(i)), 0, longest));
    }

private:
    const SqlRow& m_row;
};

} // namespace lightcone::real::systems::postgres
