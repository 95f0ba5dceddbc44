#pragma once

#include "engine/core/time.h"

namespace lightcone::node {

/// The part of AdmissionControl that keeps a node's own queues short. New work that waits in a long
/// queue times out, and its retries keep the queue full.
///
/// As in CoDel, a burst may fill the queue, but a lasting overload keeps the queue short. With a
/// client timeout of 320 ms, a node sheds work that would wait over 80 ms, and from then on work
/// that would wait over 10 ms, until the node has shed nothing for 320 ms.
class Admission
{
public:
    /// Returns the longest queueing delay at which new work is still admitted.
    [[nodiscard]] Duration maxDelay(Instant now, Duration clientTimeout) const
    {
        constexpr int burstsInTimeout = 4;
        constexpr int shortQueuesInTimeout = 32;
        return clientTimeout / (isOverloaded(now) ? shortQueuesInTimeout : burstsInTimeout);
    }

    void recordShed(Instant now, Duration clientTimeout)
    {
        m_overloadedUntil = now + clientTimeout;
    }

    [[nodiscard]] bool isOverloaded(Instant now) const { return now < m_overloadedUntil; }

private:
    Instant m_overloadedUntil{};
};

} // namespace lightcone::node
