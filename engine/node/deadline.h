#pragma once

#include "engine/core/time.h"

#include <boost/describe/class.hpp>

#include <algorithm>
#include <optional>

namespace lightcone::node {

/// When the client of some work gives up its operation, by this node's clock. Until then it takes
/// the answer to any of its attempts.
///
/// Clocks differ, so the time that is left travels beside a request or message, and the receiver
/// counts it from the arrival. Safety must not depend on a deadline: clocks can jump, and clients
/// and peers of earlier releases send none.
struct Deadline
{
    std::optional<Instant> at{}; ///< none: unknown, so it never passes

    /// From the result of timeLeft() at the sender.
    static constexpr Deadline after(Instant now, Duration timeLeft)
    {
        constexpr Duration max = std::chrono::hours(24); // Clients can send any number.
        return timeLeft > Duration::zero() && timeLeft <= max ? Deadline{now + timeLeft}
                                                              : Deadline{};
    }

    /// Zero if the deadline is unknown, otherwise positive.
    [[nodiscard]] constexpr Duration timeLeft(Instant now) const
    {
        return at ? std::max(*at - now, Duration(1)) : Duration::zero();
    }

    [[nodiscard]] constexpr bool hasPassed(Instant now) const { return at && now >= *at; }

    friend constexpr bool operator==(const Deadline&, const Deadline&) = default;
};
BOOST_DESCRIBE_STRUCT(Deadline, (), (at))

} // namespace lightcone::node
