#pragma once

#include "engine/core/dice.h"
#include "engine/core/hash.h"
#include "engine/describe/described.h"
#include "engine/node/protocol.h"
#include "engine/real/cluster/host/input_log.h"
#include "engine/real/cluster/wire/hybrid_clock.h"

#include <algorithm>
#include <cstdint>
#include <deque>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <utility>
#include <vector>

/// A cluster of nodes that are hosted like real ones, but in one process and in simulated time.
namespace lightcone::real::cluster::mirror {

class LiveCluster;

/// Hosts one node. Each step's input is appended to the input log before the step runs, and
/// messages wait for the disk.
class ClusterNode
{
public:
    ClusterNode(LiveCluster& cluster, NodeId id, Duration skew, Dice dice)
        : m_cluster(&cluster)
        , m_id(id)
        , m_skew(skew)
        , m_random(dice)
    {
    }

    void boot(bool again);
    void crash();
    void replaceDisk()
    {
        m_disk.reset();
        m_incarnation = 0;
    }
    [[nodiscard]] std::unique_ptr<node::Disk> copyDisk() const { return m_disk->clone(); }
    void restoreDisk(const node::Disk& copy) { m_disk = copy.clone(); }
    void stops(const std::string& why)
    {
        append(cluster::LifeChanged{cluster::LifeChange::Stopping, why});
    }
    void deafen() { m_isDeaf = true; }
    void setPaused(bool paused);
    /// Freezes the node as SIGSTOP would: its input log has no record of the pause.
    void setFrozen(bool frozen);
    void slowDisk(Duration extra) { m_extraSync = extra; }
    void receive(const cluster::MessageName&, const cluster::HybridTime&, const Bytes& body);
    void ask(RequestId, const Bytes& body, Duration timeLeft = {});
    void tick();
    void disturbed(const std::string& line);
    void append(cluster::Input what)
    {
        m_feed->append(std::move(what), m_clock.tick(wall()), own());
    }

    void setSkew(Duration skew) { m_skew = skew; }
    [[nodiscard]] std::int64_t wall() const;
    [[nodiscard]] bool up() const { return m_node != nullptr; }
    [[nodiscard]] bool paused() const { return m_paused; }
    [[nodiscard]] const cluster::InputLog* feed() const { return m_feed.get(); }
    [[nodiscard]] cluster::HybridTime watermark() { return m_clock.tick(wall()); }
    [[nodiscard]] std::uint64_t incarnation() const { return m_incarnation; }

    [[nodiscard]] const node::Node* machine() const { return m_node.get(); }

    std::map<RequestId, Duration> served; ///< the true time of the step that served each request

    /// Hashes the state and the durable disk in the same way as ClusterMirror::fingerprint().
    [[nodiscard]] std::uint64_t fingerprint() const
    {
        Hasher hasher;
        Bytes bytes;
        if (m_node) {
            m_node->encode(bytes);
        }
        hasher.add(bytes);
        bytes.clear();
        m_disk->encode(bytes);
        hasher.add(bytes);
        return hasher.value();
    }

private:
    struct Out
    {
        std::uint64_t barrier = 0;
        cluster::MessageName name{};
        node::Send send{};
    };

    [[nodiscard]] Instant own() const;
    cluster::NodeSnapshot stand() const;
    template <class Handler>
    void step(Handler handler);
    void leave(const Out& out);
    void sync();

    LiveCluster* m_cluster;
    NodeId m_id;
    Duration m_skew;
    Dice m_random;
    std::uint64_t m_incarnation = 0;
    cluster::HybridClock m_clock;
    std::unique_ptr<cluster::InputLog> m_feed;
    std::unique_ptr<node::Node> m_node;
    std::unique_ptr<node::Disk> m_disk;
    Dice m_dice;
    std::map<node::TimerId, Duration> m_alarms; ///< when each timer fires
    std::deque<cluster::NodeSnapshot::UnsyncedWrite> m_writes;
    std::uint64_t m_synced = 0;
    std::uint64_t m_forced = 0;
    std::optional<Duration> m_syncDue;
    std::deque<Out> m_outbox;
    bool m_paused = false;
    bool m_isFrozen = false;
    bool m_isDeaf = false;
    Duration m_extraSync{};
    std::vector<std::function<void()>> m_waiting; ///< work that runs when the pause ends
};

class LiveCluster
{
public:
    LiveCluster(const node::Protocol& protocol, node::SetupPtr setup, std::uint64_t seed,
                cluster::InputLogLimits limits = {})
        : protocol(&protocol)
        , setup(std::move(setup))
        , random(seed)
        , limits(limits)
    {
        for (const auto& member : this->setup->members) {
            const auto skew = Duration(random.between(-5'000'000'000, 5'000'000'000));
            nodes.push_back(std::make_unique<ClusterNode>(*this, member.id, skew,
                                                          random.fork(member.id.value)));
        }
    }

