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
    Failed, ///< answered with a reply that the card calls a failure: aborted, undone
    Refused, ///< or redirected by the one node that it was meant for
    Unknown, ///< its client gave up
    Pending,
};

/// The words of JSON: "succeeded", "underWay".
std::string_view toText(Outcome);

/// A client's request, from when it was wanted to its end.
struct Request
{
    RequestId id{}; ///< none while it waits in line for a free client
    EventId first{}; ///< `begin`, or the note that it waits in line
    EventId begin{}; ///< its Request event; none while it waits in line
    EventId end{}; ///< its Reply event; none while it is under way
    Instant submittedAt{};
    Instant begun{};
    Instant triedAt{}; ///< when its newest try began
    Instant ended{};
    NodeId responder{}; ///< the node that its Reply event names
    std::uint32_t number = 0; ///< its place in Requests::all()
    std::uint32_t tries = 0;
    std::uint16_t kind = 0; ///< the index of its type
    std::uint16_t failure = 0; ///< if it has failed: the row of Pictures::failures
    node::Answer answer = node::Answer::Unknown;
    Outcome outcome = Outcome::Pending;

    [[nodiscard]] bool isOpen() const { return outcome == Outcome::Pending; }
    [[nodiscard]] bool hasResponse() const { return answer != node::Answer::Unknown; }
    [[nodiscard]] bool isDone() const { return answer == node::Answer::Done; }

    /// Call this once `answer` is set. `row`: see failureOf().
    void setOutcome(std::optional<std::uint16_t> row)
    {
        failure = row.value_or(0);
        outcome = row       ? Outcome::Failed
            : isDone()      ? Outcome::Succeeded
            : hasResponse() ? Outcome::Refused
                            : Outcome::Unknown;
    }

    /// Up to `now` while it is under way.
    [[nodiscard]] Duration latency(Instant now = {}) const
    {
        return (isOpen() ? std::max(now, submittedAt) : ended) - submittedAt;
    }
};

} // namespace lightcone::analysis::requests
