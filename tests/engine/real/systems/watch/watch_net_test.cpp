#include "engine/analysis/query/query.h"
#include "engine/describe/text.h"
#include "engine/real/systems/watch/watch.h"
#include "engine/session/runner/linearizability.h"
#include "engine/session/runner/recording.h"
#include "engine/session/watching/flight_recordings.h"
#include "engine/trace/event_text.h"
#include "tests/engine/explain/episodes/explained_run.h"
#include "tests/engine/real/systems/watch/arrows.h"
#include "tests/engine/real/systems/watch/foreign.h"
#include "tests/engine/real/systems/watch/variables.h"

#include <gmock/gmock.h>

#include <list>

namespace lightcone::real::systems {
namespace {

using namespace std::chrono_literals;

class WatchedElsewhere : public testing::Test
{
protected:
    void SetUp() override
    {
        if (!foreign.has("etcd") || !foreign.has("etcdctl") || !foreign.has("redis-server")) {
            GTEST_SKIP() << "etcd or Redis is not installed";
        }
        plan.interval = 50ms;
        plan.timeout = 60s;
        plan.watch.folder = foreign.folder / "flights";
    }

    bool until(const std::function<bool()>& done)
    {
        for (const auto end = loop.now() + 60s; !done(); loop.runOnce(10ms)) {
            if (loop.now() > end) {
                return false;
            }
        }
        return true;
    }

    void connect() { run = watchSystem(plan, {}).value(); }
    std::string whyNotConnect() { return watchSystem(plan, {}).error().text(); }

    [[nodiscard]] trace::ClusterState state() const
    {
        const auto branch = run->snapshot().branch();
        return branch.states->at(EventId(branch.events));
    }

    /// Waits until the query holds for the newest state.
    testing::AssertionResult sees(const std::string& text)
    {
        std::string why;
        const auto holds = until([&] {
            const auto trace = run->snapshot().branch().trace;
            const auto asked =
                analysis::query::Query::parse(text,
                                              analysis::query::QueryContext::forRun(
                                                  trace->about(), analysis::query::Scope::Cluster));
            const auto now = state();
            why = asked ? asked->explain(analysis::query::RecordedCluster(now))
                        : asked.error().text();
            return asked && asked->holds(analysis::query::RecordedCluster(now));
        });
        return testing::AssertionResult(holds) << why << "\n"
                                               << wordsIn(*run->snapshot().branch().trace);
    }

    /// Waits until the story has the text after `from`.
    testing::AssertionResult says(const std::string& text, const std::string& from = "Now:")
    {
        std::string reported;
        const auto holds = until([&] {
            const auto branch = run->snapshot().branch();
            reported = textOf(explain::episodes::episodeLogOf(branch.trace, branch.states,
                                                              EventId(branch.events), {}),
                              branch.trace->about());
            return reported.find(text, reported.find(from)) != std::string::npos;
        });
        return testing::AssertionResult(holds) << reported;
    }

    static std::string wordsIn(const trace::Trace& trace)
    {
        std::string text;
        trace::forEach(trace, EventId(1), EventId(trace.size()), [&](EventId, const auto& event) {
            if (event.payload) {
                text += trace.about().nameOf(event.node) + " " + trace::textOf(event) + "\n";
            }
        });
        return text;
    }

    /// Blocks of files are packed, so each file is also opened.
    void expectNoSecretAnywhere()
    {
        const auto saved = foreign.path("saved.lightcone");
        ASSERT_TRUE(run->save(saved, {}));
        std::string all;
        for (const auto& node : run->snapshot().nodes) {
            all += node.name + node.address + node.why;
        }
        run.reset();
        auto files = session::listFlightRecordings(plan.watch.folder);
        ASSERT_FALSE(files.empty());
        files.push_back({saved});
        for (const auto& file : files) {
            const auto opened = session::openRecording(file.path).value();
            const auto& about = opened.trace->about();
            all += file.path.string() + Foreign::bytesOf(file.path) + wordsIn(*opened.trace)
                + about.origin + about.scenario;
            for (EventId event(1); event.value <= opened.trace->size(); ++event.value) {
                for (const auto& node : opened.states->at(event).nodes) {
                    all += node.state.exists() ? describe::toText(node.state) : "";
                }
            }
        }
        EXPECT_NE(all.find("answers at"), std::string::npos);
        EXPECT_EQ(all.find("sesame"), std::string::npos);
    }

