#pragma once

#include "engine/core/ids.h"
#include "engine/core/time.h"
#include "engine/node/effects.h"

#include <algorithm>
#include <cstdint>
#include <optional>

namespace lightcone::analysis::requests {

enum class Outcome : std::uint8_t {
    Succeeded,
    Failed, ///< the card classifies the reply as a failure, such as aborted or compensated
    Refused, ///< refused, or redirected by the only node that the request was meant for
    Unknown, ///< the client timed out
    Pending,
};

/// Returns the name that JSON output uses, such as "succeeded" or "underWay".
std::string_view toText(Outcome);

/// A client's request, from its submission to its end.
struct Request
{
    RequestId id{}; ///< none while the request is queued for a free client
    EventId first{}; ///< the Note that queued the request, or else `begin`
    EventId begin{}; ///< the Request event; none while queued
    EventId end{}; ///< the Reply event; none while pending
    Instant submittedAt{};
    Instant begun{};
    Instant triedAt{}; ///< when the latest attempt began
    Instant ended{};
    NodeId responder{}; ///< the peer of the Reply event
    std::uint32_t number = 0; ///< the index into RequestTracker::all()
    std::uint32_t tries = 0;
    std::uint16_t kind = 0; ///< the index of the request's type
    std::uint16_t failure = 0; ///< for Outcome::Failed, the index into Pictures::failures
    node::Answer answer = node::Answer::Unknown;
    Outcome outcome = Outcome::Pending;

    [[nodiscard]] bool isOpen() const { return outcome == Outcome::Pending; }
    [[nodiscard]] bool hasResponse() const { return answer != node::Answer::Unknown; }
    [[nodiscard]] bool isDone() const { return answer == node::Answer::Done; }

    /// Sets `outcome` and `failure`. Call this after setting `answer`. `row` is the result of
    /// failureOf().
    void setOutcome(std::optional<std::uint16_t> row)
    {
        failure = row.value_or(0);
        outcome = row       ? Outcome::Failed
            : isDone()      ? Outcome::Succeeded
            : hasResponse() ? Outcome::Refused
                            : Outcome::Unknown;
    }

    /// Returns the time from submission to the end, or to `now` while the request is pending.
    [[nodiscard]] Duration latency(Instant now = {}) const
    {
        return (isOpen() ? std::max(now, submittedAt) : ended) - submittedAt;
    }
};

} // namespace lightcone::analysis::requests
