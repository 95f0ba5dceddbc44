#pragma once

#include "engine/analysis/requests/cause.h"
#include "engine/trace/queues.h"

#include <optional>
#include <span>

namespace lightcone::analysis::requests {

/// One part of a critical path.
struct PathSegment
{
    enum class Kind : std::uint8_t {
        ClientQueue, ///< the request waited for a free client
        Travel, ///< a message from `node` to `peer`
        Disk,
        Work,
        Queue,
        Lock,
        Timer,
        Retry, ///< the back-off of a client or node after a failed attempt
        Silence, ///< `node` waited for a response that was not in flight
        Stopped, ///< `node` was down or paused
        Unknown,
    };

    Kind kind = Kind::Unknown;
    NodeId node{};
    NodeId peer{};
    EventId event{}; ///< where the segment begins: a Send or a step
    CausePtr cause{}; ///< without root causes, only describes what was waited for
    Instant from{};
    Instant to{};
    bool isOfFailedTry = false; ///< true if the segment is part of a client's failed attempt
    /// For Queue and Work, the CPU of `node`. For Travel, the resource that the message waited for
    /// before it left.
    trace::Resource resource = trace::Resource::None;
    bool isBehindWork = false; ///< true for a Queue in front of the node's own work

    [[nodiscard]] Duration length() const { return to - from; }
    [[nodiscard]] DelayShare share() const { return {cause, length(), length(), to}; }
};

/// Returns the name that JSON output uses, such as "travel".
std::string_view toText(PathSegment::Kind);

/// The sequence of messages, disk writes and waits that determined a request's latency.
struct CriticalPath
{
    std::vector<PathSegment>
        segments{}; ///< in order and without gaps, so they add up to the latency
    NodeId lastTarget{}; ///< the node that received the last attempt
    CausePtr failure{}; ///< why the request did not succeed

    /// Returns the nodes that worked on the request, ordered by id.
    [[nodiscard]] std::vector<NodeId> nodes() const;
};

/// What happened to a request on the nodes, although its client timed out.
struct LateOutcome
{
    bool hasArrived = true; ///< false if every attempt was lost
    std::optional<Wait> effect{}; ///< the first mark of the subject "effect"
    /// The Send of the first result, which reached the client too late or never.
    EventId response{};
};

/// Sums the segments that have root causes, by set of faults. The largest share comes first.
std::vector<DelayShare> sharesOf(std::span<const PathSegment>);

/// Returns the cause of the largest share if root causes account for over a third of the time.
/// Otherwise returns the cause of the longest ordinary wait if that takes over a third, or else
/// nullptr.
CausePtr mainCauseOf(std::span<const PathSegment>);

} // namespace lightcone::analysis::requests
