#include "engine/real/systems/postgres/launch.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

namespace lightcone::real::systems::postgres {

namespace {

// The schema is run by the single-user server, for which an empty line ends a statement. Each write
// also stores its number in its session's row, which lets the checker find lost writes. An
// overdraft is rejected only at the end of a transaction, so that PREPARE fails as a "no" vote.
constexpr std::string_view schemaText = R"(
CREATE TABLE kv (key text PRIMARY KEY, value text NOT NULL);
CREATE TABLE sessions (id bigint PRIMARY KEY, writes bigint, began timestamptz DEFAULT now());
CREATE TABLE accounts (name text PRIMARY KEY, balance bigint NOT NULL);
CREATE TABLE ledger (number bigint, xid xid8 DEFAULT pg_current_xact_id());
CREATE INDEX ON ledger (xid);
CREATE SEQUENCE outside_writes;
CREATE ROLE {user} LOGIN PASSWORD '{secret}';
GRANT ALL ON ALL TABLES IN SCHEMA public TO {user};

CREATE FUNCTION write(verb text, k text, v text, expected text, session bigint, number bigint,
                      OUT outcome text, OUT held text, OUT wal text) LANGUAGE plpgsql AS $$
BEGIN
  LOOP
    IF verb = 'put' THEN
      INSERT INTO kv VALUES (k, v) ON CONFLICT (key) DO UPDATE SET value = v;
    ELSIF verb = 'delete' THEN
      DELETE FROM kv WHERE key = k;
      IF NOT FOUND THEN outcome := 'notFound'; RETURN; END IF;
    ELSIF expected IS NULL THEN
      INSERT INTO kv VALUES (k, v) ON CONFLICT DO NOTHING;
    ELSE
      UPDATE kv SET value = v WHERE key = k AND value = expected;
    END IF;
    EXIT WHEN FOUND;
    SELECT value INTO held FROM kv WHERE key = k;
    IF held IS DISTINCT FROM expected THEN
      outcome := CASE WHEN held IS NULL THEN 'notFound' ELSE 'mismatch' END;
      RETURN;
    END IF;
  END LOOP;
  INSERT INTO sessions VALUES (session, number) ON CONFLICT (id) DO UPDATE SET writes = number;
  outcome := 'done';
  wal := pg_walfile_name(pg_current_wal_lsn());
END $$;

CREATE FUNCTION open_account(n text) RETURNS void LANGUAGE sql AS $$
  INSERT INTO accounts SELECT n, {balance} WHERE NOT EXISTS (SELECT FROM accounts WHERE name = n)
  ON CONFLICT DO NOTHING $$;

CREATE FUNCTION refuse_overdraft() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN RAISE 'too little money' USING ERRCODE = 'check_violation'; END $$;

CREATE CONSTRAINT TRIGGER overdraft AFTER UPDATE ON accounts INITIALLY DEFERRED
  FOR EACH ROW WHEN (NEW.balance < 0) EXECUTE FUNCTION refuse_overdraft();

CREATE FUNCTION count_outside_write() RETURNS trigger LANGUAGE plpgsql SECURITY DEFINER AS $$
BEGIN PERFORM nextval('outside_writes'); RETURN NULL; END $$;

CREATE TRIGGER outside BEFORE INSERT OR UPDATE OR DELETE OR TRUNCATE ON kv
  FOR EACH STATEMENT WHEN (session_user <> '{user}') EXECUTE FUNCTION count_outside_write();

)";

// The folder is renamed to `data` only when it is complete, so a crash at any point is harmless.
constexpr std::string_view firstServerScript = R"(if [ ! -d data ]; then
  rm -rf new
  initdb -D new -U {user} --pwfile=password --auth-host=scram-sha-256 --auth-local=trust \
    -E UTF8 --locale=C --wal-segsize=1 --no-sync > initdb.log
  postgres --single -j -F -D new -c exit_on_error=on -c dynamic_shared_memory_type=mmap \
    postgres < schema.sql >> initdb.log
  mv new data
fi
)";

// pg_basebackup fails until the primary is up, so an error is logged only when its text changes.
constexpr std::string_view standbyScript = R"(if [ ! -d data ]; then
  told=
  until rm -rf new && error=$(cd here && pg_basebackup -D ../new -d '{conninfo}' -w -c fast \
    -X fetch --no-sync --no-manifest 2>&1); do
    [ "$error" = "$told" ] || printf '%s\nlightcone: trying again until it works\n' "$error"
    told=$error
    sleep 0.3
  done
  touch new/standby.signal
  echo "primary_conninfo = '{conninfo}'" > new/postgresql.auto.conf
  mv new data
fi
)";

/// Returns the server's postgresql.conf. wal_level=logical keeps whole rows in the WAL, so that the
/// decoder can show their keys. Dynamic shared memory uses files in the member's folder, so it is
/// removed with the run.
std::string configurationOf(const ClusterLayout& layout, const MemberSite& site)
{
    const auto set = parametersOf(layout);
    const auto millis = [](Duration time) { return time / std::chrono::milliseconds(1); };
    constexpr std::array levels{"off", "local", "remote_write", "on", "remote_apply"};
    std::vector<std::string> names;
    names.reserve(layout.sites.size());
    for (const auto& each : layout.sites) {
        names.push_back(each.member.name);
    }
    return fmt::format(
        "listen_addresses = '127.0.0.1'\nport = {0}\nunix_socket_directories = '..'\n"
        "cluster_name = '{1}'\nmax_connections = 300\nmax_prepared_transactions = 300\n"
        "max_wal_senders = 20\nshared_buffers = 32MB\ndynamic_shared_memory_type = mmap\n"
        "jit = off\nfsync = {2}\nfull_page_writes = {2}\nwal_level = logical\n"
        "wal_keep_size = 1GB\nwal_receiver_status_interval = 1s\n"
        "wal_retrieve_retry_interval = 300ms\nwal_sender_timeout = {3}\n"
        "wal_receiver_timeout = {3}\nlock_timeout = {4}\nsynchronous_commit = {5}\n"
        "synchronous_standby_names = '{6}'\nlog_line_prefix = '[%p] '\n",
        site.peerPort, site.member.name, set.fsync ? "on" : "off", millis(set.linkTimeout),
        millis(set.lockTimeout), levels.at(static_cast<std::size_t>(set.synchronousCommit)),
        set.synchronous == 0 ? std::string()
                             : fmt::format("ANY {} ({})", set.synchronous, fmt::join(names, ", ")));
}

