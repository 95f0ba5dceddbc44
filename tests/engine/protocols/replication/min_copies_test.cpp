#include "engine/describe/text.h"
#include "tests/engine/protocols/replication/cluster.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

// With sync and in a chain, no write is acknowledged before minCopies disks have it.
namespace lightcone::protocols::replication {
namespace {

using namespace std::chrono_literals;

class MinCopies : public testing::TestWithParam<Strategy>
{
protected:
    static Parameters replicas(std::uint32_t nodes, std::uint32_t minCopies = 0)
    {
        return {.strategy = GetParam(), .nodes = nodes, .minCopies = minCopies};
    }

    /// Crashes the nodes in turn. The monitor removes each node before the next one crashes.
    static void shrinkView(Cluster& cluster, const std::vector<std::uint32_t>& leaving)
    {
        ASSERT_TRUE(cluster.begin());
        for (const auto node : leaving) {
            ASSERT_TRUE(cluster.put("x", fmt::format("before n{}", node)));
            cluster.run(200ms);
            cluster.crash(node);
            cluster.run(1s);
            ASSERT_FALSE(cluster.at(cluster.monitor()).view().contains(NodeId(node)));
        }
    }
};

TEST_P(MinCopies, TheLastMemberServesReadsButAcknowledgesNoWrite)
{
    for (const auto& leaving : {std::vector{2U, 3U}, std::vector{1U, 2U}, std::vector{3U, 1U}}) {
        Cluster cluster(replicas(3));
        shrinkView(cluster, leaving);
        EXPECT_FALSE(cluster.put("x", "alone"));
        EXPECT_EQ(cluster.get("x"), fmt::format("before n{}", leaving.back()));
        EXPECT_GT(cluster.watch().unavailable, 2s);
        EXPECT_EQ(cluster.problem(), "");
    }
}

TEST_P(MinCopies, AWaitingWriteCompletesWhenAnyReplicaReturns)
{
    for (const auto returning : {2U, 3U}) {
        Cluster cluster(replicas(3));
        shrinkView(cluster, {2, 3});
        cluster.ask(kv::Put{"x", "waited"}, 1);
        cluster.run(1s);
        EXPECT_EQ(cluster.at(1).commitIndex() + 1, cluster.at(1).lastIndex());
        cluster.restart(returning);
        const auto restartedAt = cluster.world().instant();
        EXPECT_EQ(cluster.answered().answer, node::Answer::Done);
        EXPECT_LT(cluster.world().instant() - restartedAt, 300ms);
        cluster.run(100ms);
        EXPECT_EQ(cluster.valueAt(returning, "x"), "waited");
        EXPECT_EQ(cluster.problem(), "");
    }
}

TEST_P(MinCopies, OneLostDiskLosesNoAcknowledgedWrite)
{
    Cluster cluster(replicas(3));
    shrinkView(cluster, {2, 3});
    EXPECT_FALSE(cluster.put("paid", "yes"));
    cluster.act(sim::ReplaceDisk{NodeId(1)});
    cluster.restart(2);
    cluster.run(2s);
    EXPECT_EQ(cluster.get("x"), "no answer") << "n2 lacks a write, and n3 may have it";
    cluster.restart(3);
    EXPECT_TRUE(cluster.whole());
    EXPECT_EQ(cluster.get("x"), "before n3");
    EXPECT_TRUE(cluster.put("paid", "yes"));
    EXPECT_EQ(cluster.problem(), "");
}

TEST_P(MinCopies, OneCopyIsEnoughOnRequestOrWithFewerThanThreeNodes)
{
    const std::vector<std::pair<Parameters, std::vector<std::uint32_t>>> cases{
        {replicas(3, 1), {2, 3}}, {replicas(2), {2}}, {replicas(1), {}}};
    for (const auto& [parameters, leaving] : cases) {
        Cluster cluster(parameters);
        shrinkView(cluster, leaving);
        EXPECT_TRUE(cluster.put("x", "alone"));
        EXPECT_EQ(cluster.problem(), "");
    }
}

TEST_P(MinCopies, AnyNumberUpToAllNodesCanBeRequired)
{
    const std::vector<std::pair<Parameters, std::vector<std::uint32_t>>> cases{
        {replicas(2, 2), {2}}, {replicas(4, 3), {2, 4}}, {replicas(4, 3), {4, 1}}};
    for (const auto& [parameters, leaving] : cases) {
        Cluster cluster(parameters);
        shrinkView(cluster, leaving);
        EXPECT_FALSE(cluster.put("x", "too few"));
        EXPECT_EQ(cluster.at(cluster.monitor()).view().members.size(), parameters.minCopies - 1);
        cluster.restart(leaving.front());
        EXPECT_TRUE(cluster.put("x", "enough"));
        EXPECT_EQ(cluster.problem(), "");
    }
    EXPECT_FALSE(replicationProtocol().setup(describe::toValue(replicas(3, 4))));
}

// n1 restarts while a write waits, and cannot tell which of its writes were acknowledged.
TEST_P(MinCopies, ARestartedLastMemberShowsNoWriteThatHasOneCopy)
{
    Cluster cluster(replicas(3));
    shrinkView(cluster, {2, 3});
    EXPECT_FALSE(cluster.put("x", "alone"));
    cluster.crash(1);
    cluster.restart(1);
    EXPECT_EQ(cluster.get("x"), "no answer");
    cluster.restart(2);
    EXPECT_EQ(cluster.get("x"), "alone");
    EXPECT_EQ(cluster.problem(), "");
}

INSTANTIATE_TEST_SUITE_P(Replication, MinCopies,
                         testing::Values(Strategy::PrimaryBackup, Strategy::Chain),
                         [](const auto& each) {
                             return std::string(describe::nameOf(each.param));
                         });

// The former head n1 has the only other copy of the acknowledged writes 1 and 2. Its write 3 never
// reached n2, which has since accepted another write 3.
TEST(MinCopiesInAChain, AReturningNodeKeepsItsCopiesWhileItLooksForTheDivergence)
{
    Process node(1, chainOf(3));
    node.lease(viewOf(2, {1, 2}));
    for (const auto* value : {"a", "b", "c"}) {
        node.ask(kv::Put{"x", value});
    }
    const auto alone = viewOf(3, {2});
    node.receive(2, shipOf(alone, {}, 3, 3));
    const auto missing = node.sentTo<Missing>(2).value();
    EXPECT_EQ(missing.from, 4U);
    EXPECT_EQ(missing.before, 2U);

    Process tail(2, chainOf(3));
    tail.receive(1, shipOf(viewOf(2, {1, 2}), node.machine().log().slice(0, 2)));
    tail.lease(alone);
    tail.ask(kv::Put{"x", "d"});
    tail.receive(1, missing);
    const auto resent = tail.sentTo<Ship>(1).value();
    EXPECT_EQ(resent.after, 2U);
    node.receive(2, resent);
    EXPECT_EQ(node.machine().lastIndex(), 3U);
    EXPECT_EQ(node.machine().epochAt(3), 3U);
}

} // namespace
} // namespace lightcone::protocols::replication
