#include "engine/kv/store.h"
#include "engine/real/support/process/process.h"
#include "engine/real/systems/redis/messages.h"
#include "tests/engine/real/systems/redis/sample.h"

#include <gmock/gmock.h>

#include <cstdlib>
#include <fstream>

// The client and the probe against servers that are set up as other people's are.
namespace lightcone::real::systems::redis {
namespace {

using namespace std::chrono_literals;
using testing::AllOf;
using testing::HasSubstr;
using testing::Not;

class RedisServer : public testing::Test
{
protected:
    void SetUp() override
    {
        auto pattern = (std::filesystem::temp_directory_path() / "lightcone-XXXXXX").string();
        ASSERT_NE(::mkdtemp(pattern.data()), nullptr);
        folder = pattern;
        if (!support::process::findProgram({"redis-server"}, folder)) {
            GTEST_SKIP() << "redis-server is not installed";
        }
    }

    void TearDown() override
    {
        m_programs.clear();
        std::filesystem::remove_all(folder);
    }

    /// Runs a program until it writes a line with that text, or ends.
    void run(const std::vector<std::string>& words, std::string_view text)
    {
        auto* program = m_programs
                            .emplace_back(support::process::Process::start(
                                              support::process::findProgram(words, folder).value())
                                              .value())
                            .get();
        while (!program->exitStatus()) {
            support::process::Process::wait({&program, 1}, 1s);
            while (const auto line = program->nextLine()) {
                if (line->find(text) != std::string::npos) {
                    return;
                }
            }
        }
        ASSERT_EQ(program->exitStatus()->status, 0) << words.front();
    }

    /// "{}" in the lines stands for its port.
    ConnectionConfig start(const std::string& lines, bool isSentinel = false)
    {
        const auto port = Acceptor::open(loop, 0, {}).value()->port();
        const auto file = folder / fmt::format("{}.conf", port);
        std::ofstream(file) << "bind 127.0.0.1\n" << fmt::format(fmt::runtime(lines), port) << "\n";
        std::vector<std::string> words{"redis-server", file.string()};
        if (isSentinel) {
            words.emplace_back("--sentinel");
        }
        run(words, isSentinel ? "Sentinel ID is" : "Ready to accept connections");
        return {{"127.0.0.1", port}};
    }

    template <class T>
    T awaited(std::optional<T>& outcome)
    {
        while (!outcome) {
            loop.runOnce(1s);
        }
        return std::move(*outcome);
    }

    Result<MemberStatus> poll(const ConnectionConfig& contact, Duration timeout = 60s)
    {
        const auto probe =
            redisSystem().probe(loop, contact, [](std::string_view) { return NodeId(1); });
        std::optional<Result<MemberStatus>> outcome;
        probe->poll(timeout, [&](Result<MemberStatus> status) { outcome = std::move(status); });
        return awaited(outcome);
    }

    State stateOf(const ConnectionConfig& contact)
    {
        return describe::fromValue<State>(poll(contact).value().state).value();
    }

    std::string ask(const ConnectionConfig& contact, const Request& request, Duration timeout = 60s)
    {
        const auto client = redisSystem().client(loop, contact);
        const auto payload = node::makePayload(request);
        std::optional<std::string> outcome;
        client->sendRequest(*payload, timeout,
                            [&](node::Answer answer, const node::PayloadPtr& reply) {
                                outcome = describe::toText(describe::toValue(answer)) + ": "
                                    + describe::toText(reply->describe());
                            });
        return awaited(outcome);
    }

    /// A server of another kind, which says these bytes.
    ConnectionConfig stranger(const Bytes& greeting)
    {
        m_stranger = Acceptor::open(loop, 0, [this, greeting](std::unique_ptr<Connection> opened) {
                         m_accepted = std::move(opened);
                         m_accepted->setHandlers({});
                         m_accepted->send(greeting);
                     }).value();
        return {{"127.0.0.1", m_stranger->port()}};
    }

