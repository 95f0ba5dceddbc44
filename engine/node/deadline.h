#pragma once

#include "engine/core/time.h"

#include <boost/describe/class.hpp>

#include <algorithm>
#include <optional>

namespace lightcone::node {

/// The time, on this node's clock, at which a client gives up its operation. Until then, the client
/// accepts a response to any of its attempts.
///
/// Clocks differ between nodes, so a request or message carries the remaining time, and the
/// receiver counts from the arrival. Safety must not depend on a deadline: clocks can jump, and
/// a client need not send one.
struct Deadline
{
    std::optional<Instant> at{}; ///< nullopt if unknown; such a deadline never passes

    /// Returns the receiver's deadline, given the result of timeLeft() at the sender.
    static constexpr Deadline after(Instant now, Duration timeLeft)
    {
        constexpr Duration max = std::chrono::hours(24); // Clients can send any number.
        return timeLeft > Duration::zero() && timeLeft <= max ? Deadline{now + timeLeft}
                                                              : Deadline{};
    }

    /// Returns the remaining time: zero if the deadline is unknown, and otherwise at least 1 ns.
    [[nodiscard]] constexpr Duration timeLeft(Instant now) const
    {
        return at ? std::max(*at - now, Duration(1)) : Duration::zero();
    }

    [[nodiscard]] constexpr bool hasPassed(Instant now) const { return at && now >= *at; }

    friend constexpr bool operator==(const Deadline&, const Deadline&) = default;
};
BOOST_DESCRIBE_STRUCT(Deadline, (), (at))

} // namespace lightcone::node
