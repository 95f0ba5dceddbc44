#include "engine/node/client.h"
#include "engine/node/parameters.h"
#include "tests/support/short_memory.h"
#include "tests/support/simulated_cluster.h"

#include <gtest/gtest.h>

#include <string>

/// Clients whose sessions the nodes have dropped.
namespace lightcone::sim {
namespace {

using namespace std::chrono_literals;
using node::Answer;

class LostSession : public testing::Test
{
protected:
    LostSession()
    {
        run.ask(kv::Put{"x", "1"});
        run.answered();
    }

    /// The second client takes the only session.
    void otherClientPuts(const std::string& value)
    {
        run.ask(kv::Put{"x", value}, 0, 2);
        ASSERT_EQ(run.answeredWith<kv::Result>(2), kv::Result{});
    }

    [[nodiscard]] std::string stored() const { return run.at(1).store().get("x").value.value(); }

    test::SimulatedCluster<test::ShortMemory> run{
        test::shortMemory(),
        test::shortMemory().setup(node::Parameters(test::shortMemory().card()).value()).value(),
        test::InvariantRun::steady()};
};

TEST_F(LostSession, IsRenewedAndTheWriteIsDone)
{
    for (const std::string value : {"2", "3", "4"}) {
        otherClientPuts("other");
        run.ask(kv::Put{"x", value});
        EXPECT_EQ(run.answeredWith<kv::Result>(), kv::Result{});
        EXPECT_EQ(stored(), value);
    }
    EXPECT_TRUE(run.noted("c1: n1 has dropped its session: it begins a new one"));
}

TEST_F(LostSession, QueuedOperationsGoOnInTheNewOne)
{
    otherClientPuts("other");
    run.ask(kv::Put{"x", "2"});
    run.ask(kv::Cas{"x", "2", "3"});
    run.run(1s);
    EXPECT_EQ(run.answeredWith<kv::Result>(), kv::Result{});
    EXPECT_EQ(stored(), "3");
    EXPECT_EQ(run.sent("Cas"), 1U);
}

TEST_F(LostSession, AWriteWhoseAnswerWasLostIsUnknownAndNotRepeated)
{
    run.drop("Result");
    run.ask(kv::Put{"x", "2"});
    run.run(10ms);
    ASSERT_EQ(stored(), "2");
    run.dropNoMore();
    otherClientPuts("later");
    const auto ended = run.answered();
    EXPECT_EQ(ended.answer, Answer::Unknown);
    EXPECT_EQ(ended.by, NodeId(1));
    EXPECT_EQ(stored(), "later");

    run.ask(kv::Put{"x", "3"});
    EXPECT_EQ(run.answeredWith<kv::Result>(), kv::Result{});
    EXPECT_EQ(stored(), "3");
}

TEST_F(LostSession, AReadIsAlwaysRepeated)
{
    run.drop("Result");
    run.ask(kv::Get{"x"});
    run.run(10ms);
    run.dropNoMore();
    otherClientPuts("later");
    EXPECT_EQ(run.answeredWith<kv::Result>(), (kv::Result{kv::Outcome::Found, "later"}));
}

TEST_F(LostSession, AWriteThatTheNetworkHasCopiedIsNotRepeated)
{
    otherClientPuts("other");
    run.ask(kv::Put{"x", "2"});
    run.act(DuplicateMessage{run.world().packets().at(0).id});
    EXPECT_EQ(run.answered().answer, Answer::Unknown);
    EXPECT_EQ(stored(), "other");
}

/// The client alone, with answers that the test gives.
class RenewingClient : public testing::Test
{
protected:
    RenewingClient() { client.submit({}, put, {}, {}, effects); }

    void answer(RequestId id, kv::Outcome outcome)
    {
        effects.clear();
        client.onReply({}, NodeId(1), id, Answer::Done,
                       node::makePayload(test::ShortMemory::Reply(kv::Result{outcome, {}})),
                       effects);
    }

    node::PayloadPtr put = node::makePayload(kv::Operation(kv::Put{"x", "1"}));
    node::Client client{clientId(1), {NodeId(1)}, {}, test::shortMemory()};
    node::Client::Effects effects;
};

TEST_F(RenewingClient, IgnoresAnswersForItsOldId)
{
    const auto old = *client.current();
    answer(old, kv::Outcome::Expired);
    const auto renewed = std::get<node::Client::Transmit>(effects.back()).request;
    EXPECT_NE(renewed.client, old.client);
    answer(old, kv::Outcome::Expired);
    EXPECT_TRUE(effects.empty());
    answer(renewed, kv::Outcome::Done);
    EXPECT_EQ(std::get<node::Client::Finish>(effects.back()).request, old);
}

TEST_F(RenewingClient, AnAttemptThatNeverLeftRaisesNoDoubt)
{
    client.onUnsent(*client.current());
    client.onUnreachable({}, NodeId(1), *client.current(), effects);
    client.onDue(*client.due(), effects);
    answer(*client.current(), kv::Outcome::Expired);
    EXPECT_TRUE(std::holds_alternative<node::Client::Transmit>(effects.back()));
}

TEST_F(RenewingClient, GivesUpIfEveryIdWasUsedBefore)
{
    for (int i = 0; i < 4; ++i) {
        ASSERT_TRUE(client.current());
        answer(*client.current(), kv::Outcome::Stale);
    }
    EXPECT_EQ(std::get<node::Client::Finish>(effects.back()).answer, Answer::Unknown);
}

} // namespace
} // namespace lightcone::sim
