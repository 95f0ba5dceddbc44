#include "engine/protocols/raft/quorum.h"
#include "tests/engine/protocols/raft/cluster.h"
#include "tests/engine/protocols/raft/server.h"

#include <gtest/gtest.h>

// Membership changes and leadership transfer: the dissertation's §4 and §3.10, the paper's
// section 6.
namespace lightcone::protocols::raft {
namespace {

using namespace std::chrono_literals;

NodeSet nodes(std::initializer_list<std::uint32_t> numbers)
{
    NodeSet set;
    for (const auto number : numbers) {
        set.insert(NodeId(number));
    }
    return set;
}

Parameters threeAndSpares()
{
    Parameters parameters;
    parameters.nodes = 3;
    parameters.spares = 2;
    return parameters;
}

// §4.3: neither set of voters can elect or commit alone.
TEST(PaperMembership, JointConsensusTakesBothMajorities)
{
    const Configuration joint{nodes({1, 4, 5}), nodes({1, 2, 3}), {}};
    EXPECT_FALSE(isMajority(joint, nodes({1, 4, 5})));
    EXPECT_FALSE(isMajority(joint, nodes({1, 2, 3})));
    EXPECT_FALSE(isMajority(joint, nodes({2, 3, 4})));
    EXPECT_TRUE(isMajority(joint, nodes({1, 2, 4})));
    EXPECT_TRUE(isMajority(joint, nodes({2, 3, 4, 5})));
    const auto reached = [](NodeId node) { return std::uint64_t{node.value * 10}; };
    EXPECT_EQ(quorumValue(joint, reached), 20U);
    EXPECT_EQ(quorumValue(Configuration{nodes({1, 2, 3, 4}), {}, {}}, reached), 20U);
}

// A leader that the log removes can be asked to stay. It need not wait for its own log.
TEST(Membership, ARemovedLeaderCanStay)
{
    Server leader;
    leader.wait(10s);
    Entries log = logOf({1});
    log.push_back({1, {}, Configuration{nodes({2, 3, 4}), {}, {}}});
    leader.receive(2, AppendEntries{1, 0, 0, log, 0, 1});
    leader.lead();
    ASSERT_EQ(leader.machine().role(), Role::Leader);
    leader.ask(ChangeMembers{nodes({1, 2, 3, 4})});
    leader.fire(Timer::Heartbeat);
    EXPECT_FALSE(leader.machine().progress().contains(NodeId(1)));
    leader.receive(2, Appended{2, true, 4, 0, 0, 1});
    leader.receive(3, Appended{2, true, 4, 0, 0, 1});
    EXPECT_TRUE(leader.machine().configuration().joint());
    EXPECT_EQ(leader.machine().configuration().voters, nodes({1, 2, 3, 4}));
}

// §4.1: a configuration counts from when it is appended, and until its entry is removed.
TEST(PaperMembership, TheLatestConfigurationInTheLogIsInForce)
{
    Server follower;
    Entries entries = logOf({1});
    entries.push_back({1, {}, Configuration{nodes({1, 2, 3}), {}, {}}});
    follower.receive(2, AppendEntries{1, 0, 0, entries, 0, 1});
    EXPECT_EQ(follower.machine().configuration().voters, nodes({1, 2, 3}));
    follower.start();
    EXPECT_EQ(follower.machine().configuration().voters, nodes({1, 2, 3})) << "after a crash too";
    follower.receive(3, AppendEntries{2, 1, 1, logOf({2}), 0, 1});
    EXPECT_EQ(follower.machine().configuration().voters, nodes({1, 2, 3, 4, 5}));
}

// §4.2.1: a newcomer gets its vote only when it has the log.
TEST(Membership, AServerCatchesUpAndIsAddedThroughJointConsensus)
{
    Cluster cluster(threeAndSpares());
    for (int i = 0; i < 10; ++i) {
        cluster.ask(kv::Put{"x", std::to_string(i)});
        ASSERT_EQ(cluster.answered().answer, node::Answer::Done);
    }
    cluster.act(sim::StartNode{NodeId(4)});
    EXPECT_EQ(cluster.at(4).role(), Role::Learner);
    cluster.ask(AddServer{NodeId(4)});
    const auto changed = cluster.answeredWith<MembersChanged>();
    ASSERT_TRUE(changed.has_value());
    EXPECT_EQ(changed->voters, nodes({1, 2, 3, 4}));
    EXPECT_TRUE(cluster.noted("has caught up"));
    EXPECT_TRUE(cluster.noted("enters joint consensus"));
    cluster.run(200ms);
    EXPECT_EQ(cluster.at(4).role(), Role::Follower);
    EXPECT_EQ(cluster.at(4).store(), cluster.at(1).store());
    EXPECT_EQ(cluster.problem(), "");
}

TEST(Membership, AServerThatDoesNotAnswerIsGivenUp)
{
    auto settings = Cluster::steady();
    settings.clientTimeout = 10s;
    settings.clientPatience = 20s;
    Cluster cluster(threeAndSpares(), settings);
    ASSERT_TRUE(cluster.until([&] { return cluster.at(1).leader() != NodeId(); }));
    cluster.run(100ms);
    cluster.ask(AddServer{NodeId(4)});
    EXPECT_EQ(cluster.answered().answer, node::Answer::Refused);
    EXPECT_TRUE(cluster.noted("gives up the change of members: n4 does not answer"));
    cluster.run(200ms);
    EXPECT_TRUE(cluster.at(1).configuration().learners.empty());
    EXPECT_EQ(cluster.at(1).configuration().voters, nodes({1, 2, 3}));
}

// §4.2.2: the leader finishes its own removal before it leaves.
TEST(Membership, ARemovedLeaderStepsDownAndTheOthersGoOn)
{
    Cluster cluster{Parameters{}};
    ASSERT_TRUE(cluster.until([&] { return cluster.at(1).leader() != NodeId(); }));
    cluster.run(100ms);
    const auto leader = cluster.at(1).leader();
    cluster.ask(RemoveServer{leader});
    ASSERT_TRUE(cluster.answeredWith<MembersChanged>().has_value());
    cluster.run(1s);
    EXPECT_EQ(cluster.at(leader.value).role(), Role::Learner);
    cluster.ask(kv::Put{"x", "1"});
    const auto outcome = cluster.answered();
    EXPECT_EQ(outcome.answer, node::Answer::Done);
    EXPECT_NE(outcome.by, leader);
    EXPECT_EQ(cluster.problem(), "");
}

TEST(Membership, TheWholeSetOfVotersIsReplacedAtOnce)
{
    Cluster cluster(threeAndSpares());
    cluster.act(sim::StartNode{NodeId(4)});
    cluster.act(sim::StartNode{NodeId(5)});
    cluster.ask(kv::Put{"x", "1"});
    cluster.answered();
    cluster.ask(ChangeMembers{nodes({1, 4, 5})});
    ASSERT_TRUE(cluster.answeredWith<MembersChanged>().has_value());
    cluster.run(1s);
    cluster.act(sim::Crash{NodeId(2)});
    cluster.act(sim::Crash{NodeId(3)});
    cluster.ask(kv::Get{"x"});
    EXPECT_EQ(cluster.answeredWith<kv::Result>()->value, "1");
    EXPECT_EQ(cluster.problem(), "");
}

// §4.3: a leader that finds a joint configuration in its log completes the change.
TEST(Membership, TheNextLeaderCompletesAJointChange)
{
    auto parameters = threeAndSpares();
    parameters.preVote = false;
    Server server(1, parameters);
    Entries entries = logOf({1});
    entries.push_back({1, {}, Configuration{nodes({1, 2}), nodes({1, 2, 3}), {}}});
    server.receive(2, AppendEntries{1, 0, 0, entries, 0, 1});
    server.wait(1s);
    server.fire(Timer::Election);
    server.receive(2, Vote{2, true});
    ASSERT_EQ(server.machine().role(), Role::Leader);
    server.receive(2, Appended{2, true, 3, 0, 0, 1});
    EXPECT_FALSE(server.machine().configuration().joint());
    EXPECT_EQ(server.machine().configuration().voters, nodes({1, 2}));
    EXPECT_EQ(server.machine().lastIndex(), 4U);
}

TEST(Membership, ImpossibleChangesGetAReason)
{
    Server leader(1, threeAndSpares());
    leader.fire(Timer::Election);
    leader.receive(2, PreVote{1, true});
    leader.receive(2, Vote{1, true});
    leader.receive(2, Appended{1, true, 1, 0, 0, 1});
    EXPECT_EQ(leader.refusal(leader.ask(AddServer{NodeId(9)})),
              "n9 is no node of this cluster, spare or not");
    EXPECT_EQ(leader.refusal(leader.ask(ChangeMembers{})), "a cluster needs at least one voter");
    EXPECT_TRUE(leader.answer<MembersChanged>(leader.ask(AddServer{NodeId(2)})).has_value());
    leader.ask(AddServer{NodeId(4)});
    EXPECT_EQ(leader.machine().configuration().learners, nodes({4}));
    EXPECT_EQ(leader.refusal(leader.ask(AddServer{NodeId(5)})),
              "another change of members is under way");
    EXPECT_EQ(leader.refusal(leader.ask(TransferLeadership{NodeId(2)})),
              "a change of members is under way");
    EXPECT_EQ(leader.refusal(leader.ask(TransferLeadership{NodeId(9)})), "n9 does not vote");
    EXPECT_EQ(leader.refusal(leader.ask(Campaign{})), "leads already");
}

// §3.10: the successor campaigns without waiting for its timer.
TEST(Transfer, LeadershipGoesToTheServerThatWasNamed)
{
    Cluster cluster{Parameters{}};
    cluster.ask(kv::Put{"x", "1"});
    cluster.answered();
    const auto leader = cluster.at(1).leader();
    const NodeId target(leader == NodeId(3) ? 4 : 3);
    cluster.ask(TransferLeadership{target});
    EXPECT_EQ(cluster.answeredWith<LeadershipTransferred>()->leader, target);
    EXPECT_EQ(cluster.at(target.value).role(), Role::Leader);
    cluster.ask(kv::Get{"x"});
    EXPECT_EQ(cluster.answeredWith<kv::Result>()->value, "1");
    EXPECT_EQ(cluster.problem(), "");
}

// §3.10: the leader takes no commands while its successor catches up, and goes on leading if that
// takes an election timeout.
TEST(Transfer, TheTargetIsBroughtUpToDateFirst)
{
    Server leader;
    leader.lead();
    leader.receive(2, Appended{1, true, 1, 0, 0, 1});
    leader.ask(kv::Put{"x", "1"});
    const auto id = leader.ask(TransferLeadership{NodeId(2)});
    EXPECT_TRUE(leader.sent<TimeoutNow>().empty());
    EXPECT_EQ(leader.armed(Timer::Transfer), 300ms);
    EXPECT_EQ(leader.redirect(leader.ask(kv::Put{"x", "2"})), NodeId(2));
    leader.receive(2, Appended{1, true, 2, 0, 0, 1});
    EXPECT_TRUE(leader.sentTo<TimeoutNow>(2).has_value());
    leader.receive(2, RequestVote{2, 2, 1, true});
    leader.receive(2, AppendEntries{2, 2, 1, logOf({2}), 0, 1});
    EXPECT_EQ(leader.answer<LeadershipTransferred>(id)->leader, NodeId(2));
}

/// n1 leads {n1, n2, n3} in term 1 and has appended the joint configuration with {n2, n3, n4}.
Server leaderThatIsReplaced()
{
    auto parameters = threeAndSpares();
    parameters.preVote = false;
    Server leader(1, parameters);
    leader.fire(Timer::Election);
    leader.receive(2, Vote{1, true});
    leader.receive(2, Appended{1, true, 1, 0, 0, 1});
    leader.ask(ChangeMembers{nodes({2, 3, 4})});
    EXPECT_EQ(leader.refusal(leader.ask(TransferLeadership{NodeId(2)})),
              "a change of members is under way")
        << "n4 catches up: the next leader would not know of the change";
    leader.receive(2, Appended{1, true, 2, 0, 0, 1});
    leader.receive(4, Appended{1, true, 2, 0, 0, 1});
    EXPECT_TRUE(leader.machine().configuration().joint());
    EXPECT_EQ(leader.machine().lastIndex(), 3U);
    return leader;
}

// §4.3: whoever leads completes the change. So a leader that is being replaced can hand over
// without an election timeout.
TEST(Transfer, InJointConsensusLeadershipGoesToOneThatStays)
{
    auto leader = leaderThatIsReplaced();
    leader.receive(2, Appended{1, true, 3, 0, 0, 1});
    EXPECT_EQ(leader.refusal(leader.ask(TransferLeadership{NodeId(5)})), "n5 does not vote");
    leader.ask(TransferLeadership{NodeId(4)});
    EXPECT_EQ(leader.refusal(leader.ask(TransferLeadership{NodeId(3)})),
              "leadership is being handed to n4");
    leader.receive(4, Appended{1, true, 3, 0, 0, 1});
    EXPECT_EQ(leader.machine().commitIndex(), 3U);
    EXPECT_TRUE(leader.sentTo<TimeoutNow>(4).has_value());
    EXPECT_EQ(leader.machine().lastIndex(), 3U) << "n4 could not win with a shorter log";
}

TEST(Transfer, LeavingServerDoesNotTakeOver)
{
    Server leader(2, threeAndSpares());
    Entries entries = logOf({1});
    entries.push_back({1, {}, Configuration{nodes({2, 3, 4}), nodes({1, 2, 3}), {}}});
    leader.receive(1, AppendEntries{1, 0, 0, entries, 0, 1});
    leader.receive(1, TimeoutNow{1});
    leader.receive(3, Vote{2, true});
    ASSERT_EQ(leader.machine().role(), Role::Leader);
    EXPECT_EQ(leader.refusal(leader.ask(TransferLeadership{NodeId(1)})),
              "n1 leaves with the change of members that is under way");
}

TEST(Transfer, WhenItFailsTheLeaderGoesOnWithTheChange)
{
    auto leader = leaderThatIsReplaced();
    leader.ask(TransferLeadership{NodeId(3)});
    leader.receive(2, Appended{1, true, 3, 0, 0, 1});
    leader.receive(4, Appended{1, true, 3, 0, 0, 1});
    EXPECT_TRUE(leader.machine().configuration().joint());
    leader.fire(Timer::Transfer);
    EXPECT_FALSE(leader.machine().configuration().joint());
    EXPECT_EQ(leader.machine().configuration().voters, nodes({2, 3, 4}));
}

TEST(Transfer, ALearnerStaysWhileLeadershipIsHandedOver)
{
    Server leader(1, threeAndSpares());
    Entries entries = logOf({1});
    entries.push_back({1, {}, Configuration{nodes({1, 2, 3}), {}, nodes({4})}});
    leader.receive(3, AppendEntries{1, 0, 0, entries, 0, 1});
    leader.receive(3, TimeoutNow{1});
    leader.receive(2, Vote{2, true});
    ASSERT_EQ(leader.machine().role(), Role::Leader);
    leader.ask(TransferLeadership{NodeId(3)});
    EXPECT_EQ(leader.refusal(leader.ask(RemoveServer{NodeId(4)})),
              "leadership is being handed over");
    EXPECT_EQ(leader.machine().lastIndex(), 3U);
}

// The cluster is never without a leader for as long as an election timeout.
TEST(Transfer, AReplacedLeaderHandsOverWithoutAnElectionTimeout)
{
    auto settings = Cluster::steady();
    settings.clients = 3;
    settings.latency = sim::LatencyModel::constant(10ms);
    Cluster cluster(threeAndSpares(), settings);
    cluster.act(sim::StartNode{NodeId(4)});
    ASSERT_TRUE(cluster.until([&] { return cluster.at(1).leader() != NodeId(); }));
    cluster.run(100ms);
    const auto leader = cluster.at(1).leader();
    NodeSet voters = nodes({1, 2, 3, 4});
    voters.erase(leader);
    cluster.ask(ChangeMembers{voters});
    ASSERT_TRUE(cluster.until([&] { return cluster.noted("enters joint consensus"); }));
    cluster.ask(TransferLeadership{NodeId(4)}, leader.value, 2);
    ASSERT_TRUE(cluster.until([&] { return cluster.at(4).role() == Role::Leader; }, 100ms));
    EXPECT_EQ(cluster.answeredWith<MembersChanged>()->voters, voters);
    cluster.run(200ms);
    EXPECT_EQ(cluster.at(leader.value).role(), Role::Learner);
    EXPECT_EQ(cluster.at(4).term(), 2U);
    EXPECT_EQ(cluster.problem(), "");
}

TEST(Transfer, ALaggingTargetIsGivenUp)
{
    Server leader;
    leader.lead();
    const auto id = leader.ask(TransferLeadership{NodeId(4)});
    leader.fire(Timer::Transfer);
    EXPECT_EQ(leader.refusal(id), "n4 did not catch up in time");
    EXPECT_FALSE(leader.redirect(leader.ask(kv::Put{"x", "2"})).has_value());
    EXPECT_EQ(leader.machine().lastIndex(), 2U);
}

TEST(Transfer, TimeoutNowBeginsAnElectionThatOthersDoNotDisregard)
{
    Server target(2);
    target.receive(1, AppendEntries{1, 0, 0, {}, 0, 1});
    target.receive(1, TimeoutNow{1});
    EXPECT_EQ(target.machine().role(), Role::Candidate);
    EXPECT_TRUE(target.sentTo<RequestVote>(3)->transfer);
}

} // namespace
} // namespace lightcone::protocols::raft
