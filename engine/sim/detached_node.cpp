#include "engine/sim/detached_node.h"

#include "engine/node/fingerprint.h"

#include <utility>

namespace lightcone::sim {

std::uint64_t fingerprintOf(const Packet& packet)
{
    return node::fingerprintOf(packet.from, packet.to, packet.channel, packet.answer,
                               packet.requestAtNodes(), packet.timeLeft, packet.payload);
}

DetachedNode::DetachedNode(const Simulation& world, Slot place)
    : m_slot(place)
{
    if (!world.isMember(place)) {
        m_client = world.m_clients.at(place);
        return;
    }
    m_machine = world.m_machines[place];
    m_machine->parked.clear();
    m_recovery = world.m_recovery.stateOf(place);
    for (auto& [id, slot] : m_machine->timers) {
        m_timers.push_back(world.m_timers[slot]);
        slot = static_cast<std::uint32_t>(m_timers.size() - 1);
    }
}

node::Sight DetachedNode::sight() const
{
    if (!m_machine) {
        return {};
    }
    return {m_machine->id, life() == trace::Life::Up || life() == trace::Life::Paused,
            m_machine->node.get(), &m_machine->storage.disk()};
}

std::vector<DetachedNode::LocalEvent> DetachedNode::localEvents() const
{
    std::vector<LocalEvent> wakes;
    if (m_client && m_client->alarm.armed()) {
        wakes.push_back(
            {m_client->alarm.due, WakeClient{m_client->client.self(), EventTiming::Due}});
    }
    if (!m_machine || life() != trace::Life::Up) {
        return wakes;
    }
    if (const auto& storage = m_machine->storage; storage.isSyncing()) {
        const bool atOnce =
            storage.forced() > storage.durable() && storage.condition().kind != DiskKind::Slow;
        wakes.push_back({atOnce ? Instant{} : storage.syncDue(), FinishSync{m_machine->id}});
    }
    for (const auto& timer : m_timers) {
        wakes.push_back({timer.alarm.due, FireTimer{m_machine->id, timer.id, EventTiming::Due}});
    }
    return wakes;
}

std::uint64_t DetachedNode::fingerprint() const
{
    if (!m_machine) {
        return node::fingerprintOf(m_slot, m_client->client);
    }
    const auto& machine = *m_machine;
    Hasher hasher;
    node::addFingerprint(hasher, m_slot, machine.life, machine.storage, machine.dice,
                         machine.clock.condition({}), machine.outbox.size(), m_timers.size());
    if (machine.node) {
        const auto state = machine.node->object();
        describe::addToHash(*state.layout, state.address, hasher);
    }
    for (const auto& outgoing : machine.outbox) {
        node::addFingerprint(hasher, outgoing.barrier - machine.storage.durable(),
                             fingerprintOf(outgoing.packet));
    }
    for (const auto& timer : m_timers) {
        node::addFingerprint(hasher, timer.id, timer.alarm.due);
    }
    return hasher.value();
}

DetachedNodeRunner::DetachedNodeRunner(const Simulation& world)
    : m_simulation(world)
{
    // Use a network without faults, because the caller decides which messages are delivered.
    m_simulation.m_network = faults::network::Network(world.membersAndClients(), {}, Dice());
    m_simulation.m_processors.clear();
}

std::optional<DetachedNodeRunner::StepResult>
DetachedNodeRunner::run(const DetachedNode& site, Instant now, const Action& action)
{
    install(site, now);
    return perform(site.m_slot, action);
}

std::optional<DetachedNodeRunner::StepResult> DetachedNodeRunner::run(const DetachedNode& site,
                                                                      Instant now, Packet arriving)
{
    install(site, now);
    const auto name = arriving.id;
    m_simulation.m_packets.push_back(std::move(arriving));
    return perform(site.m_slot, DeliverMessage{name});
}

void DetachedNodeRunner::install(const DetachedNode& site, Instant now)
{
    m_simulation.m_instant = now;
    m_simulation.m_eventQueue = {};
    m_simulation.m_activeFaults.clear();
    m_simulation.m_packets.clear();
    m_simulation.m_freePackets.clear();
    m_simulation.m_timers = site.m_timers;
    m_simulation.m_freeTimers.clear();
    if (site.m_machine) {
        m_simulation.m_machines[site.m_slot] = *site.m_machine;
        m_simulation.m_recovery.restoreState(site.m_slot, site.m_recovery);
    } else {
        m_simulation.m_clients.restoreState(site.m_slot, *site.m_client);
    }
}

std::optional<DetachedNodeRunner::StepResult> DetachedNodeRunner::perform(Slot place,
                                                                          const Action& action)
{
    if (!m_simulation.apply(action, {}, nullptr)) {
        return std::nullopt;
    }
    StepResult outcome{DetachedNode(m_simulation, place), m_simulation.packets()};
    if (m_simulation.m_step) {
        outcome.effects = m_simulation.m_effects;
        outcome.restarted = m_simulation.m_step->boots;
        outcome.timer = m_simulation.m_step->timer;
    }
    return outcome;
}

} // namespace lightcone::sim
