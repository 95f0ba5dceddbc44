#pragma once

#include "engine/core/dice.h"
#include "engine/core/ids.h"
#include "engine/core/time.h"
#include "engine/sim/actions.h"
#include "engine/sim/closed_loop.h"
#include "engine/sim/event_queue.h"
#include "engine/sim/packet.h"
#include "engine/trace/region.h"

#include <cstddef>
#include <cstdint>
#include <deque>
#include <optional>
#include <span>
#include <vector>

namespace lightcone::sim {

class ClientPort;
class Clients;

/// Starts and stops the loads of a simulation. The generator hands each closed loop to its client,
/// and runs the open loops itself. A client gets new operations from at most one load, but still
/// executes the operations that an older open loop has queued.
class LoadGenerator
{
public:
    /// Starts the load, and ends the earlier loads of its clients.
    void start(const ClientPort&, Clients&, const Load&, EventId act);
    void stopAll(const ClientPort&, Clients&);

    /// Reseeds the open loops, and all loads that start later.
    void reseed(std::uint64_t seed);

    /// Returns true if an open loop has operations that are queued or have yet to arrive.
    [[nodiscard]] bool hasOpenLoop() const;
    [[nodiscard]] std::size_t queuedOperations() const;

    /// Removes and returns the oldest queued operation of the client's open loops, if there is one.
    std::optional<LoadOperation> takeQueuedOperation(Slot client);

    /// Returns the number of open loops. They are numbered from 0, and an ended loop keeps its
    /// number.
    [[nodiscard]] std::size_t openLoopCount() const { return m_openLoops.size(); }

    /// Returns the open loop that the client belongs to. Returns nullopt if there is none, or if
    /// the loop's last operation has arrived.
    [[nodiscard]] std::optional<std::size_t> findOpenLoop(Slot client) const;

    /// Returns the alarm for the loop's next operation. The alarm is disarmed if the loop has
    /// ended.
    [[nodiscard]] const Alarm& nextArrival(std::size_t loop) const
    {
        return m_openLoops[loop].alarm;
    }

    /// Returns the client that identifies the loop in a StartArrival action: a free client, or else
    /// the first.
    [[nodiscard]] Slot representativeOf(std::size_t loop, const Clients&,
                                        std::span<const trace::Region>) const;

    /// Makes the loop's next operation arrive now, even if it is not due yet. A free client starts
    /// the operation; if no client is free, the operation is queued.
    void startNextArrival(const ClientPort&, Clients&, std::size_t loop);

    /// Calls EventQueue::validateTop() for the loop's alarm.
    bool validateTop(EventQueue& agenda, std::size_t loop)
    {
        return agenda.validateTop(m_openLoops[loop].alarm);
    }

    /// Handles the loop's alarm, whose entry has just been taken from the event queue.
    void onAlarm(const ClientPort&, Clients&, std::size_t loop);

private:
    /// A load whose operations arrive on schedule, whether or not earlier operations have ended.
    struct OpenLoop
    {
        LoadPlan plan{};
        std::vector<Slot> clients{};
        bool isPoisson = false;
        Dice dice{};
        std::size_t nextRequest = 0;
        Alarm alarm{};
        /// Each operation's cause is the Note that records its queueing.
        std::deque<LoadOperation> queue{};

        [[nodiscard]] bool includes(Slot client) const;
        [[nodiscard]] std::optional<Slot> findFreeClient(const Clients&,
                                                         std::span<const trace::Region>) const;
    };

    void planArrival(const ClientPort&, std::size_t loop, Instant since);

    std::vector<OpenLoop> m_openLoops;
    std::optional<std::uint64_t> m_newSeed; ///< the seed of the last Reseed action
};

} // namespace lightcone::sim