    Foreign foreign;
    IoLoop loop;
    WatchPlan plan;
    std::unique_ptr<session::Session> run;
};

TEST_F(WatchedElsewhere, EtcdWithTlsAndAPasswordElectsAnotherLeader)
{
    const auto ports = Foreign::ports(3);
    foreign.certify("own");
    foreign.certify("other");
    foreign.startEtcd(ports, "https",
                      "--cert-file own.pem --key-file own.key --trusted-ca-file own.pem "
                      "--client-cert-auth");
    plan.system = "etcd";
    plan.addresses = fmt::format("https://127.0.0.1:{}", ports[1]);
    const auto control =
        "etcdctl --cacert own.pem --cert own.pem --key own.key --endpoints " + plan.addresses + " ";
    ASSERT_TRUE(foreign.runUntil(control + "put key sesame-data", "OK"));
    for (const auto port : ports) {
        ASSERT_TRUE(foreign.runUntil(control + "member list", fmt::format(":{}", port)));
    }
    foreign.run(control + "user add root:open-sesame");
    foreign.run(control + "user grant-role root root");
    ASSERT_TRUE(foreign.runUntil(control + "auth enable", "Enabled"));

    plan.credentials = {"root", "open-sesame"};
    plan.caCertificate = foreign.path("other.pem");
    EXPECT_THAT(whyNotConnect(), testing::HasSubstr("certificate"));
    plan.caCertificate = foreign.path("own.pem");
    EXPECT_THAT(whyNotConnect(), testing::StartsWith("no member reports its status"));
    plan.certificate = foreign.path("own.pem");
    plan.key = foreign.path("own.key");
    connect();
    ASSERT_TRUE(sees("count(role == leader) == 1 and count(role == follower) == 2 and e_3.up"));
    ASSERT_TRUE(run->liveWatch()->setTrigger({"count(up) < 3", 1s, 0s}));

    const auto nodes = state().nodes;
    const auto leader = nodes[0].state.find("leader")->asNode();
    const auto term = nodes[0].state.find("term")->asUInt();
    const auto address = run->snapshot().nodes.at(leader.value - 1).address;
    foreign.servers.erase(readAddress(address).value().port);
    EXPECT_TRUE(
        sees(fmt::format("count(role == leader and term > {}) == 1 and count(up) == 2", term)));
    EXPECT_THAT(wordsIn(*run->snapshot().branch().trace),
                testing::AllOf(testing::HasSubstr("gives no answer"),
                               testing::HasSubstr("reports role: leader")));
    EXPECT_TRUE(
        until([&] { return run->liveWatch()->recorderStatus().capturedFiles.size() == 1; }));
    expectNoSecretAnywhere();
}

TEST_F(WatchedElsewhere, EtcdGetsNoEntryFromUsAndShowsItsAlarm)
{
    const auto ports = Foreign::ports(1);
    foreign.startEtcd(ports, "http", "--quota-backend-bytes 1");
    plan.system = "etcd";
    plan.addresses = fmt::format("127.0.0.1:{}", ports[0]);
    const auto control = "etcdctl --endpoints " + plan.addresses + " ";
    ASSERT_TRUE(foreign.runUntil(control + "get x -w json", "revision"));
    {
        const Variables secure("ETCDCTL_INSECURE_TRANSPORT=false");
        EXPECT_THAT(whyNotConnect(), testing::HasSubstr("TLS handshake"));
    }
    const auto before = foreign.run(control + "endpoint status");
    connect();
    ASSERT_TRUE(until([&] { return run->snapshot().branch().events > 40; }));
    EXPECT_EQ(foreign.run(control + "endpoint status"), before) << "it has the index of the log";
    foreign.run(control + "put x 1");
    EXPECT_TRUE(sees("any(alarms ~ \"NOSPACE\")"));
    EXPECT_TRUE(says("Alarm: e_1: NOSPACE."));
    foreign.run(control + "alarm disarm");
    EXPECT_TRUE(says("Resolved: e_1: NOSPACE", "Alarm"));
    const auto unused = fmt::format("127.0.0.1:{}", Foreign::ports(1)[0]);
    plan.addresses += "," + unused;
    connect();
    EXPECT_TRUE(says("No member responds at " + unused + "."));
}

TEST_F(WatchedElsewhere, ASentinelAndRedisAreOnlyReadAtGivenAddresses)
{
    const auto ports = Foreign::ports(3);
    const std::string secured = "requirepass open-sesame\nmasterauth open-sesame\n"
                                "user watch on >watch-sesame -@all +info\n";
    foreign.startRedis(ports[0], secured);
    foreign.startRedis(ports[1], secured + fmt::format("replicaof 127.0.0.1 {}", ports[0]));
    const auto cli = [&](std::size_t place) {
        return fmt::format("redis-cli -h 127.0.0.1 -p {} -a {} ", ports[place],
                           place == 2 ? "guard-sesame" : "open-sesame");
    };
    ASSERT_TRUE(foreign.runUntil(cli(0) + "info", "state=online"));
    foreign.startRedis(
        ports[2],
        fmt::format("requirepass guard-sesame\nsentinel monitor shop 127.0.0.1 {} 1\n"
                    "sentinel auth-pass shop open-sesame\n"
                    "sentinel down-after-milliseconds shop 1000",
                    ports[0]),
        true);
    ASSERT_TRUE(foreign.runUntil(cli(2) + "sentinel replicas shop", "master-link-status\nok"));
    foreign.run(cli(0) + "set sesame-key sesame-value");

    plan.system = "redis";
    plan.addresses = fmt::format("redis://:wrong-sesame@127.0.0.1:{}", ports[2]);
    EXPECT_THAT(
        whyNotConnect(),
        testing::AllOf(testing::HasSubstr("password"), testing::Not(testing::HasSubstr("sesame"))));
    plan.credentials = {"watch", "watch-sesame"};
    plan.otherPassword = "guard-sesame";
    plan.group = "bank";
    EXPECT_THAT(whyNotConnect(), testing::HasSubstr("no group bank"));
    plan.group = "shop";
    connect();
    EXPECT_TRUE(until([&] { return run->snapshot().symptoms.size() == 2; }));
    EXPECT_THAT(
        run->snapshot().symptoms,
        testing::Each(testing::Field(&trace::Symptom::level, trace::Symptom::Level::Unwatched)));
    EXPECT_THAT(foreign.run(cli(0) + "client list"),
                testing::Not(testing::HasSubstr("user=watch")));
    plan.addresses += fmt::format(" localhost:{} 127.0.0.1:{}", ports[0], ports[1]);
    connect();
    ASSERT_TRUE(sees("count(role == primary) == 1 and count(role == backup and keys == 1) == 1 "
                     "and count(role == monitor) == 1"));
    EXPECT_EQ(run->snapshot().nodes.size(), 3U) << "localhost is the Sentinel's 127.0.0.1";
    EXPECT_EQ(foreign.run(cli(0) + "acl log"), "\n") << "it has tried nothing but INFO";
    for (const auto* line : {"crash n1", "cut n1 n2", "request put x 1", "heal"}) {
        EXPECT_THAT(run->whyNot(line).value_or(""), testing::HasSubstr("only reads"));
        EXPECT_FALSE(run->act(line, {}));
    }
    foreign.servers.erase(ports[0]);
    EXPECT_TRUE(sees("count(role == primary and epoch > 0) == 1 and count(up) == 2"));
    expectNoSecretAnywhere();
}

TEST_F(WatchedElsewhere, AlarmsOfRedisBeginAndEnd)
{
    const auto ports = Foreign::ports(2);
    const auto cli = fmt::format("redis-cli -h 127.0.0.1 -p {} ", ports[0]);
    foreign.startRedis(ports[0], "maxmemory 1");
    ASSERT_TRUE(foreign.runUntil(cli + "ping", "PONG"));
    plan.system = "redis";
    plan.addresses = fmt::format("127.0.0.1:{}", ports[0]);
    connect();
    EXPECT_TRUE(says("Alarm: n1: memory is full."));
    foreign.run(cli + "config set maxmemory 0");
    EXPECT_TRUE(says("Resolved: n1: memory is full", "Alarm"));
    foreign.startRedis(ports[1], "repl-diskless-sync-delay 0\nuser copy on >right +@all");
    foreign.run(cli + "config set masteruser copy masterauth wrong");
    foreign.run(cli + fmt::format("replicaof 127.0.0.1 {}", ports[1]));
    EXPECT_TRUE(says("Alarm: n1: its link to its primary is down."));
    ASSERT_TRUE(sees("n2.role == primary"));
    const auto known = run->snapshot().branch().trace;
    EXPECT_EQ(arrowsIn(known->about(), state()), "");
    foreign.run(cli + "config set masterauth right");
    EXPECT_TRUE(says("Resolved: n1: its link to its primary is down", "Alarm"));
    EXPECT_TRUE(until([&] { return arrowsIn(known->about(), state()) == "n2>n1 "; }));
}

TEST_F(WatchedElsewhere, NoCheckHoldsOfTwoPrimaries)
{
    const auto ports = Foreign::ports(2);
    plan.system = "redis";
    for (const auto port : ports) {
        foreign.startRedis(port, "");
        ASSERT_TRUE(
            foreign.runUntil(fmt::format("redis-cli -h 127.0.0.1 -p {} ping", port), "PONG"));
        plan.addresses += fmt::format("127.0.0.1:{} ", port);
    }
    connect();
    ASSERT_TRUE(sees("count(role == primary) == 2"));
    EXPECT_THAT(run->snapshot().checks, testing::IsEmpty());
    const auto branch = run->snapshot().branch();
    const auto history = session::linearizabilityOf(branch.trace, EventId(branch.events));
    EXPECT_FALSE(history.applies);
    EXPECT_EQ(history.verdict.status(), analysis::checkers::VerdictStatus::NotChecked);
}

TEST_F(WatchedElsewhere, OneNodeLeadsToAllShardsOfRedisClusterWhichGoesDown)
{
    const auto ports = Foreign::ports(6);
    const auto cli = [&](std::size_t place) {
        return fmt::format("redis-cli -h 127.0.0.1 -p {} ", ports[place]);
    };
    for (std::size_t i = 0; i < 3; ++i) {
        foreign.startRedis(
            ports[i],
            fmt::format("cluster-enabled yes\ncluster-port {0}\ncluster-config-file {0}.nodes\n"
                        "cluster-node-timeout 1000\nuser watch on >sesame +info",
                        ports[i + 3]));
        ASSERT_TRUE(
            foreign.runUntil(cli(i)
                                 + fmt::format("cluster addslotsrange {} {}", i * 6000,
                                               std::min<std::size_t>(i * 6000 + 5999, 16383)),
                             "OK"));
        foreign.run(cli(i) + fmt::format("cluster meet 127.0.0.1 {} {}", ports[0], ports[3]));
    }
    plan.system = "redis";
    plan.addresses = fmt::format("127.0.0.1:{}", ports[0]);
    connect();
    ASSERT_TRUE(
        sees("count(role == primary and cluster == ok and size(alarms) == 0 and not strays) == 3 "
             "and sum(slots) == 16384"));
    foreign.servers.erase(ports[2]);
    EXPECT_TRUE(sees("count(cluster == down and size(alarms) == 1 and size(suspects) == 1) == 2"));
    EXPECT_THAT(wordsIn(*run->snapshot().branch().trace), testing::HasSubstr("cluster is down"));
    EXPECT_TRUE(says(": cluster is down."));
    plan.credentials = {"watch", "sesame"};
    connect();
    EXPECT_TRUE(sees("count(up) == 1 and all(cluster == unknown)"));
    EXPECT_TRUE(says("only one shard is seen on n1."));
}

/// Its own frontend is the server "good"; nothing listens at the others. ports: of that frontend,
/// the stats page, the stats socket, and the others.
std::string foreignHaproxy(const std::vector<std::uint16_t>& ports)
{
    return fmt::format(R"(global
    maxconn 100
    stats socket unix@user.sock level user
    stats socket ipv4@127.0.0.1:{2} level user
defaults
    mode http
    timeout client 1m
    timeout server 1m
    timeout connect 1m
frontend answers
    bind 127.0.0.1:{0}
    http-request return status 200
frontend page
    bind 127.0.0.1:{1} ssl crt both.pem
    stats enable
    stats auth ann:open-sesame
backend web
    server good 127.0.0.1:{0} check inter 10s
    server s-1 127.0.0.1:{3} check inter 100ms
    server spare 127.0.0.1:{3} disabled
backend api
    server s-1 127.0.0.1:{3}
)",
                       ports[0], ports[1], ports[2], ports[3]);
}

TEST_F(WatchedElsewhere, HaproxyTellsOfItsServersOnItsPageAndItsSockets)
{
    const auto ports = Foreign::ports(4);
    foreign.certify("own");
    ASSERT_TRUE(writeFile(foreign.path("both.pem"),
                          Foreign::bytesOf(foreign.path("own.pem"))
                              + Foreign::bytesOf(foreign.path("own.key"))));
    foreign.startHaproxy(ports[0], foreignHaproxy(ports));
    plan.system = "haproxy";
    plan.caCertificate = foreign.path("own.pem");
    const auto page = fmt::format("127.0.0.1:{}/haproxy?stats", ports[1]);
    plan.addresses = "https://ann:wrong-sesame@" + page;
    ASSERT_TRUE(
        until([&] { return whyNotConnect().find("does not accept") != std::string::npos; }));
    plan.addresses = fmt::format("https://127.0.0.1:{}/other", ports[1]);
    EXPECT_THAT(whyNotConnect(), testing::HasSubstr("expected the address of a stats page"));

    plan.addresses = "https://ann:open-sesame@" + page;
    connect();
    EXPECT_TRUE(
        sees("good.role == backend and web_s_1.role == down and spare.role == maintenance"));
    EXPECT_TRUE(sees(R"(api_s_1.check == "not checked" and size(lb1.backends) == 4)"));
    EXPECT_EQ(run->snapshot().branch().trace->about().card.pictures.boards.at(0).kind, "queues");
    expectNoSecretAnywhere();

    plan.caCertificate.clear();
    plan.group = "web";
    plan.addresses = fmt::format("{} tcp://127.0.0.1:{}", foreign.path("user.sock"), ports[2]);
    connect();
    EXPECT_TRUE(sees("count(up) == 5 and count(role == balancer) == 2 and s_1.role == down"));
    foreign.servers.clear();
    EXPECT_TRUE(sees("count(up) == 3 and good.age > 200ms")) << "only the balancers are silent";
    foreign.startHaproxy(ports[0], foreignHaproxy(ports));
    EXPECT_TRUE(sees("count(up) == 5"));
}

TEST_F(WatchedElsewhere, HaproxyTellsOfItsQueueAndOfABackendWithoutServers)
{
    const auto ports = Foreign::ports(3);
    foreign.startHaproxy(ports[0],
                         fmt::format(R"(global
    maxconn 100
    stats socket unix@user.sock level user
defaults
    mode http
    timeout client 1m
    timeout server 1m
    timeout connect 1m
frontend hangs
    bind 127.0.0.1:{1}
    timeout tarpit 1m
    http-request tarpit
listen web
    bind 127.0.0.1:{0}
    server busy 127.0.0.1:{1} maxconn 1
backend api
    server gone 127.0.0.1:{2} check inter 100ms
)",
                                     ports[0], ports[1], ports[2]));
    plan.system = "haproxy";
    plan.addresses = foreign.path("user.sock");
    ASSERT_TRUE(until([&] { return static_cast<bool>(watchSystem(plan, {})); }));
    connect();
    const std::string request = "GET / HTTP/1.0\r\n\r\n";
    std::list<Connection> clients;
    for (int i = 0; i < 2; ++i) {
        clients
            .emplace_back(loop, ConnectionConfig{.address = {"127.0.0.1", ports[0]}},
                          Connection::Handlers{[](BytesView) { }, [](const Error&) { }})
            .send(request);
    }
    EXPECT_TRUE(sees("lb1.queue == 1 and size(lb1.alarms) == 1"));
    EXPECT_TRUE(says("Alarm: lb1: api has no server."));
    const auto branch = run->snapshot().branch();
    const auto story =
        explain::episodes::episodeLogOf(branch.trace, branch.states, EventId(branch.events), {});
    EXPECT_THAT(explain::episodes::textOf(story, branch.trace->about()),
                testing::HasSubstr("Requests waited in the queue of lb1"));
}

