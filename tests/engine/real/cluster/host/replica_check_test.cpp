#include "engine/describe/described.h"
#include "engine/real/cluster/host/replica_check.h"
#include "tests/engine/real/cluster/loopback.h"
#include "tests/engine/real/cluster/notebook.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace lightcone::real::cluster {
namespace {

using ::testing::ElementsAre;
using ::testing::HasSubstr;
using ::testing::IsEmpty;

/// One of three replicas. Entry i sets the key i to `value`, as it was when the entry came.
class CheckedReplica final : public node::Rescue, public node::Replicated
{
public:
    explicit CheckedReplica(std::uint32_t number)
        : m_member{NodeId(number), "n" + std::to_string(number), ""}
    {
    }

    void step(std::uint64_t entries)
    {
        for (; entries > 0; --entries) {
            m_log.push_back({value, epoch});
            applyAgain(*m_node, m_log.size(), m_store);
        }
        m_check.afterStep(*m_node);
    }

    void revertTo(std::uint64_t index)
    {
        m_log.resize(index);
        m_store = {};
        for (std::uint64_t i = 1; i <= index; ++i) {
            applyAgain(*m_node, i, m_store);
        }
    }

    void tick() { m_check.tick(*m_node, std::chrono::milliseconds(250)); }

    /// Stays idle until it has a digest of its store.
    void rest()
    {
        tick();
        EXPECT_TRUE(testing::eventually([&] {
            tick();
            const auto reported = describe::fromBytes<Digests>(m_check.digests());
            return reported && reported->newest.back().index == m_log.size()
                && reported->newest.back().history == historyAt(*m_node, m_log.size());
        }));
    }

    void meet(const CheckedReplica& peer) { m_check.onPeerConnected(peer.m_member.id, *m_node); }
    Result<void> hear(const CheckedReplica& peer, BytesView bytes)
    {
        return m_check.compareDigests(peer.m_member, bytes);
    }
    [[nodiscard]] Bytes digests() const { return m_check.digests(); }
    [[nodiscard]] std::string whyOutvoted() const { return m_check.whyOutvoted(*m_node); }

    NodeStatus statusAfter(const CheckedReplica& peer)
    {
        EXPECT_TRUE(hear(peer, peer.digests()));
        NodeStatus status;
        m_check.addTo(status, *m_node);
        return status;
    }

    [[nodiscard]] node::Position positionOf(const node::Node&, bool) const override
    {
        return {.last = m_log.size(), .members = {NodeId(1), NodeId(2), NodeId(3)}};
    }
    [[nodiscard]] node::Replica replicaOf(const node::Node&) const override
    {
        return {node::Replica::Kind::Ordered, m_log.size(), &m_store};
    }
    bool applyAgain(const node::Node&, std::uint64_t index, kv::Store& store) const override
    {
        store.apply(kv::Put{std::to_string(index), m_log.at(index - 1).first});
        return true;
    }
    [[nodiscard]] std::uint64_t historyAt(const node::Node&, std::uint64_t index) const override
    {
        return index == 0 ? 0 : m_log.at(index - 1).second;
    }

