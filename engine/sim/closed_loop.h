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
    EventId cause{}; ///< of its Request event
};

/// What the loops of one Load action have in common. Copies share the requests.
struct LoadPlan
{
    std::shared_ptr<const std::vector<node::PayloadPtr>> bodies{}; ///< nullptr: there is no load
    node::WorkloadPtr workload{};
    Duration interval{};
    Instant until{}; ///< no operation begins at or after this instant
    EventId act{}; ///< the act that started the load

    /// The request with this number: `bodies` in turn or, with a workload, `bodies` once and then
    /// the requests that the workload creates.
    [[nodiscard]] node::PayloadPtr bodyAt(std::size_t number) const
    {
        return number < bodies->size() || !workload ? (*bodies)[number % bodies->size()]
                                                    : workload->body(number - bodies->size());
    }
};

/// One client's share of a closed-loop load. An operation begins no earlier than the interval after
/// the start of the previous one, and no earlier than the think time after its end.
class ClosedLoop
{
public:
    /// A loop that does not run.
    ClosedLoop() = default;

    /// The loop of the client at `position` in the load's list. Draws the first think time.
    ClosedLoop(const Load&, LoadPlan, std::size_t position, const Dice&, Instant now);

    [[nodiscard]] bool isRunning() const { return m_plan.bodies != nullptr; }

    /// Whether the next operation would begin after the end of the load.
    [[nodiscard]] bool hasExpired(Instant now) const;

    /// The earliest start of the next operation.
    [[nodiscard]] Instant nextStart() const { return m_nextStart; }

    /// Returns the operation that the client begins now.
    LoadOperation takeOperation(Instant now);

    /// Starts the think time, because an operation of the client has ended.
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
