#include "tests/support/recovery.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace lightcone::protocols::partitioning {
namespace {

test::RecoveryPlan onLimitedLinks(const std::string& settings, const std::string& mix = "put:1")
{
    return {.cluster = "partitioning nodes=2 spares=0 bandwidth=100kB/s " + settings,
            .load = "keys=20 length=2000 mix=\"" + mix + '"'};
}

TEST(PartitioningRecovery, ConsistentHashing)
{
    test::expectRecovery(onLimitedLinks(""));
}

TEST(PartitioningRecovery, ModuloWithReads)
{
    test::expectRecovery(onLimitedLinks("strategy=modulo", "put:1 get:3"));
}

TEST(PartitioningRecovery, RendezvousWithOneRouter)
{
    test::expectRecovery(onLimitedLinks("strategy=rendezvous routers=1"));
}

TEST(PartitioningRecovery, Columns)
{
    test::expectRecovery(onLimitedLinks("strategy=column"));
}

TEST(PartitioningRecovery, RangesWithLeases)
{
    test::expectRecovery(onLimitedLinks("strategy=range bounds=k2 lease=500ms"));
}

TEST(PartitioningRecovery, RangesThatSplitAndMove)
{
    test::expectRecovery(onLimitedLinks("strategy=range splitKeys=6 balance=true"));
}

TEST(PartitioningRecovery, FailsIfRoutersRepeatRequestsAtOnce)
{
    EXPECT_FALSE(test::failedRecoveries(onLimitedLinks("strategy=range retry=1ms"), 2).empty());
}

TEST(PartitioningRecovery, ManyClientsOnSlowProcessors)
{
    test::expectRecovery(test::crowded({"partitioning cpuTime=5ms", "mix=put:1 keys=200"}));
}

TEST(PartitioningRecovery, ManyClientsOnNarrowUplinks)
{
    test::expectRecovery(
        test::crowded({"partitioning nodeBandwidth=20kB/s", "mix=put:1 keys=200 length=200"}));
}

} // namespace
} // namespace lightcone::protocols::partitioning
