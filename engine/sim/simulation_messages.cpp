#include "engine/core/check.h"
#include "engine/sim/client_port.h"
#include "engine/sim/recovery_port.h"
#include "engine/sim/simulation.h"

#include <algorithm>
#include <utility>

/// The part of Simulation that sends, delivers, drops and duplicates messages.
namespace lightcone::sim {

using trace::Channel;
using trace::DropReason;
using trace::Event;
using trace::Kind;
using trace::Life;

namespace {

constexpr std::uint64_t isHeld = 0; // A held message has no entry in the event queue.

} // namespace

/// Sends a message: records its Send event, and decides whether and when it arrives.
EventId Simulation::sendPacket(Packet packet, EventId cause, trace::EventSink* sink)
{
    const auto from = idOf(packet.from);
    const auto to = idOf(packet.to);
    packet.id = record(sink, [&] {
        Event event{cause, m_instant, from, to, Kind::Send};
        event.detail = static_cast<std::uint8_t>(packet.channel);
        event.tag = packet.payload->tag();
        event.request = packet.request;
        event.payload = packet.payload;
        return event;
    });
    const auto name = packet.id;
    packet.sent = m_instant;
    if (packet.channel == Channel::Reply) {
        m_machines[packet.from].admission.recordReply(m_instant, packet.requestAtNodes(),
                                                      packet.answer);
    }
    if (m_recovery.isRejoining(packet.from) && !m_recovery.maySend(packet)) {
        packet.due = m_instant;
        addInFlight(std::move(packet));
        drop(*findPacket(name), DropReason::Down, sink);
        return name;
    }
    const auto outcome = settings().nodeBandwidth != faults::network::unlimited
            || m_network.hasBandwidthLimit(from, to)
        ? transmit(packet)
        : m_network.send(from, to, packet.payload->name(), m_instant);
    packet.due = outcome.due;
    packet.lost = outcome.lost;
    packet.heldBy = outcome.heldBy;
    if (sink != nullptr && packet.channel != Channel::Message) {
        markWaits(packet, name, *sink);
    }
    if (outcome.isDuplicated) {
        duplicate(packet, sink);
    }
    addInFlight(std::move(packet));
    return name;
}

/// Stores the message, and schedules its arrival unless a rule holds the message.
void Simulation::addInFlight(Packet packet)
{
    std::uint32_t slot = 0;
    if (m_freePackets.empty()) {
        slot = static_cast<std::uint32_t>(m_packets.size());
        m_packets.push_back(std::move(packet));
    } else {
        slot = m_freePackets.back();
        m_freePackets.pop_back();
        m_packets[slot] = std::move(packet);
    }
    auto& placed = m_packets[slot];
    if (placed.heldBy != 0) {
        placed.order = isHeld;
        return;
    }
    schedule(slot, placed.due);
}

void Simulation::schedule(std::uint32_t slot, Instant due)
{
    auto& packet = m_packets[slot];
    packet.due = due;
    packet.order = nextOrder();
    // A lost message is dropped halfway along the link, so that the user can see the loss.
    const auto at = packet.lost ? m_instant + (due - m_instant) / 2 : due;
    m_eventQueue.push({at, packet.order, slot, EntryKind::Message});
}

Packet Simulation::takePacket(std::uint32_t slot)
{
    auto packet = std::move(m_packets[slot]);
    m_packets[slot].id = {};
    m_packets[slot].order = 0;
    m_freePackets.push_back(slot);
    return packet;
}

void Simulation::deliver(std::uint32_t slot, trace::EventSink* sink)
{
    const auto& arrived = m_packets[slot];
    if (arrived.lost) {
        drop(slot, *arrived.lost, sink);
        return;
    }
    // A message that has waited for the CPU has already crossed the link, so a cut does not affect
    // it.
    if (m_network.hasCuts() && !m_cpuWait
        && m_network.isCut(idOf(arrived.from), idOf(arrived.to))) {
        drop(slot, DropReason::Cut, sink);
        return;
    }
    const bool toMember = isMember(arrived.to);
    if (toMember && m_machines[arrived.to].life != Life::Up) {
        drop(slot, DropReason::Down, sink);
        return;
    }
    if (m_recovery.isActive() && arrived.channel == Channel::Message) {
        if (!m_recovery.admitMessage({*this, sink}, arrived)) {
            drop(slot, DropReason::Down, sink);
            return;
        }
        if (m_recovery.deliverNotices({*this, sink}, arrived, slot)) {
            return;
        }
    }
    const auto packet = takePacket(slot);
    const auto from = idOf(packet.from);
    const auto event = record(sink, [&] {
        Event made{packet.id, m_instant, idOf(packet.to), from, Kind::Deliver};
        made.detail = static_cast<std::uint8_t>(packet.channel);
        made.tag = packet.payload->tag();
        made.request = packet.request;
        made.payload = packet.payload;
        return made;
    });
    if (sink != nullptr && packet.bottleneck != trace::Resource::None) {
        markWaits(packet, event, *sink);
    }
    if (!toMember) {
        m_clients.onReply({*this, sink}, packet, from, event);
    } else if (packet.channel == Channel::Request) {
        stepOnRequest(packet, event, sink);
    } else {
        stepOnMessage(packet, event, sink);
    }
}

void Simulation::drop(std::uint32_t slot, DropReason reason, trace::EventSink* sink)
{
    const auto packet = takePacket(slot);
    record(sink, [&] {
        Event event{packet.id, m_instant, idOf(packet.from), idOf(packet.to), Kind::Drop};
        event.detail = static_cast<std::uint8_t>(reason);
        event.tag = packet.payload->tag();
        event.request = packet.request;
        event.payload = packet.payload;
        return event;
    });
}

/// Creates a second copy, which travels independently.
void Simulation::duplicate(const Packet& packet, trace::EventSink* sink)
{
    if (packet.channel == Channel::Request) {
        m_clients.onDuplicated(packet);
    }
    auto copy = packet;
    copy.id = record(sink, [&] {
        Event event{packet.id, m_instant, idOf(packet.from), idOf(packet.to), Kind::Duplicate};
        event.detail = static_cast<std::uint8_t>(packet.channel);
        event.tag = packet.payload->tag();
        event.request = packet.request;
        event.payload = packet.payload;
        return event;
    });
    copy.sent = m_instant;
    copy.lost.reset();
    copy.heldBy = 0;
    const auto from = idOf(copy.from);
    const auto to = idOf(copy.to);
    // The network duplicates a message in transit, so the copy cannot overtake the queue in which
    // the original waits.
    const auto made =
        std::max(m_instant, m_network.hasBandwidthLimit(from, to) ? packet.due : packet.uplinkDone);
    copy.due = made + m_network.drawLatency(from, to);
    addInFlight(std::move(copy));
}

/// Releases the messages that a rule has held. Each message then takes its original travel time.
void Simulation::releaseHeldPackets(std::uint32_t rule)
{
    std::vector<std::pair<EventId, std::uint32_t>> held;
    for (std::uint32_t slot = 0; slot < m_packets.size(); ++slot) {
        if (m_packets[slot].id && m_packets[slot].heldBy == rule) {
            held.emplace_back(m_packets[slot].id, slot);
        }
    }
    std::sort(held.begin(), held.end());
    for (const auto& [name, slot] : held) {
        auto& packet = m_packets[slot];
        const auto travels = packet.due - packet.sent;
        packet.heldBy = 0;
        schedule(slot, m_instant + travels);
    }
}

std::optional<std::uint32_t> Simulation::findPacket(EventId name) const
{
    const auto found = std::find_if(m_packets.begin(), m_packets.end(), [&](const Packet& packet) {
        return name && packet.id == name;
    });
    return found == m_packets.end()
        ? std::nullopt
        : std::optional(static_cast<std::uint32_t>(found - m_packets.begin()));
}

} // namespace lightcone::sim
