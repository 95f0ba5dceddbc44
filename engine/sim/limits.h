#pragma once

#include "engine/faults/network/conditions.h"
#include "engine/sim/event_queue.h"

#include <algorithm>
#include <deque>
#include <utility>

namespace lightcone::sim {

/// Accumulates the time during which a CPU or a link is busy.
class BusyTime
{
public:
    /// Sets the planned busy interval, replacing whatever was planned after `now`.
    void setBusyInterval(Instant now, Instant from, Instant until)
    {
        countUpTo(now);
        m_from = std::max(from, now);
        m_until = until;
    }

    /// Returns the busy time between the previous call and `end`.
    Duration takeBusyTime(Instant end)
    {
        countUpTo(end);
        return std::exchange(m_sum, {});
    }

    [[nodiscard]] Instant until() const { return m_until; }

private:
    void countUpTo(Instant end)
    {
        m_sum += std::max(std::min(m_until, end) - m_from, Duration::zero());
        m_from = std::max(m_from, end);
    }

    Instant m_from{};
    Instant m_until{};
    Duration m_sum{};
};

/// A member's CPU, which serves messages and timers one at a time in order of arrival.
struct Processor
{
    faults::network::CpuCondition condition{};
    Duration stepTime{};
    std::deque<QueueEntry> queue{}; ///< the first entry is being served
    Instant freeSince{};
    /// The order number of the event that ends the current work; 0 if there is none.
    std::uint64_t order = 0;
    BusyTime busy{};
};

} // namespace lightcone::sim
