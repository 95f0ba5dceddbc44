#include "tests/support/recovery.h"
#include "tests/support/slow_nodes.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <fmt/format.h>

namespace lightcone::protocols::paxos {
namespace {

TEST(PaxosSlowNode, ASpareFollower)
{
    test::expectNoWorseThanCrash({"paxos nodes=3", "follower"});
}

TEST(PaxosSlowNode, ANeededFollower)
{
    test::expectNoCollapse({"paxos nodes=3", "follower", "(role == follower and id != sick)"});
}

TEST(PaxosSlowNode, ASpareFollowerWithoutPreVotes)
{
    test::expectNoWorseThanCrash({"paxos nodes=3 preVote=false", "follower"});
}

TEST(PaxosSlowNode, ANeededFollowerWithoutPreVotes)
{
    test::expectNoCollapse(
        {"paxos nodes=3 preVote=false", "follower", "(role == follower and id != sick)"});
}

TEST(PaxosSlowNode, ASpareFollowerWithLeases)
{
    test::expectNoWorseThanCrash(
        {"paxos nodes=3 reads=lease", "follower", "", R"(mix="put:1 get:1" keys=200)"});
}

TEST(PaxosSlowNode, ANeededFollowerWithLeases)
{
    test::expectNoCollapse({"paxos nodes=3 reads=lease", "follower",
                            "(role == follower and id != sick)", R"(mix="put:1 get:1" keys=200)"});
}

TEST(PaxosSlowNode, ASpareFollowerWhenEveryoneLearns)
{
    test::expectNoWorseThanCrash({"paxos nodes=3 learning=everyone", "follower"});
}

TEST(PaxosSlowNode, ANeededFollowerWhenEveryoneLearns)
{
    test::expectNoCollapse(
        {"paxos nodes=3 learning=everyone", "follower", "(role == follower and id != sick)"});
}

TEST(PaxosSlowNode, ASpareFollowerBesideACrashedOne)
{
    test::expectNoWorseThanCrash(
        {"paxos nodes=5", "follower", "(role == follower and id != sick)"});
}

TEST(PaxosSlowNode, TheLeader)
{
    test::expectNoCollapse({"paxos nodes=3", "leader"});
}

TEST(PaxosSlowNode, TheLeaderBesideACrashedFollower)
{
    test::expectNoCollapse({"paxos nodes=3", "leader", "(role == follower and id != sick)"});
}

TEST(PaxosSlowNode, TheLastAcceptorServesTheWholeLoadInBatches)
{
    const auto repliesWith = [](const std::string& settings) {
        return test::usefulRepliesOf("cluster paxos " + settings + R"( nodes=3 clients=60
load loop=open rate=100/s mix=put:1
at 1s let sick = follower
cpu sick slow=20ms
at 6s crash (role == follower and id != sick)
run 60s
)");
    };
    using std::chrono::seconds;
    EXPECT_GT(repliesWith("").perSecond(seconds(40), seconds(60)), 95);
    EXPECT_LT(repliesWith("catchUpWindow=0").perSecond(seconds(40), seconds(60)), 10);
}

TEST(PaxosSlowNode, AHastyDistantProposerLeavesTheMajorityServing)
{
    const auto successesWith = [](int drift, int seed) {
        return test::usefulRepliesOf(fmt::format(R"(
cluster paxos nodes=3 clients=16 seed={}
clock n3 drift={}
link n3 n1 latency=70ms
link n3 n2 latency=70ms
load loop=open arrivals=even rate=20/s
run 10s
)",
                                                 seed, drift))
            .times.size();
    };
    for (int seed = 1; seed <= 10; ++seed) {
        EXPECT_GT(successesWith(3, seed), 190U) << seed;
    }
    // The timeouts grow at most eightfold. With this clock, n3 still abandons every ballot early.
    EXPECT_LT(successesWith(30, 1), 100U);
}

TEST(PaxosSlowNode, JitterIsNoQueue)
{
    const auto replies =
        test::usefulRepliesOf("cluster paxos nodes=3 clients=300 latency=20ms..80ms\n"
                              "load loop=open rate=120/s mix=put:1 length=2000\nat 15s stop\n");
    EXPECT_GT(replies.perSecond(std::chrono::seconds(3), std::chrono::seconds(15)), 108);
}

} // namespace
} // namespace lightcone::protocols::paxos
