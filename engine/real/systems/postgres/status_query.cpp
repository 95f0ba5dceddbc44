#include "engine/real/systems/postgres/status_query.h"

#include <boost/algorithm/string/replace.hpp>

#include <array>
#include <fmt/format.h>

namespace lightcone::real::systems::postgres {
namespace {

constexpr std::string_view onlyReading =
    "SET TRANSACTION READ ONLY;\nSET LOCAL search_path = pg_catalog;\n";

constexpr std::string_view wholeStatus = R"(SELECT pg_is_in_recovery(),
  current_setting('cluster_name'), (pg_control_system()).system_identifier,
  extract(epoch FROM pg_postmaster_start_time()) || ' ' || current_setting('port'),
  CASE WHEN pg_is_in_recovery() THEN pg_last_wal_replay_lsn() ELSE pg_current_wal_lsn() END,
  CASE WHEN pg_is_in_recovery()
    THEN greatest(r.received_tli, (pg_control_checkpoint()).timeline_id,
                  (pg_control_recovery()).min_recovery_end_timeline)
    ELSE coalesce(('x' || left(pg_walfile_name(pg_current_wal_lsn()), 8))::bit(32)::int,
                  (pg_control_checkpoint()).timeline_id) END,
  pg_last_wal_receive_lsn(), r.status, r.sender_host, r.sender_port, r.latest_end_lsn,
  (SELECT count(*) FROM pg_stat_activity a WHERE wait_event = 'SyncRep'
     AND clock_timestamp() - query_start > interval '200 ms'),
  pg_has_role('pg_read_all_stats', 'usage'), (SELECT count(*) FROM pg_prepared_xacts x),
  current_setting('synchronous_standby_names') <> '',
  CASE WHEN pg_has_role('pg_read_all_settings', 'usage')
    THEN current_setting('primary_conninfo') = '' END
  FROM (SELECT) one LEFT JOIN pg_stat_wal_receiver r ON true;
SELECT application_name, state, sync_state, flush_lsn, replay_lsn,
  (extract(epoch FROM replay_lag) * 1000)::bigint
  FROM pg_stat_replication r ORDER BY application_name, backend_start LIMIT 64;
SELECT slot_name, active, restart_lsn, to_json(s) ->> 'wal_status', slot_type = 'logical',
  (to_json(s) ->> 'synced')::bool
  FROM pg_replication_slots s ORDER BY restart_lsn LIMIT 64;
SELECT subname, subslotname, subenabled, bool_or(received_lsn IS NOT NULL)
  FROM pg_subscription s JOIN pg_stat_subscription w USING (subname)
  GROUP BY 1, 2, 3 ORDER BY 1 LIMIT 64;
SELECT gid, owner, database, to_char(prepared AT TIME ZONE 'UTC', 'YYYY-MM-DD HH24:MI:SS'),
  (extract(epoch FROM clock_timestamp() - prepared) * 1000)::bigint, transaction
  FROM pg_prepared_xacts x ORDER BY prepared LIMIT )";

/// A part of the status query that needs a privilege.
struct GuardedSql
{
    std::string_view function;
    std::string_view text; ///< a function call or the name of a view
    std::string_view otherwise{}; ///< replaces a denied call; empty for a view
};

constexpr auto guardedSql = std::to_array<GuardedSql>({
    {"pg_is_in_recovery", "pg_is_in_recovery()", "current_setting('in_hot_standby')::bool"},
    {"pg_control_system", "(pg_control_system()).system_identifier", "NULL"},
    {"pg_control_checkpoint", "(pg_control_checkpoint()).timeline_id", "NULL::int"},
    {"pg_control_recovery", "(pg_control_recovery()).min_recovery_end_timeline", "NULL::int"},
    {"pg_postmaster_start_time", "pg_postmaster_start_time()", "NULL::timestamp"},
    {"pg_walfile_name", "pg_walfile_name(pg_current_wal_lsn())", "NULL::text"},
    {"pg_current_wal_lsn", "pg_current_wal_lsn()", "NULL::pg_lsn"},
    {"pg_last_wal_replay_lsn", "pg_last_wal_replay_lsn()", "NULL::pg_lsn"},
    {"pg_last_wal_receive_lsn", "pg_last_wal_receive_lsn()", "NULL::pg_lsn"},
    {"pg_stat_get_activity", "pg_stat_activity"},
    {"pg_stat_get_activity", "pg_stat_replication"},
    {"pg_stat_get_wal_senders", "pg_stat_replication"},
    {"pg_stat_get_wal_receiver", "pg_stat_wal_receiver"},
    {"pg_get_replication_slots", "pg_replication_slots"},
    {"pg_stat_get_subscription", "pg_stat_subscription"},
    {"pg_stat_get_subscription", "pg_subscription"},
    {"pg_prepared_xact", "pg_prepared_xacts"},
});

} // namespace

std::string statusSql(const DeniedObjects& denied, bool listsAllPrepared)
{
    auto sql = fmt::format("{}{}{};\n", onlyReading, wholeStatus, listsAllPrepared ? "ALL" : "64");
    for (const auto& [function, text, otherwise] : guardedSql) {
        if (!denied.contains(function) && !denied.contains(text)) {
            continue;
        }
        if (otherwise.empty()) {
            boost::replace_all(sql, fmt::format(" {} ", text),
                               fmt::format(" (SELECT (NULL::{}).* LIMIT 0) ", text));
        } else {
            boost::replace_all(sql, std::string(text), std::string(otherwise));
        }
    }
    return sql;
}

std::string deniedSql()
{
    return std::string(onlyReading) + R"(SELECT proname FROM pg_proc
  WHERE pronamespace = 'pg_catalog'::regnamespace AND NOT has_function_privilege(oid, 'execute')
UNION SELECT relname FROM pg_class WHERE relnamespace = 'pg_catalog'::regnamespace
  AND relkind IN ('r', 'v') AND NOT has_any_column_privilege(oid, 'select'))";
}

DeniedObjects deniedIn(const SqlRows& rows)
{
    DeniedObjects denied;
    for (const auto& row : rows) {
        const auto name = RowReader(row).raw(0);
        if (std::ranges::any_of(guardedSql, [&](const GuardedSql& each) {
                return each.function == name || each.text == name;
            })) {
            denied.emplace(name);
        }
    }
    return denied;
}

bool mayRead(const DeniedObjects& denied, std::string_view view)
{
    return !denied.contains(view) && std::ranges::none_of(guardedSql, [&](const GuardedSql& each) {
        return each.text == view && denied.contains(each.function);
    });
}

} // namespace lightcone::real::systems::postgres
