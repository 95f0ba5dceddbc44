#pragma once

#include "engine/sim/world.h"

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <utility>

namespace lightcone::sim {

/// All that Clients and Loads may do with their world. The world makes a port for one call, and
/// nothing stores it, so a copy of the world holds no reference to the original.
class ClientPort
{
public:
    ClientPort(World& world, trace::Sink* sink)
        : m_world(world)
        , m_sink(sink)
    {
    }
    ClientPort(const ClientPort&) = delete;
    ClientPort& operator=(const ClientPort&) = delete;

    [[nodiscard]] Instant now() const { return m_world.instant(); }
    [[nodiscard]] Slot slotOf(NodeId id) const { return m_world.slotOf(id); }
    [[nodiscard]] std::string nameOf(NodeId id) const { return m_world.nameOf(id); }
    [[nodiscard]] std::span<const trace::Region> regions() const { return m_world.m_plan->regions; }

    /// Numbers the next event. `make` is called only if the run is recorded.
    template <class Make>
    EventId record(Make make) const
    {
        return m_world.record(m_sink, make);
    }

    /// Puts a request on the network, and returns its Send event.
    EventId send(Packet&& request, EventId cause) const
    {
        return m_world.leave(std::move(request), cause, m_sink);
    }

    /// `kind` and `where` are as in Due.
    void setAlarm(Alarm& alarm, Instant at, DueKind kind, std::uint32_t where) const
    {
        m_world.m_agenda.set(alarm, {at, m_world.nextOrder(), where, kind});
    }

    /// Lets an idle client pull work from the open loops, without a dependency on Loads.
    [[nodiscard]] std::optional<LoadOperation> takeQueuedOperation(Slot client) const
    {
        return m_world.m_loads.takeQueuedOperation(client);
    }

private:
    World& m_world;
    trace::Sink* m_sink;
};

} // namespace lightcone::sim
