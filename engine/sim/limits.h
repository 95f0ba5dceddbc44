#pragma once

#include "engine/faults/network/conditions.h"
#include "engine/sim/event_queue.h"

#include <algorithm>
#include <deque>
#include <utility>

namespace lightcone::sim {

/// Adds up the time in which a processor or link works.
class BusyTime
{
public:
    /// Replaces the work that was planned from now on.
    void setBusyInterval(Instant now, Instant from, Instant until)
    {
        countUpTo(now);
        m_from = std::max(from, now);
        m_until = until;
    }

    /// The busy time between the previous call and `end`.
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

/// Serves a member's messages and timers one at a time, in the order of their arrival.
struct Processor
{
    faults::network::CpuCondition condition{};
    Duration stepTime{};
    std::deque<QueueEntry> queue{}; ///< it works on the first
    Instant freeSince{};
    std::uint64_t order = 0; ///< of the agenda entry for the end of that work; 0: none
    BusyTime busy{};
    Instant overloadedUntil{}; ///< see World::shouldShed()
};

} // namespace lightcone::sim
