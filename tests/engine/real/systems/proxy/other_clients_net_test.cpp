#include "engine/analysis/checkers/linearizability/outside_writes.h"
#include "engine/analysis/query/query.h"
#include "engine/describe/text.h"
#include "engine/real/support/hosting/acts.h"
#include "engine/real/systems/http/http_client.h"
#include "engine/real/systems/proxy/run.h"
#include "engine/real/systems/redis/command_connection.h"
#include "tests/engine/real/systems/watch/foreign.h"

#include <gmock/gmock.h>

#include <csignal>
#include <fstream>

/// Started clusters, and a person with etcdctl or redis-cli.
namespace lightcone::real::systems {
namespace {

class OtherClients : public testing::Test
{
protected:
    void start(const std::string& cluster)
    {
        run.emplace(
            planOf(scenario::parser::parseScenario("cluster " + cluster + " clientPatience=60s\n")
                       .value())
                .value());
        run->start();
        await([&] { return run->report().began; });
    }

    void await(const std::function<bool()>& done)
    {
        const auto end = run->loop().now() + std::chrono::seconds(60);
        while (!done()) {
            ASSERT_TRUE(!run->isOver() && run->loop().now() < end) << run->report().problem;
            run->runOnce(std::chrono::milliseconds(10));
        }
    }

    [[nodiscard]] const trace::Trace& events() const { return *run->states()->trace(); }
    [[nodiscard]] EventId last() const { return EventId(events().size()); }
    [[nodiscard]] ConnectionConfig first() const { return {run->report().members.front().address}; }

    [[nodiscard]] std::string connectCommand(std::size_t place = 0) const
    {
        return run->report().members[place].connectCommand;
    }

    static std::string shell(const std::string& line)
    {
        const Foreign files;
        std::ofstream(files.path("line.sh")) << line << '\n';
        return files.run("sh line.sh");
    }

    [[nodiscard]] std::string password() const
    {
        const auto assignment = connectCommand().substr(0, connectCommand().find(" redis-cli"));
        const auto line = shell(assignment + "; echo $REDISCLI_AUTH");
        return line.substr(0, line.find('\n'));
    }

    void sees(const std::string& text)
    {
        SCOPED_TRACE(text);
        const auto asked =
            analysis::query::Query::parse(text,
                                          analysis::query::QueryContext::forRun(
                                              events().about(), analysis::query::Scope::Cluster));
        ASSERT_TRUE(asked) << asked.error().text();
        await([&] {
            const auto state = run->states()->at(last());
            return asked->holds(analysis::query::RecordedCluster(state));
        });
    }

    void request(const std::string& words)
    {
        ASSERT_TRUE(run->perform(support::hosting::parseUserCommand("request " + words).value()));
        await([&] { return !run->hasOpenRequests(); });
    }

    void post(const std::string& call, const std::string& body)
    {
        HttpClient http(run->loop(), first());
        std::optional<unsigned> status;
        http.send({"/v3/" + call, body}, std::chrono::seconds(60),
                  [&](const auto& answer) { status = answer.status; });
        await([&] { return status.has_value(); });
        EXPECT_EQ(status, 200U) << call;
    }

    std::string command(const std::vector<std::string_view>& words)
    {
        auto contact = first();
        contact.password = password();
        redis::CommandConnection connection(run->loop(), contact);
        std::optional<std::string> text;
        connection.call(redis::commandOf(words), 1, std::chrono::seconds(60),
                        [&](const auto& answers) { text = answers.value().front().text; });
        await([&] { return text.has_value(); });
        return text.value_or("");
    }

    analysis::checkers::VerdictStatus history()
    {
        std::optional<analysis::checkers::Verdict> verdict;
        await([&, end = last()] { return (verdict = run->checkHistory(end)).has_value(); });
        return verdict.value_or(analysis::checkers::Verdict()).status();
    }

