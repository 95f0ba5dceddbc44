#include "engine/describe/described.h"
#include "engine/real/systems/postgres/checker.h"
#include "engine/real/systems/postgres/client.h"
#include "engine/real/systems/postgres/launch.h"
#include "engine/real/systems/postgres/messages.h"
#include "engine/real/systems/postgres/postgres.h"
#include "engine/real/systems/postgres/probe.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace lightcone::real::systems::postgres {
namespace {

using analysis::checkers::VerdictStatus;

ClusterLayout sampleLayout(const Parameters& parameters)
{
    ClusterLayout layout{{}, describe::toValue(parameters)};
    const auto members = membersOf(parameters).value();
    for (const auto& member : members) {
        layout.sites.push_back({member});
    }
    return layout;
}

class PostgresChecker : public testing::Test
{
protected:
    enum Rule : std::uint8_t { Durability, Atomicity, Money };
    static constexpr NodeId p1{2};
    static constexpr NodeId p2{3};

    void see(trace::Kind kind, NodeId node, NodeId peer, node::PayloadPtr payload)
    {
        ++last.value;
        checker->onEvent(last,
                         {.node = node, .peer = peer, .kind = kind, .payload = std::move(payload)});
    }

    void acknowledge(const WriteReceipt& receipt)
    {
        see(trace::Kind::Request, clientId(1), p1, node::makePayloadOf<Request>(kv::Put{"x", "1"}));
        see(trace::Kind::Reply, clientId(1), p1, node::makePayloadOf<Reply>(kv::Result{}));
        checker->onResponse(last, receipt);
    }

    void transfer(TransactionId number)
    {
        for (const auto shard : {p1, p2}) {
            see(trace::Kind::Send, NodeId(1), shard, node::makePayloadOf<Message>(Work{number}));
        }
    }

    /// asked: none for a poll that has just begun.
    void poll(NodeId id, std::any evidence, EventId asked = {})
    {
        ++last.value;
        checker->onPoll(id, {.state = {}, .evidence = std::move(evidence)}, asked ? asked : last,
                        last);
    }

    [[nodiscard]] VerdictStatus status(Rule rule) const
    {
        return checker->verdicts()[rule].status();
    }

    ClusterLayout layout = sampleLayout({.shards = 2});
    std::unique_ptr<Checker> checker = tableChecker(layout);
    EventId last{1};
};

TEST_F(PostgresChecker, AWriteIsLostOnlyAtALaterPollOfItsTimelineOrANewerOne)
{
    const auto before = last;
    acknowledge({7, 1, 2});
    poll(p1, PrimaryEvidence{2}, before);
    poll(p2, PrimaryEvidence{1});
    EXPECT_EQ(status(Durability), VerdictStatus::NotChecked);
    poll(p1, PrimaryEvidence{2, {{7, 1}}});
    EXPECT_EQ(status(Durability), VerdictStatus::Holds);
    acknowledge({7, 2, 2});
    acknowledge({7, 4, 2});
    poll(p2, PrimaryEvidence{3, {{7, 1}, {8, 9}}});
    poll(p2, PrimaryEvidence{3, {{7, 1}, {8, 9}}});
    EXPECT_THAT(checker->verdicts()[Durability].text,
                testing::EndsWith("timeline 3, does not have it; lost in this run: 2"));
}

TEST_F(PostgresChecker, PollsOfDifferentTimesBreakNothing)
{
    transfer(1);
    const auto before = last;
    poll(p1, ShardEvidence{{}, {1}, 90, 1});
    poll(p2, ShardEvidence{{}, {}, 100, 1}, before);
    poll(p2, ShardEvidence{{1}, {}, 100, 1});
    EXPECT_EQ(status(Atomicity), VerdictStatus::NotChecked);
    EXPECT_EQ(status(Money), VerdictStatus::NotChecked);
    poll(p2, ShardEvidence{{}, {1}, 110, 1});
    EXPECT_EQ(status(Atomicity), VerdictStatus::Holds);
    EXPECT_EQ(status(Money), VerdictStatus::Holds);
    poll(p2, ShardEvidence{{}, {}, 111, 1});
    EXPECT_EQ(checker->verdicts()[Money].text, "the accounts have 201 in all, and began with 200");
}

TEST_F(PostgresChecker, TheShardsMustAgreeWithWhatTheClientWasTold)
{
    transfer(1);
    see(trace::Kind::Reply, clientId(1), NodeId(1), node::makePayloadOf<Reply>(Committed{1}));
    poll(p1, ShardEvidence{});
    EXPECT_EQ(checker->verdicts()[Atomicity].text,
              "c1 was told of the commit of T1, but p1 has aborted it");

    checker = tableChecker(layout);
    transfer(2);
    see(trace::Kind::Reply, clientId(1), NodeId(1), node::makePayloadOf<Reply>(Aborted{2}));
    poll(p1, ShardEvidence{{}, {2}});
    EXPECT_EQ(checker->verdicts()[Atomicity].text,
              "p1 has committed T2, but c1 was told that it is aborted");
}

TEST(PostgresFailover, PromotesTheStandbyWithTheMostWalWhenNoMoreCanArrive)
{
    const auto layout = sampleLayout({});
    const auto procedure = postgresSystem().procedure(layout, "failover");
    const auto standby = [](Link link, std::uint64_t received) {
        return FaultProcedure::Member{true,
                                      describe::toValue(State{.link = link, .received = received})};
    };
    const auto linesOfRounds = [&](const std::vector<FaultProcedure::Member>& members) {
        std::vector<std::string> all;
        for (int round = 0; round < 10; ++round) {
            const auto lines = procedure->next(members).value();
            all.insert(all.end(), lines.begin(), lines.end());
        }
        return all;
    };
    const FaultProcedure::Member primary{true, describe::toValue(State{.role = Role::Primary})};
    EXPECT_THAT(linesOfRounds({primary, standby(Link::Up, 5), {}}), testing::IsEmpty());
    EXPECT_THAT(linesOfRounds({primary, standby(Link::Up, 5), standby(Link::Up, 4)}),
                testing::ElementsAre("crash n1"));
    EXPECT_THAT(linesOfRounds({{}, standby(Link::Down, 5), standby(Link::Up, 4)}),
                testing::IsEmpty());
    EXPECT_THAT(linesOfRounds({{}, standby(Link::Down, 5), standby(Link::Down, 6)}),
                testing::ElementsAre("request follow n3 to n2", "request promote to n3"));
    EXPECT_THAT(linesOfRounds({{}, standby(Link::Up, 6), primary}),
                testing::ElementsAre("restart n1"));
}

TEST(PostgresState, AStandbyStraysOnlyBeyondTheFork)
{
    const std::array newest{describe::toValue(
        State{.role = Role::Primary, .epoch = 2, .offset = 900, .forks = {{1, 500}}})};
    const auto completed = [&](State state) {
        completeFromPeers(state, newest);
        return std::pair(state.strays, state.lagBytes);
    };
    EXPECT_THAT(completed({.epoch = 1, .offset = 500}), testing::Pair(false, 400U));
    EXPECT_THAT(completed({.epoch = 1, .offset = 501}), testing::Pair(true, 0U));
    EXPECT_THAT(completed({.role = Role::Primary, .epoch = 1}), testing::Pair(true, 0U));
    EXPECT_THAT(completed({.epoch = 1, .database = "another"}), testing::Pair(false, 0U));
}

} // namespace
} // namespace lightcone::real::systems::postgres
