#include "tests/engine/protocols/replication/cluster.h"

#include <gtest/gtest.h>

// What a failover of semiSync keeps, and what it counts as lost.
namespace lightcone::protocols::replication {
namespace {

using namespace std::chrono_literals;

/// x=2 is acknowledged while only n1 and n2 have it, and n1 crashes.
void crashAfterOneCopy(Cluster& cluster)
{
    ASSERT_TRUE(cluster.begin());
    cluster.drop("Ship", 1, 3);
    ASSERT_TRUE(cluster.put("x", "2"));
    cluster.crash(1);
    cluster.dropNoMore();
}

TEST(Sealing, ALostOrLateMessageCostsNoWrite)
{
    using enum sim::RuleAction;
    const std::vector<sim::Rule> rules{
        {.action = Drop, .message = "Sealed", .from = NodeId(2), .limit = 1},
        {.action = Drop, .message = "Seal", .to = NodeId(2), .limit = 1},
        {.action = Drop, .message = "Seal", .to = NodeId(2), .limit = 10},
        {.action = Delay, .message = "Sealed", .from = NodeId(2), .delay = 400ms},
    };
    for (const auto& rule : rules) {
        Cluster cluster(primaryBackup(Acknowledge::SemiSync));
        crashAfterOneCopy(cluster);
        cluster.act(sim::AddRule{rule});
        cluster.run(2s);
        EXPECT_EQ(cluster.get("x"), "2") << rule.message << rule.limit;
        EXPECT_EQ(cluster.problem(), "");
    }
}

TEST(Sealing, ABackupThatStaysOutOfReachCostsItsWrites)
{
    Cluster cluster(primaryBackup(Acknowledge::SemiSync));
    crashAfterOneCopy(cluster);
    cluster.drop("Seal", 0, 2);
    ASSERT_TRUE(cluster.until([&] { return cluster.at(3).role() == Role::Primary; }, 1300ms));
    EXPECT_EQ(cluster.get("x"), "none");
    EXPECT_TRUE(cluster.until([&] { return cluster.watch().lostEntries == 1; }));
    EXPECT_TRUE(cluster.noted("may have been acknowledged: 1"));
    EXPECT_EQ(cluster.problem(), "");
}

/// n1 accepts x=2 that no backup gets. It is replaced, comes back, and discards the write.
std::uint64_t lostWithoutACopy(Cluster& cluster, bool restarts)
{
    EXPECT_TRUE(cluster.put("x", "1"));
    cluster.run(100ms);
    cluster.split({{1, 101}, {2, 3, 4, 5}});
    cluster.ask(kv::Put{"x", "2"}, 1);
    EXPECT_TRUE(cluster.until([&] { return cluster.at(1).lastIndex() == 2; }));
    cluster.run(6s);
    if (restarts) {
        cluster.crash(1);
        cluster.restart(1);
    }
    cluster.heal();
    cluster.run(1s);
    EXPECT_EQ(cluster.at(1).lastIndex(), 1U);
    EXPECT_EQ(cluster.problem(), "");
    return cluster.watch().lostEntries;
}

TEST(LostEntries, LeaveOutWhatWasCertainlyNeverAcknowledged)
{
    for (const auto restarts : {false, true}) {
        for (const auto silentBackup : {false, true}) {
            Cluster cluster(primaryBackup(Acknowledge::SemiSync, 4));
            ASSERT_TRUE(cluster.begin());
            if (silentBackup) {
                cluster.drop("Seal", 0, 4);
            }
            // The primary knows until it restarts, and the monitor if all backups have answered.
            EXPECT_EQ(lostWithoutACopy(cluster, restarts), restarts && silentBackup ? 1U : 0U);
            EXPECT_EQ(cluster.at(1).lost().empty(), !restarts);
        }
    }
}

TEST(LostEntries, CountWhatAnAsynchronousPrimaryHasAccepted)
{
    Cluster cluster(primaryBackup(Acknowledge::Async, 4));
    ASSERT_TRUE(cluster.begin());
    EXPECT_EQ(lostWithoutACopy(cluster, false), 1U);
}

} // namespace
} // namespace lightcone::protocols::replication
