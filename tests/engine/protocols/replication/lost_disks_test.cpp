#include "tests/engine/protocols/replication/cluster.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

// Whole clusters in which a disk is replaced.
namespace lightcone::protocols::replication {
namespace {

using namespace std::chrono_literals;

bool replaceAndWait(Cluster& cluster, std::uint32_t node)
{
    cluster.act(sim::ReplaceDisk{NodeId(node)});
    return cluster.until([&] { return !cluster.world().isRejoining(NodeId(node)); }, 20s);
}

/// The keepers of the key "k" come first.
std::uint32_t nodeOnRing(const Parameters& parameters, std::size_t place)
{
    const HashRing ring(parameters.nodes, parameters.n);
    return ring.preferenceList(ring.rangeOf("k")).at(place).value;
}

Clock putOverAt(Cluster& cluster, std::uint32_t node, const std::string& value, Clock context = {})
{
    cluster.ask(PutOver{"k", value, std::move(context)}, node);
    return cluster.answeredWith<Found>().value().context;
}

TEST(ReplacedWriter, RepeatsNoDotAndLeavesNoGap)
{
    const auto writer = nodeOnRing(quorumOf(5), 4);
    Cluster cluster(quorumOf(5));
    for (const auto* value : {"a", "b"}) {
        putOverAt(cluster, writer, value);
        ASSERT_TRUE(replaceAndWait(cluster, writer));
    }
    Clock context;
    for (int round = 0; round < 5; ++round) {
        context = putOverAt(cluster, writer, "c", context);
        cluster.crash(writer);
        cluster.restart(writer);
    }
    EXPECT_EQ(cluster.get("k"), "a b c");
    EXPECT_EQ(context.upTo.size(), 1U);
    EXPECT_TRUE(context.beyond.empty());
    EXPECT_EQ(cluster.problem(), "");
}

TEST(ReplacedWriter, IsSafeFromADotThatOnlyAClientKnows)
{
    Cluster cluster(quorumOf(3, 3, 1));
    cluster.drop("StoreVersions");
    const auto old = putOverAt(cluster, 1, "a");
    ASSERT_TRUE(replaceAndWait(cluster, 1));
    cluster.dropNoMore();
    putOverAt(cluster, 1, "b");
    putOverAt(cluster, 2, "c", old);
    EXPECT_EQ(cluster.get("k"), "b c");
}

TEST(ReplacedWriter, IsSafeFromADotInAHint)
{
    auto parameters = quorumOf(6);
    parameters.sloppy = true;
    const auto writer = nodeOnRing(parameters, 0);
    Cluster cluster(parameters);
    for (const auto place : {1U, 2U}) {
        cluster.drop("", 0, nodeOnRing(parameters, place));
    }
    putOverAt(cluster, writer, "a");
    cluster.dropNoMore();
    cluster.drop("HandOff");
    ASSERT_TRUE(replaceAndWait(cluster, writer));
    putOverAt(cluster, writer, "b");
    cluster.dropNoMore();
    cluster.run(1s);
    EXPECT_EQ(cluster.get("k"), "a b");
}

// A write that is under way may count the old disk, so the replica stays out until such writes end.
TEST(ReplacedKeeper, GetsAWriteThatCountsItsOldDisk)
{
    auto parameters = quorumOf(4);
    parameters.antiEntropy = 20ms;
    const auto keeper = nodeOnRing(parameters, 0);
    const auto slow = nodeOnRing(parameters, 2);
    const auto coordinator = nodeOnRing(parameters, 3);
    Cluster cluster(parameters);
    cluster.drop("StoreVersions", 0, nodeOnRing(parameters, 1));
    cluster.act(sim::AddRule{{.action = sim::RuleAction::Delay,
                              .message = "StoreVersions",
                              .to = NodeId(slow),
                              .delay = 350ms}});
    cluster.ask(PutOver{"k", "a", {}}, coordinator);
    cluster.run(15ms);
    ASSERT_EQ(cluster.versionsAt(keeper, "k").size(), 1U);
    cluster.act(sim::ReplaceDisk{NodeId(keeper)});
    cluster.run(300ms);
    EXPECT_TRUE(cluster.versionsAt(slow, "k").empty()) << "no source has the write yet";
    EXPECT_TRUE(cluster.world().isRejoining(NodeId(keeper)));
    ASSERT_TRUE(cluster.until([&] { return !cluster.world().isRejoining(NodeId(keeper)); }, 20s));
    EXPECT_EQ(cluster.versionsAt(keeper, "k").size(), 1U);
}

/// From 1 s on, the monitor hears only this node. It would remove the others at 1.25 s.
void leaveAlone(Cluster& cluster, std::uint32_t node)
{
    ASSERT_TRUE(cluster.put("k", "a"));
    cluster.run(Instant(1s) - cluster.world().instant());
    cluster.split({{node, 4}, {node % 3 + 1, (node + 1) % 3 + 1}});
}

void expectServiceAfterLoss(const Parameters& parameters, std::uint32_t node, Duration after)
{
    SCOPED_TRACE(fmt::format("n{} after {}", node, toText(after)));
    Cluster cluster(parameters);
    leaveAlone(cluster, node);
    cluster.run(after);
    cluster.act(sim::ReplaceDisk{NodeId(node)});
    cluster.run(1s);
    cluster.heal();
    cluster.run(1s);
    EXPECT_EQ(cluster.get("k"), "a");
    EXPECT_EQ(cluster.at(4).view().members.size(), 3U);
    EXPECT_EQ(cluster.problem(), "");
}

TEST(LastMember, HandsOverAViewThatItsOldDiskNeverKnew)
{
    for (const auto& parameters : {primaryBackup(), primaryBackup(Acknowledge::SemiSync),
                                   primaryBackup(Acknowledge::Async), chainOf(3)}) {
        for (const auto node : {1U, 2U, 3U}) {
            for (const auto after : {60ms, 140ms, 170ms, 245ms}) {
                expectServiceAfterLoss(parameters, node, after);
            }
        }
    }
}

TEST(LastMember, HandsOverAViewInWhichItCouldNotAcknowledge)
{
    for (const auto& parameters :
         {primaryBackup(Acknowledge::SemiSync), primaryBackup(), chainOf(3)}) {
        expectServiceAfterLoss(parameters, 1, 2s);
    }
}

TEST(LastMember, IsWaitedForIfItMayHaveServedAlone)
{
    for (auto parameters : {primaryBackup(), chainOf(3)}) {
        parameters.minCopies = 1;
        Cluster cluster(parameters);
        leaveAlone(cluster, 1);
        ASSERT_TRUE(cluster.put("k", "b"));
        cluster.heal();
        EXPECT_FALSE(replaceAndWait(cluster, 1));
        EXPECT_EQ(cluster.get("k"), "no answer");
    }
}

TEST(LastMember, IsNotOneThatHasFallenSilent)
{
    for (const auto crashAfter : {120ms, 300ms}) {
        Cluster cluster(primaryBackup());
        leaveAlone(cluster, 1);
        cluster.run(crashAfter);
        cluster.crash(1);
        cluster.run(1s);
        cluster.heal();
        EXPECT_EQ(cluster.get("k"), crashAfter == 120ms ? "a" : "no answer")
            << "after 300 ms, the view has shrunk to n1";
    }
}

} // namespace
} // namespace lightcone::protocols::replication