    /// The true time of day; it begins at 2023-11-14T22:13:20Z.
    [[nodiscard]] std::int64_t wall() const { return 1'700'000'000'000'000'000 + now.count(); }

    ClusterNode& node(NodeId id) { return *nodes[id.value - 1]; }

    /// Advances the simulation by `time`.
    void pass(Duration time)
    {
        const auto end = now + time;
        while (now < end) {
            now += std::chrono::microseconds(250);
            while (!m_mail.empty() && m_mail.begin()->first <= now) {
                auto work = std::move(m_mail.begin()->second);
                m_mail.erase(m_mail.begin());
                work();
            }
            for (auto& each : nodes) {
                each->tick();
            }
        }
    }

    void send(NodeId to, const cluster::MessageName& name, const cluster::HybridTime& time,
              Bytes body)
    {
        if (random.chance(loss) || (to == unplugged) != (name.from == unplugged)) {
            return;
        }
        const auto link = std::pair(name.from, to);
        auto& last = m_links[link];
        const Duration wait =
            name.from == to ? Duration{} : Duration(random.between(100'000, 3'000'000));
        last = std::max(now + wait, last);
        m_mail.emplace(last, [this, to, name, time, body = std::move(body)] {
            node(to).receive(name, time, body);
        });
    }

    const node::Protocol* protocol;
    node::SetupPtr setup;
    Dice random;
    cluster::InputLogLimits limits;
    Duration now{};
    double loss = 0;
    NodeId unplugged{}; ///< this node's messages are lost, and no node records the loss
    std::vector<std::unique_ptr<ClusterNode>> nodes;

private:
    std::multimap<Duration, std::function<void()>> m_mail;
    std::map<std::pair<NodeId, NodeId>, Duration> m_links;
};

inline std::int64_t ClusterNode::wall() const
{
    return m_cluster->wall() + m_skew.count();
}

inline Instant ClusterNode::own() const
{
    return Instant(m_cluster->now);
}

inline cluster::NodeSnapshot ClusterNode::stand() const
{
    cluster::NodeSnapshot status;
    status.node = m_node ? std::shared_ptr<const node::Node>(m_node->clone()) : nullptr;
    status.disk = m_disk->clone();
    status.dice = m_dice;
    for (const auto& [id, due] : m_alarms) {
        status.timers.push_back({id.kind, id.about, due - m_cluster->now});
    }
    status.synced = m_synced;
    status.unsynced = {m_writes.begin(), m_writes.end()};
    status.paused = m_paused;
    return status;
}

inline void ClusterNode::boot(bool again)
{
    if (!m_disk) {
        m_disk = m_cluster->protocol->makeDisk();
    }
    m_dice = Dice(m_random.next());
    m_synced = 0;
    m_forced = 0;
    m_feed = std::make_unique<cluster::InputLog>(
        ++m_incarnation, [this] { return stand(); }, m_cluster->limits);
    Bytes disk;
    m_disk->encode(disk);
    append(cluster::Booted{again, std::move(disk)});
    m_node = m_cluster->protocol->makeNode(m_id, m_cluster->setup);
    step([&](const node::Moment& moment, node::Effects& effects) {
        m_node->onStart(moment, *m_disk, effects);
    });
}

inline void ClusterNode::crash()
{
    m_node.reset();
    m_feed.reset();
    m_alarms.clear();
    m_writes.clear();
    m_outbox.clear();
    m_syncDue.reset();
    m_waiting.clear();
    m_paused = false;
}

inline void ClusterNode::setPaused(bool paused)
{
    if (!up() || paused == m_paused) {
        return;
    }
    append(cluster::LifeChanged{paused ? cluster::LifeChange::Paused : cluster::LifeChange::Resumed,
                                {}});
    setFrozen(paused);
    m_isFrozen = false; // a paused node's disk keeps working
}

inline void ClusterNode::setFrozen(bool frozen)
{
    m_paused = m_isFrozen = frozen;
    if (!frozen) {
        for (const auto& work : std::exchange(m_waiting, {})) {
            work();
        }
    }
}

inline void ClusterNode::receive(const cluster::MessageName& name, const cluster::HybridTime& time,
                                 const Bytes& body)
{
    if (!up()) {
        return;
    }
    if (m_paused) {
        m_waiting.emplace_back([this, name, time, body] { receive(name, time, body); });
        return;
    }
    if (m_isDeaf) {
        m_feed->append(cluster::MessageDropped{name, m_id, trace::DropReason::Cut},
                       m_clock.merge(wall(), time), own());
        return;
    }
    const auto message =
        m_cluster->protocol->payload(node::PayloadRole::Message, BytesView(body)).value();
    m_feed->append(cluster::MessageDelivered{name, body}, m_clock.merge(wall(), time), own());
    step([&](const node::Moment& moment, node::Effects& effects) {
        m_node->onMessage(moment, name.from, *message, effects);
    });
}

inline void ClusterNode::ask(RequestId request, const Bytes& body, Duration timeLeft)
{
    if (!up() || m_paused) {
        return;
    }
    const auto payload =
        m_cluster->protocol->payload(node::PayloadRole::Request, BytesView(body)).value();
    append(cluster::withTimeLeft(cluster::RequestReceived{request, body}, timeLeft));
    step([&](node::Moment moment, node::Effects& effects) {
        moment.deadline = node::Deadline::after(moment.now, timeLeft);
        m_node->onRequest(moment, request, *payload, effects);
    });
}

inline void ClusterNode::disturbed(const std::string& line)
{
    if (up()) {
        append(cluster::FaultInjected{"ann", line});
    }
}

inline void ClusterNode::tick()
{
    if (!up()) {
        return;
    }
    if (!m_isFrozen && m_syncDue && *m_syncDue <= m_cluster->now) {
        sync();
    }
    while (!m_paused) {
        const auto due =
            std::ranges::min_element(m_alarms, {}, [](const auto& each) { return each.second; });
        if (due == m_alarms.end() || due->second > m_cluster->now) {
            return;
        }
        const auto timer = due->first;
        m_alarms.erase(due);
        append(cluster::TimerFired{timer.kind, timer.about});
        step([&](const node::Moment& moment, node::Effects& effects) {
            m_node->onTimer(moment, timer, effects);
        });
    }
}

template <class Handler>
void ClusterNode::step(Handler handler)
{
    node::Effects effects;
    handler(node::Moment{own(), m_dice}, effects);
    const auto entry = m_feed->last();
    for (const auto& effect : effects) {
        if (const auto* write = std::get_if<node::Write>(&effect)) {
            m_writes.push_back({write->sync, write->record});
            if (write->sync == node::Sync::Forced) {
                m_forced = m_synced + m_writes.size();
            }
            if (!m_syncDue) {
                m_syncDue =
                    m_cluster->now + m_extraSync + Duration(m_random.between(200'000, 4'000'000));
            }
        }
    }
    std::uint32_t index = 0;
    for (const auto& effect : effects) {
        if (const auto* send = std::get_if<node::Send>(&effect)) {
            const Out out{m_forced, {m_id, m_incarnation, entry, index++}, *send};
            const bool isFree = m_outbox.empty() && out.barrier <= m_synced;
            if (isFree || send->leaves == node::Leaves::AtOnce) {
                leave(out);
            } else {
                m_outbox.push_back(out);
            }
        } else if (const auto* arm = std::get_if<node::Arm>(&effect)) {
            m_alarms[arm->timer] = m_cluster->now + std::max(arm->after, Duration::zero());
        } else if (const auto* disarm = std::get_if<node::Disarm>(&effect)) {
            m_alarms.erase(disarm->timer);
        } else if (const auto* reply = std::get_if<node::Reply>(&effect);
                   reply != nullptr && reply->answer == node::Answer::Done) {
            served.emplace(reply->request, m_cluster->now);
        }
    }
}

inline void ClusterNode::leave(const Out& out)
{
    Bytes body;
    out.send.message->encode(body);
    m_cluster->send(out.send.to, out.name, m_clock.tick(wall()), std::move(body));
}

inline void ClusterNode::sync()
{
    m_syncDue.reset();
    // A sync may miss the last write: it covers only what was queued when it began.
    const auto count =
        m_writes.size() < 2 || m_random.chance(0.5) ? m_writes.size() : m_writes.size() - 1;
    for (std::size_t i = 0; i < count; ++i) {
        m_disk->apply(*m_writes.front().record);
        m_writes.pop_front();
        ++m_synced;
    }
    append(cluster::WritesSynced{m_synced});
    if (!m_writes.empty()) {
        m_syncDue = m_cluster->now + m_extraSync + Duration(m_random.between(200'000, 4'000'000));
    }
    while (!m_outbox.empty() && m_outbox.front().barrier <= m_synced) {
        const auto out = m_outbox.front();
        m_outbox.pop_front();
        leave(out);
    }
}

} // namespace lightcone::real::cluster::mirror
