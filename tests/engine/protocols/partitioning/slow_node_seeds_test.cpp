#include "tests/support/recovery.h"
#include "tests/support/slow_nodes.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace lightcone::protocols::partitioning {
namespace {

TEST(PartitioningSlowNode, AStorageNode)
{
    test::expectNoCollapse({"partitioning", "s1"});
}

TEST(PartitioningSlowNode, AStorageNodeBesideACrashedRouter)
{
    test::expectNoCollapse(
        {"partitioning strategy=modulo", "s1", "r2", R"(mix="put:1 get:1" keys=200)"});
}

TEST(PartitioningSlowNode, AStorageNodeWhoseRangesMove)
{
    test::expectNoCollapse({"partitioning strategy=range splitKeys=30 balance=true", "s1"});
}

TEST(PartitioningSlowNode, TheLastRouter)
{
    test::expectNoCollapse({"partitioning", "r1", "r2"});
}

TEST(PartitioningSlowNode, TheMapService)
{
    test::expectNoWorseThanCrash({"partitioning", "map"});
}

TEST(PartitioningSlowNode, OneOfTwoRouters)
{
    test::expectNoCollapse({"partitioning", "r1"});
}

TEST(PartitioningSlowNode, ARollingRestartMovesNoShard)
{
    const auto repliesWith = [](const std::string& settings) {
        return test::usefulRepliesOf(
            "cluster partitioning " + settings
            + R"( strategy=range splitKeys=30 balance=true spares=0 clients=200 seed=5
load loop=open rate=200/s mix="put:1 get:1" keys=300
at 8s expect map.version == 35
crash s1 for 2s
at 12s crash s2 for 2s
at 16s crash s3 for 2s
run 6s
expect map.version == 35
)");
    };
    EXPECT_THAT(repliesWith("").failures, testing::IsEmpty());
    EXPECT_THAT(repliesWith("silentAfter=0").failures, testing::SizeIs(1));
}

TEST(PartitioningSlowNode, PausesMoveNoShard)
{
    const auto failuresWith = [](const std::string& settings) {
        return test::usefulRepliesOf(
                   "cluster partitioning " + settings
                   + R"( strategy=range splitKeys=30 balance=true spares=0 clients=200 seed=2
load loop=open rate=200/s mix="put:1 get:1" keys=300
at 8s expect map.version == 35
pause s3 for 2s
at 12s pause s2 for 2s
at 16s pause s1 for 2s
run 14s
expect map.version == 35
)")
            .failures;
    };
    EXPECT_THAT(failuresWith(""), testing::IsEmpty());
    EXPECT_THAT(failuresWith("silentAfter=0"), testing::SizeIs(1));
}

} // namespace
} // namespace lightcone::protocols::partitioning
