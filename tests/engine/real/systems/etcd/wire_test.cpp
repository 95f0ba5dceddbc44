#include "engine/describe/text.h"
#include "engine/real/systems/etcd/etcd.h"
#include "engine/real/systems/etcd/parts.h"
#include "engine/real/systems/etcd/state.h"
#include "engine/real/systems/etcd/wire_message.h"

#include <gmock/gmock.h>

/// What is concluded from etcd's messages: Raft's rules, the members' states, and causes.
namespace lightcone::real::systems::etcd {
namespace {

using analysis::checkers::VerdictStatus;
using testing::ElementsAre;
using testing::IsEmpty;

class EtcdWire : public testing::Test
{
protected:
    EtcdWire()
    {
        const auto setup = etcdSystem().setup(describe::toValue(Parameters{})).value();
        for (const auto& member : setup->members) {
            layout.sites.push_back({member});
        }
        checker = etcdSystem().checker(layout);
        observer = etcdSystem().observer(layout);
    }

    NodeId show(trace::Kind kind, std::uint32_t node, std::uint32_t peer = 0,
                node::PayloadPtr payload = {})
    {
        now += std::chrono::microseconds(10);
        const trace::Event event{.at = now,
                                 .node = NodeId(node),
                                 .peer = NodeId(peer),
                                 .kind = kind,
                                 .payload = std::move(payload)};
        checker->onEvent(EventId(++events), event);
        return observer->onEvent(event);
    }

    /// By default each link has one stream. Returns whether the sender's state is recorded.
    bool send(std::uint32_t from, std::uint32_t to, Message message,
              std::optional<std::uint64_t> stream = {})
    {
        const auto payload = wireMessage(std::move(message), stream.value_or(from * 10 + to));
        const auto changed = show(trace::Kind::Send, from, to, payload);
        show(trace::Kind::Deliver, to, from, payload);
        return static_cast<bool>(changed);
    }

    /// n1 leads term 2, and n2 has its entries 4 and 5.
    void lead()
    {
        send(1, 2, RequestVote{2, 3, 1});
        send(2, 1, Vote{2, true});
        send(1, 2, AppendEntries{2, 3, 1, {{2, NoOp{}}, {2, kv::Put{"x", "1"}}}, 3});
        send(2, 1, Appended{2, true, 5});
    }

    [[nodiscard]] std::vector<std::string> accusations() const
    {
        std::vector<std::string> all;
        for (const auto& finding : checker->verdicts()) {
            if (finding.status() > VerdictStatus::Holds) {
                all.push_back((finding.status() == VerdictStatus::Violated ? "" : "suspect: ")
                              + finding.text);
            }
        }
        return all;
    }

    [[nodiscard]] State state(std::uint32_t node) const
    {
        return describe::fromValue<State>(observer->stateOf(NodeId(node))).value();
    }

    void poll(std::uint32_t node, const State& text, Duration ago = {})
    {
        now += std::chrono::microseconds(10);
        observer->onPoll(NodeId(node), describe::toValue(text), now - ago);
    }

