#pragma once

#include "engine/sim/simulation.h"

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <utility>

namespace lightcone::sim {

/// The operations that Clients and LoadGenerator may perform on their Simulation. The simulation
/// creates a port for each call and nothing stores the port, so a copy of the simulation holds no
/// reference to the original.
class ClientPort
{
public:
    ClientPort(Simulation& world, trace::EventSink* sink)
        : m_simulation(world)
        , m_sink(sink)
    {
    }
    ClientPort(const ClientPort&) = delete;
    ClientPort& operator=(const ClientPort&) = delete;

    [[nodiscard]] Instant now() const { return m_simulation.instant(); }
    [[nodiscard]] Slot slotOf(NodeId id) const { return m_simulation.slotOf(id); }
    [[nodiscard]] std::string nameOf(NodeId id) const { return m_simulation.nameOf(id); }
    [[nodiscard]] std::span<const trace::Region> regions() const
    {
        return m_simulation.m_config->regions;
    }

    /// Records an event and returns its id. `make` builds the event, and is called only if the run
    /// is recorded.
    template <class Make>
    EventId record(Make make) const
    {
        return m_simulation.record(m_sink, make);
    }

    /// Puts a request on the network, and returns its Send event.
    EventId send(Packet&& request, EventId cause) const
    {
        return m_simulation.sendPacket(std::move(request), cause, m_sink);
    }

    /// Schedules the alarm. `where` becomes QueueEntry::index; see EntryKind.
    void setAlarm(Alarm& alarm, Instant at, EntryKind kind, std::uint32_t where) const
    {
        m_simulation.m_eventQueue.setAlarm(alarm, {at, m_simulation.nextOrder(), where, kind});
    }

    /// Lets an idle client pull work from the open loops, without a dependency on LoadGenerator.
    [[nodiscard]] std::optional<LoadOperation> takeQueuedOperation(Slot client) const
    {
        return m_simulation.m_loads.takeQueuedOperation(client);
    }

private:
    Simulation& m_simulation;
    trace::EventSink* m_sink;
};

} // namespace lightcone::sim