    std::optional<systems::SystemRun> run;
};

struct HandWrite
{
    std::string name;
    std::string cluster;
    std::vector<std::pair<std::string, std::string>> calls;
    std::string store;
};

class OtherClientsOfEtcd : public OtherClients, public testing::WithParamInterface<HandWrite>
{
};

TEST_P(OtherClientsOfEtcd, ChangeItsStoreWithoutCausingAViolation)
{
    ASSERT_NO_FATAL_FAILURE(start(GetParam().cluster));
    request("put x 1");
    request("put x 2");
    request("get x");
    sees("all(store.x == 2)");
    EXPECT_EQ(history(), analysis::checkers::VerdictStatus::Holds);
    EXPECT_FALSE(analysis::checkers::hasOutsideWrite(events(), {}, last()));
    for (const auto& [call, body] : GetParam().calls) {
        post(call, body);
    }
    request("get x");
    EXPECT_EQ(history(), analysis::checkers::VerdictStatus::Suspect);
    sees(GetParam().store);
}

// In base64, x is eA==, y is eQ==, and 1 is MQ==.
INSTANTIATE_TEST_SUITE_P(
    ManualWrites, OtherClientsOfEtcd,
    testing::Values(HandWrite{"Delete",
                              "etcd",
                              {{"kv/deleterange", R"({"key":"eA=="})"}},
                              "all(size(store) == 0)"},
                    HandWrite{"DeleteOnOneMember",
                              "etcd nodes=1",
                              {{"kv/deleterange", R"({"key":"eA=="})"}},
                              "all(size(store) == 0)"},
                    HandWrite{"Range",
                              "etcd",
                              {{"kv/deleterange", R"({"key":"AA==","range_end":"AA=="})"}},
                              "all(size(store) == 0)"},
                    HandWrite{"KnownValue",
                              "etcd",
                              {{"kv/put", R"({"key":"eA==","value":"MQ=="})"}},
                              "all(store.x == 1)"},
                    HandWrite{"FailedSwap",
                              "etcd",
                              {{"kv/txn",
                                R"({"compare":[{"key":"eQ==","target":"VALUE","value":"MQ=="}],)"
                                R"("success":[{"request_put":{"key":"eQ=="}}],)"
                                R"("failure":[{"request_delete_range":{"key":"eA=="}}]})"}},
                              "all(size(store) == 0)"},
                    HandWrite{"Lease",
                              "etcd",
                              {{"lease/grant", R"({"ID":7,"TTL":600})"},
                               {"kv/put", R"({"key":"eA==","ignore_value":true,"lease":7})"},
                               {"lease/revoke", R"({"ID":7})"}},
                              "all(size(store) == 0)"}),
    [](const auto& each) { return each.param.name; });

TEST_F(OtherClients, LeaveEtcdsOldestKeysOnTheBoardOrItsStoreUnknown)
{
    ASSERT_NO_FATAL_FAILURE(start("etcd nodes=1"));
    request("put x 1");
    for (int i = 1; i <= 20; ++i) {
        request("put k" + std::to_string(i) + " 1");
    }
    request("put x 2");
    sees("n1.store.x == 2 and size(n1.store) == 16");
    post("kv/deleterange", R"({"key":"eA=="})");
    sees("n1.store.k16 == 1 and size(n1.store) == 16");
    post("auth/user/add", R"({"name":"root","password":"open sesame"})");
    post("auth/user/grant", R"({"user":"root","role":"root"})");
    post("auth/enable", "{}");
    sees("n1.store == none and n1.age == 0s");
}

TEST_F(OtherClients, NeedAPasswordAtEachMemberOfRedisWhichIsInNoEventOrCommand)
{
    ASSERT_NO_FATAL_FAILURE(start("redis replicas=1 sentinels=1 chatter=true"));
    request("put x 1");
    sees("count(store.x == 1) == 2");
    const auto secret = password();
    ASSERT_GE(secret.size(), 16U);
    for (std::size_t i = 0; i < 3; ++i) {
        const auto port = run->report().members[i].address.port;
        EXPECT_THAT(shell(fmt::format("redis-cli -p {} ping", port)),
                    testing::StartsWith("NOAUTH"));
        EXPECT_EQ(shell(connectCommand(i) + " ping"), "PONG\n");
        EXPECT_THAT(connectCommand(i), testing::Not(testing::HasSubstr(secret)));
    }
    const auto process = redis::countIn(redis::infoValue(command({"INFO"}), "process_id"));
    EXPECT_THAT(shell(fmt::format("xargs -0 echo < /proc/{}/cmdline", process)),
                testing::Not(testing::HasSubstr(secret)));
    trace::forEach(events(), EventId(1), last(), [&](EventId, const trace::Event& event) {
        const auto text = event.payload ? describe::toText(event.payload->describe()) : "";
        EXPECT_THAT(
            text,
            testing::Not(testing::AnyOf(testing::HasSubstr(secret), testing::HasSubstr("NOAUTH"))));
    });
}

TEST_F(OtherClients, ReachHaproxysAdminOnlyThroughAPrivateSocket)
{
    ASSERT_NO_FATAL_FAILURE(start("haproxy backends=1"));
    const auto socket = connectCommand().substr(connectCommand().find(":'") + 1);
    EXPECT_EQ(shell(fmt::format("stat -c '%F %a' {0} \"$(dirname {0})\"", socket)),
              "socket 600\ndirectory 700\n");
    EXPECT_EQ(shell(fmt::format("grep -c stats \"$(dirname {})/haproxy.cfg\"", socket)), "1\n");
}

TEST_F(OtherClients, CauseNoViolationInRedis)
{
    for (const auto& words : std::vector<std::vector<std::string_view>>{
             {"DEL", "x"}, {"SET", "x", "1"}, {"FLUSHALL"}, {"RENAME", "x", "y"}}) {
        ASSERT_NO_FATAL_FAILURE(start("redis replicas=0 sentinels=0"));
        request("put x 1");
        request("cas x 1 2");
        request("delete y");
        command({"GET", "x"});
        EXPECT_EQ(history(), analysis::checkers::VerdictStatus::Holds);
        EXPECT_FALSE(analysis::checkers::hasOutsideWrite(events(), {}, last()));
        command(words);
        request("get x");
        EXPECT_EQ(history(), analysis::checkers::VerdictStatus::Suspect) << words.front();
    }
}

TEST_F(OtherClients, StopAMemberThatSendsNoMessageAndItsStateGetsOld)
{
    ASSERT_NO_FATAL_FAILURE(start("redis replicas=0 sentinels=0"));
    const auto process =
        static_cast<pid_t>(redis::countIn(redis::infoValue(command({"INFO"}), "process_id")));
    ASSERT_GT(process, 1);
    ::kill(process, SIGSTOP);
    sees("n1.age >= 1s");
    ::kill(process, SIGCONT);
    sees("n1.age == 0s");
}

} // namespace
} // namespace lightcone::real::systems
