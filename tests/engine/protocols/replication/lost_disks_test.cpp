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

TEST(ReplacedWriter, BreaksAnInvariantIfItKeepsItsName)
{
    auto parameters = quorumOf(5);
    parameters.retiresOldDisk = false;
    const auto writer = nodeOnRing(parameters, 4);
    for (const bool isOverwritten : {false, true}) {
        Cluster cluster(parameters);
        const auto context = putOverAt(cluster, writer, "a");
        if (isOverwritten) {
            putOverAt(cluster, nodeOnRing(parameters, 0), "a", context);
        }
        ASSERT_TRUE(replaceAndWait(cluster, writer));
        cluster.ask(PutOver{"k", "b", {}}, writer);
        cluster.run(100ms);
        EXPECT_THAT(cluster.problem(), testing::HasSubstr("uses number 1 for a second write of k"));
    }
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

// A coordinator of release 0.5 does not forget the old disk.
TEST(ReplacedKeeper, GetsAWriteThatCountsItsOldDisk)
{
    for (const bool retires : {false, true}) {
        auto parameters = quorumOf(4);
        parameters.antiEntropy = 20ms;
        parameters.retiresOldDisk = retires;
        parameters.release = "0.5";
        const auto keeper = nodeOnRing(parameters, 0);
        Cluster cluster(parameters);
        cluster.drop("StoreVersions", 0, nodeOnRing(parameters, 1));
        cluster.act(sim::AddRule{{.action = sim::RuleAction::Delay,
                                  .message = "StoreVersions",
                                  .to = NodeId(nodeOnRing(parameters, 2)),
                                  .delay = 350ms}});
        cluster.ask(PutOver{"k", "a", {}}, nodeOnRing(parameters, 3));
        cluster.run(15ms);
        ASSERT_TRUE(replaceAndWait(cluster, keeper));
        ASSERT_EQ(cluster.answered().answer, node::Answer::Done);
        EXPECT_EQ(cluster.versionsAt(keeper, "k").size(), retires ? 1U : 0U);
    }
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
    expectServiceAfterLoss(primaryBackup(Acknowledge::SemiSync), 1, 2s);
}

TEST(LastMember, IsWaitedForIfItMayHaveServedAlone)
{
    for (const auto& parameters : {primaryBackup(), chainOf(3)}) {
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
    for (const bool avoids : {false, true}) {
        auto parameters = primaryBackup();
        parameters.avoidsDeadViews = avoids;
        Cluster cluster(parameters);
        leaveAlone(cluster, 1);
        cluster.run(120ms);
        cluster.crash(1);
        cluster.run(1s);
        cluster.heal();
        EXPECT_EQ(cluster.get("k"), avoids ? "a" : "no answer");
    }
}

} // namespace
} // namespace lightcone::protocols::replication
