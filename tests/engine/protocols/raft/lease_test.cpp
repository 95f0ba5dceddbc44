#include "tests/engine/protocols/raft/cluster.h"
#include "tests/engine/protocols/raft/server.h"

#include <gtest/gtest.h>

// A leader with a lease reads without asking others, because a majority has promised not to vote
// for a while (the dissertation's §6.4.1). No operator request and no fault within the bounds may
// break that promise.
namespace lightcone::protocols::raft {
namespace {

using namespace std::chrono_literals;

Parameters leasing()
{
    Parameters parameters;
    parameters.readMode = ReadMode::Lease;
    parameters.preVote = false;
    return parameters;
}

bool answersAtOnce(Server& leader)
{
    return leader.answer<kv::Result>(leader.ask(kv::Get{"x"})).has_value();
}

TEST(Lease, AFollowerRefusesToCampaignWhileItsPromiseHolds)
{
    Server follower(2, leasing());
    follower.receive(1, AppendEntries{1, 0, 0, {}, 0, 1});
    follower.wait(149ms);
    EXPECT_EQ(follower.refusal(follower.ask(Campaign{})),
              "its leader may hold a lease that relies on it");
    EXPECT_EQ(follower.machine().term(), 1U);
    follower.wait(1ms);
    EXPECT_EQ(follower.answer<CampaignBegun>(follower.ask(Campaign{}))->term, 2U);
    EXPECT_EQ(follower.machine().role(), Role::Candidate);
}

TEST(Lease, WithoutLeasesAFollowerMayCampaignAtAnyTime)
{
    Server follower(2);
    follower.receive(1, AppendEntries{1, 0, 0, {}, 0, 1});
    EXPECT_TRUE(follower.answer<CampaignBegun>(follower.ask(Campaign{})).has_value());
    EXPECT_EQ(follower.machine().role(), Role::Candidate);
}

TEST(Lease, ARestartedFollowerKeepsAPromiseThatItHasForgotten)
{
    Server follower(2, leasing());
    follower.receive(1, AppendEntries{1, 0, 0, {}, 0, 1});
    follower.start();
    EXPECT_NE(follower.refusal(follower.ask(Campaign{})), "");
    follower.receive(3, RequestVote{2, 0, 0, false});
    EXPECT_TRUE(follower.sent<Vote>().empty());
    follower.wait(150ms);
    EXPECT_EQ(follower.refusal(follower.ask(Campaign{})), "");
}

/// A follower that has renewed the lease of n1 in term 1. Then a late message tells it of term 2.
Server raisedBy(const Message& late, const Parameters& parameters = leasing())
{
    Server follower(2, parameters);
    follower.receive(1, AppendEntries{1, 0, 0, {}, 0, 1});
    follower.receive(3, late);
    EXPECT_EQ(follower.machine().term(), 2U);
    return follower;
}

bool votesFor(Server& follower, std::uint32_t candidate, bool transfer = false)
{
    follower.receive(candidate, RequestVote{2, 0, 0, transfer});
    const auto vote = follower.sentTo<Vote>(candidate);
    return vote && vote->granted;
}

TEST(Lease, ThePromiseOutlastsTheTermWhateverAnswerRaisesIt)
{
    for (const auto& late :
         std::vector<Message>{PreVote{2, false}, Vote{2, false}, Appended{2, false, 0, 0, 0, 0},
                              SnapshotStored{2, 0, 0, false, 0}}) {
        auto follower = raisedBy(late);
        follower.wait(149ms);
        EXPECT_FALSE(votesFor(follower, 3)) << late.index();
        EXPECT_TRUE(follower.noted("ignores n3"));
        follower.wait(1ms);
        EXPECT_TRUE(votesFor(follower, 3)) << late.index();
    }
}

TEST(Lease, ThePromiseOutlastsTheTermAndARestart)
{
    auto follower = raisedBy(Vote{2, false});
    follower.start();
    EXPECT_FALSE(votesFor(follower, 3));
}

TEST(Lease, AVoteThatBreaksNoLeaseIsGrantedInTheOwnTerm)
{
    auto withoutLeases = raisedBy(Vote{2, false}, Server::quiet());
    EXPECT_TRUE(votesFor(withoutLeases, 3));

    auto handedOver = raisedBy(Vote{2, false});
    EXPECT_TRUE(votesFor(handedOver, 3, true));
    EXPECT_TRUE(votesFor(handedOver, 3)) << "it has voted already";

    auto decided = raisedBy(AppendEntries{2, 0, 0, {}, 0, 1});
    EXPECT_TRUE(votesFor(decided, 4)) << "n3 leads this term already";
}

// The timer normally fires after the promise has ended, but a user can fire it earlier.
TEST(Lease, AnElectionTimerThatIsFiredTooEarlyBeginsNoElection)
{
    Server follower(2, leasing());
    follower.receive(1, AppendEntries{1, 0, 0, {}, 0, 1});
    follower.fire(Timer::Election);
    EXPECT_EQ(follower.machine().role(), Role::Follower);
    EXPECT_TRUE(follower.noted("begins no election"));
    EXPECT_TRUE(follower.armed(Timer::Election).has_value());
}

// §3.10 and §4.2.3: the leader has given up its lease before it asks for an election.
TEST(Lease, TheLeadersSuccessorMayCampaignAtOnce)
{
    Server leader(1, leasing());
    leader.lead();
    leader.receive(2, Appended{1, true, 1, 0, 0, 1});
    leader.receive(3, Appended{1, true, 1, 0, 0, 1});
    ASSERT_TRUE(answersAtOnce(leader));
    leader.ask(TransferLeadership{NodeId(2)});
    ASSERT_TRUE(leader.sentTo<TimeoutNow>(2).has_value());
    EXPECT_FALSE(answersAtOnce(leader));

    Server successor(2, leasing());
    successor.receive(1, AppendEntries{1, 0, 0, logOf({1}), 0, 1});
    successor.receive(1, TimeoutNow{1});
    EXPECT_EQ(successor.machine().role(), Role::Candidate);
}

// TimeoutNow may arrive long after the leader has taken leadership back.
TEST(Lease, AfterAHandOverThatFailedThereIsNoLeaseInThatTerm)
{
    Server leader(1, leasing());
    leader.lead();
    leader.receive(2, Appended{1, true, 1, 0, 0, 1});
    leader.ask(TransferLeadership{NodeId(2)});
    leader.fire(Timer::Transfer);
    leader.fire(Timer::Heartbeat);
    const auto round = leader.sentTo<AppendEntries>(2)->round;
    leader.receive(2, Appended{1, true, 1, 0, 0, round});
    leader.receive(3, Appended{1, true, 1, 0, 0, round});
    EXPECT_FALSE(answersAtOnce(leader));
}

TEST(Lease, ALeaderThatIsElectedAgainBeginsWithoutOne)
{
    Server leader(1, leasing());
    leader.lead();
    leader.receive(2, Appended{1, true, 1, 0, 0, 1});
    leader.receive(3, Appended{1, true, 1, 0, 0, 1});
    ASSERT_TRUE(answersAtOnce(leader));
    leader.receive(4, Appended{2, false, 0, 0, 0, 0});
    leader.fire(Timer::Election);
    leader.receive(2, Vote{3, true});
    leader.receive(3, Vote{3, true});
    ASSERT_EQ(leader.machine().role(), Role::Leader);
    EXPECT_FALSE(answersAtOnce(leader));
}

// §4.3: in joint consensus others need both majorities to be elected, and so does the lease.
TEST(Lease, InJointConsensusItNeedsBothMajorities)
{
    auto parameters = leasing();
    parameters.nodes = 3;
    parameters.spares = 2;
    Server leader(1, parameters);
    Entries entries = logOf({1});
    const NodeSet before{NodeId(1), NodeId(2), NodeId(3)};
    const NodeSet after{NodeId(1), NodeId(4), NodeId(5)};
    entries.push_back({1, {}, Configuration{after, before, {}}});
    leader.receive(3, AppendEntries{1, 0, 0, entries, 0, 1});
    leader.wait(1s);
    leader.fire(Timer::Election);
    leader.receive(2, Vote{2, true});
    leader.receive(4, Vote{2, true});
    ASSERT_EQ(leader.machine().role(), Role::Leader);
    leader.receive(2, Appended{2, true, 3, 0, 0, 1});
    leader.receive(4, Appended{2, true, 3, 0, 0, 1});
    ASSERT_EQ(leader.machine().configuration().voters, after) << "the change goes on";
    EXPECT_TRUE(answersAtOnce(leader));
    leader.wait(200ms);
    leader.fire(Timer::Heartbeat);
    const auto round = leader.sentTo<AppendEntries>(2)->round;
    leader.receive(2, Appended{2, true, 3, 0, 0, round});
    leader.receive(3, Appended{2, true, 3, 0, 0, round});
    EXPECT_FALSE(answersAtOnce(leader)) << "those two leave: nobody needs their votes";
    leader.receive(5, Appended{2, true, 3, 0, 0, round});
    EXPECT_TRUE(answersAtOnce(leader));
}

// One follower has heard nothing for so long that it may vote. The other is asked to campaign
// although it hears the leader.
TEST(Lease, NobodyIsElectedBesideALeaseByCampaign)
{
    auto parameters = leasing();
    parameters.nodes = 3;
    parameters.preVote = true;
    Cluster cluster(parameters);
    ASSERT_TRUE(cluster.until([&] { return cluster.at(1).leader() != NodeId(); }));
    cluster.run(100ms);
    const auto leader = cluster.at(1).leader().value;
    const auto hears = leader == 1 ? 2U : 1U;
    const auto deaf = 6 - leader - hears;
    cluster.ask(kv::Put{"x", "1"});
    ASSERT_EQ(cluster.answered().answer, node::Answer::Done);
    cluster.act(sim::Cut{NodeId(leader), NodeId(deaf), trace::Direction::OneWay});
    cluster.run(149ms);
    cluster.act(sim::Cut{NodeId(leader), NodeId(hears), trace::Direction::Both});
    cluster.campaign(hears);
    EXPECT_EQ(cluster.answered(2).answer, node::Answer::Refused);
    cluster.ask(kv::Put{"x", "2"}, hears, 2);
    cluster.run(60ms);
    cluster.ask(kv::Get{"x"}, leader, 1);
    cluster.run(1s);
    EXPECT_EQ(cluster.problem(), "");
}

} // namespace
} // namespace lightcone::protocols::raft