    std::string value = "v";
    std::uint64_t epoch = 0;

private:
    node::Member m_member;
    node::HostedWithRescue<test::Notebook> m_protocol{*this};
    std::unique_ptr<node::Node> m_node =
        m_protocol.makeNode(NodeId(1), testing::setupOf(m_protocol, {}));
    std::vector<std::pair<std::string, std::uint64_t>> m_log;
    kv::Store m_store;
    ReplicaCheck m_check{m_protocol, {}};
};

/// The steps of one replica end at odd indexes, those of the other at even ones. Neither is idle.
NodeStatus underLoad(const std::string& firstValue)
{
    CheckedReplica odd(1);
    CheckedReplica even(2);
    odd.value = firstValue;
    odd.step(1);
    odd.value = even.value;
    NodeStatus status;
    EXPECT_TRUE(testing::eventually([&] {
        for (int i = 0; i < 5; ++i) {
            odd.step(6);
        }
        for (int i = 0; i < 3; ++i) {
            even.step(10);
        }
        odd.tick();
        even.tick();
        status = odd.statusAfter(even);
        return status.equalAt > 0 || !status.alarms.empty();
    }));
    return status;
}

TEST(ReplicaCheck, FindsACommonIndexInsideOfSteps)
{
    EXPECT_THAT(underLoad("v").equalTo, ElementsAre("n2"));
    EXPECT_THAT(underLoad("other").alarms, ElementsAre(HasSubstr("differs from that of n2")));
}

TEST(ReplicaCheck, OnlyAMajorityThatAgreesOutvotes)
{
    CheckedReplica first(1);
    CheckedReplica second(2);
    CheckedReplica third(3);
    CheckedReplica alike(3);
    first.value = "one";
    third.value = "three";
    for (auto* each : {&first, &second, &third, &alike}) {
        each->step(3);
        each->rest();
    }
    first.statusAfter(second);
    EXPECT_THAT(first.statusAfter(third).alarms,
                ElementsAre("its data differs from that of n2 and n3 at entry 3"));
    EXPECT_EQ(first.whyOutvoted(), "");
    first.meet(alike);
    first.statusAfter(alike);
    EXPECT_EQ(first.whyOutvoted(), "its data differs from that of n2 and n3 at entry 3");
}

TEST(ReplicaCheck, ACommonBeginningConfirmsNothing)
{
    CheckedReplica longer(1);
    CheckedReplica shorter(2);
    for (auto* each : {&longer, &shorter}) {
        each->step(2);
        each->rest();
    }
    longer.step(3);
    longer.rest();
    longer.meet(shorter);
    EXPECT_THAT(longer.statusAfter(shorter).equalTo, IsEmpty());
    shorter.step(3);
    shorter.rest();
    EXPECT_EQ(longer.statusAfter(shorter).equalAt, 5);
}

TEST(ReplicaCheck, WritesThatAFailoverRevertsAreNoAlarm)
{
    CheckedReplica deposed(1);
    CheckedReplica primary(2);
    deposed.value = "lost";
    deposed.epoch = 1;
    primary.epoch = 2;
    for (auto* each : {&deposed, &primary}) {
        each->step(4);
        each->rest();
    }
    const auto before = deposed.statusAfter(primary);
    EXPECT_THAT(before.alarms, IsEmpty());
    EXPECT_THAT(before.equalTo, IsEmpty());
    // The copy of the store that waits for the next index has the reverted writes.
    deposed.step(1);
    deposed.revertTo(0);
    deposed.value = primary.value;
    deposed.epoch = primary.epoch;
    deposed.step(6);
    primary.step(2);
    deposed.rest();
    primary.rest();
    const auto after = deposed.statusAfter(primary);
    EXPECT_THAT(after.alarms, IsEmpty());
    EXPECT_EQ(after.equalAt, 6);
}

TEST(ReplicaCheck, IgnoresOtherReleasesAndRefusesOtherBytes)
{
    CheckedReplica own(1);
    const CheckedReplica peer(2);
    own.rest();
    EXPECT_TRUE(own.hear(peer, ""));
    EXPECT_TRUE(own.hear(peer, describe::toBytes(Digests{2, {{0, 0, 1}}})));
    EXPECT_THAT(own.statusAfter(peer).alarms, IsEmpty());
    EXPECT_FALSE(own.hear(peer, "\x01\x7F"));
    EXPECT_TRUE(own.hear(peer, describe::toBytes(Digests{1, {{0, 0, 1}}})));
    EXPECT_THAT(own.statusAfter(peer).alarms, ElementsAre(HasSubstr("at entry 0")));
}

} // namespace
} // namespace lightcone::real::cluster
