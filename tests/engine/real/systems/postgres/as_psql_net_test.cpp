/// The ways to name a connection, each tried with psql and with a watch.
#include "engine/real/systems/postgres/launch.h"
#include "engine/real/systems/postgres/postgres.h"
#include "engine/real/systems/postgres/sql_connection.h"
#include "engine/real/systems/proxy/run.h"
#include "engine/trace/silence.h"
#include "tests/engine/real/systems/direct_cluster.h"
#include "tests/engine/real/systems/watch/foreign.h"
#include "tests/engine/real/systems/watch/variables.h"

#include <gmock/gmock.h>

#include <sys/stat.h>

namespace lightcone::real::systems::postgres {
namespace {

struct WayToConnect
{
    const char* variables;
    const char* address; ///< empty: what the window's form is filled with
    const char* outcome; ///< the session's user, database and TLS; or a part of the error
    const char* ofPsql = nullptr; ///< where the manual names a difference
};

/// {uri} and {pairs} log ann in at the server with TLS, whose certificate is own.pem for 127.0.0.1.
/// The server at {plain} has no TLS.
constexpr WayToConnect waysToConnect[] = {
    {"", "{uri}", "ann postgres tls"},
    {"", "{uri}?sslmode=disable", "ann postgres plain"},
    {"", "{uri}?sslmode=verify-full&sslrootcert={d}/own.pem", "ann postgres tls"},
    {"", "{uri}?sslmode=verify-ca&sslrootcert={d}/other.pem", "certificate verify failed"},
    {"", "{uri}?port={plain}&ssl=true", "does not support SSL"},
    {"", "{uri}?keepalives=1&options=-c%20jit%3Doff", "ann postgres tls"},
    {"", "{uri}?sslcert={d}/own.pem&sslkey={d}/locked.key&sslpassword=key-sesame",
     "ann postgres /O=own"},
    {"", "{pairs} user = bob password='a sesame'", "bob postgres tls"},
    {"", "{pairs} password=wrong-sesame", "password authentication failed"},
    {"", "{pairs} host=db hostaddr=127.0.0.1 sslmode=verify-full sslrootcert={d}/own.pem",
     "does not match host name"},
    {"", "{pairs} host={sockets}", "ann postgres plain"},
    {"PGSSLMODE=verify-full PGSSLCERT={d}/own.pem PGSSLKEY={d}/own.key", "{uri}",
     "root certificate file"},
    {"PGSSLMODE=verify-full PGSSLROOTCERT={d}/own.pem PGSSLCERT={d}/own.pem PGSSLKEY={d}/own.key",
     "{uri}", "ann postgres /O=own"},
    {"PGSSLMODE=verify-ca PGSSLROOTCERT={d}/own.pem PGHOSTADDR=127.0.0.1", "{uri}?host=db",
     "ann postgres tls"},
    {"PGSSLMODE=disable PGSSLROOTCERT={d}/missing.pem", "{uri}", "ann postgres plain"},
    {"PGSSLMODE=verify PGSSLROOTCERT={d}/own.pem", "{uri}", "invalid sslmode"},
    {"PGSSLCERT={d}/own.pem", "{uri}?sslkey={d}/own.key", "ann postgres /O=own"},
    {"PGREQUIRESSL=1", "{uri}?port={plain}", "does not support SSL"},
    {"PGCHANNELBINDING=require", "{uri}?port={plain}", "channel binding"},
    {"PGSSLMINPROTOCOLVERSION=TLSv1.3 PGSSLMODE=require", "{uri}", "protocol version"},
    {"PGPORT={port} PGUSER=ann PGPASSWORD=sesame PGDATABASE=template1", "postgresql://127.0.0.1",
     "ann template1 tls"},
    {"PGHOST=127.0.0.1 PGPORT={port} PGUSER=ann PGPASSWORD=sesame PGDATABASE=template1", "",
     "ann template1 tls"},
    {"PGPASSWORD=sesame", "{pairs} password=''", "no password supplied"},
    {"PGPASSFILE={d}/passwords", "postgres://bob@127.0.0.1:{port}/postgres", "bob postgres tls"},
    {"", "service=shop", "bob template1 tls"},
    {"", "{uri}?service=missing", "service \"missing\" not found"},
    {"PGSERVICE=shop PGHOST=127.0.0.1 PGPORT={plain} PGUSER=ann PGPASSWORD=sesame "
     "PGSSLMODE=disable",
     "", "bob template1 tls"},
    {"PGSERVICE=wary PGSSLROOTCERT={d}/own.pem", "{uri}", "certificate verify failed"},
    {"PGSSLCERT={d}/own.pem PGSSLKEY={d}/own.key",
     "{pairs} service=shop host=db hostaddr=127.0.0.1", "does not match host name"},

    {"PGSSLROOTCERT={d}/other.pem", "{uri}", "certificate verify failed", "ann postgres plain"},
    {"PGSSLCERT={d}/own.pem PGSSLKEY={d}/own.key", "{uri}?port={plain}", "does not support SSL",
     "ann postgres plain"},
    {"", "postgres://ann:sesame@127.0.0.1:{port}", "ann postgres tls", "\"ann\" does not exist"},
    {"", "{uri}?target_session_attrs=read-write", "ann postgres tls", "read-only"},
};

/// A primary without TLS, and its standby with it.
class PostgresAsPsql : public testing::Test
{
protected:
    void SetUp() override
    {
        if (!missingPackages(postgresSystem()).empty()) {
            GTEST_SKIP() << "PostgreSQL is not installed";
        }
        const auto plan =
            planOf(scenario::parser::parseScenario("cluster postgres standbys=1\n").value())
                .value();
        psql = plan->files.at("pg_basebackup").parent_path() / "psql";
        cluster.emplace(plan);
        foreign.certify("own");
        foreign.certify("other");
        foreign.run("openssl pkey -in own.key -aes128 -passout pass:key-sesame -out locked.key");
        cluster->awaitServers();
        ask("CREATE ROLE ann LOGIN PASSWORD 'sesame'; CREATE ROLE bob LOGIN PASSWORD 'a sesame'; "
            "GRANT pg_monitor TO ann, bob",
            0);
        const auto data = cluster->layout.sites[1].folder / "data";
        writePrivate(data / "server.crt", Foreign::bytesOf(foreign.path("own.pem")));
        writePrivate(data / "server.key", Foreign::bytesOf(foreign.path("own.key")));
        writePrivate(foreign.path("passwords"), "*:*:*:bob:a sesame\n");
        writePrivate(foreign.path("services"),
                     filled("[shop]\nhost=127.0.0.1\nport={port}\nuser=bob\npassword=a sesame\n"
                            "dbname=template1\nsslmode=verify-full\nsslrootcert={d}/own.pem\n"
                            "[wary]\nsslmode=verify-full\nsslrootcert={d}/other.pem\n"));
        ask("ALTER SYSTEM SET ssl_ca_file = 'server.crt'");
        ask("ALTER SYSTEM SET ssl_max_protocol_version = 'TLSv1.2'");
        switchTls("on");
        until([&] { return ask("SELECT to_regrole('bob')") == "bob"; });
    }

