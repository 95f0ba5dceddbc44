#include "engine/describe/text.h"
#include "engine/real/support/process/process.h"
#include "engine/real/systems/etcd/etcd.h"
#include "engine/real/systems/etcd/state.h"
#include "engine/real/systems/http/http_client.h"

#include <gmock/gmock.h>

#include <cstdio>
#include <cstdlib>
#include <fmt/format.h>
#include <openssl/pem.h>
#include <openssl/x509v3.h>

/// The client and the probe, with one real member of etcd and with servers that misbehave.
namespace lightcone::real::systems::etcd {
namespace {

using testing::HasSubstr;
using testing::Not;

constexpr Duration etcdTimeout = std::chrono::seconds(60);

/// A key and a certificate for 127.0.0.1 that is its own authority. It has no common name, because
/// etcd's gateway refuses one where users need passwords.
void writeOwnCertificate(const std::filesystem::path& file)
{
    const std::unique_ptr<EVP_PKEY, void (*)(EVP_PKEY*)> key(
        EVP_PKEY_Q_keygen(nullptr, nullptr, "EC", "P-256"), EVP_PKEY_free);
    const std::unique_ptr<X509, void (*)(X509*)> made(X509_new(), X509_free);
    X509_set_version(made.get(), 2);
    ASN1_INTEGER_set(X509_get_serialNumber(made.get()), 1);
    X509_gmtime_adj(X509_getm_notBefore(made.get()), -3600);
    X509_gmtime_adj(X509_getm_notAfter(made.get()), 86400);
    const std::unique_ptr<X509_NAME, void (*)(X509_NAME*)> name(X509_NAME_new(), X509_NAME_free);
    const std::array<unsigned char, 5> owner{"test"};
    X509_NAME_add_entry_by_txt(name.get(), "O", MBSTRING_ASC, owner.data(), -1, -1, 0);
    X509_set_subject_name(made.get(), name.get());
    X509_set_issuer_name(made.get(), name.get());
    X509_set_pubkey(made.get(), key.get());
    for (const auto& [kind, text] : {std::pair(NID_subject_alt_name, "IP:127.0.0.1"),
                                     std::pair(NID_basic_constraints, "CA:TRUE")}) {
        auto* extension = X509V3_EXT_conf_nid(nullptr, nullptr, kind, text);
        X509_add_ext(made.get(), extension, -1);
        X509_EXTENSION_free(extension);
    }
    X509_sign(made.get(), key.get(), EVP_sha256());
    const std::unique_ptr<BIO, void (*)(BIO*)> out(BIO_new_file(file.c_str(), "w"), BIO_free_all);
    PEM_write_bio_X509(out.get(), made.get());
    const std::unique_ptr<BIO, void (*)(BIO*)> secret(
        BIO_new_file((file.string() + ".key").c_str(), "w"), BIO_free_all);
    PEM_write_bio_PrivateKey(secret.get(), key.get(), nullptr, nullptr, 0, nullptr, nullptr);
}

class EtcdMember : public testing::Test
{
protected:
    EtcdMember()
    {
        auto pattern = (std::filesystem::temp_directory_path() / "lightcone-XXXXXX").string();
        folder = ::mkdtemp(pattern.data());
    }
    void TearDown() override
    {
        member.reset();
        std::filesystem::remove_all(folder);
    }

    /// Starts it with the words of the system, and waits until it leads.
    void start(const std::vector<std::string>& more = {})
    {
        MemberSite site{.member = {NodeId(1), "n1", ""}, .folder = folder};
        {
            const auto one = Acceptor::open(loop, 0, {}).value();
            const auto other = Acceptor::open(loop, 0, {}).value();
            site.clientPort = contact.address.port = one->port();
            site.peerPort = site.proxyPort = other->port();
        }
        const Parameters quick{.nodes = 1, .electionTimeout = std::chrono::milliseconds(500)};
        auto launch = etcdSystem().launchSpec({{site}, describe::toValue(quick)}, NodeId(1));
        identity = launch.identities.at(0);
        for (auto& word : launch.command) {
            if (contact.tls && word.find("client-urls") != std::string::npos) {
                word.insert(word.find("://"), "s");
            }
        }
        launch.command.insert(launch.command.end(), more.begin(), more.end());
        const auto program = support::process::findProgram(launch.command, folder);
        ASSERT_TRUE(program) << "install etcd-server";
        member = support::process::Process::start(*program).value();
        while (!poll().has_value()) {
            support::process::Process::wait(std::array{member.get()},
                                            std::chrono::milliseconds(20));
            ASSERT_FALSE(member->exitStatus()) << member->nextStderrLine().value_or("");
            ASSERT_LT(loop.now(), Instant(etcdTimeout));
        }
    }

