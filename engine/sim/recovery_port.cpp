#include "engine/sim/recovery_port.h"

#include <algorithm>

namespace lightcone::sim {

EventId RecoveryPort::recordNote(Slot member, EventId cause, std::string text) const
{
    return m_simulation.record(m_sink, [&] {
        trace::Event event{cause, now(), idOf(member), {}, trace::Kind::Note};
        event.payload = node::makePayload(node::Text{std::move(text)});
        return event;
    });
}

std::uint64_t RecoveryPort::scheduleBoot(Slot member) const
{
    const auto order = m_simulation.nextOrder();
    m_simulation.m_eventQueue.push({now(), order, member, EntryKind::Boot});
    return order;
}

void RecoveryPort::exitProcess(Slot member, EventId cause) const
{
    m_simulation.m_machines[member].bootCause = {};
    if (lifeOf(member) == trace::Life::Up) {
        m_simulation.crash(member, trace::CrashReason::Stopped, cause, m_sink);
    } else {
        m_simulation.m_recovery.onStopped(member);
    }
}

void RecoveryPort::installDisk(Slot member, std::unique_ptr<node::Disk> disk) const
{
    auto& storage = m_simulation.m_machines[member].storage;
    storage.install(std::move(disk));
    m_simulation.m_sights[member].disk = &storage.disk();
}

void RecoveryPort::fireTimer(Slot member, node::TimerId timer, EventId cause) const
{
    armTimer(member, timer, Duration::zero(), cause);
    m_simulation.fireTimer(*m_simulation.findTimer(idOf(member), timer), m_sink);
}

void RecoveryPort::deferDelivery(std::uint32_t packetIndex) const
{
    auto& packet = m_simulation.m_packets[packetIndex];
    if (std::exchange(packet.heldBy, 0) != 0) {
        packet.order = m_simulation.nextOrder();
    }
    packet.due = std::min(packet.due, now());
    m_simulation.m_eventQueue.push({packet.due, packet.order, packetIndex, EntryKind::Message});
}

} // namespace lightcone::sim
