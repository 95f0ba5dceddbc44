#include "tests/engine/protocols/raft/cluster.h"

#include <gtest/gtest.h>

// A leader does not begin a change of members that could never be committed.
namespace lightcone::protocols::raft {
namespace {

using namespace std::chrono_literals;

/// n1 leads three voters and a spare, and n3 has been down for that long.
void loseThirdVoter(Cluster& cluster, Duration silence)
{
    ASSERT_TRUE(cluster.elect(1));
    cluster.run(100ms);
    cluster.crash(3);
    cluster.run(silence);
}

TEST(NewMajority, IsNeededAmongTheVotersThatAnswer)
{
    for (const Request& change :
         {Request(RemoveServer{NodeId(2)}), Request(RemoveServer{NodeId(1)}),
          Request(ChangeMembers{{NodeId(3), NodeId(4)}})}) {
        Cluster cluster({.nodes = 3, .spares = 1});
        loseThirdVoter(cluster, 400ms);
        cluster.ask(change, 1);
        EXPECT_EQ(cluster.answered().answer, node::Answer::Refused);
        cluster.ask(RemoveServer{NodeId(3)}, 1);
        EXPECT_EQ(cluster.answered().answer, node::Answer::Done);
    }
}

TEST(NewMajority, IsCheckedAgainWhenNewServersHaveCaughtUp)
{
    Cluster cluster({.nodes = 3, .spares = 1});
    loseThirdVoter(cluster, 0ms);
    cluster.ask(ChangeMembers{{NodeId(3), NodeId(4)}}, 1);
    cluster.run(400ms);
    cluster.act(sim::StartNode{NodeId(4)});
    cluster.run(2s);
    EXPECT_TRUE(cluster.noted("gives up the change of members: the voters"));
    EXPECT_EQ(cluster.at(1).role(), Role::Leader);
}

TEST(NewMajority, CountsAVoterAfterAShortSilence)
{
    Cluster cluster({.nodes = 3});
    loseThirdVoter(cluster, 200ms);
    cluster.ask(RemoveServer{NodeId(2)}, 1);
    EXPECT_TRUE(cluster.until([&] { return cluster.at(1).configuration().joint(); }));
}

} // namespace
} // namespace lightcone::protocols::raft
