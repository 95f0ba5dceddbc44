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

/// Starts and stops the loads of a world. It hands each closed loop to its client, and runs the
/// open loops itself. A client gets new operations from at most one load; operations that an older
/// open loop has queued are still executed.
class LoadGenerator
{
public:
    /// Starts the load, and ends the earlier loads of its clients.
    void start(const ClientPort&, Clients&, const Load&, EventId act);
    void stopAll(const ClientPort&, Clients&);

    /// Forks the dice of the open loops, and of all loads that start later.
    void reseed(std::uint64_t seed);

    /// Whether an open loop has operations that are queued or have yet to arrive.
    [[nodiscard]] bool hasOpenLoop() const;
    [[nodiscard]] std::size_t queuedOperations() const;

    /// Removes and returns the oldest queued operation of the client's open loops, if there is one.
    std::optional<LoadOperation> takeQueuedOperation(Slot client);

    /// Open loops are numbered from 0. One that has ended keeps its number.
    [[nodiscard]] std::size_t openLoopCount() const { return m_openLoops.size(); }

    /// The open loop that the client belongs to, unless its last operation has arrived.
    [[nodiscard]] std::optional<std::size_t> findOpenLoop(Slot client) const;

    /// The alarm is off if the loop has ended.
    [[nodiscard]] const Alarm& nextArrival(std::size_t loop) const
    {
        return m_openLoops[loop].alarm;
    }

    /// A client that stands for the loop in an Arrive action: a free one, or else the first.
    [[nodiscard]] Slot representativeOf(std::size_t loop, const Clients&,
                                        std::span<const trace::Region>) const;

    /// The loop's next operation arrives now, even if it is not due yet. A free client begins it;
    /// without one it is queued.
    void startNextArrival(const ClientPort&, Clients&, std::size_t loop);

    /// Agenda::validateTop() for the loop's alarm.
    bool validateTop(EventQueue& agenda, std::size_t loop)
    {
        return agenda.validateTop(m_openLoops[loop].alarm);
    }

    /// The entry of the loop's alarm has been taken from the agenda.
    void onAlarm(const ClientPort&, Clients&, std::size_t loop);

private:
    /// Operations arrive at given times, whether or not earlier ones have ended.
    struct OpenLoop
    {
        LoadPlan plan{};
        std::vector<Slot> clients{};
        bool isPoisson = false;
        Dice dice{};
        std::size_t nextRequest = 0;
        Alarm alarm{};
        std::deque<LoadOperation> queue{}; ///< each caused by the Note that says that it is queued

        [[nodiscard]] bool includes(Slot client) const;
        [[nodiscard]] std::optional<Slot> findFreeClient(const Clients&,
                                                         std::span<const trace::Region>) const;
    };

    void planArrival(const ClientPort&, std::size_t loop, Instant since);

    std::vector<OpenLoop> m_openLoops;
    std::optional<std::uint64_t> m_newSeed; ///< of the last Reseed
};

} // namespace lightcone::sim