TEST_F(WatchedElsewhere, HaproxyTellsOfErrorsAndOfServersWithoutALane)
{
    const auto ports = Foreign::ports(3);
    foreign.startHaproxy(ports[0],
                         fmt::format(R"(global
    maxconn 100
    stats socket ipv4@127.0.0.1:{2} level admin
defaults
    mode http
    timeout client 1m
    timeout server 1m
    timeout connect 1m
frontend app
    bind 127.0.0.1:{1}
    http-request return status 500
listen web
    bind 127.0.0.1:{0}
    server-template s 80 127.0.0.1:{1} check inter 24h
)",
                                     ports[0], ports[1], ports[2]));
    plan.system = "haproxy";
    plan.addresses = fmt::format("tcp://127.0.0.1:{}", ports[2]);
    ASSERT_TRUE(until([&] { return static_cast<bool>(watchSystem(plan, {})); }));
    connect();
    EXPECT_TRUE(says("Not monitored: lb1: 17 of 80 servers have no lane"));
    std::list<Connection> clients;
    const auto send = [&](std::uint16_t port, const std::string& text) {
        clients
            .emplace_back(loop, ConnectionConfig{.address = {"127.0.0.1", port}},
                          Connection::Handlers{[](BytesView) { }, [](const Error&) { }})
            .send(text);
    };
    for (int i = 0; i < 2; ++i) {
        send(ports[2], "set server web/s70 health down\n");
        ASSERT_TRUE(says("Alarm: lb1: web/s70 is down"));
        send(ports[2], "set server web/s70 health up\n");
        ASSERT_TRUE(says("Now: Not monitored"));
    }
    for (int i = 0; i < 5; ++i) {
        send(ports[0], "GET / HTTP/1.0\r\n\r\n");
    }
    EXPECT_TRUE(says("Alarm: lb1: 100 % of the newest requests to web failed."));
}

