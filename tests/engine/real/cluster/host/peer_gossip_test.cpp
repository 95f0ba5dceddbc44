#include "engine/real/cluster/host/peer_gossip.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace lightcone::real::cluster {
namespace {

using ::testing::ElementsAre;
using ::testing::IsEmpty;

/// n1 has a new disk, n2 is its witness, and n3 may be a candidate.
class PeerGossipTest : public ::testing::Test
{
protected:
    static Hello helloOf(NodeId from, std::int64_t replaced)
    {
        return {.from = from, .belongs = {.folder = "f", .replaced = replaced}};
    }

    const NodeId n1{1};
    const NodeId n2{2};
    const NodeId n3{3};
    PeerGossip fresh{n1, 7, {}, {}};
    PeerGossip witness{n2, 0, {}, {}};
    PeerGossip candidate{n3, 0, {}, {}};
};

TEST_F(PeerGossipTest, APeerBecomesAWitnessOnlyAfterItStoresTheUpdate)
{
    ASSERT_TRUE(fresh.handleUpdate(n2, witness.appendTo({})));
    EXPECT_THAT(fresh.distrusted(), ElementsAre(::testing::Pair(n2, Host::Distrust::Votes)));
    EXPECT_THAT(witness.onPeerConnected(helloOf(n1, 7)), ElementsAre(n1));
    ASSERT_TRUE(fresh.handleUpdate(n2, witness.appendTo({})));
    EXPECT_THAT(fresh.distrusted(), IsEmpty());
    EXPECT_TRUE(fresh.isUninformed(n2));
    const PeerGossip restarted(n2, 0, *witness.unstored(), {});
    ASSERT_TRUE(fresh.handleUpdate(n2, restarted.appendTo({})));
    EXPECT_FALSE(fresh.isUninformed(n2));
}

TEST_F(PeerGossipTest, AnUpdateIsForwardedAndTheOldDiskIsDistrusted)
{
    candidate.onPeerConnected(helloOf(n1, 0));
    witness.onPeerConnected(helloOf(n1, 7));
    EXPECT_THAT(candidate.handleUpdate(n2, witness.appendTo({})).value(), ElementsAre(n1));
    EXPECT_THAT(candidate.handleUpdate(n2, witness.appendTo({})).value(), IsEmpty());
    EXPECT_THAT(candidate.distrusted(), ElementsAre(::testing::Pair(n1, Host::Distrust::Messages)));
    candidate.onPeerConnected(helloOf(n1, 7));
    EXPECT_THAT(candidate.distrusted(), IsEmpty());
}

TEST_F(PeerGossipTest, AnAbsentPeerLearnsOfTheDiskFromItsWitnesses)
{
    EXPECT_FALSE(fresh.isUninformed(n3));
    fresh.onPeerConnected(helloOf(n3, 0));
    EXPECT_TRUE(fresh.isUninformed(n3));
}

TEST_F(PeerGossipTest, ATruncatedUpdateIsRefused)
{
    const auto whole = fresh.appendTo({});
    for (std::size_t size = 0; size < whole.size(); ++size) {
        EXPECT_FALSE(witness.handleUpdate(n1, whole.substr(0, size))) << size;
    }
}

} // namespace
} // namespace lightcone::real::cluster
