#pragma once

#include "engine/core/dice.h"
#include "engine/core/ids.h"
#include "engine/core/time.h"
#include "engine/node/payload.h"
#include "engine/node/workload.h"
#include "engine/sim/actions.h"

#include <cstddef>
#include <cstdint>
#include <memory>
#include <vector>

namespace lightcone::sim {

/// An operation that a load hands to a client.
struct LoadOperation
{
    node::PayloadPtr body{};
    EventId cause{}; ///< the cause of the operation's Request event
};

/// The settings that all loops of one Load action share. Copies share the request bodies.
struct LoadPlan
{
    std::shared_ptr<const std::vector<node::PayloadPtr>> bodies{}; ///< nullptr: there is no load
    node::WorkloadPtr workload{};
    Duration interval{};
    Instant until{}; ///< no operation begins at or after this instant
    EventId act{}; ///< the Act event that started the load

    /// Returns the request with this number. Without a workload, the requests cycle through
    /// `bodies`. With a workload, `bodies` is used once, and the workload generates the rest.
    [[nodiscard]] node::PayloadPtr bodyAt(std::size_t number) const
    {
        return number < bodies->size() || !workload ? (*bodies)[number % bodies->size()]
                                                    : workload->body(number - bodies->size());
    }
};

/// One client's share of a closed-loop load. An operation starts when both the interval has passed
/// since the previous operation started, and the think time has passed since that operation ended.
class ClosedLoop
{
public:
    /// Creates a loop that is not running.
    ClosedLoop() = default;

    /// Creates the loop for the client at `position` in the load's list, and draws the first think
    /// time.
    ClosedLoop(const Load&, LoadPlan, std::size_t position, const Dice&, Instant now);

    [[nodiscard]] bool isRunning() const { return m_plan.bodies != nullptr; }

    /// Returns true if the next operation would start after the end of the load.
    [[nodiscard]] bool hasExpired(Instant now) const;

    /// Returns the earliest time at which the next operation may start.
    [[nodiscard]] Instant nextStart() const { return m_nextStart; }

    /// Returns the operation that the client begins now.
    LoadOperation takeOperation(Instant now);

    /// Starts the think time. Call this when an operation of the client has ended.
    void onFinished(Instant now);

    void reseed(std::uint64_t seed) { m_dice = m_dice.fork(seed); }

private:
    LoadPlan m_plan{};
    std::size_t m_nextRequest = 0;
    std::size_t m_stride = 1; ///< the number of clients that share the load's requests
    Instant m_nextStart{};
    LatencyModel m_think{};
    Dice m_dice{};
};

} // namespace lightcone::sim
