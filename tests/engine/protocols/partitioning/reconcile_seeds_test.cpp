#include "engine/node/rescue.h"
#include "tests/engine/protocols/partitioning/cluster.h"
#include "tests/support/seeds.h"

#include <gtest/gtest.h>

#include <map>
#include <memory>
#include <set>

namespace lightcone::protocols::partitioning {
namespace {

using MemberDisks = std::map<NodeId, std::unique_ptr<node::Disk>>;

void changeShardsAtRandom(Cluster& cluster, Dice& dice)
{
    const auto places = cluster.map().directory().places;
    const auto shard = places[dice.below(places.size())].shard;
    const auto to = cluster.storeNode(1 + static_cast<std::uint32_t>(dice.below(3)));
    const std::vector<Request> requests{Move{shard, to}, Split{shard}, Merge{shard}};
    cluster.done(requests[dice.below(requests.size())]);
    ASSERT_TRUE(cluster.settle());
    cluster.until([] { return false; }, std::chrono::milliseconds(300)); // until all is on disk
}

/// As real nodes do it after `unmark`. The map's number is below those of the storage nodes.
void reconcileAll(const node::SetupPtr& setup, MemberDisks& disks, std::set<NodeId> restored)
{
    const auto& rescue = node::rescueOf(partitioningProtocol());
    const auto boot = [&](NodeId id) {
        return node::nodeOnDisk(partitioningProtocol(), id, setup, *disks.at(id));
    };
    while (!restored.empty()) {
        const auto self = restored.extract(restored.begin()).value();
        node::Positions peers;
        const auto rejoin = rescue.rejoin({true, {}, &peers});
        ASSERT_FALSE(rejoin->open(*boot(self)).waitsFor.empty());
        for (const auto& [id, disk] : disks) {
            peers.byNode[id] = rescue.positionOf(*boot(id), true);
            peers.byNode[id].footing =
                restored.contains(id) ? node::Footing::Restored : node::Footing::Whole;
        }
        peers.byNode.erase(self);
        const auto opening = rejoin->open(*boot(self));
        ASSERT_TRUE(opening.waitsFor.empty());
        for (const auto& write : opening.writes) {
            disks.at(self)->apply(*write);
        }
    }
}

void expectOneOwnerOfEachKey(const MemberDisks& disks)
{
    const auto& map = node::durableOf<Partitioning>(*disks.at(NodeId(mapService))).directory;
    Point end;
    for (const auto& place : map.places) {
        EXPECT_EQ(place.begin, std::exchange(end, place.end));
    }
    EXPECT_EQ(end, "");
    std::size_t owned = 0;
    for (const auto& [member, disk] : disks) {
        for (const auto& [id, shard] : node::durableOf<Partitioning>(*disk).holdings.shards) {
            EXPECT_LE(id, map.newest);
            EXPECT_LE(shard.epoch, map.version);
            if (shard.standing == Standing::Owned) {
                ++owned;
                ASSERT_NE(map.findShard(id), nullptr);
                EXPECT_TRUE(*map.findShard(id)
                            == (Place{shard.begin, shard.end, id, shard.epoch, member}));
            }
        }
    }
    for (const auto& [number, change] : map.changes) {
        EXPECT_EQ(change.kind, ChangeKind::Grant);
    }
    EXPECT_EQ(owned + map.changes.size(), map.places.size());
}

TEST(OlderDisks, AgreeOnTheOwnersOnceTheyAreReconciled)
{
    for (std::uint64_t seed = 1; seed <= test::scaledSeeds(400); ++seed) {
        SCOPED_TRACE(seed);
        Dice dice(seed);
        Cluster cluster(twoRanges());
        for (char key = 'a'; key <= 'z'; key += 2) {
            cluster.put({key}, "1");
        }
        const auto copyOf = [&](NodeId id) {
            return cluster.world().sights()[id.value - 1].disk->clone();
        };
        MemberDisks disks;
        std::set<NodeId> restored;
        for (int change = 0; change < 12; ++change) {
            const NodeId id(mapService + static_cast<std::uint32_t>(dice.below(4)));
            if (dice.below(3) == 0 && restored.insert(id).second) {
                disks[id] = copyOf(id);
            }
            changeShardsAtRandom(cluster, dice);
        }
        for (NodeId id(mapService); id.value < mapService + 4; ++id.value) {
            disks.try_emplace(id, copyOf(id));
        }
        reconcileAll(setupOf(twoRanges()), disks, restored);
        expectOneOwnerOfEachKey(disks);
    }
}

} // namespace
} // namespace lightcone::protocols::partitioning
