#pragma once

#include "engine/sim/simulation.h"

#include <cstdint>
#include <memory>
#include <string>
#include <utility>

namespace lightcone::sim {

/// The parts of a Simulation that DiskRecovery and DiskBackups may read. Like a RecoveryPort, a
/// view exists for only one call.
class MemberView
{
public:
    explicit MemberView(const Simulation& world)
        : m_simulation(world)
    {
    }
    MemberView(const MemberView&) = delete;
    MemberView& operator=(const MemberView&) = delete;

    [[nodiscard]] const node::Protocol& protocol() const { return m_simulation.protocol(); }
    [[nodiscard]] const node::SetupPtr& setup() const { return m_simulation.setup(); }
    [[nodiscard]] Instant now() const { return m_simulation.instant(); }
    [[nodiscard]] EventId lastEvent() const { return m_simulation.last(); }

    [[nodiscard]] Slot memberCount() const
    {
        return static_cast<Slot>(m_simulation.m_machines.size());
    }
    [[nodiscard]] NodeId idOf(Slot member) const { return machine(member).id; }
    [[nodiscard]] Slot slotOf(NodeId id) const { return m_simulation.slotOf(id); }
    [[nodiscard]] std::string nameOf(NodeId id) const { return m_simulation.nameOf(id); }

    [[nodiscard]] trace::Life lifeOf(Slot member) const { return machine(member).life; }
    [[nodiscard]] const SimulatedDisk& storageOf(Slot member) const
    {
        return machine(member).storage;
    }
    [[nodiscard]] std::uint32_t bootCountOf(Slot member) const { return machine(member).boots; }
    [[nodiscard]] EventId lastStepOf(Slot member) const { return machine(member).lastStep; }

    /// Returns the member's node. The member must have booted.
    [[nodiscard]] const node::Node& nodeOf(Slot member) const { return *machine(member).node; }

    /// Returns true if the member's process communicates with its peers: the node is up, or waits
    /// to boot.
    [[nodiscard]] bool processRuns(Slot member) const
    {
        return lifeOf(member) == trace::Life::Up || m_simulation.m_recovery.waitsToBoot(member);
    }

    [[nodiscard]] bool isCut(Slot from, Slot to) const
    {
        return m_simulation.network().isCut(idOf(from), idOf(to));
    }

private:
    [[nodiscard]] const Simulation::Machine& machine(Slot member) const
    {
        return m_simulation.m_machines[member];
    }

    const Simulation& m_simulation;
};

/// The operations that DiskRecovery and DiskBackups may perform on their Simulation. The simulation
/// creates a port for each call and nothing stores the port, so a copy of the simulation holds no
/// reference to the original.
class RecoveryPort : public MemberView
{
public:
    RecoveryPort(Simulation& world, trace::EventSink* sink)
        : MemberView(world)
        , m_simulation(world)
        , m_sink(sink)
    {
    }

    /// Records a Note of the member, and returns its event.
    EventId recordNote(Slot member, EventId cause, std::string text) const;

    void boot(Slot member, EventId cause) const { m_simulation.boot(member, cause, m_sink); }

    /// Schedules a boot for the current instant, and returns the order number of its queue entry.
    [[nodiscard]] std::uint64_t scheduleBoot(Slot member) const;

    void crash(Slot member, EventId cause) const
    {
        m_simulation.crash(member, trace::CrashReason::Hand, cause, m_sink);
    }

    /// Makes the member's process exit by itself, whether or not its node has booted.
    void exitProcess(Slot member, EventId cause) const;

    /// Replaces the durable content of the member's disk. No write may be queued.
    void installDisk(Slot member, std::unique_ptr<node::Disk>) const;

    void armTimer(Slot member, node::TimerId timer, Duration after, EventId cause) const
    {
        m_simulation.armTimer(member, timer, after, cause);
    }

    /// Fires the timer now, whether or not it is armed.
    void fireTimer(Slot member, node::TimerId, EventId cause) const;

    /// Puts a message that was about to arrive back into the event queue, at its original position.
    void deferDelivery(std::uint32_t packetIndex) const;

    /// Drops the matching messages that are in flight between members, oldest first.
    template <class Predicate>
    void dropMessagesIf(Predicate matches) const
    {
        for (const auto& packet : m_simulation.packets()) {
            if (packet.channel == trace::Channel::Message && matches(packet)) {
                m_simulation.drop(*m_simulation.findPacket(packet.id), trace::DropReason::Down,
                                  m_sink);
            }
        }
    }

    /// Discards the matching packets that wait for their sender's disk. Records no event.
    template <class Predicate>
    void discardUnsentIf(Predicate matches) const
    {
        for (auto& sender : m_simulation.m_machines) {
            std::erase_if(sender.outbox, [&](const auto& each) { return matches(each.packet); });
        }
    }

private:
    Simulation& m_simulation;
    trace::EventSink* m_sink;
};

} // namespace lightcone::sim
