#include "tests/support/slow_nodes.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace lightcone::protocols::raft {
namespace {

TEST(RaftSlowNode, ASpareFollower)
{
    test::expectNoWorseThanCrash({"raft nodes=3", "follower"});
}

TEST(RaftSlowNode, ANeededFollower)
{
    test::expectNoCollapse({"raft nodes=3", "follower", "(role == follower and id != sick)"});
}

TEST(RaftSlowNode, ASpareFollowerOfAThriftyLeader)
{
    test::expectNoWorseThanCrash({"raft nodes=3 grouped=true thriftyDelay=5ms", "follower"});
}

TEST(RaftSlowNode, ANeededFollowerOfAThriftyLeader)
{
    test::expectNoCollapse({"raft nodes=3 grouped=true thriftyDelay=5ms", "follower",
                            "(role == follower and id != sick)"});
}

TEST(RaftSlowNode, ASpareFollowerWithReads)
{
    test::expectNoWorseThanCrash({"raft nodes=3", "follower", "", R"(mix="put:1 get:1" keys=200)"});
}

TEST(RaftSlowNode, ANeededFollowerWithReads)
{
    test::expectNoCollapse({"raft nodes=3", "follower", "(role == follower and id != sick)",
                            R"(mix="put:1 get:1" keys=200)"});
}

TEST(RaftSlowNode, ASpareFollowerBesideACrashedOne)
{
    test::expectNoWorseThanCrash({"raft nodes=5", "follower", "(role == follower and id != sick)"});
}

TEST(RaftSlowNode, TheLeader)
{
    test::expectNoCollapse({"raft nodes=3", "leader"});
}

TEST(RaftSlowNode, TheLeaderBesideACrashedFollower)
{
    test::expectNoCollapse({"raft nodes=3", "leader", "(role == follower and id != sick)"});
}

TEST(RaftSlowNode, TheLeaderOfClientsWithShortDeadlines)
{
    test::expectNoCollapse(
        {"raft nodes=3 clientPatience=1s", "leader", "", "mix=put:1 keys=200 length=400"});
}

} // namespace
} // namespace lightcone::protocols::raft
