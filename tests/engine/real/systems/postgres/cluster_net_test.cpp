/// Real PostgreSQL behind the proxies.
#include "engine/describe/text.h"
#include "engine/real/systems/postgres/launch.h"
#include "engine/real/systems/postgres/postgres.h"
#include "engine/real/systems/postgres/sql_connection.h"
#include "engine/real/systems/postgres/status_query.h"
#include "engine/real/systems/proxy/run.h"
#include "engine/real/systems/watch/watch.h"
#include "engine/session/runner/recording.h"
#include "tests/engine/explain/episodes/explained_run.h"
#include "tests/engine/real/systems/direct_cluster.h"
#include "tests/engine/real/systems/watch/arrows.h"
#include "tests/engine/real/systems/watch/foreign.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace lightcone::real::systems::postgres {
namespace {

using testing::ContainsRegex;
using testing::HasSubstr;

std::string episodesIn(const std::shared_ptr<const trace::StateSource>& states,
                       const trace::TracePtr& trace, std::uint64_t events)
{
    return explain::episodes::textOf(
        explain::episodes::episodeLogOf(trace, states, EventId(events), {}), trace->about());
}

std::string episodesIn(const RunReport& report)
{
    return episodesIn(report.states, report.states->trace(), report.states->trace()->size());
}

class PostgresCluster : public testing::Test
{
protected:
    void SetUp() override
    {
        if (!missingPackages(postgresSystem()).empty()) {
            GTEST_SKIP() << "PostgreSQL is not installed";
        }
    }

    static PlanPtr plan(const std::string& text)
    {
        return planOf(scenario::parser::parseScenario(text).value()).value();
    }

    static RunReport run(const std::string& text)
    {
        using Is = scenario::interpreter::LineReport::Status;
        auto report = runToEnd(plan(text), [] { return false; });
        EXPECT_EQ(report.problem, "");
        EXPECT_FALSE(report.hasUnexpectedViolation);
        for (const auto& line : report.lines) {
            EXPECT_THAT(line.status, testing::AnyOf(Is::Done, Is::Passed))
                << line.text << ": " << line.verdict.sentence();
        }
        EXPECT_EQ(report.traffic.unknownBytes, 0U);
        return report;
    }

    static RunReport runLesson(const std::string& name)
    {
        return run(session::scenarioTextOf(LIGHTCONE_SOURCE_DIR "/resources/scenarios/postgres/"
                                           + name + ".scenario")
                       .value());
    }