TEST_F(WatchedElsewhere, EtcdWithPasswordsIsReadByAnyUserAndWithoutAQuorum)
{
    const auto ports = Foreign::ports(2);
    foreign.startEtcd(ports);
    plan.system = "etcd";
    plan.addresses = fmt::format("127.0.0.1:{}", ports[0]);
    const auto control = "etcdctl --endpoints " + plan.addresses + " ";
    ASSERT_TRUE(foreign.runUntil(control + "member list", fmt::format(":{}", ports[1])));
    foreign.run(control + "user add root:open-sesame");
    foreign.run(control + "user add ann:own-sesame");
    foreign.run(control + "user grant-role root root");
    ASSERT_TRUE(foreign.runUntil(control + "auth enable", "Enabled"));
    plan.credentials = {"ann", "own-sesame"};
    plan.addresses += fmt::format(",127.0.0.1:{}", ports[1]);
    connect();
    ASSERT_TRUE(sees("count(role == leader) == 1 and count(role == follower) == 1"));
    foreign.servers.erase(ports[1]);
    const auto leaderless =
        "count(up) == 1 and count(role == candidate or role == preCandidate) == 1";
    EXPECT_TRUE(sees(leaderless));
    EXPECT_TRUE(says("Alarm: e_1: it knows no leader."));
    connect();
    EXPECT_TRUE(sees(leaderless));
}

