#pragma once

#include "engine/kv/pace.h"
#include "engine/protocols/replication/entry.h"
#include "engine/protocols/replication/parameters.h"

#include <boost/describe/class.hpp>

#include <optional>

namespace lightcone::protocols::replication {

/// Flow control ends after this many heartbeats in which it was not needed.
inline constexpr int calmHeartbeats = 100;

/// Limits the number of messages in flight to a busy follower.
struct Batching
{
    kv::Feed messages{}; ///< each message counts as one min window, whatever its size
    kv::Pace pace{}; ///< limits the size of a batch
    Instant fullAt{}; ///< when the window was last full
    /// The min time from Ack::at to the arrival, which includes the offset between the two clocks.
    std::optional<Duration> quickestReturn{};

    /// Returns when an acknowledgement would have arrived without waiting at the follower.
    /// `receivedAt` is Ack::at, and `sentAt` is when the acknowledged message was sent.
    [[nodiscard]] Instant undelayedArrival(Instant now, Instant sentAt, Instant receivedAt);
};
BOOST_DESCRIBE_STRUCT(Batching, (), (messages, pace, fullAt, quickestReturn))

/// Measures how fast a follower acknowledges writes, by timing one message at a time. Unlike
/// Follower, this record outlasts a view. Safety does not depend on it.
struct FollowerFlow
{
    std::optional<kv::Unanswered> timed{};
    std::optional<Duration> quickest{};
    std::optional<Instant> heardAt{};
    bool fellSilent = false; ///< true if the follower was silent for too long in this round trip
    /// The number of consecutive round trips for which a member would have been removed.
    std::uint32_t stalls = 0;
    Instant stalledAt{}; ///< when the last of these round trips ended
    std::optional<Batching> batching{};

    /// Records that the entries before `end` were sent.
    void send(Instant now, Index end);

    /// Counts a message with the entries before `end` against the window of `batching`.
    void countMessage(Instant now, const Parameters&, Index end);

    /// Records that the follower has the entries up to `match`, of those before `next`. Begins or
    /// ends batching.
    void confirm(Instant now, const Parameters&, Index match, Index next);

    /// Records that the follower has reported a gap.
    void recordGap(Instant now, const Parameters&);

    /// Empties the window, because the messages in flight may never be acknowledged.
    void forgetMessages();

    [[nodiscard]] bool hasWindowSpace(const Parameters&) const;

    /// Returns true if a member would have been removed in the last or the current round trip.
    [[nodiscard]] bool hasStalled(Instant now, const Parameters&) const;

    /// Returns true if the follower has stalled repeatedly, and has not acknowledged a write in
    /// time since then. Without writes, nothing shows a repair, so the result expires.
    [[nodiscard]] bool keepsStalling(Instant now, const Parameters&) const;
};
BOOST_DESCRIBE_STRUCT(FollowerFlow, (),
                      (timed, quickest, heardAt, fellSilent, stalls, stalledAt, batching))

} // namespace lightcone::protocols::replication