    ClusterLayout layout;
    std::unique_ptr<Checker> checker;
    std::unique_ptr<MessageObserver> observer;
    std::uint64_t events = 0;
    Instant now{};
};

TEST_F(EtcdWire, AllRulesHoldInTwoElections)
{
    lead();
    send(1, 2, AppendEntries{2, 5, 2, {}, 5});
    send(3, 2, RequestVote{3, 5, 2});
    send(2, 3, Vote{3, true});
    send(3, 2, Heartbeat{3, 0});
    for (const auto& finding : checker->verdicts()) {
        EXPECT_EQ(finding.status(), VerdictStatus::Holds) << finding.text;
    }
}

TEST_F(EtcdWire, ASoleMemberHasUnseenEntriesUpToItsCommitIndex)
{
    layout.sites.resize(1);
    observer = etcdSystem().observer(layout);
    poll(1, {.role = Role::Leader, .term = 2, .commitIndex = 7});
    const auto log = state(1).log;
    ASSERT_EQ(log.size(), 7U);
    EXPECT_EQ(std::get<Chore>(log.back().command).what, "unseen");
    EXPECT_EQ(log.back().term, 0U) << "a poll does not tell it";
}

TEST_F(EtcdWire, TheHabitsOfTheWireAccuseNobody)
{
    lead();
    send(3, 2, RequestPreVote{9, 5, 2});
    send(2, 3, PreVote{9, true});
    send(2, 1, Propose{});
    send(2, 1, ReadIndex{});
    send(2, 1, HeartbeatReply{2});
    send(3, 2, Appended{8, true, 0});
    send(1, 3, AppendEntries{2, 5, 2, {}, 5});
    send(1, 3, Heartbeat{2, 0});
    EXPECT_THAT(accusations(), IsEmpty());
}

TEST_F(EtcdWire, StreamsAndPostsMayOvertakeEachOther)
{
    lead();
    send(1, 2, AppendEntries{2, 5, 2, {}, 5});
    send(1, 3, Vote{3, false});
    send(1, 3, AppendEntries{2, 3, 1, {}, 3}, 99);
    send(1, 2, Vote{4, false}, 0);
    send(1, 2, Vote{3, false}, 0);
    show(trace::Kind::Restart, 1);
    send(1, 2, AppendEntries{2, 5, 2, {}, 5}); // the last bytes of the old process
    send(1, 2, AppendEntries{5, 5, 2, {}, 4}, 100);
    EXPECT_THAT(accusations(), IsEmpty());
}

TEST_F(EtcdWire, TwoLeadersOfATermAreFound)
{
    lead();
    send(3, 2, Heartbeat{2, 0});
    EXPECT_THAT(accusations(), ElementsAre("n3 leads in term 2, and so does n1"));
    EXPECT_EQ(checker->verdicts().front().event, EventId(events - 1));
}

TEST_F(EtcdWire, AVoteThatARestartForgotIsFound)
{
    lead();
    show(trace::Kind::Restart, 2);
    send(2, 3, Vote{2, true});
    EXPECT_THAT(accusations(), ElementsAre("n2 voted for n3 in term 2, after it had voted for n1"));
}

TEST_F(EtcdWire, ATermThatFallsInARestartIsFound)
{
    lead();
    show(trace::Kind::Restart, 2);
    send(2, 1, HeartbeatReply{1}, 99);
    EXPECT_THAT(accusations(), ElementsAre("the term of n2 fell from 2 to 1"));
}

TEST_F(EtcdWire, WhatFallsOnOneStreamIsFound)
{
    lead();
    send(1, 2, Heartbeat{2, 0});
    send(1, 2, AppendEntries{2, 5, 2, {}, 2});
    send(2, 1, HeartbeatReply{1});
    EXPECT_THAT(
        accusations(),
        ElementsAre("the term of n2 fell from 2 to 1", "the commit index of n1 fell from 3 to 2"));
}

TEST_F(EtcdWire, AVoteForAnOlderLogIsFound)
{
    lead();
    send(3, 2, RequestVote{4, 4, 2});
    send(2, 3, Vote{4, true});
    EXPECT_THAT(accusations(),
                ElementsAre(testing::StartsWith("n2 voted for n3 in term 4, whose")));
}

TEST_F(EtcdWire, ALogThatALaterLeaderMayHaveShortenedAccusesNobody)
{
    lead();
    send(3, 2, AppendEntries{3, 3, 1, {{1, NoOp{}}}, 3});
    send(3, 2, RequestVote{4, 4, 1});
    send(2, 3, Vote{4, true});
    EXPECT_THAT(accusations(), IsEmpty());
}

TEST_F(EtcdWire, ShowsEachRoleOfAnElection)
{
    EXPECT_TRUE(send(1, 2, RequestPreVote{2, 3, 1}));
    EXPECT_EQ(std::pair(state(1).role, state(1).term), std::pair(Role::PreCandidate, Term{1}));
    send(2, 1, PreVote{2, true});
    EXPECT_EQ(state(1).votes.size(), 2U);
    EXPECT_EQ(state(2).term, 1U);
    send(1, 2, RequestVote{2, 3, 1});
    EXPECT_EQ(std::pair(state(1).role, state(1).votes.size()),
              std::pair(Role::Candidate, std::size_t{1}));
    lead();
    EXPECT_EQ(state(1).role, Role::Leader);
    EXPECT_EQ(state(1).matchIndex.at(NodeId(2)), 5U);
    EXPECT_EQ(std::pair(state(2).votedFor, state(2).leader), std::pair(NodeId(1), NodeId(1)));
    EXPECT_EQ(state(2).log, state(1).log);
    EXPECT_EQ(state(2).log.size(), 5U);
    EXPECT_EQ(state(3).log.size(), 3U);
    EXPECT_FALSE(send(1, 2, Heartbeat{2, 3}));
}

TEST_F(EtcdWire, BelievesTheNewerOfPollAndMessage)
{
    lead();
    poll(1, {.role = Role::Candidate, .term = 2}, std::chrono::seconds(1));
    EXPECT_EQ(state(1).role, Role::Leader);
    poll(1, {.role = Role::Follower, .term = 2});
    send(1, 2, Heartbeat{2, 3});
    EXPECT_EQ(state(1).role, Role::Follower) << "it has stepped down";
}

TEST_F(EtcdWire, ReplacesEntriesAndTakesTheStoreFromAPoll)
{
    lead();
    EXPECT_EQ(state(2).store, std::nullopt);
    send(3, 2, RequestVote{3, 3, 1});
    send(3, 2, AppendEntries{3, 3, 1, {{3, kv::Cas{"x", {}, "7"}}}, 3});
    EXPECT_EQ(state(2).log.size(), 5U) << "it has not answered";
    send(2, 3, Appended{3, true, 4});
    EXPECT_EQ(state(2).log, state(3).log);
    poll(2,
         {.term = 3,
          .leader = NodeId(3),
          .commitIndex = 4,
          .lastApplied = 4,
          .store = Store{{"y", "8"}}});
    EXPECT_EQ(state(2).store, (Store{{"y", "8"}}));
}

TEST_F(EtcdWire, LearnsEntriesThatWereNotAcknowledgedOrNotSent)
{
    lead();
    send(3, 2, RequestPreVote{2, 5, 2});
    EXPECT_EQ(state(3).log, state(1).log);
    send(1, 2, RequestVote{3, 6, 2});
    EXPECT_EQ(state(1).log.at(5), (Entry{2, Chore{"unseen"}}));
    send(1, 2, AppendEntries{3, 6, 2, {{3, NoOp{}}}, 5});
    send(1, 2, AppendEntries{3, 5, 2, {{2, kv::Put{"x", "2"}}}, 5});
    poll(1, {Role::Leader, 3, NodeId(1), NodeId(1), 7, 7});
    EXPECT_EQ(state(1).log.size(), 7U);
    EXPECT_EQ(state(1).log.at(5), (Entry{2, kv::Put{"x", "2"}}));
}

TEST_F(EtcdWire, RecordsFewStatesUnderLoadAndFollowsASnapshot)
{
    lead();
    constexpr Index end = 40'000;
    int recorded = 0;
    for (Index index = 5; index < end; ++index) {
        const Entry entry{2, kv::Put{std::to_string(index % 100), std::to_string(index)}};
        recorded += send(1, 2, AppendEntries{2, index, 2, {entry}, index}) ? 1 : 0;
        if (index % 1000 == 999) {
            poll(1, {Role::Leader, 2, NodeId(1), NodeId(1), index + 1, index + 1});
        }
    }
    EXPECT_LT(recorded, 200);
    EXPECT_EQ(state(1).log.size(), maxShownEntries);
    send(3, 1, Appended{2, true, end});
    poll(3, {Role::Follower, 2, {}, NodeId(1), end, end});
    EXPECT_EQ(state(3).logStart, end + 1 - maxShownEntries);
    EXPECT_EQ(state(3).log, state(1).log);
}

TEST(EtcdCauses, FollowAWriteAndAnElection)
{
    const auto causes = [](Message received, Message sent, bool back) {
        return etcdSystem().mayCause(*wireMessage(std::move(received), 1),
                                     *wireMessage(std::move(sent), 2), back);
    };
    const kv::Put put{"x", "1"};
    const AppendEntries append{2, 4, 2, {{2, put}}, 4};
    EXPECT_TRUE(etcdSystem().mayCause(*node::makePayloadOf<Request>(put),
                                      *wireMessage(Propose{{put}}, 1), false));
    EXPECT_TRUE(causes(Propose{{put}}, append, false));
    EXPECT_FALSE(causes(Propose{{kv::Put{"x", "2"}}}, append, false));
    EXPECT_TRUE(causes(append, Appended{2, true, 5}, true));
    EXPECT_FALSE(causes(append, Appended{2, true, 4}, true));
    EXPECT_TRUE(causes(RequestVote{3}, Vote{3, true}, true));
    EXPECT_FALSE(causes(RequestVote{3}, Vote{3, true}, false));
    EXPECT_FALSE(causes(HeartbeatReply{2}, Heartbeat{2}, true));
}

TEST(EtcdSystem, SetsWhatDiffersByVersionAndKnowsItsLimits)
{
    ClusterLayout layout{{{{NodeId(1), "n1", ""}, 1, 2, 12381}},
                         describe::toValue(Parameters{1, false})};
    EXPECT_THAT(etcdSystem().launchSpec(layout, NodeId(1)).command,
                testing::Contains("--pre-vote=false"));
    const auto hasty = etcdSystem().setup(
        describe::toValue(Parameters{.electionTimeout = std::chrono::milliseconds(200)}));
    ASSERT_FALSE(hasty);
    EXPECT_THAT(hasty.error().message, testing::HasSubstr("at least five heartbeat intervals"));
}

TEST(EtcdSystem, TellsHowFarAMemberIsBehindTheOthers)
{
    const std::array newest{describe::toValue(State{.commitIndex = 90}), describe::Value(),
                            describe::Value()};
    const auto own = describe::toValue(State{.commitIndex = 70, .lastApplied = 60});
    EXPECT_EQ(etcdSystem().completeState(own, NodeId(2), newest).find("lag")->asUInt(), 30U);
}

} // namespace
} // namespace lightcone::real::systems::etcd
