#pragma once

#include "engine/real/cluster/host/control_port.h"
#include "engine/real/cluster/mirror/cluster_mirror.h"
#include "engine/real/cluster/mirror/input_merge.h"
#include "engine/real/cluster/mirror/node_subscription.h"
#include "engine/real/cluster/recorder/live_record.h"
#include "engine/trace/silence.h"
#include "engine/trace/trace.h"
#include "tests/engine/real/cluster/mirror/live_cluster.h"

#include <gtest/gtest.h>

#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace lightcone::real::cluster::mirror {

/// An explorer that watches a LiveCluster through its nodes' control ports, without sockets.
class LiveWatcher
{
public:
    LiveWatcher(LiveCluster& cluster, const scenario::parser::PlanPtr& plan,
                cluster::WatchFrom first)
        : world(plan)
        , trace(std::make_shared<trace::Trace>(plan->about))
        , m_cluster(&cluster)
        , m_merge(idsOf(*plan), cluster.now)
    {
        for (const auto& each : cluster.nodes) {
            m_talks.push_back(std::make_unique<Subscription>(*each));
            m_talks.back()->subscription.emplace(plan->setup->members[m_talks.size() - 1].id,
                                                 m_merge, first);
        }
    }

    /// Passes all new data of the connected nodes to the explorer.
    void poll()
    {
        for (auto& talk : m_talks) {
            listen(*talk);
        }
        if (const auto since = m_merge.lateSince(world, m_cluster->now)) {
            rewind(*since);
        }
        while (auto input = m_merge.next(world, m_cluster->now)) {
            take(std::move(*input));
        }
        if (record != nullptr && !m_merge.isRebuilding()) {
            record->finishRebuild();
        }
    }

    void take(Input input)
    {
        world.applyInput(input, trace.get());
        if (record != nullptr) {
            record->applyInput(input);
        }
        inputs.push_back(std::move(input));
    }

    void setConnected(std::size_t place, bool connected) { m_talks[place]->wanted = connected; }
    [[nodiscard]] bool connected(std::size_t place) const { return m_talks[place]->wanted; }

    /// Stalls the connection as a tunnel can, which also hides that the node's port is closed.
    void setStalled(std::size_t place, bool stalled) { m_talks[place]->stalled = stalled; }

    /// Makes the node send nothing, as if its process were stopped.
    void setMuted(std::size_t place, bool muted) { m_talks[place]->muted = muted; }

    void act(UserActed acted) { m_merge.add(std::move(acted)); }
    [[nodiscard]] std::size_t waiting() const { return m_merge.pendingCount(); }
    [[nodiscard]] Instant quietUntil() const { return m_merge.quietUntil(world, m_cluster->now); }

    ClusterMirror world;
    std::shared_ptr<trace::Trace> trace;
    std::vector<Input> inputs;
    cluster::LiveRecord* record = nullptr; ///< gets the same inputs

private:
    class Port final : public cluster::ObservedNode
    {
    public:
        explicit Port(ClusterNode& node)
            : m_node(&node)
        {
        }
        [[nodiscard]] const cluster::InputLog& inputLog() const override { return *m_node->feed(); }
        cluster::HybridTime tick() override { return m_node->watermark(); }
        [[nodiscard]] std::int64_t wallTime() const override { return m_node->wall(); }
        [[nodiscard]] Bytes parameters() const override { return {}; }
        [[nodiscard]] std::string configuration() const override { return {}; }
        [[nodiscard]] bool allowsFaults() const override { return false; }
        Result<void> injectFault(const cluster::Fault&, const std::string&,
                                 const std::string&) override
        {
            return {};
        }
        Result<void> submit(RequestId, BytesView, OnResponse, const RequestTimes&) override
        {
            return {};
        }

    private:
        ClusterNode* m_node;
    };

