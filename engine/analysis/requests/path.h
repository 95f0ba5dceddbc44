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
        ClientQueue, ///< it waited for a free client
        Travel, ///< a message from `node` to `peer`
        Disk,
        Work,
        Queue,
        Lock,
        Timer,
        Retry, ///< the pause after a try that failed, of a client or of a node
        Silence, ///< `node` waited for an answer that was not on its way
        Stopped, ///< `node` was down or paused
        Unknown,
    };

    Kind kind = Kind::Unknown;
    NodeId node{};
    NodeId peer{};
    EventId event{}; ///< where it begins: the Send, or the step
    CausePtr cause{}; ///< without obstacles, it says only what was waited for
    Instant from{};
    Instant to{};
    bool isOfFailedTry = false; ///< of the client
    /// Queue and Work: the processor of `node`. Travel: what the message waited for before it left.
    trace::Resource resource = trace::Resource::None;

    [[nodiscard]] Duration length() const { return to - from; }
    [[nodiscard]] DelayShare share() const { return {cause, length(), length(), to}; }
};

/// The words of JSON: "travel".
std::string_view toText(PathSegment::Kind);

/// Where the time of a request went.
struct CriticalPath
{
    std::vector<PathSegment>
        segments{}; ///< in order and without gaps, so they add up to its latency
    NodeId lastTarget{}; ///< the node that received its last try
    CausePtr failure{}; ///< why it did not succeed

    /// The nodes that worked for it, in the order of their ids.
    [[nodiscard]] std::vector<NodeId> nodes() const;
};

/// What the nodes made of a request whose client has given up.
struct LateOutcome
{
    bool hasArrived = true; ///< otherwise each of its tries was lost
    std::optional<Wait> effect{}; ///< the first mark of the subject "effect"
    EventId response{}; ///< the Send of the first result, which its client did not get in time
};

/// The time of the legs that have obstacles.
std::vector<DelayShare> sharesOf(std::span<const PathSegment>);

/// What has taken most of that time. Without an obstacle that matters, the longest wait.
CausePtr mainCauseOf(std::span<const PathSegment>);

} // namespace lightcone::analysis::requests
