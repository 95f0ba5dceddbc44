#include "engine/describe/change_encoder.h"
#include "tests/engine/protocols/replication/cluster.h"

#include <gtest/gtest.h>

namespace lightcone::protocols::replication {
namespace {

/// Larger than the first window.
PutOver largePutOf(const std::string& key)
{
    return {key, std::string(2000, 'v'), {}};
}

/// A write that n2 confirms at once. Returns its operation, and whether it was sent to n3.
std::pair<std::uint64_t, bool> writeWithSecond(Process& process, const PutOver& put)
{
    process.ask(put);
    const auto operation = process.sentTo<StoreVersions>(2).value().operation;
    const bool isSent = process.sentTo<StoreVersions>(3).has_value();
    process.receive(2, Stored{operation});
    return {operation, isSent};
}

/// n1 after an answer of n3 has come too late, with a full window to n3. Returns what fills it.
std::uint64_t fillWindowToThird(Process& process)
{
    process.ask(largePutOf("late"));
    const auto late = process.sentTo<StoreVersions>(3).value().operation;
    process.fire(Timer::GiveUp, late);
    process.receive(3, Stored{late});
    return writeWithSecond(process, largePutOf("first")).first;
}

TEST(ReplicationPacing, SilenceAloneLimitsNothingButAProbeDoes)
{
    Process process(1, quorumOf(3));
    for (int i = 0; i < 3; ++i) {
        const auto [operation, isSent] = writeWithSecond(process, largePutOf("a"));
        EXPECT_TRUE(isSent);
        process.fire(Timer::GiveUp, operation);
    }
    process.receive(2, probeOf(1));
    EXPECT_TRUE(writeWithSecond(process, largePutOf("a")).second);
    EXPECT_FALSE(writeWithSecond(process, largePutOf("a")).second);
}

TEST(ReplicationPacing, SendsTheNewestWriteFirstAndDropsWhatWasGivenUp)
{
    Process process(1, quorumOf(3));
    auto underWay = fillWindowToThird(process);
    for (const auto* key : {"a", "b"}) {
        EXPECT_FALSE(writeWithSecond(process, {key, std::string(9000, 'v'), {}}).second);
    }
    process.fire(Timer::GiveUp, writeWithSecond(process, largePutOf("c")).first);
    for (const auto* key : {"b", "a"}) {
        process.receive(3, Stored{underWay});
        ASSERT_EQ(process.sent<StoreVersions>().size(), 1U);
        EXPECT_EQ(process.sentTo<StoreVersions>(3).value().key, key);
        underWay = process.sentTo<StoreVersions>(3).value().operation;
    }
    process.receive(3, Stored{underWay});
    EXPECT_TRUE(process.sent<StoreVersions>().empty());
}

TEST(ReplicationPacing, AProbeFreesTheWindowAfterALossAndALeafWaitsOnlyOnce)
{
    auto parameters = quorumOf(3);
    parameters.merkleDepth = 0;
    Process process(1, parameters);
    fillWindowToThird(process);
    for (int i = 0; i < 3; ++i) {
        process.receive(3, Compare{0, 1, 77});
        EXPECT_TRUE(process.sent<Exchange>().empty());
    }
    process.pass(parameters.handoff);
    process.fire(Timer::Handoff);
    const auto probe = process.sentTo<Fetch>(3).value();
    EXPECT_TRUE(isProbe(probe));
    process.receive(3, Fetched{probe.operation, {}});
    EXPECT_EQ(process.sent<Exchange>().size(), 1U);
    process.pass(parameters.handoff);
    process.fire(Timer::Handoff);
    EXPECT_TRUE(process.sent<Exchange>().empty() && process.sent<Fetch>().empty());
}

TEST(ReplicationPacing, EndsAfterACalmTime)
{
    Process process(1, quorumOf(3));
    fillWindowToThird(process);
    for (const bool isOver : {false, true}) {
        process.pass(std::chrono::seconds(isOver ? 7 : 1));
        process.fire(Timer::Handoff);
        const auto [operation, isSent] = writeWithSecond(process, largePutOf("b"));
        EXPECT_EQ(isSent, isOver);
        process.fire(Timer::GiveUp, operation);
    }
}

TEST(ReplicationPacing, AClientAddsNoSecondWriteToALongBacklog)
{
    for (const std::size_t length : {1U, 2000U}) {
        Process primary;
        primary.lease(all);
        primary.ask(kv::Put{"x", std::string(length, 'v')});
        primary.pass(std::chrono::seconds(1));
        primary.lease(all);
        const auto second = primary.ask(kv::Put{"x", "2"});
        EXPECT_EQ(primary.machine().lastIndex(), length == 1 ? 2U : 1U);
        primary.receive(2, Ack{1, 1, 0, {}});
        primary.receive(3, Ack{1, 1, 0, {}});
        primary.askAgain(second, kv::Put{"x", "2"});
        EXPECT_EQ(primary.machine().lastIndex(), 2U);
    }
}

TEST(ReplicationRecording, AStepCostsTheSameInALargeQuorumStore)
{
    Process process(1, quorumOf(3));
    describe::ChangeEncoder encoder;
    for (std::uint32_t i = 1; i <= 1000; ++i) {
        const auto key = std::to_string(i) + std::string(30, 'k');
        process.ask(PutOver{key, "v", {}}, i);
        auto store = process.sentTo<StoreVersions>(2).value();
        process.fire(Timer::GiveUp, store.operation);
        store.owner = NodeId(3);
        process.receive(2, store);
        std::size_t encoded = 0;
        for (const auto& piece :
             encoder.next({&describe::layoutOf<Replication>(), &process.machine()})) {
            encoded += piece.fresh.size();
        }
        ASSERT_LT(encoded, 8000U) << "with " << i << " keys, hints and clients";
    }
    EXPECT_EQ(process.machine().hints().size(), 1000U);
}

} // namespace
} // namespace lightcone::protocols::replication
