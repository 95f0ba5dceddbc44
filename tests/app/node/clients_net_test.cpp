#include "engine/kv/store.h"
#include "engine/real/cluster/client/waiting_client.h"
#include "engine/real/cluster/transport/tls.h"
#include "engine/scenario/parser/binding.h"
#include "tests/app/node/asked_cluster.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <map>
#include <set>

/// What clients of real processes may do, and what they are told.
namespace lightcone::node_program {
namespace {

using node::Answer;
using ::testing::HasSubstr;

/// One client that stays, among many that come and go.
class StayingClient : public test::AskedCluster
{
public:
    explicit StayingClient(const std::string& options)
        : AskedCluster(3, options)
    {
    }

    real::cluster::OperationResult ask(const std::string& words)
    {
        return real::cluster::submitAndWait(io, *client, request(words));
    }

    std::string answerOf(const std::string& words)
    {
        const auto answered = ask(words);
        return answered.answer == Answer::Done ? describe::toText(answered.body->describe())
                                               : real::cluster::whyNotDone(answered);
    }

    /// So many clients write that the session of the first one is dropped.
    bool crowdOut()
    {
        const auto open = std::make_shared<std::uint32_t>(0);
        for (std::uint32_t i = 1; i <= kv::Store::defaultMostSessions; ++i) {
            ++*open;
            client->submit(client->addClient(), request("put other 1"),
                           [open](const real::cluster::OperationResult&) { --*open; });
            if (i % 64 == 0 && !real::cluster::testing::runUntil(io, [&] { return *open == 0; })) {
                return false;
            }
        }
        return true;
    }

    /// The only node hangs until it has been sent the request twice.
    real::cluster::OperationResult askTwice(const std::string& words)
    {
        const auto answer = std::make_shared<std::optional<real::cluster::OperationResult>>();
        const auto before = client->timedOutAttempts();
        cluster.node(1).send(SIGSTOP);
        client->submit(0, request(words), [answer](const auto& given) { *answer = given; });
        real::cluster::testing::runUntil(io,
                                         [&] { return client->timedOutAttempts() >= before + 2; });
        cluster.node(1).send(SIGCONT);
        real::cluster::testing::runUntil(io, [&] { return answer->has_value(); });
        return answer->value();
    }
};

class ExpiredSession : public ::testing::TestWithParam<std::string>
{
};

INSTANTIATE_TEST_SUITE_P(Stores, ExpiredSession,
                         ::testing::Values("raft", "paxos", "replication",
                                           "replication --set reads=any"));

TEST_P(ExpiredSession, IsRenewed)
{
    StayingClient run("--nodes 3 --protocol " + GetParam());
    ASSERT_TRUE(run.open());
    ASSERT_THAT(run.answerOf("put x 1"), HasSubstr("outcome done"));
    ASSERT_TRUE(run.crowdOut());
    auto put = run.ask("put x 2");
    if (put.answer == Answer::Unknown) {
        ASSERT_GT(put.tries, 1U) << "only a second attempt leaves a doubt";
        put = run.ask("put x 2");
    }
    ASSERT_EQ(put.answer, Answer::Done);
    EXPECT_THAT(describe::toText(put.body->describe()), HasSubstr("outcome done"));
    EXPECT_THAT(run.answerOf("get x"), HasSubstr("value 2"));
}

TEST(UnknownOutcome, AfterAnUnansweredAttemptInAnExpiredSession)
{
    StayingClient run("--nodes 1");
    ASSERT_TRUE(run.open());
    ASSERT_THAT(run.answerOf("put x 1"), HasSubstr("outcome done"));
    ASSERT_TRUE(run.crowdOut());
    const auto put = run.askTwice("put x 2");
    EXPECT_EQ(put.answer, Answer::Unknown);
    EXPECT_EQ(real::cluster::whyNotDone(put), node::lostSession);
    EXPECT_THAT(run.answerOf("cas x 1 3"), HasSubstr("outcome done")) << "in the new session";
}

TEST(UnknownOutcome, ARefusalSpeaksOnlyForItsOwnAttempt)
{
    StayingClient run("--nodes 1");
    ASSERT_TRUE(run.open());
    ASSERT_THAT(run.answerOf("put x 1"), HasSubstr("outcome done"));
    const auto once = run.ask("campaign");
    EXPECT_EQ(once.answer, once.tries == 1 ? Answer::Refused : Answer::Unknown);
    const auto twice = run.askTwice("campaign");
    EXPECT_EQ(twice.answer, Answer::Unknown);
    EXPECT_EQ(real::cluster::whyNotDone(twice), "leads already");
}

const std::map<std::string, std::set<std::string>> requestsOfOperators{
    {"raft", {"addServer", "removeServer", "changeMembers", "transferLeadership", "campaign"}},
    {"paxos", {"campaign"}},
    {"replication", {}},
    {"partitioning", {"add", "drain", "lose", "move", "split", "merge", "rebalance"}},
    {"two_phase_commit", {"heuristic"}},
    {"saga", {"resume", "settle"}},
    {"load_balancer", {"weigh", "drain", "undrain", "slow", "fail"}}};

/// The requests that the nodes refuse because of this user's certificate.
std::set<std::string> deniedTo(const test::RealCluster& nodes, const std::string& user)
{
    const auto file =
        real::cluster::readClusterFile(nodes.path("cluster/" + user + "/cluster.toml"));
    real::cluster::ClientPlan plan;
    plan.addresses = nodes.addresses;
    plan.tls = real::cluster::openTls(file.value().tls).value();
    plan.findProtocol = [](std::string_view id) { return node::findProtocol(id); };
    plan.settings.timeout = std::chrono::seconds(5);
    plan.settings.patience = std::chrono::seconds(30);
    boost::asio::io_context io;
    const auto client = real::cluster::openCluster(io, plan).value();
    const auto& protocol = client->protocol();
    auto names = real::cluster::namesOf(client->welcome());
    // A sample may name a spare that this cluster lacks.
    names.find = [members = names.find](std::string_view name) {
        return std::optional(members(name).value_or(NodeId(99)));
    };
    std::set<std::string> denied;
    for (const auto& card : protocol.card().requests) {
        scenario::parser::SourceText sample;
        sample.text = card.sample;
        const auto request = scenario::parser::requestOf(sample, protocol, names);
        const auto answered =
            submitAndWait(io, *client, request.value(), client->servers().front());
        if (real::cluster::whyNotDone(answered)
            == "clients cannot send '" + card.name + "': this needs an operator's certificate") {
            denied.insert(card.name);
        }
    }
    return denied;
}

class OperatorsRequests : public ::testing::TestWithParam<std::string>
{
};

INSTANTIATE_TEST_SUITE_P(Protocols, OperatorsRequests,
                         ::testing::Values("raft", "paxos", "replication", "partitioning",
                                           "two_phase_commit", "saga", "load_balancer"),
                         [](const auto& tested) { return tested.param; });

TEST_P(OperatorsRequests, NeedAnOperatorsCertificate)
{
    test::RealCluster nodes(0, "--protocol " + GetParam());
    nodes.startAll();
    EXPECT_EQ(deniedTo(nodes, "client"), requestsOfOperators.at(GetParam()));
    EXPECT_THAT(deniedTo(nodes, "operator"), ::testing::IsEmpty());
}

} // namespace
} // namespace lightcone::node_program
