#include "tests/support/recovery.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace lightcone::protocols::raft {
namespace {

test::RecoveryPlan overloadPlan(const std::string& settings,
                                const std::string& load = "mix=put:1 keys=20 length=2000")
{
    return {"raft bandwidth=100kB/s " + settings, load};
}

TEST(RaftOverload, RecoversByDefault)
{
    test::expectRecovery(overloadPlan("nodes=3"));
}

TEST(RaftOverload, RecoversWithReads)
{
    test::expectRecovery(overloadPlan("nodes=5", R"(mix="put:1 get:1" keys=20 length=2000)"));
}

TEST(RaftOverload, RecoversWithLeases)
{
    test::expectRecovery(
        overloadPlan("nodes=3 readMode=lease", R"(mix="put:1 get:1" keys=20 length=2000)"));
}

TEST(RaftOverload, RecoversWhenGrouped)
{
    test::expectRecovery(overloadPlan("nodes=3 grouped=true thriftyDelay=5ms"));
}

TEST(RaftOverload, RecoversWithoutPreVotes)
{
    test::expectRecovery(overloadPlan("nodes=3 preVote=false"));
}

// A control: the disturbances are severe enough to leave a lasting backlog.
TEST(RaftOverload, DoesNotRecoverWithoutFlowControl)
{
    EXPECT_THAT(test::failedRecoveries(overloadPlan("nodes=3 catchUpWindow=0"), 2),
                testing::Not(testing::IsEmpty()));
}

TEST(RaftOverload, AFullLinkKeepsItsLeaderAndCarriesEachCommandOnce)
{
    const auto replies = test::usefulRepliesOf(R"(
cluster raft nodes=3 clients=64 bandwidth=100kB/s
run 1s
load rate=max mix="put:1" keys=5 length=2000
run 12s
expect max(term) == 1
)");
    EXPECT_THAT(replies.failures, testing::IsEmpty());
    EXPECT_GT(replies.times.size(), 540U); // The link has room for 590.
}

TEST(RaftOverload, RecoversOnSlowProcessors)
{
    test::expectRecovery(test::crowded({"raft nodes=3 cpuTime=3ms", "mix=put:1 keys=200"}));
}

} // namespace
} // namespace lightcone::protocols::raft