    IoLoop loop;
    std::filesystem::path folder;

private:
    std::vector<std::unique_ptr<support::process::Process>> m_programs;
    std::unique_ptr<Acceptor> m_stranger;
    std::unique_ptr<Connection> m_accepted;
};

TEST_F(RedisServer, AnswersRequestsAsOurOwnStoreDoes)
{
    const auto server = start("port {}");
    kv::Store own;
    for (const auto& request : std::vector<Request>{
             kv::Get{"x"}, kv::Cas{"x", "1", "2"}, kv::Cas{"x", {}, "1"}, kv::Cas{"x", {}, "2"},
             kv::Cas{"x", "", "2"}, kv::Cas{"x", "1", "a\r\nb"}, kv::Get{"x"}, kv::Put{"x", ""},
             kv::Cas{"x", "", "3"}, kv::Delete{"x"}, kv::Delete{"x"}}) {
        EXPECT_EQ(ask(server, request),
                  "done: " + describe::toText(describe::toValue(own.apply({}, request))));
    }
}

TEST_F(RedisServer, ARequestIsRefusedOnlyIfItCannotHaveActed)
{
    const auto primary = start("port {}\nmin-replicas-to-write 2");
    const auto replica =
        start(fmt::format("port {{}}\nreplicaof 127.0.0.1 {}", primary.address.port));
    EXPECT_THAT(ask(primary, kv::Put{"x", "1"}), AllOf(HasSubstr("refused"), HasSubstr("too few")));
    EXPECT_THAT(ask(replica, kv::Cas{"x", {}, "1"}), HasSubstr("a replica takes no writes"));
    const auto closed = stranger("");
    EXPECT_THAT(ask(stranger("hello\r\n"), kv::Put{"x", "1"}), HasSubstr("unknown"));
    EXPECT_THAT(ask(closed, kv::Put{"x", "1"}), HasSubstr("refused"));
}

TEST_F(RedisServer, OnlyOurOwnServersAreAskedForTheirData)
{
    auto server = start("port {}");
    ask(server, kv::Put{"x", "1"});
    EXPECT_EQ(stateOf(server).keys, 1U);
    EXPECT_EQ(stateOf(server).store, std::nullopt);
    server.isOurs = true;
    EXPECT_EQ(stateOf(server).store, (Store{{"x", "1"}}));
}

TEST_F(RedisServer, IsWatchedOverTlsByAUserWhoMayOnlyAskForItsStatus)
{
    run({"openssl", "req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256",
         "-nodes", "-subj", "/CN=test", "-addext", "subjectAltName=IP:127.0.0.1", "-keyout",
         "key.pem", "-out", "cert.pem"},
        "its end");
    auto server = start("port 0\ntls-port {}\ntls-cert-file cert.pem\ntls-key-file key.pem\n"
                        "tls-ca-cert-file cert.pem\nuser default off\n"
                        "user watch on >sesame +info\nuser blind on >sesame +ping");
    EXPECT_FALSE(poll(server));
    server.tls = loadTls({folder / "cert.pem", folder / "cert.pem", folder / "key.pem"}).value();
    EXPECT_THAT(poll(server).error().message, HasSubstr("wants a password"));
    server.user = "watch";
    server.password = "sesame2";
    EXPECT_THAT(poll(server).error().message,
                AllOf(HasSubstr("does not accept"), Not(HasSubstr("sesame"))));
    server.password = "sesame";
    EXPECT_EQ(stateOf(server).role, Role::Primary);
    server.user = "blind";
    EXPECT_THAT(poll(server).error().message, HasSubstr("refuses INFO with NOPERM"));
}

TEST_F(RedisServer, ASentinelNamesItsPrimaryAlsoIfItNeedsNoPassword)
{
    const auto primary = start("port {}");
    auto sentinel = start(fmt::format("port {{}}\nsentinel monitor shop 127.0.0.1 {} 2\n"
                                      "sentinel config-epoch shop 7",
                                      primary.address.port),
                          true);
    sentinel.password = "of the servers";
    const auto reading = poll(sentinel).value();
    EXPECT_EQ(reading.self.role, "monitor");
    EXPECT_EQ(reading.others.at(0).address, primary.address);
    const auto state = stateOf(sentinel);
    EXPECT_EQ(state.group, "shop");
    EXPECT_EQ(state.epoch, 7U);
    EXPECT_EQ(state.quorum, 2U);
    EXPECT_EQ(state.primary, NodeId(1));
}

TEST_F(RedisServer, AProbeOfSomethingElseEndsWithOneSentence)
{
    EXPECT_THAT(poll(stranger("HTTP/1.1 400\r\n")).error().message, HasSubstr("another protocol"));
    EXPECT_THAT(poll(stranger("+OK\r\n")).error().message, HasSubstr("tells no role"));
    EXPECT_THAT(poll(stranger("+OK\r\n+OK\r\n")).error().message, HasSubstr("more than it was"));
    EXPECT_FALSE(poll(stranger("$100\r\nrole"), 10ms));
}

} // namespace
} // namespace lightcone::real::systems::redis
