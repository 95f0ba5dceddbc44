#include "engine/node/catalog.h"
#include "tests/engine/protocols/raft/server.h"

#include <gmock/gmock.h>

namespace lightcone::protocols::raft {

namespace {

TEST(LargeStore, ADiskWithoutItsSnapshotsGivesTheSameStore)
{
    Server server(2, Parameters{.snapshotThreshold = 4});
    Durable disk{.term = 1};
    std::vector<bool> large;
    constexpr Index entries = 14;
    for (Index index = 0; index < entries; ++index) {
        const kv::Put put{std::to_string(index), std::string(300'000, 'v')};
        server.receive(1, AppendEntries{1, index, index == 0 ? 0U : 1U, {{1, {}, put}}, index, 1});
        for (const auto& save : server.written<SaveSnapshot>()) {
            large.push_back(Durable::isLargeCompaction(save));
            if (!large.back()) {
                disk.apply(save);
            }
        }
        disk.apply(server.written<Append>().at(0));
    }
    EXPECT_THAT(large, testing::ElementsAre(false, true, true));
    Raft restarted(node::Seat<Raft>{NodeId(2), server.setup()});
    Dice dice(1);
    node::Effects effects;
    Raft::Out out(effects);
    restarted.onStart({Instant{}, dice}, disk, out);
    const Message heartbeat = AppendEntries{1, entries, 1, {}, entries, 2};
    restarted.onMessage({Instant{}, dice}, NodeId(1), heartbeat, out);
    server.receive(1, heartbeat);
    EXPECT_EQ(restarted.store().size(), entries);
    EXPECT_TRUE(restarted.store() == server.machine().store());
}

TEST(LargeStore, ANodeWithMoreMembersSharesItsStore)
{
    Server server(2, Parameters{});
    server.receive(1, AppendEntries{1, 0, 0, {{1, {}, kv::Put{"x", "1"}}}, 1, 1});
    const node::HostedNode<Raft> old(server.machine());
    const auto setup = Server::setupOf(Parameters{.spares = 1});
    const auto grown = node::findProtocol("raft")->reseat(NodeId(2), setup, old).value();
    EXPECT_EQ(grown->describe(), old.describe());
    const auto& raft = node::machineOf<Raft>(*grown);
    EXPECT_GT(setup.use_count(), 1) << "the node has the new setup";
    ASSERT_EQ(raft.store().size(), 1U);
    EXPECT_EQ(raft.store().entries().find("x"), old.machine().store().entries().find("x"));
}

TEST(LargeStore, SnapshotsCostAFewKeysForEachEntry)
{
    Server server(2, Parameters{});
    constexpr Index entries = 60'000;
    std::size_t written = 0;
    for (Index index = 0; index < entries; index += 500) {
        Entries batch;
        for (Index i = 0; i < 500; ++i) {
            batch.push_back({1, {}, kv::Put{std::to_string(index + i), "v"}});
        }
        server.receive(1, AppendEntries{1, index, index == 0 ? 0U : 1U, batch, index + 500, 1});
        for (const auto& save : server.written<SaveSnapshot>()) {
            written += save.snapshot->store.size();
        }
    }
    EXPECT_GT(written, entries);
    EXPECT_LT(written, 4 * entries);
}

} // namespace

} // namespace lightcone::protocols::raft
