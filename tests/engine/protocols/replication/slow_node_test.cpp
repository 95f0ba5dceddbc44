#include "tests/support/recovery.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <fmt/format.h>

namespace lightcone::protocols::replication {
namespace {

using namespace std::chrono_literals;

/// Runs a scenario that begins with the cluster's settings. Its invariants and expectations must
/// hold.
test::UsefulReplies slowRunOf(const std::string& scenario)
{
    auto replies = test::usefulRepliesOf("cluster replication " + scenario);
    EXPECT_THAT(replies.failures, testing::IsEmpty()) << scenario;
    return replies;
}

Duration totalOutageOf(const test::UsefulReplies& replies)
{
    Duration outage{};
    for (std::size_t i = 1; i < replies.times.size(); ++i) {
        if (const auto gap = replies.times[i] - replies.times[i - 1]; gap > 200ms) {
            outage += gap;
        }
    }
    return outage;
}

TEST(ReplicationSlowRun, ARemovedBackupDelaysNoWrite)
{
    const std::string scenario = R"(clients=20
load loop=open rate=50/s mix=put:1
at 2s disk n2 slow=400ms
run 20s
)";
    EXPECT_LT(totalOutageOf(slowRunOf(scenario)), 400ms);
    EXPECT_GT(totalOutageOf(slowRunOf("suspectAfter=2s " + scenario)), 10s) << "it stays a member";
}

TEST(ReplicationSlowRun, AMemberThatLeavesTheViewCostsNoMoreThanItsCrash)
{
    for (const std::string mode :
         {"acknowledge=sync", "strategy=chain", "acknowledge=semiSync k=2 fallBack=true"}) {
        const auto rateWith = [&](const std::string& fault) {
            return slowRunOf(fmt::format(
                                 "{} clients=4\nload think=50ms mix=put:1\nat 1s {}\nat 12s stop\n",
                                 mode, fault))
                .perSecond(6s, 12s);
        };
        const auto crashed = rateWith("crash n3");
        for (const auto* fault :
             {"disk n3 slow=300ms", "disk n3 slow=1s", "cpu n3 slow=50ms", "cpu n3 slow=100ms",
              "link n3 latency=500ms", "disk n1 slow=400ms"}) {
            EXPECT_GT(rateWith(fault), 0.8 * crashed) << mode << ", " << fault;
        }
    }
}

TEST(ReplicationSlowRun, ATailWhoseLeasesArriveLateStaysOutUntilItsRepair)
{
    for (const auto* fault : {"link n3 latency", "link n3 monitor latency", "disk n3 slow"}) {
        slowRunOf(fmt::format(R"(strategy=chain clients=8
load think=30ms mix=put:1
at 1s {0}=190ms
run 10s
expect monitor.epoch = 2
{0}=1ms
run 2s
expect n3.role = tail
)",
                              fault));
    }
}

TEST(ReplicationSlowRun, ARepairedBackupReturnsWithAndWithoutWrites)
{
    for (const auto* repair :
         {"disk n2 slow=1ms\nrun 1s", "load stop\nrun 2s\ndisk n2 slow=1ms\nrun 5s"}) {
        slowRunOf(fmt::format(R"(clients=8
load think=30ms mix=put:1
at 1s disk n2 slow=400ms
run 4s
expect n2.role = joining
{}
expect n2.role = backup
)",
                              repair));
    }
}

TEST(ReplicationSlowRun, ABusyBackupGetsBatchesAndStaysInTheView)
{
    for (const int length : {1, 2000}) {
        const auto replies = slowRunOf(fmt::format(R"(acknowledge=semiSync clients=60
load loop=open rate=100/s mix=put:1 length={}
at 1s cpu n2 slow=10ms
at 6s crash n3
run 20s
expect monitor.epoch = 2
)",
                                                   length));
        EXPECT_GT(replies.perSecond(7s, 26s), 95);
    }
}

TEST(ReplicationSlowRun, ANeededBackupWithASlowDiskCatchesUpAndStays)
{
    const auto replies = slowRunOf(R"(acknowledge=semiSync clients=100
load loop=open rate=100/s mix=put:1 length=200
at 1s disk n2 slow=220ms
crash n2 for 6s
at 7s crash n3
at 20s stop
)");
    EXPECT_GT(replies.perSecond(15s, 20s), 80);
}

TEST(ReplicationSlowRun, AQuorumUsesHalfOfItsBusyReplica)
{
    const auto replies = slowRunOf(R"(strategy=quorum clients=60
load loop=open rate=30/s mix=put:1 keys=100
at 1s cpu n2 slow=20ms
at 6s crash n3
run 60s
)");
    EXPECT_GT(replies.perSecond(20s, 66s), 25 / 2.0);
}

TEST(ReplicationSlowRun, AQuorumDoesNotTakeSlowDisksForBusyProcessors)
{
    const auto replies = slowRunOf(R"(strategy=quorum clients=100 sync=50ms
load loop=open rate=150/s mix=put:1 keys=100
at 1s pause n2 for 1s
pause n3 for 1s
at 14s stop
)");
    EXPECT_GT(replies.perSecond(8s, 14s), 0.9 * 150);
}

TEST(ReplicationSlowRun, AChainWhoseLinksShareAQueueDrainsItsBacklog)
{
    const std::string scenario =
        R"(strategy=chain nodes=4 clients=128 cpuTime=1ms nodeBandwidth=150kB/s snapshotThreshold=100
at 1s load loop=open rate=69/s mix=put:1 keys=500 length=1000
at 2s crash n2 for 3s
at 4s load loop=open rate=276/s mix=put:1 keys=500 length=1000
at 6s load loop=open rate=69/s mix=put:1 keys=500 length=1000
at 26s stop
)";
    EXPECT_LT(slowRunOf(scenario).lastBacklog, 16U);
    EXPECT_GT(slowRunOf("catchUpWindow=0 " + scenario).lastBacklog, 500U);
}

} // namespace
} // namespace lightcone::protocols::replication
