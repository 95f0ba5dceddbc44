#include "engine/core/check.h"
#include "engine/describe/described.h"
#include "engine/sim/lines.h"
#include "engine/sim/simulation.h"

#include <algorithm>
#include <tuple>

/// The part of Simulation that describes the cluster's state for the views.
namespace lightcone::sim {

using trace::ClusterState;
using trace::Life;
using trace::NodeState;

NodeState Simulation::conditionOf(const Machine& machine) const
{
    NodeState state{machine.id};
    state.life = machine.life;
    const auto& names = m_config->protocol->card().timers;
    for (const auto& [id, slot] : machine.timers) {
        const auto& timer = m_timers[slot];
        const auto name = id.kind < names.size() ? names[id.kind] : std::to_string(id.kind);
        state.timers.push_back({name, id.about, timer.armed, timer.alarm.due, timer.cause});
    }
    state.lastStep = machine.lastStep;
    state.unsyncedWrites = machine.storage.written() - machine.storage.durable();
    const auto clock = machine.clock.condition(m_instant);
    state.clockOffset = clock.offset;
    state.clockRate = clock.rate;
    state.disk = toText(machine.storage.condition());
    return state;
}

NodeState Simulation::conditionOf(NodeId id) const
{
    if (const auto place = findSlot(id); place && isMember(*place)) {
        return conditionOf(m_machines[*place]);
    }
    NodeState client{id};
    client.life = Life::Up;
    return client;
}

describe::ShapePtr Simulation::encodeState(NodeId id, Bytes& out) const
{
    for (const auto& machine : m_machines) {
        if (machine.id == id && machine.node) {
            machine.node->encode(out);
            return protocol().card().state;
        }
    }
    for (const auto& each : m_clients.all()) {
        if (each.client.self() == id) {
            const auto state = each.client.state();
            out += describe::toBytes(state);
            return describe::shapeOf<node::ClientState>();
        }
    }
    return nullptr;
}

ClusterState Simulation::state() const
{
    auto state = networkState();
    for (const auto& machine : m_machines) {
        auto& node = state.nodes.emplace_back(conditionOf(machine));
        if (machine.node) {
            node.state = machine.node->describe();
        }
    }
    for (const auto& each : m_clients.all()) {
        NodeState client{each.client.self()};
        client.life = Life::Up;
        client.state = describe::toValue(each.client.state());
        state.nodes.push_back(std::move(client));
    }
    return state;
}

std::vector<NodeId> Simulation::membersAndClients() const
{
    std::vector<NodeId> nodes;
    for (Slot place = 0; place < slotCount(); ++place) {
        nodes.push_back(idOf(place));
    }
    return nodes;
}

ClusterState Simulation::networkState() const
{
    ClusterState state;
    state.event = m_last;
    state.now = m_instant;
    for (const auto& packet : m_packets) {
        if (packet.id) {
            state.flights.push_back({packet.id, idOf(packet.from), idOf(packet.to), packet.channel,
                                     packet.payload, packet.requestAtNodes(), packet.sent,
                                     packet.due, packet.heldBy != 0});
        }
    }
    std::sort(state.flights.begin(), state.flights.end(), [](const auto& a, const auto& b) {
        return std::tie(a.due, a.message) < std::tie(b.due, b.message);
    });
    state.links = m_network.links();
    const describe::NodeNames names{[this](NodeId id) { return nameOf(id); }, nullptr};
    for (const auto& active : m_network.rules()) {
        state.rules.push_back(toLine(active.rule, names));
    }
    return state;
}

std::vector<PendingEvent> Simulation::pendingEvents() const
{
    using Row = std::tuple<bool, Instant, std::uint64_t, PendingEvent>;
    std::vector<Row> rows;
    const auto add = [&](PendingEvent item, std::uint64_t order) {
        const auto place = slotOf(item.node);
        item.waits = isMember(place) && m_machines[place].life == Life::Paused;
        item.due = std::max(item.due, m_instant);
        rows.emplace_back(item.held || item.waits, item.due, order, item);
    };
    for (const auto& packet : m_packets) {
        if (packet.id) {
            add({PendingEvent::Kind::Message,
                 packet.due,
                 packet.id,
                 idOf(packet.to),
                 idOf(packet.from),
                 {},
                 packet.heldBy != 0},
                packet.order);
        }
    }
    for (const auto& machine : m_machines) {
        for (const auto& [id, slot] : machine.timers) {
            const auto& alarm = m_timers[slot].alarm;
            add({PendingEvent::Kind::Timer, alarm.due, {}, machine.id, {}, id}, alarm.order);
        }
        if (machine.storage.isSyncing()) {
            add({PendingEvent::Kind::Sync, machine.storage.syncDue(), {}, machine.id},
                machine.storage.order);
        }
    }
    for (Slot place = 0; place < m_machines.size(); ++place) {
        const auto& machine = m_machines[place];
        if ((machine.life == Life::NotStarted && !m_config->setup->members[place].spare)
            || (machine.bootCause && !m_recovery.isRejoining(place))) {
            add({PendingEvent::Kind::Boot, m_instant, {}, machine.id}, place);
        } else if (const auto order = m_recovery.scheduledBoot(place)) {
            add({PendingEvent::Kind::Boot, m_instant, {}, machine.id}, *order);
        }
    }
    for (const auto& each : m_clients.all()) {
        if (each.alarm.armed()) {
            add({PendingEvent::Kind::Client, each.alarm.due, {}, each.client.self()},
                each.alarm.order);
        }
    }
    for (std::size_t loop = 0; loop < m_loads.openLoopCount(); ++loop) {
        if (const auto& alarm = m_loads.nextArrival(loop); alarm.armed()) {
            const auto client = m_loads.representativeOf(loop, m_clients, m_config->regions);
            add({PendingEvent::Kind::Arrival, alarm.due, {}, idOf(client)}, alarm.order);
        }
    }
    std::sort(rows.begin(), rows.end(), [](const Row& a, const Row& b) {
        return std::tie(std::get<0>(a), std::get<1>(a), std::get<2>(a))
            < std::tie(std::get<0>(b), std::get<1>(b), std::get<2>(b));
    });
    std::vector<PendingEvent> result;
    for (auto& row : rows) {
        result.push_back(std::get<3>(row));
    }
    return result;
}

std::vector<Packet> Simulation::packets() const
{
    auto all = m_packets;
    std::erase_if(all, [](const Packet& packet) { return !packet.id; });
    std::ranges::sort(all, {}, &Packet::id);
    return all;
}

std::size_t Simulation::bytesBesideMembers() const
{
    return m_clients.size() * sizeof(SimulatedClient) + m_packets.size() * sizeof(Packet)
        + m_network.memoryUsage();
}

bool Simulation::hasLoad() const
{
    return m_clients.hasClosedLoop() || m_loads.hasOpenLoop();
}

} // namespace lightcone::sim
