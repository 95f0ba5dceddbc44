#include "tests/support/recovery.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>

namespace lightcone::protocols::replication {
namespace {

constexpr auto overloadWithReads = R"(mix="put:2 get:1" keys=20 length=2000)";

test::RecoveryPlan overloadPlan(const std::string& settings,
                                const std::string& load = "mix=put:1 keys=20 length=2000")
{
    return {"replication bandwidth=100kB/s " + settings, load};
}

TEST(ReplicationOverload, RecoversWithSynchronousBackups)
{
    test::expectRecovery(overloadPlan("acknowledge=sync"));
}

TEST(ReplicationOverload, RecoversWithSemiSynchronousBackups)
{
    test::expectRecovery(overloadPlan("acknowledge=semiSync"));
}

TEST(ReplicationOverload, RecoversWithAsynchronousBackups)
{
    test::expectRecovery(
        overloadPlan("acknowledge=async cpuTime=2ms", "mix=put:1 keys=20 length=500"));
}

TEST(ReplicationOverload, RecoversWithReadsAtBackups)
{
    test::expectRecovery(overloadPlan("reads=any", overloadWithReads));
}

TEST(ReplicationOverload, RecoversInAChain)
{
    test::expectRecovery(overloadPlan("strategy=chain"));
}

TEST(ReplicationOverload, RecoversWithCraq)
{
    test::expectRecovery(overloadPlan("strategy=chain reads=any", overloadWithReads));
}

TEST(ReplicationOverload, RecoversWithQuorums)
{
    test::expectRecovery(overloadPlan("strategy=quorum"));
}

TEST(ReplicationOverload, RecoversWithSloppyQuorums)
{
    test::expectRecovery(overloadPlan("strategy=quorum nodes=4 sloppy=true"));
}

TEST(ReplicationOverload, RecoversWithLastWriterWins)
{
    test::expectRecovery(overloadPlan("strategy=quorum versions=lastWriterWins"));
}

TEST(ReplicationOverload, RecoversWhenAllLinksShareAQueue)
{
    test::expectRecovery(overloadPlan("nodeBandwidth=150kB/s"));
}

TEST(ReplicationOverload, RecoversInAChainWhoseLinksShareAQueue)
{
    test::expectRecovery(overloadPlan("strategy=chain nodeBandwidth=100kB/s"));
}

TEST(ReplicationOverload, RecoversWithQuorumsWhoseLinksShareAQueue)
{
    test::expectRecovery(overloadPlan("strategy=quorum nodeBandwidth=150kB/s"));
}

TEST(ReplicationOverload, QuorumsDoNotRecoverIfTheyNeverNoticeALateResponse)
{
    EXPECT_THAT(test::failedRecoveries(overloadPlan("strategy=quorum giveUpAfter=1m"), 2),
                testing::Not(testing::IsEmpty()));
}

TEST(ReplicationOverload, APrimaryWhoseOneQueueIsFullGoesOnServing)
{
    const auto worstSecondWith = [](const std::string& settings) {
        using std::chrono::seconds;
        const auto replies = test::usefulRepliesOf(
            "cluster replication clients=64 nodeBandwidth=200kB/s " + settings
            + "\nrun 500ms\nload rate=max mix=put:1 keys=5 length=2000\nrun 10s\n");
        auto worst = replies.perSecond(seconds(2), seconds(3)); // after the first burst
        for (int second = 3; second < 10; ++second) {
            worst = std::min(worst, replies.perSecond(seconds(second), seconds(second + 1)));
        }
        return worst;
    };
    EXPECT_GT(worstSecondWith(""), 25); // The queue has room for 49.
    // With such patient clients the machine sheds no load, so only the protocol's pacing acts.
    EXPECT_GT(worstSecondWith("clientTimeout=1m seed=2"), 25);
    EXPECT_LT(worstSecondWith("clientTimeout=1m seed=2 catchUpWindow=0"), 25);
}

TEST(ReplicationOverload, HintsDrainThroughANarrowLink)
{
    const auto replies = test::usefulRepliesOf(
        R"(cluster replication strategy=quorum nodes=4 sloppy=true clients=4 antiEntropy=1m
crash n3
load rate=100/s mix="put:1" keys=500 length=200 duration=4s
run 4.2s
link n1 n3 bandwidth=10kB/s
link n2 n3 bandwidth=10kB/s
link n4 n3 bandwidth=10kB/s
load rate=10/s mix="put:1" keys=500 length=200
restart n3
expect sum(lagEntries) > 50
run 15s
expect sum(lagEntries) < 5
)");
    EXPECT_THAT(replies.failures, testing::IsEmpty());
}

TEST(ReplicationOverload, RecoversOnSlowProcessors)
{
    test::expectRecovery(test::crowded({"replication cpuTime=3ms", "mix=put:1 keys=200"}));
}

TEST(ReplicationOverload, RecoversInAChainOnSlowProcessors)
{
    test::expectRecovery(
        test::crowded({"replication strategy=chain cpuTime=3ms", "mix=put:1 keys=200"}));
}

TEST(ReplicationOverload, RecoversWithQuorumsOnSlowProcessors)
{
    test::expectRecovery(
        test::crowded({"replication strategy=quorum cpuTime=3ms", "mix=put:1 keys=200"}));
}

} // namespace
} // namespace lightcone::protocols::replication