    class Wire final : public cluster::Connection
    {
    public:
        [[nodiscard]] const cluster::RemoteIdentity& remote() const override { return m_visitor; }
        bool send(cluster::FrameKind, BytesView body) override
        {
            words.push_back(cluster::readNodeMessage(body).value());
            return true;
        }
        bool send(cluster::FrameKind kind, BytesView header, BytesView rest) override
        {
            return send(kind, Bytes(header) + Bytes(rest));
        }
        [[nodiscard]] std::size_t queued() const override { return 0; }
        void close(std::string) override { closed = true; }
        void wake() override { }

        std::vector<cluster::NodeMessage> words;
        bool closed = false;

    private:
        cluster::RemoteIdentity m_visitor;
    };

    struct Subscription
    {
        explicit Subscription(ClusterNode& node)
            : node(&node)
        {
        }
        ClusterNode* node;
        std::optional<NodeSubscription> subscription;
        bool wanted = true;
        bool stalled = false;
        bool muted = false;
        bool isTunnelled = false;
        Duration heard{};
        std::uint64_t incarnation = 0;
        std::unique_ptr<Port> port;
        std::unique_ptr<cluster::ControlPort> control;
        std::shared_ptr<Wire> wire;
        cluster::ReceiverPtr receiver;
    };

    static std::vector<NodeId> idsOf(const scenario::parser::Plan& plan)
    {
        std::vector<NodeId> ids;
        for (const auto& member : plan.setup->members) {
            ids.push_back(member.id);
        }
        return ids;
    }

    void rewind(Instant time)
    {
        const auto first = std::ranges::lower_bound(inputs, time, {}, &Input::at);
        auto undone = record != nullptr ? record->rewind(time) : std::deque(first, inputs.end());
        inputs.erase(first, inputs.end());
        world = ClusterMirror(world.sharedPlan());
        for (const auto& input : inputs) {
            world.applyInput(input, nullptr);
        }
        trace = trace->fork(world.last(), trace->about());
        m_merge.requeue(std::move(undone), world, m_cluster->now);
    }

    void listen(Subscription& talk)
    {
        const auto now = m_cluster->now;
        const bool same =
            talk.wire && talk.node->up() && talk.node->incarnation() == talk.incarnation;
        if (talk.stalled || talk.muted) {
            talk.isTunnelled = true;
            if (same && !talk.muted) {
                talk.control->flush(std::chrono::duration_cast<std::chrono::milliseconds>(now));
            }
            if (now - talk.heard > trace::silentAfter) {
                m_merge.setSilent(talk.subscription->node(), true, now);
            }
            return;
        }
        if (talk.wire && (!talk.wanted || !same)) {
            talk.control.reset();
            talk.wire.reset();
            talk.subscription->onDisconnected("the connection broke", now);
            if (!talk.node->up() && !talk.isTunnelled) {
                talk.subscription->onProcessEnded("", now);
            }
        }
        if (!talk.wire && talk.wanted && talk.node->up()) {
            talk.incarnation = talk.node->incarnation();
            talk.port = std::make_unique<Port>(*talk.node);
            talk.control = std::make_unique<cluster::ControlPort>(*talk.port);
            talk.wire = std::make_shared<Wire>();
            talk.receiver = talk.control->addConnection(talk.wire);
            const auto watch = talk.subscription->onConnected(now, {});
            (void)talk.receiver->onFrame(cluster::FrameKind::Control,
                                         cluster::toBody(cluster::ExplorerMessage(watch)));
        }
        if (!talk.wire) {
            return;
        }
        talk.control->flush(std::chrono::duration_cast<std::chrono::milliseconds>(now));
        for (auto& word : std::exchange(talk.wire->words, {})) {
            talk.heard = now;
            m_merge.setSilent(talk.subscription->node(), false, now);
            const auto heard = talk.subscription->handleMessage(word, now, m_cluster->wall());
            ASSERT_TRUE(heard) << heard.error().text();
        }
    }

    LiveCluster* m_cluster;
    InputMerge m_merge;
    std::vector<std::unique_ptr<Subscription>> m_talks;
};

} // namespace lightcone::real::cluster::mirror
