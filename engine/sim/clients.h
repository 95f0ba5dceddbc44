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
    Alarm alarm{}; ///< for a timeout, the end of a back-off, or the closed loop's next operation
    EventId request{}; ///< the event that began the current operation
    EventId cause{}; ///< the cause of the client's next event
    EventId lastSend{};
    ClosedLoop loop{};

    /// The operations that ended as done, as ranges of sequence numbers (first, last).
    boost::container::small_vector<std::pair<std::uint32_t, std::uint32_t>, 2> done{};
};

/// The clients of a simulation, addressed by slot. This class drives each node::Client, and turns
/// the client's effects into events and messages. Between calls, no effect is pending, and a
/// client's alarm is armed if and only if the client waits for some instant.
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

    /// Returns the slot of the client with this id, or nullopt if there is no such client.
    [[nodiscard]] std::optional<Slot> find(NodeId) const;

    /// Returns the slot of the client that the nodes know or knew by this id (see
    /// node::Client::knownAs()). Returns nullopt for a client of real nodes.
    [[nodiscard]] std::optional<Slot> findByIdAtNodes(NodeId) const;

    /// Returns true if a client has learned that this operation is done. The RequestId has the
    /// client's id as the nodes know it.
    [[nodiscard]] bool wasDone(RequestId) const;

    /// Returns the number of operations that were submitted and have not ended.
    [[nodiscard]] std::size_t openRequests() const;
    [[nodiscard]] bool hasClosedLoop() const;

    /// Starts an operation, or queues it if the client is busy. `to` is as in Request.
    void submit(const ClientPort&, Slot, node::PayloadPtr body, NodeId to, EventId cause);

    /// Hands a reply to its client. `delivery` is the reply's Deliver event.
    void onReply(const ClientPort&, const Packet&, NodeId from, EventId delivery);

    /// Tells the client that the network has duplicated this request.
    void onDuplicated(const Packet&);

    /// Ends the client's timeout or pause now, even if its alarm is not due yet.
    void wake(const ClientPort&, Slot);

    /// Calls EventQueue::validateTop() for the client's alarm.
    bool validateTop(EventQueue& agenda, Slot slot)
    {
        return agenda.validateTop(mutableAt(slot).alarm);
    }

    /// Handles the client's alarm, whose entry has just been taken from the event queue.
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