    template <class T>
    T await(std::optional<T>& result)
    {
        while (!result) {
            loop.runOnce(etcdTimeout);
        }
        return std::move(*result);
    }

    Result<MemberStatus> poll(Duration timeout = etcdTimeout)
    {
        std::optional<Result<MemberStatus>> result;
        const auto probe = etcdSystem().probe(
            loop, contact, [this](std::string_view id) { return NodeId(id == identity ? 1 : 0); });
        probe->poll(timeout, [&result](Result<MemberStatus> read) { result = std::move(read); });
        return await(result);
    }

    State polled() { return describe::fromValue<State>(poll().value().state).value(); }

    std::string ask(Request request, Duration timeout = etcdTimeout)
    {
        client = client ? std::move(client) : etcdSystem().client(loop, contact);
        const auto payload = node::makePayload(std::move(request));
        std::optional<std::string> text;
        client->sendRequest(*payload, timeout,
                            [&text](node::Answer answer, const node::PayloadPtr& body) {
                                text = describe::toText(describe::toValue(answer)) + " "
                                    + describe::brief(body->describe());
                            });
        return await(text);
    }

    unsigned post(const std::string& target, const std::string& body)
    {
        HttpClient http(loop, contact);
        std::optional<unsigned> status;
        http.send({target, body}, etcdTimeout, [&](const auto& it) { status = it.status; });
        return await(status);
    }

    /// A server that answers each request by a function of it.
    void serve(std::function<Bytes(BytesView)> answer)
    {
        client.reset();
        server = Acceptor::open(loop, 0, [this, answer](std::unique_ptr<Connection> accepted) {
                     auto* own = served.emplace_back(std::move(accepted)).get();
                     own->setHandlers({[own, answer](BytesView got) { own->send(answer(got)); }});
                 }).value();
        contact.address.port = server->port();
    }

    static Bytes httpAnswer(unsigned status, std::string_view body)
    {
        return fmt::format("HTTP/1.1 {} x\r\nContent-Length: {}\r\n\r\n{}", status, body.size(),
                           body);
    }

