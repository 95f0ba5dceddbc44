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

TEST(PaxosOverload, RecoversWithPreVotes)
{
    test::expectRecovery(overloadPlan("nodes=5 preVote=true"));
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

TEST(PaxosOverload, RecoversOnlyWithTheNewSteps)
{
    EXPECT_THAT(test::failedRecoveries(overloadPlan("release=0.5"), 2),
                testing::Not(testing::IsEmpty()));
}

TEST(PaxosOverload, OneNarrowSecondLeavesNoBacklog)
{
    const auto replies = test::usefulRepliesOf(R"(
cluster paxos nodes=3 clients=32 bandwidth=1MB/s preVote=true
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

} // namespace
} // namespace lightcone::protocols::paxos
