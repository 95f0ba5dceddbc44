#include "engine/sim/simulation.h"

#include <algorithm>
#include <fmt/format.h>
#include <utility>

/// The part of Simulation that models bandwidth limits and closed connections.
namespace lightcone::sim {

/// Sends a message to which a bandwidth limit may apply. The bytes pass through the sender's uplink
/// and the link at the same time, so whichever finishes later determines the arrival.
faults::network::DeliveryOutcome Simulation::transmit(Packet& packet)
{
    const auto from = idOf(packet.from);
    const auto to = idOf(packet.to);
    const auto uplink =
        isMember(packet.from) && from != to ? settings().nodeBandwidth : faults::network::unlimited;
    const bool isNarrow = m_network.hasBandwidthLimit(from, to);
    Bytes bytes;
    if (isNarrow || uplink != faults::network::unlimited) {
        packet.payload->encode(bytes);
    }
    packet.lastByte = m_instant;
    if (uplink != faults::network::unlimited) {
        const auto takes = 1e9 * static_cast<double>(bytes.size()) / static_cast<double>(uplink);
        packet.bottleneck = trace::Resource::Uplink;
        packet.firstByte = std::max(m_instant, m_busyLinks[{packet.from, packet.from}].until());
        const auto waits = static_cast<double>((packet.firstByte - m_instant).count());
        packet.lastByte = packet.uplinkDone = m_instant + faults::network::queueTime(waits + takes);
        markLinkBusy(packet.from, packet.from, packet.lastByte);
    }
    const auto linkFree = std::max(m_instant, m_network.queueEndOf(from, to));
    const auto outcome = m_network.send(from, to, packet.payload->name(), m_instant, bytes.size(),
                                        packet.lastByte - m_instant);
    if (isNarrow) {
        const auto linkDone = m_network.queueEndOf(from, to);
        markLinkBusy(packet.from, packet.to, linkDone);
        if (linkDone > packet.lastByte) {
            packet.bottleneck = trace::Resource::Link;
            packet.firstByte = linkFree;
            packet.lastByte = linkDone;
        }
    }
    return outcome;
}

void Simulation::markLinkBusy(Slot from, Slot to, Instant until)
{
    startReports();
    m_busyLinks[{from, to}].setBusyInterval(m_instant, m_instant, until);
}

/// Drops the messages that a crashed member had not finished transmitting. The member's links are
/// then idle when it restarts.
void Simulation::dropUnsent(Slot from, trace::EventSink* sink)
{
    std::vector<Instant> lastArrivals(slotCount(), m_instant);
    std::map<EventId, std::uint32_t> unsent;
    for (std::uint32_t slot = 0; slot < m_packets.size(); ++slot) {
        const auto& packet = m_packets[slot];
        if (!packet.id || packet.from != from) {
            continue;
        }
        if (packet.lastByte > m_instant) {
            unsent.emplace(packet.id, slot);
        } else {
            lastArrivals[packet.to] = std::max(lastArrivals[packet.to], packet.due);
        }
    }
    for (const auto& [name, slot] : unsent) {
        drop(slot, static_cast<trace::DropReason>(trace::droppedUnsent), sink);
    }
    for (Slot to = 0; to < slotCount(); ++to) {
        m_network.dropQueue(idOf(from), idOf(to), m_instant, lastArrivals[to]);
        markLinkBusy(from, to, m_instant);
    }
}

/// Returns the messages in flight on a link, in order of arrival. Held messages are excluded.
std::vector<std::uint32_t> Simulation::packetsOn(Slot from, Slot to) const
{
    std::vector<std::uint32_t> slots;
    for (std::uint32_t slot = 0; slot < m_packets.size(); ++slot) {
        const auto& packet = m_packets[slot];
        if (packet.id && packet.from == from && packet.to == to && packet.heldBy == 0) {
            slots.push_back(slot);
        }
    }
    std::ranges::sort(slots, {}, [this](std::uint32_t slot) {
        return std::pair(m_packets[slot].due, m_packets[slot].order);
    });
    return slots;
}

void Simulation::requeue()
{
    for (const auto& link : m_network.requeue(m_instant)) {
        for (const auto slot : packetsOn(slotOf(link.from), slotOf(link.to))) {
            if (auto& packet = m_packets[slot]; packet.due > m_instant) {
                packet.firstByte = link.moved(packet.firstByte);
                packet.lastByte = std::max(link.moved(packet.lastByte), packet.uplinkDone);
                schedule(slot, std::max(link.moved(packet.due), packet.uplinkDone));
            }
        }
        markLinkBusy(slotOf(link.from), slotOf(link.to), link.end);
    }
}

void Simulation::closeConnection(Slot from, Slot to, EventId cause, trace::EventSink* sink)
{
    m_network.close(idOf(from), idOf(to), m_instant);
    markLinkBusy(from, to, m_instant);
    if (isMember(from) && isMember(to) && m_machines[from].life == trace::Life::Up) {
        const auto noticed = record(sink, [&] {
            trace::Event event{cause, m_instant, idOf(from), idOf(to), trace::Kind::Note};
            event.payload = node::makePayload(
                node::Text{fmt::format("loses its connection to {}", nameOf(idOf(to)))});
            return event;
        });
        notifyLeaderLost(from, idOf(to), noticed);
    }
    for (const auto slot : packetsOn(from, to)) {
        drop(slot, trace::DropReason::Loss, sink);
    }
}

/// As on a real node, a protocol with a timer named "leaderLost" learns that the connection to its
/// leader has closed.
void Simulation::notifyLeaderLost(Slot place, NodeId lost, EventId cause)
{
    const auto& timers = protocol().card().timers;
    const auto timer = std::ranges::find(timers, "leaderLost");
    if (timer == timers.end()) {
        return;
    }
    const auto leader = m_sights[place].node->field("leader");
    if (leader.exists() && leader.kind() == describe::ShapeKind::Node && leader.asNode() == lost) {
        armTimer(place, {static_cast<std::uint16_t>(timer - timers.begin()), 0}, Duration::zero(),
                 cause);
    }
}

} // namespace lightcone::sim