    /// Only the owner of its folder can read it.
    static void writePrivate(const std::filesystem::path& file, const std::string& text)
    {
        struct stat folder = {};
        std::ofstream(file) << text;
        ASSERT_TRUE(::stat(file.parent_path().c_str(), &folder) == 0
                    && ::chown(file.c_str(), folder.st_uid, folder.st_gid) == 0
                    && ::chmod(file.c_str(), 0600) == 0);
    }

    void until(const std::function<bool()>& done)
    {
        for (const auto end = cluster->loop.now() + std::chrono::minutes(1); !done();) {
            ASSERT_TRUE(cluster->loop.now() < end);
            cluster->turn();
        }
    }

    /// As a server that we have started is asked.
    std::string ask(const std::string& sql, std::size_t server = 1)
    {
        const auto& layout = cluster->layout;
        SqlConnection connection(cluster->loop,
                                 contactAt(layout, layout.sites[server].clientPort, superuser));
        std::optional<SqlResult> answer;
        connection.execute(sql, std::chrono::seconds(30),
                           [&](auto got) { answer = std::move(got); });
        until([&] { return answer.has_value(); });
        EXPECT_EQ(answer.value().error, "");
        return answer->cell();
    }

    void switchTls(const std::string& value)
    {
        ask("ALTER SYSTEM SET ssl = " + value);
        ask("SELECT pg_reload_conf()");
        until([&] { return ask("SHOW ssl") == value; });
    }

    [[nodiscard]] std::string filled(const std::string& text) const
    {
        const auto& sites = cluster->layout.sites;
        const auto port = std::to_string(sites[1].clientPort);
        return fmt::format(
            fmt::runtime(text), fmt::arg("d", foreign.folder.string()), fmt::arg("port", port),
            fmt::arg("plain", sites[0].clientPort), fmt::arg("sockets", sites[1].folder.string()),
            fmt::arg("uri", "postgresql://ann:sesame@127.0.0.1:" + port + "/postgres"),
            fmt::arg("pairs",
                     "host=127.0.0.1 user=ann password=sesame dbname=postgres port=" + port));
    }

