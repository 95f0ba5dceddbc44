#pragma once

#include "engine/real/cluster/wire/messages.h"

#include <algorithm>

namespace lightcone::real::cluster {

/// A time in which a node read no requests, because it was paused or stood still.
struct Interruption
{
    Instant from{};
    Instant to{};
};

/// The age of each request on one connection: what its client says, plus its time in the socket
/// while the node was interrupted. No clocks of two machines are compared.
class RequestAges
{
public:
    explicit RequestAges(Instant opened)
        : m_arrived(opened)
    {
    }

    /// `lastArrival` returns when the newest bytes reached the socket. A request waited at least
    /// since then; that is all that is known of a client before wire 4.
    template <class LastArrival>
    Duration ageOf(const RequestHeader& header, Instant now, const Interruption& newest,
                   LastArrival lastArrival)
    {
        auto arrived = now;
        if (m_arrived < newest.to) {
            arrived = header.sincePrevious > Duration::zero()
                ? m_arrived + std::min(header.sincePrevious, now - m_arrived)
                : lastArrival();
        }
        m_arrived = arrived < newest.to ? std::min(std::max(arrived, newest.from), now) : now;
        const bool isKnown = header.age > Duration::zero() && header.age <= std::chrono::hours(24);
        return (isKnown ? header.age : Duration::zero()) + (now - m_arrived);
    }

private:
    Instant m_arrived; ///< of the previous request
};

} // namespace lightcone::real::cluster