TEST_F(WatchedElsewhere, AStoppedServerHoldsUpNothing)
{
    const auto ports = Foreign::ports(2);
    foreign.certify("own");
    const auto secured = [](std::uint16_t port) {
        return fmt::format("port 0\ntls-port {}\ntls-cert-file own.pem\ntls-key-file own.key\n"
                           "tls-ca-cert-file own.pem\ntls-auth-clients no\ntls-replication yes\n",
                           port);
    };
    foreign.startRedis(ports[0], secured(ports[0]));
    foreign.startRedis(ports[1],
                       secured(ports[1]) + fmt::format("replicaof 127.0.0.1 {}", ports[0]));
    const auto cli = fmt::format("redis-cli --tls --cacert own.pem -h 127.0.0.1 -p {} ", ports[0]);
    ASSERT_TRUE(foreign.runUntil(cli + "info", "state=online"));
    plan.system = "redis";
    plan.addresses = fmt::format("rediss://127.0.0.1:{}", ports[0]);
    plan.caCertificate = foreign.path("own.pem");
    plan.timeout = 24h;
    foreign.servers[ports[1]]->pause();
    connect();
    ASSERT_TRUE(sees("count(role == primary) == 1"));
    foreign.servers[ports[1]]->resume();
    ASSERT_TRUE(sees("count(role == backup) == 1"));
    foreign.servers[ports[1]]->pause();
    foreign.run(cli + "set x 1");
    EXPECT_TRUE(sees("any(role == backup and age > 500ms) and any(role == primary and keys == 1)"));

    run->pause();
    ASSERT_TRUE(until([&] { return !run->snapshot().running; }));
    foreign.run(cli + "set y 1");
    const auto shown = run->snapshot().branch();
    ASSERT_TRUE(until([&] { return shown.trace->size() > shown.events; }));
    ASSERT_TRUE(run->save(foreign.path("paused.lightcone"), {}));
    EXPECT_GT(session::openRecording(foreign.path("paused.lightcone")).value().trace->size(),
              shown.events);
    ASSERT_TRUE(run->runUntil("any(keys == 2)"));
    EXPECT_TRUE(
        until([&] { return run->snapshot().status.kind == session::Status::Kind::Stopped; }));
    EXPECT_TRUE(sees("any(keys == 2)"));
    run.reset(); // does not wait for the stopped server either
}

} // namespace
} // namespace lightcone::real::systems