/// Returns how to start a server. `makeData` is a shell script that creates the folder `data`.
LaunchSpec serverLaunch(const ClusterLayout& layout, NodeId id, const std::string& makeData)
{
    const auto& site = layout.siteOf(id);
    LaunchSpec launch{{"postgres", "-D", "data", "-c",
                       "config_file=" + (site.folder / "postgresql.conf").string()}};
    launch.files["postgresql.conf"] = configurationOf(layout, site);
    launch.files["pgpass"] = fmt::format("*:*:*:*:{}\n", layout.secret);
    launch.identities = {site.member.name, Address{"127.0.0.1", site.proxyPort}.text()};
    // A crash kills all of the server's processes, so any remaining lock files are stale.
    launch.setupScript = "chmod 600 pgpass\n" + makeData + "rm -f data/postmaster.pid .s.PGSQL.*";
    return launch;
}

/// Returns the script that copies the primary's data. pg_basebackup runs in a subfolder, as the
/// server does, so that the same relative path to the password file works for both.
std::string copyingScript(const ClusterLayout& layout, NodeId id, NodeId primary)
{
    return "mkdir -p here\n"
        + fmt::format(standbyScript, fmt::arg("conninfo", conninfoOf(layout, id, primary)));
}

} // namespace

Parameters parametersOf(const ClusterLayout& layout)
{
    return describe::fromValue<Parameters>(layout.parameters).value();
}

Result<std::vector<node::Member>> membersOf(const Parameters& set)
{
    std::vector<node::Member> members;
    if (set.shards == 1) {
        for (std::uint32_t number = 1; number <= set.standbys + 1; ++number) {
            members.push_back({NodeId(number), fmt::format("n{}", number), ""});
        }
        return members;
    }
    if (set.synchronous > 0) {
        return fail("shards have no standbys: expected synchronous=0");
    }
    members.push_back({NodeId(1), "tm1", "coordinator"});
    for (std::uint32_t number = 1; number <= set.shards; ++number) {
        members.push_back(
            {NodeId(number + 1), fmt::format("p{}", number), "participant", 1, false});
    }
    return members;
}

NodeId shardOf(std::string_view key, std::uint32_t shards)
{
    const std::uint32_t last = key.empty() ? 'a' : static_cast<unsigned char>(key.back());
    const auto place = last == '0' ? 9 : last >= 'a' ? last - 'a' : last >= '1' ? last - '1' : last;
    return NodeId(2 + place % shards);
}

LaunchSpec launchOf(const ClusterLayout& layout, NodeId id)
{
    const auto set = parametersOf(layout);
    if (layout.siteOf(id).member.role == "coordinator") {
        return {};
    }
    if (set.shards == 1 && id != NodeId(1)) {
        return serverLaunch(layout, id, copyingScript(layout, id, NodeId(1)));
    }
    auto launch =
        serverLaunch(layout, id, fmt::format(firstServerScript, fmt::arg("user", superuser)));
    launch.files["password"] = layout.secret;
    auto& schema = launch.files["schema.sql"];
    schema = fmt::format(schemaText, fmt::arg("user", dataUser), fmt::arg("secret", layout.secret),
                         fmt::arg("balance", set.balance));
    if (set.shards > 1) {
        schema +=
            fmt::format("SELECT open_account('{}');\n\n", static_cast<char>('a' + id.value - 2));
    }
    return launch;
}

LaunchSpec rejoiningLaunchOf(const ClusterLayout& layout, NodeId id, NodeId primary,
                             std::uint64_t timeline)
{
    return serverLaunch(layout, id,
                        fmt::format("rm -rf old\n"
                                    "if [ -d data ] && [ ! -e data/pg_wal/{0:08X}.history ]; then\n"
                                    "  echo 'lightcone: replacing the data by a copy of {1}, the "
                                    "primary of timeline {0}'\n"
                                    "  mv data old\n  rm -rf old\nfi\n",
                                    timeline, layout.siteOf(primary).member.name)
                            + copyingScript(layout, id, primary));
}

std::string conninfoOf(const ClusterLayout& layout, NodeId standby, NodeId primary)
{
    return fmt::format("host=127.0.0.1 port={} user={} application_name={} passfile=../pgpass "
                       "sslmode=disable gssencmode=disable",
                       layout.siteOf(primary).proxyPort, superuser,
                       layout.siteOf(standby).member.name);
}

ConnectionConfig contactAt(const ClusterLayout& layout, std::uint16_t port, std::string_view user)
{
    return {.address = {"127.0.0.1", port},
            .user = std::string(user),
            .password = layout.secret,
            .isOurs = true};
}

} // namespace lightcone::real::systems::postgres