    IoLoop loop;
    std::filesystem::path folder;
    ConnectionConfig contact{{"127.0.0.1", 0}};
    std::string identity;
    std::unique_ptr<support::process::Process> member;
    std::unique_ptr<Client> client;
    std::unique_ptr<Acceptor> server;
    std::vector<std::unique_ptr<Connection>> served;
};

TEST_F(EtcdMember, ExecutesEachRequest)
{
    ASSERT_NO_FATAL_FAILURE(start());
    EXPECT_EQ(ask(kv::Get{"x"}), "done notFound");
    EXPECT_EQ(ask(kv::Cas{"x", "1", "2"}), "done notFound");
    EXPECT_EQ(ask(kv::Cas{"x", {}, "1"}), "done done");
    EXPECT_EQ(ask(kv::Cas{"x", {}, "2"}), "done mismatch 1");
    EXPECT_EQ(ask(kv::Cas{"x", "1", "22"}), "done done");
    EXPECT_EQ(ask(GetSerializable{"x"}), "done found 22");
    EXPECT_EQ(ask(kv::Put{"\xff\"", "333"}), "done done");
    EXPECT_EQ(ask(kv::Get{"\xff\""}), "done found 333");
    EXPECT_EQ(ask(kv::Delete{"x"}), "done done");
    EXPECT_EQ(ask(kv::Delete{"x"}), "done notFound");
    EXPECT_THAT(ask(kv::Put{"", "1"}), testing::StartsWith("refused"));
    member->pause();
    EXPECT_THAT(ask(kv::Put{"x", "1"}, std::chrono::milliseconds(20)),
                testing::StartsWith("unknown"));
    member.reset();
    EXPECT_THAT(ask(kv::Put{"x", "1"}), testing::StartsWith("refused"));
}

TEST_F(EtcdMember, TellsItsStatusAndItsAlarmWithoutAWrite)
{
    ASSERT_NO_FATAL_FAILURE(start({"--quota-backend-bytes=1"}));
    const auto read = poll().value();
    EXPECT_TRUE(read.ready);
    EXPECT_EQ(std::tie(read.self.identity, read.self.name, read.self.address),
              std::tuple(identity, std::string("n1"), contact.address));
    EXPECT_EQ(polled().alarms, "");
    EXPECT_THAT(ask(kv::Put{"x", "1"}), testing::StartsWith("unknown Refusal etcdserver: mvcc"));
    while (polled().alarms != "NOSPACE" || polled().version.empty()) {
        ASSERT_LT(loop.now(), Instant(etcdTimeout));
    }
    const auto state = polled();
    EXPECT_EQ(std::tuple(state.role, state.term, state.leader, state.quorum),
              std::tuple(Role::Leader, Term{2}, NodeId(1), 1U));
    EXPECT_GT(state.dbSize, 0U);
    for (int i = 0; i < 20; ++i) {
        EXPECT_LE(polled().commitIndex, state.commitIndex + 1) << "only its version may follow";
    }
}

TEST_F(EtcdMember, IsReadWithACertificateAndAPassword)
{
    const auto file = (folder / "own.pem").string();
    writeOwnCertificate(file);
    contact.tls = loadTls({file, file, file + ".key"}).value();
    ASSERT_NO_FATAL_FAILURE(start({"--cert-file=" + file, "--key-file=" + file + ".key",
                                   "--trusted-ca-file=" + file, "--client-cert-auth"}));
    ASSERT_EQ(post("/v3/auth/user/add", R"({"name":"root","password":"open sesame"})"), 200U);
    ASSERT_EQ(post("/v3/auth/user/grant", R"({"user":"root","role":"root"})"), 200U);
    ASSERT_EQ(post("/v3/auth/enable", "{}"), 200U);
    contact.user = "root";
    contact.password = "open sesame";
    const auto read = poll();
    ASSERT_TRUE(read) << read.error().text();
    EXPECT_TRUE(read->self.tls);
    EXPECT_EQ(polled().role, Role::Leader);
    contact.tls = loadTls({file}).value();
    EXPECT_FALSE(poll()) << "it has shown no certificate";
}

TEST_F(EtcdMember, LogsInOnDemandAndNeedsNoDebugPage)
{
    serve([](BytesView got) {
        const auto has = [got](std::string_view part) { return got.find(part) != got.npos; };
        if (has("authenticate")) {
            return has("\"right\"") ? httpAnswer(200, R"({"token":"t.1"})")
                                    : httpAnswer(400, got.substr(got.find('{') + 1));
        }
        return has("/debug/vars") ? httpAnswer(404, "")
            : !has("Authorization: t.1\r\n")
            ? httpAnswer(400, R"({"message":"etcdserver: user name is empty"})")
            : httpAnswer(200,
                         R"({"header":{"member_id":"255"},"leader":"255","raftTerm":"7",)"
                         R"("members":[{"ID":"255"},{"ID":"1","clientURLs":["https://b:1"]},3]})");
    });
    EXPECT_THAT(poll().error().message, HasSubstr("needs a user and a password"));
    contact.user = "root";
    contact.password = "wr\"ong";
    EXPECT_THAT(poll().error().message,
                testing::AllOf(HasSubstr("does not accept"), Not(HasSubstr("ong"))));
    contact.password = "right";
    EXPECT_EQ(std::pair(polled().role, polled().term), std::pair(Role::Leader, Term{7}));
    EXPECT_EQ(poll().value().others.at(0).address, (Address{"b", 1}));
}

// As 3.5.30 does with passwords: each call needs a login, which needs a quorum, and the status
// needs root.
TEST_F(EtcdMember, IsReadWithoutAQuorumAndByAnyUser)
{
    std::string leader = "0";
    Bytes login = httpAnswer(503, R"({"message":"etcdserver: request timed out"})");
    int logins = 0;
    serve([&](BytesView got) {
        const auto has = [got](std::string_view part) { return got.find(part) != got.npos; };
        logins += has("authenticate") ? 1 : 0;
        return has("/debug/vars")
            ? httpAnswer(
                  200,
                  R"({"raft.status":{"id":"ff","term":7,"raftState":"StateFollower","lead":")"
                      + leader + "\"}}")
            : has("authenticate") ? login
            : !has("Authorization")
            ? httpAnswer(400, R"({"message":"etcdserver: user name is empty"})")
            : has("status")
            ? httpAnswer(403, R"({"message":"etcdserver: permission denied"})")
            : httpAnswer(200, R"({"header":{},"members":[{"ID":"255","name":"a"}]})");
    });
    contact.user = "ann";
    contact.password = "sesame";
    const auto known = [&] {
        const auto state = polled();
        return fmt::format("term {}, {} members, no {}", state.term, state.members.size(),
                           state.withheld);
    };
    EXPECT_EQ(known(), "term 7, 0 members, no alarms and members");
    EXPECT_FALSE(poll().value().listsMembers);
    EXPECT_EQ(logins, 0);
    leader = "1";
    EXPECT_EQ(known(), "term 7, 0 members, no alarms and members");
    login = httpAnswer(200, R"({"token":"t.1"})");
    EXPECT_EQ(known(), "term 7, 1 members, no alarms");
    EXPECT_EQ(logins, 2);
    EXPECT_EQ(polled().dbSize, std::nullopt);
    login = httpAnswer(400, "");
    EXPECT_THAT(poll().error().message, HasSubstr("does not accept"));
    login.clear();
    EXPECT_EQ(describe::fromValue<State>(poll(std::chrono::seconds(2)).value().state)->term, 7U);
}

TEST_F(EtcdMember, AWithheldStatusEndsNoAlarm)
{
    auto status = httpAnswer(200, R"({"header":{},"errors":["alarm:NOSPACE"]})");
    serve([&](BytesView got) {
        if (got.find("authenticate") != got.npos) {
            return httpAnswer(200, R"({"token":"t.1"})");
        }
        return got.find("/debug/vars") == got.npos
            ? status
            : httpAnswer(200,
                         R"({"raft.status":{"id":"ff","raftState":"StateFollower","lead":"1"}})");
    });
    contact.user = "ann";
    const auto same = etcdSystem().probe(loop, contact, [](std::string_view) { return NodeId(); });
    for (bool isWithheld = false; !isWithheld;) {
        std::optional<Result<MemberStatus>> read;
        same->poll(etcdTimeout, [&](Result<MemberStatus> result) { read = std::move(result); });
        while (!read) {
            loop.runOnce(std::chrono::milliseconds(10));
        }
        ASSERT_THAT(read->value().symptoms,
                    testing::ElementsAre(testing::Field(&trace::Symptom::text, "NOSPACE")));
        ASSERT_LT(loop.now(), Instant(etcdTimeout));
        isWithheld = !read->value().state.find("withheld")->asText().empty();
        status = httpAnswer(403, R"({"message":"etcdserver: permission denied"})");
    }
}

TEST_F(EtcdMember, AServerThatIsNoEtcdIsAnError)
{
    const std::vector<std::pair<Bytes, std::string>> cases{
        {"-ERR unknown command\r\n\r\n", "does not answer in HTTP"},
        {"HTTP/1.1 200 OK\r\nContent-Length: 99999999999\r\n\r\n", "more than 8 MiB"},
        {httpAnswer(200, std::string(5000, '[')), "does not tell the status of an etcd"},
        {httpAnswer(200, R"({"raft.status":7,"header":[]})"), "does not tell the status"},
    };
    for (const auto& each : cases) {
        serve([&each](BytesView) { return each.first; });
        const auto read = poll();
        ASSERT_FALSE(read);
        EXPECT_THAT(read.error().message, HasSubstr(each.second));
        EXPECT_THAT(ask(kv::Put{"x", "1"}), testing::StartsWith("unknown"));
    }
    serve([](BytesView) { return "HTTP/1.1 200 OK\r\nContent-Length: 9\r\n\r\n{"; });
    EXPECT_THAT(poll(std::chrono::milliseconds(20)).error().message, HasSubstr("within 20"));
}

} // namespace
} // namespace lightcone::real::systems::etcd