    /// Nothing of this machine is read; its authorities would take most of the test's time.
    [[nodiscard]] Variables with(const std::string& variables) const
    {
        return Variables(filled("LC_ALL=C SSL_CERT_FILE={d}/own.pem HOME={d} PGSYSCONFDIR={d} "
                                "PGSERVICEFILE={d}/services "
                                + variables));
    }

    [[nodiscard]] Result<std::unique_ptr<session::Session>> watch(const std::string& address,
                                                                  bool findsMembers = false) const
    {
        auto plan = Variables::planFor("postgres");
        plan.addresses = address.empty() ? plan.addresses : filled(address);
        plan.findsMembers = findsMembers;
        plan.interval = std::chrono::milliseconds(100);
        plan.timeout = std::chrono::minutes(1);
        return watchSystem(plan, {});
    }

    Foreign foreign;
    std::string psql;
    std::optional<DirectCluster> cluster;
};

TEST_F(PostgresAsPsql, ConnectsOrRefusesInEachWay)
{
    const std::string newestSession =
        "SELECT concat_ws(' ', usename, datname, CASE WHEN ssl THEN coalesce(client_dn, 'tls') "
        "ELSE 'plain' END) FROM pg_stat_activity JOIN pg_stat_ssl USING (pid) "
        "WHERE usename IN ('ann', 'bob') ORDER BY backend_start DESC LIMIT 1";
    for (const auto& way : waysToConnect) {
        SCOPED_TRACE(fmt::format("{} {}", way.variables, way.address));
        const auto set = with(way.variables);
        writePrivate(foreign.path("psql.sh"),
                     fmt::format(R"(exec "{}" -XwAt -c "{}" -d "{}" 2>&1)", psql, newestSession,
                                 filled(way.address)));
        EXPECT_THAT(foreign.run("sh psql.sh"),
                    testing::HasSubstr(way.ofPsql != nullptr ? way.ofPsql : way.outcome));
        const auto watched = watch(way.address);
        const auto outcome = watched ? ask(newestSession) : watched.error().text();
        EXPECT_THAT(outcome, testing::HasSubstr(way.outcome));
        EXPECT_THAT(outcome, testing::Not(testing::HasSubstr("sesame")));
    }
    const auto set = with("PGSERVICE=shop PGSSLMINPROTOCOLVERSION=none PGREQUIREAUTH=gss "
                          "PGSSLROOTCERT=system PGSSLNEGOTIATION=direct PGSSLCERTMODE=require");
    EXPECT_EQ(ask("SELECT current_database()", 0), "postgres") << "ours ignore the variables";
}

TEST_F(PostgresAsPsql, DialsNoFoundMemberWithAPasswordThatItsCaDoesNotProtect)
{
    writePrivate(foreign.path(".pgpass"), "*:*:*:ann:sesame\n");
    const std::vector<std::pair<std::string, std::string>> ways{
        {"", "{uri}"},
        {"", "{uri}?sslmode=require"},
        {"PGPASSWORD=sesame", "postgresql://ann@127.0.0.1:{port}"},
        {"", "postgresql://ann@127.0.0.1:{port}"}};
    for (const auto& [variables, address] : ways) {
        const auto set = with(variables);
        const auto watched = watch(address, true).value();
        until([&] { return watched->snapshot().nodes.size() == 2; });
        EXPECT_THAT(watched->snapshot().nodes,
                    testing::Contains(testing::Field(&session::LiveNode::why,
                                                     std::string(trace::noAddressReason))))
            << address;
    }
}

TEST_F(PostgresAsPsql, KeepsTlsForAFoundMemberAndALaterSession)
{
    const auto set = with("PGPASSFILE={d}/passwords");
    EXPECT_THAT(watch("{pairs} user=bob password='' dbname='a sesame'").error().text(),
                testing::HasSubstr("\"[secret]\" does not exist"));
    const auto watched = watch("service=shop", true).value();
    const auto refused = [&] {
        return std::ranges::count_if(watched->snapshot().nodes, [](const auto& node) {
            return node.why.find("does not support SSL") != std::string::npos;
        });
    };
    until([&] { return refused() == 1; });
    switchTls("off");
    ask("SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE usename = 'bob'");
    until([&] { return refused() == 2; });
}

} // namespace
} // namespace lightcone::real::systems::postgres
