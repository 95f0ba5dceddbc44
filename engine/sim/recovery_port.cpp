#include "engine/sim/recovery_port.h"

#include <algorithm>

namespace lightcone::sim {

EventId RecoveryPort::note(Slot member, EventId cause, std::string text) const
{
    return m_world.record(m_sink, [&] {
        trace::Event event{cause, now(), idOf(member), {}, trace::Kind::Note};
        event.payload = node::makePayload(node::Text{std::move(text)});
        return event;
    });
}

std::uint64_t RecoveryPort::scheduleBoot(Slot member) const
{
    const auto order = m_world.nextOrder();
    m_world.m_agenda.push({now(), order, member, DueKind::Boot});
    return order;
}

void RecoveryPort::exitProcess(Slot member, EventId cause) const
{
    m_world.m_machines[member].bootCause = {};
    if (lifeOf(member) == trace::Life::Up) {
        m_world.crash(member, trace::CrashReason::Stopped, cause, m_sink);
    } else {
        m_world.m_recovery.onStopped(member);
    }
}

void RecoveryPort::installDisk(Slot member, std::unique_ptr<node::Disk> disk) const
{
    auto& storage = m_world.m_machines[member].storage;
    storage.install(std::move(disk));
    m_world.m_sights[member].disk = &storage.disk();
}

void RecoveryPort::fireTimer(Slot member, node::TimerId timer, EventId cause) const
{
    armTimer(member, timer, Duration::zero(), cause);
    m_world.fireTimer(*m_world.findTimer(idOf(member), timer), m_sink);
}

void RecoveryPort::deferDelivery(std::uint32_t packetIndex) const
{
    auto& packet = m_world.m_packets[packetIndex];
    if (std::exchange(packet.heldBy, 0) != 0) {
        packet.order = m_world.nextOrder();
    }
    packet.due = std::min(packet.due, now());
    m_world.m_agenda.push({packet.due, packet.order, packetIndex, DueKind::Message});
}

} // namespace lightcone::sim
