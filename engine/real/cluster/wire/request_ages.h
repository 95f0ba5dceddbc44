#pragma once

#include "engine/real/cluster/wire/messages.h"

#include <algorithm>

namespace lightcone::real::cluster {

/// An interval in which a node read no requests, because the node was paused or stalled.
struct Interruption
{
    Instant from{};
    Instant to{};
};

/// Computes the age of each request on one connection: the age that the client reports, plus the
/// time that the request waited in the socket while the node was interrupted. Clocks of different
/// machines are never compared.
class RequestAges
{
public:
    explicit RequestAges(Instant opened)
        : m_arrived(opened)
    {
    }

    /// Returns the age of a request that is read now. `lastArrival` returns when the newest bytes
    /// reached the socket. The request has waited at least since then, and nothing more is known
    /// for a client before wire version 4.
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
    Instant m_arrived; ///< the arrival time of the previous request
};

} // namespace lightcone::real::cluster