    static SqlResult execute(DirectCluster& cluster, const std::string& sql, std::size_t place = 0)
    {
        const auto& layout = cluster.layout;
        SqlConnection connection(cluster.loop,
                                 contactAt(layout, layout.sites[place].clientPort, superuser));
        std::optional<SqlResult> answer;
        connection.execute(sql, std::chrono::seconds(30),
                           [&](auto got) { answer = std::move(got); });
        while (!answer) {
            cluster.turn();
        }
        EXPECT_EQ(answer->error, "");
        return *answer;
    }
};

TEST_F(PostgresCluster, LosesTheCommitOfItsLesson)
{
    const auto report = runLesson("a_lost_commit");
    EXPECT_THAT(report.verdicts.at(0).text,
                ContainsRegex("^n1 acknowledged x=2 to c2 at .*; n2, the primary of timeline 2, "
                              "does not have it$"));
    EXPECT_TRUE(report.history->verdict.isViolated());
    EXPECT_THAT(episodesIn(report), HasSubstr("A client asked to promote n2"));
    std::vector<std::string> attempts(1);
    for (const auto& line : report.output->linesOf(NodeId(2))) {
        if (line.text.starts_with("lightcone: trying again")) {
            attempts.emplace_back();
        } else {
            attempts.back() += line.text;
        }
    }
    EXPECT_EQ(std::ranges::adjacent_find(attempts), attempts.end())
        << "an error is logged only when it changes";
}

TEST_F(PostgresCluster, ACancelledCommitHasAnUnknownOutcome)
{
    const auto report = runLesson("a_cancelled_commit");
    EXPECT_EQ(report.requests.unknown, 1U);
    EXPECT_THAT(episodesIn(report),
                testing::AllOf(HasSubstr("A write returned with a warning"),
                               testing::Not(HasSubstr("timed out"))));
    EXPECT_EQ(report.history->verdict.status(), analysis::checkers::VerdictStatus::Holds);
}

TEST_F(PostgresCluster, KeepsThePreparedTransactionOfItsLesson)
{
    const auto report = runLesson("a_prepared_transaction");
    EXPECT_EQ(report.verdicts.at(1).status(), analysis::checkers::VerdictStatus::Holds);
    EXPECT_EQ(report.verdicts.at(2).status(), analysis::checkers::VerdictStatus::Holds);
}

TEST_F(PostgresCluster, ASynchronousFailoverKeepsAllWrites)
{
    const auto report = run(R"(cluster postgres synchronous=1 clients=3 clientPatience=30s
  faults=failover interval=1s faultsFor=1600ms
request put "it's" "a\\b"
until kind == deliver and msg is Ship and msg.entries ~ "it's" within 60s
load rate=60/s mix="put:2 get:2 cas:2 delete:1" keys=2
until count(epoch == 2 and link == up and up) == 2 within 120s
until kind == deliver and msg is Ack and msg.news and to != n1 within 60s
load stop
expect history linearizable
)");
    EXPECT_EQ(report.verdicts.at(0).status(), analysis::checkers::VerdictStatus::Holds);
}

TEST_F(PostgresCluster, TheCoordinatorRecoversAtEachStep)
{
    std::string text = "cluster postgres shards=2 clients=1 clientPatience=30s voteTimeout=30s "
                       "lockTimeout=30s retry=50ms\n";
    int moved = 0;
    for (const auto& [step, commits] : {std::pair{"kind == deliver and msg is Worked", false},
                                        {"kind == deliver and msg is Prepare", false},
                                        {"kind == deliver and msg is VoteYes", false},
                                        {"kind == write and msg is CommitRecord", true},
                                        {"kind == deliver and msg is Confirm", true}}) {
        moved += commits ? 11 : 1;
        text += fmt::format("request transfer a b 10\nuntil {} within 60s\ncrash tm1\nrestart tm1\n"
                            "request transfer a b 1\nuntil p1.store.a == {} and p2.store.b == {} "
                            "and size(tm1.transactions) == 0 within 60s\n",
                            step, 100 - moved, 100 + moved);
    }
    const auto report = run(text + R"(request transfer a b 100
until kind == deliver and msg is VoteNo within 60s
until kind == reply and msg is Aborted within 60s
request put x 1
request get x
until kind == reply and msg.value == 1 within 60s
)");
    EXPECT_EQ(report.verdicts.at(2).status(), analysis::checkers::VerdictStatus::Holds);
}

TEST_F(PostgresCluster, ADecisionByHandDestroysMoney)
{
    const auto report = run(R"(cluster postgres shards=2 clients=3 clientPatience=60s
  voteTimeout=60s lockTimeout=60s
rule hold Commit to p2
request transfer a b 10 from c1
until p1.store.a == 90 and p2.inDoubt == 1 within 60s
request transfer d b 0 from c2
until size(p2.locks) == 2 within 60s
request heuristic 0 aborted from c3 to p2
until kind == violation within 60s
unrule
until size(tm1.transactions) == 0 and size(p2.locks) == 0 within 60s
run 1s
expect broken "atomicity"
expect broken "money is conserved"
)");
    EXPECT_EQ(report.verdicts.at(1).text, "p1 has committed T1, but p2 has aborted it");
    EXPECT_EQ(report.verdicts.at(2).text, "the accounts have 290 in all, and began with 300");
}

TEST_F(PostgresCluster, IsWatchedWithARoleThatCanOnlyMonitor)
{
    DirectCluster cluster(plan("cluster postgres standbys=1\n"));
    cluster.awaitServers();
    execute(cluster, "CREATE ROLE watcher LOGIN PASSWORD 'sesame' IN ROLE pg_monitor");
    execute(cluster, "SELECT pg_create_physical_replication_slot('forgotten', true)");
    execute(cluster, "BEGIN; INSERT INTO kv VALUES ('x', 'private'); PREPARE TRANSACTION 'order'");
    const auto pollAs = [&](std::size_t place, const std::string& password) {
        const ConnectionConfig contact{
            .address = {"127.0.0.1", cluster.layout.sites[place].clientPort},
            .user = "watcher",
            .password = password};
        return cluster.poll(
            *postgresSystem().probe(cluster.loop, contact, [](auto) { return NodeId(1); }));
    };
    const std::string newestXid = "SELECT pg_snapshot_xmax(pg_current_snapshot())";
    const auto before = execute(cluster, newestXid).cell();
    const auto primary = pollAs(0, "sesame").value();
    const auto state = describe::fromValue<State>(primary.state).value();
    EXPECT_EQ(state.role, Role::Primary);
    EXPECT_EQ(state.standbys.at("n2").sync, "async");
    EXPECT_GT(state.slots.at("forgotten").retainedBytes, 0U);
    EXPECT_THAT(state.alarms, testing::ElementsAre("slot forgotten is inactive"));
    EXPECT_EQ(state.prepared.at("order").owner, superuser);
    EXPECT_EQ(state.store, std::nullopt);
    EXPECT_EQ(execute(cluster, newestXid).cell(), before);
    EXPECT_THAT(pollAs(0, "wrong").error().message, HasSubstr("password authentication failed"));

    auto standby = pollAs(1, "sesame");
    for (int i = 0; i < 1000 && !standby; ++i) { // until it has the role
        standby = pollAs(1, "sesame");
    }
    EXPECT_EQ(describe::fromValue<State>(standby.value().state).value().link, Link::Up);
    EXPECT_EQ(standby->others.at(0).identity, primary.self.identity);

    const auto own = postgresSystem().probeAt(cluster.loop, cluster.layout, NodeId(1),
                                              [](auto) { return NodeId(1); });
    EXPECT_EQ(cluster.poll(*own)->changes->count, 1U) << "the write of another client";
}

TEST_F(PostgresCluster, IsWatchedOverTlsAndTellsItsSlotsAndPreparedTransactions)
{
    DirectCluster cluster(plan("cluster postgres standbys=0\n"));
    cluster.awaitServers();
    const Foreign foreign;
    foreign.certify("own");
    foreign.certify("other");
    const auto& site = cluster.layout.sites[0];
    const auto replace = [&](const char* name, const std::string& text) {
        const auto file = site.folder / "data" / name;
        // The server's user must own the key, so the server creates the file.
        execute(cluster, "COPY (SELECT 1) TO " + literalOf(file.string()));
        std::ofstream(file) << text;
        std::filesystem::permissions(file, std::filesystem::perms(0600));
    };
    execute(cluster, "CREATE ROLE watcher LOGIN PASSWORD 'sesame' IN ROLE pg_monitor");
    execute(cluster, "SELECT pg_create_physical_replication_slot('forgotten', true)");
    execute(cluster, "BEGIN; PREPARE TRANSACTION 'order'");
    replace("server.crt", Foreign::bytesOf(foreign.path("own.pem")));
    replace("server.key", Foreign::bytesOf(foreign.path("own.key")));
    replace("pg_hba.conf",
            "host all lightcone all scram-sha-256\nhostssl all watcher all scram-sha-256\n");
    execute(cluster, "ALTER SYSTEM SET ssl = on");
    execute(cluster, "SELECT pg_reload_conf()");
    while (execute(cluster, "SHOW ssl").cell() != "on") { }

    WatchPlan watch;
    watch.system = "postgres";
    watch.interval = std::chrono::milliseconds(50);
    watch.timeout = std::chrono::seconds(60);
    const auto urlWith = [&](const char* password) {
        return fmt::format("postgresql://watcher:{}@127.0.0.1:{}/postgres?connect_timeout=3&"
                           "target_session_attrs=standby",
                           password, site.clientPort);
    };
    watch.addresses = urlWith("wrong");
    EXPECT_THAT(watchSystem(watch, {}).error().message,
                ContainsRegex(": password authentication failed.*; no pg_hba.conf entry"));
    watch.addresses = urlWith("sesame");
    watch.caCertificate = foreign.path("other.pem");
    EXPECT_THAT(watchSystem(watch, {}).error().message, HasSubstr("certificate verify failed"));

    watch.caCertificate = foreign.path("own.pem");
    const auto watched = watchSystem(watch, {}).value();
    std::string reported;
    for (const auto end = cluster.loop.now() + std::chrono::seconds(60);
         (reported.find("n1 had a prepared") == std::string::npos
          || reported.find("Alarm") == std::string::npos)
         && cluster.loop.now() < end;
         cluster.turn()) {
        const auto branch = watched->snapshot().branch();
        reported = episodesIn(branch.states, branch.trace, branch.events);
    }
    EXPECT_THAT(reported, HasSubstr("n1 had a prepared transaction for more than a second"));
    EXPECT_THAT(reported, HasSubstr("Alarm: n1: slot forgotten is inactive"));
}

TEST_F(PostgresCluster, AWatchFollowsTheStreamsThatServersReport)
{
    DirectCluster cluster(plan("cluster postgres standbys=2\n"));
    DirectCluster other(plan("cluster postgres standbys=0\n"));
    WatchPlan watch{.system = "postgres"};
    watch.interval = std::chrono::milliseconds(100);
    watch.timeout = std::chrono::seconds(60);
    std::vector<std::uint16_t> ports;
    for (auto* each : {&cluster, &other}) {
        each->awaitServers();
        execute(
            *each,
            "CREATE ROLE watcher LOGIN PASSWORD 'sesame' IN ROLE pg_monitor; CREATE TABLE t ()");
        for (const auto& site : each->layout.sites) {
            watch.addresses += fmt::format("postgresql://watcher:sesame@127.0.0.1:{} ",
                                           ports.emplace_back(site.clientPort));
        }
    }
    const auto login = [&](std::uint16_t port) {
        return fmt::format("'host=127.0.0.1 port={} dbname=postgres user={} password={}'", port,
                           superuser, contactAt(cluster.layout, port, superuser).password);
    };
    const auto follow = [&](std::uint16_t port) {
        execute(cluster, "ALTER SYSTEM SET primary_conninfo = " + login(port), 2);
        execute(cluster, "SELECT pg_reload_conf()", 2);
    };
    follow(ports[1]);
    while (execute(cluster, "SELECT count(*) FROM pg_stat_replication").cell() != "1") { }
    execute(cluster, "SELECT pg_create_physical_replication_slot('copy', true)", 1);
    execute(
        cluster,
        "CREATE PUBLICATION p FOR TABLE t; REVOKE ALL ON FUNCTION pg_control_system FROM public");
    execute(other,
            "CREATE SUBSCRIPTION s CONNECTION " + login(ports[0])
                + " PUBLICATION p WITH (copy_data = false)");
    const auto watched = watchSystem(watch, {}).value();
    const auto tells = [&](const std::string& pattern) {
        std::string reported;
        const auto fits = [&] { return testing::Value(reported, ContainsRegex(pattern)); };
        for (const auto end = cluster.loop.now() + std::chrono::seconds(60);
             !fits() && cluster.loop.now() < end; cluster.turn()) {
            const auto branch = watched->snapshot().branch();
            const auto& about = branch.trace->about();
            reported = episodesIn(branch.states, branch.trace, branch.events);
            for (const auto& node : branch.states->at(EventId(branch.events)).nodes) {
                if (node.state.exists()) {
                    reported += about.nameOf(node.id) + " from "
                        + describe::toText(*node.state.find("sources"), about.names());
                }
            }
        }
        return testing::AssertionResult(fits()) << reported;
    };
    // Both clusters have a server that calls itself n1.
    ASSERT_TRUE(
        tells(fmt::format("Now: n1_{0} leads. Not monitored: [^.]*pg_control_system.*n1_{1} "
                          "from .n1_{0}.*n2 from .n1_{0}.n3 from .n2",
                          ports[0], ports[3])));
    const auto seen = watched->snapshot().branch();
    const auto state = seen.states->at(EventId(seen.events));
    const auto& described = seen.trace->about();
    EXPECT_EQ(arrowsIn(described, state),
              fmt::format("n1_{0}>n1_{1} n1_{0}>n2 n2>n3 ", ports[0], ports[3]));
    for (const auto& node : state.nodes) {
        EXPECT_THAT(
            trace::CardEvaluator(described, node).firstMatching(described.card.pictures.facts, ""),
            testing::Field(&node::WordsCard::words, ContainsRegex("sends|follows")));
    }
    follow(Foreign::ports(1).front());
    EXPECT_TRUE(tells("Now:.*Alarm: n2: its stream to n3 has ended"));
    EXPECT_TRUE(tells(R"(Now:.*Alarm: n3: it streams from no server.*n3 from \[\])"));
    follow(ports[1]);
    EXPECT_TRUE(tells("Resolved: n2: its stream to n3 has ended"));

    const auto all =
        deniedIn(execute(other, "SELECT proname FROM pg_proc UNION SELECT relname FROM pg_class")
                     .results.at(0));
    EXPECT_GT(all.size(), 20U);
    for (const auto& name : all) {
        const auto isView = !execute(other, "SELECT to_regclass('" + name + "')").cell().empty();
        execute(other,
                fmt::format(
                    "BEGIN; REVOKE ALL ON {} {} FROM public; SET LOCAL ROLE watcher; {} ROLLBACK",
                    isView ? "TABLE" : "FUNCTION", name, statusSql({name}, false)));
    }
}

} // namespace
} // namespace lightcone::real::systems::postgres
