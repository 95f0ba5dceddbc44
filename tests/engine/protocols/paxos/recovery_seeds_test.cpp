#include "tests/support/recovery.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace lightcone::protocols::paxos {
namespace {

test::RecoveryPlan overloadPlan(const std::string& settings,
                                const std::string& load = "mix=put:1 keys=20 length=2000")
{
    return {"paxos bandwidth=100kB/s " + settings, load};
}

TEST(PaxosOverload, RecoversByDefault)
{
    test::expectRecovery(overloadPlan("nodes=3"));
}

TEST(PaxosOverload, RecoversWithFiveNodes)
{
    test::expectRecovery(overloadPlan("nodes=5"));
}

TEST(PaxosOverload, RecoversWithoutPreVotes)
{
    test::expectRecovery(overloadPlan("nodes=3 preVote=false"));
}

TEST(PaxosOverload, RecoversWithLeases)
{
    test::expectRecovery(
        overloadPlan("nodes=3 reads=lease", R"(mix="put:1 get:1" keys=20 length=2000)"));
}

TEST(PaxosOverload, RecoversWhenEveryoneLearns)
{
    test::expectRecovery(overloadPlan("nodes=3 learning=everyone"));
}

TEST(PaxosOverload, RecoversOnAGrid)
{
    test::expectRecovery(overloadPlan("nodes=4 quorums=grid columns=2"));
}

TEST(PaxosOverload, RecoversWithLargeValuesOnlyWithFlowControl)
{
    const auto failuresWith = [](const std::string& settings) {
        return test::failedRecoveries(
            overloadPlan("nodes=3 " + settings, "mix=put:1 keys=20 length=10000"), 3);
    };
    EXPECT_THAT(failuresWith(""), testing::IsEmpty());
    EXPECT_THAT(failuresWith("catchUpWindow=0"), testing::Not(testing::IsEmpty()));
}

TEST(PaxosOverload, OneNarrowSecondLeavesNoBacklog)
{
    const auto replies = test::usefulRepliesOf(R"(
cluster paxos nodes=3 clients=32 bandwidth=1MB/s
run 1s
load loop=open rate=50/s mix="put:1" keys=20 length=10000
run 1s
network bandwidth=100kB/s
run 1s
network bandwidth=1MB/s
run 15s
expect max(lastApplied) > 700
)");
    EXPECT_THAT(replies.failures, testing::IsEmpty());
}

TEST(PaxosOverload, AProposerThatIsBehindLetsTheQueueOfPromisesDrain)
{
    const auto replies = test::usefulRepliesOf(R"(
cluster paxos bandwidth=100kB/s nodes=4 quorums=grid columns=2 preVote=false clients=64 seed=15
at 500ms load loop=open arrivals=even rate=25/s mix=put:1 keys=20 length=2000
at 1.118s isolate n1
at 1.515s load loop=open arrivals=even rate=100/s mix=put:1 keys=20 length=2000
at 2.502s heal n1
at 3.337s load loop=open arrivals=even rate=25/s mix=put:1 keys=20 length=2000
at 11s stop
)");
    EXPECT_GE(replies.perSecond(std::chrono::seconds(9), std::chrono::seconds(11)), 23);
}

TEST(PaxosOverload, ANewLeaderIsHeardWhileItTellsEveryoneALargeBatch)
{
    const auto replies = test::usefulRepliesOf(R"(
cluster paxos bandwidth=100kB/s nodes=3 learning=everyone preVote=false clients=64 seed=55
at 500ms load loop=open arrivals=even rate=12.2/s mix=put:1 keys=20 length=2000
at 1.137s load loop=open arrivals=even rate=49/s mix=put:1 keys=20 length=2000
at 1.802s isolate n1
at 2.527s load loop=open arrivals=even rate=12.2/s mix=put:1 keys=20 length=2000
at 3.532s heal n1
at 11s stop
)");
    EXPECT_GE(replies.perSecond(std::chrono::seconds(9), std::chrono::seconds(11)), 11);
}

TEST(PaxosOverload, AFullLinkCarriesEachLargeCommandOnce)
{
    const auto replies = test::usefulRepliesOf(R"(
cluster paxos nodes=3 clients=16 bandwidth=1250kB/s
run 1s
load rate=max mix=put:1 length=60000
run 5s
)");
    EXPECT_THAT(replies.failures, testing::IsEmpty());
    EXPECT_GT(replies.times.size(), 95U); // The link has room for 104.
}

TEST(PaxosOverload, DropsCommandsThatNobodyWaitsFor)
{
    const auto replies = test::usefulRepliesOf(R"(
cluster paxos nodes=3 window=1 clients=30 clientPatience=50ms
run 1s
load rate=max
run 1s
expect max(size(wants)) <= 90
)");
    EXPECT_THAT(replies.failures, testing::IsEmpty());
}

TEST(PaxosOverload, BoundsTheBytesToAnAcceptorThatLags)
{
    const auto replies = test::usefulRepliesOf(R"(
cluster paxos nodes=3 clients=4 proposers="n1"
run 1s
link n1 n3 bandwidth=10kB/s
load rate=20/s mix=put:1 length=50000
run 4s
expect n3.lastApplied == 0 and n1.lastApplied > 70
load stop
link n1 n3 bandwidth=1000MB/s
run 20ms
expect size(n3.log) < 40
run 3s
expect n3.lastApplied == n1.lastApplied
)");
    EXPECT_THAT(replies.failures, testing::IsEmpty());
}

TEST(PaxosOverload, RecoversOnSlowProcessors)
{
    test::expectRecovery(test::crowded({"paxos nodes=3 cpuTime=3ms", "mix=put:1 keys=200"}));
}

} // namespace
} // namespace lightcone::protocols::paxos
