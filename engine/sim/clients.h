#pragma once

#include "engine/core/ids.h"
#include "engine/core/time.h"
#include "engine/node/client.h"
#include "engine/node/protocol.h"
#include "engine/sim/closed_loop.h"
#include "engine/sim/event_queue.h"
#include "engine/sim/packet.h"
#include "engine/sim/settings.h"

#include <boost/container/small_vector.hpp>

#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <utility>
#include <vector>

namespace lightcone::sim {

class ClientPort;

/// All state of one simulated client.
struct SimulatedClient
{
    node::Client client;
    Alarm alarm{}; ///< its timeout, the end of its back-off, or its closed loop's next operation
    EventId request{}; ///< the event that began the operation
    EventId cause{}; ///< the cause of the client's next event
    EventId lastSend{};
    ClosedLoop loop{};

    /// The first and last sequence number of each series of operations that ended as done.
    boost::container::small_vector<std::pair<std::uint32_t, std::uint32_t>, 2> done{};
};

/// The clients of a world, addressed by their slots. It drives each node::Client, and turns the
/// client's effects into events and messages. Between two calls no effect is left to execute, and a
/// client's alarm is armed exactly if the client waits for an instant.
class Clients
{
public:
    Clients(const node::Protocol&, const node::Setup&, const Settings&);

    [[nodiscard]] std::size_t size() const { return m_clients.size(); }
    [[nodiscard]] std::span<const SimulatedClient> all() const { return m_clients; }
    [[nodiscard]] const SimulatedClient& at(Slot slot) const
    {
        return m_clients[slot - m_firstSlot];
    }
    [[nodiscard]] NodeId idOf(Slot slot) const { return at(slot).client.self(); }
    [[nodiscard]] std::vector<NodeId> ids() const;

    /// The slot of the client with this id; nothing if there is no such client.
    [[nodiscard]] std::optional<Slot> find(NodeId) const;

    /// The client that the nodes know or knew by this id; nothing for a client of real nodes.
    [[nodiscard]] std::optional<Slot> findByIdAtNodes(NodeId) const;

    /// Whether a client has learned that this operation is done. The id is as the nodes know it.
    [[nodiscard]] bool wasDone(RequestId) const;

    /// The number of operations that were submitted and have not ended.
    [[nodiscard]] std::size_t openRequests() const;
    [[nodiscard]] bool hasClosedLoop() const;

    /// Begins an operation, or queues it at a busy client. `to` is as in Request.
    void submit(const ClientPort&, Slot, node::PayloadPtr body, NodeId to, EventId cause);

    /// Hands a reply to its client. `delivery` is the reply's Deliver event.
    void onReply(const ClientPort&, const Packet&, NodeId from, EventId delivery);

    /// The network has made a copy of this request.
    void onDuplicated(const Packet&);

    /// Ends the client's timeout or pause now, even if its alarm is not due yet.
    void wake(const ClientPort&, Slot);

    /// Agenda::validateTop() for the client's alarm.
    bool validateTop(EventQueue& agenda, Slot slot)
    {
        return agenda.validateTop(mutableAt(slot).alarm);
    }

    /// The entry of the client's alarm has been taken from the agenda.
    void onAlarm(const ClientPort&, Slot);

    /// Replaces the client's closed loop. An operation that has begun continues.
    void setClosedLoop(const ClientPort&, Slot, ClosedLoop);
    void stopClosedLoops(const ClientPort&);
    void reseed(std::uint64_t seed);

    /// Overwrites a client with a state that at() has returned. For DetachedNodeRunner.
    void restoreState(Slot slot, const SimulatedClient& state) { mutableAt(slot) = state; }

private:
    SimulatedClient& mutableAt(Slot slot) { return m_clients[slot - m_firstSlot]; }
    void advance(const ClientPort&, Slot);
    std::optional<Instant> advanceClosedLoop(SimulatedClient&, Instant now);
    void performEffects(const ClientPort&, Slot);

    Slot m_firstSlot; ///< the clients' slots follow those of the members
    std::vector<SimulatedClient> m_clients;
    node::Client::Effects m_effects; ///< a buffer that is reused
};

} // namespace lightcone::sim
