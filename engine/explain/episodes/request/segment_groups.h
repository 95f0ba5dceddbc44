#pragma once

#include "engine/analysis/requests/conditions.h"
#include "engine/analysis/requests/path.h"

namespace lightcone::explain::episodes {

/// The queue of a processor or link in which a request's message stood.
struct RequestQueueWait
{
    /// Messages of one type, or all timers.
    struct MessageGroup
    {
        std::string type{}; ///< empty: timers
        std::uint64_t count = 0;
    };

    trace::Resource resource = trace::Resource::None;
    NodeId node{};
    NodeId peer{};
    Instant from{};
    Instant to{};
    EventId event{}; ///< of its leg
    EventId overflow{}; ///< in place of the times: the Drop of a message that found no room

    /// What was in the queue before it, and has been delivered since. What took longest is first.
    std::vector<MessageGroup> ahead{};
};

/// Neighbouring legs of a request's path that one sentence tells.
struct SegmentGroup
{
    enum class Kind : std::uint8_t {
        Routine, ///< messages and disks, with nothing in their way
        Waiting, ///< or working, while nothing is known to have gone wrong
        Hindered,
        Aftermath, ///< its faults were over, and the wait was not
    };

    Kind kind = Kind::Routine;
    Instant from{};
    Instant to{};
    analysis::requests::PathSegment main{}; ///< the one that stands for all
    Duration mainDuration{}; ///< the time of the legs that are like it
    analysis::requests::FaultIds faults{};
    std::vector<NodeId> route{}; ///< of its messages; unless it is routine, whom its client tried
    Duration disks{};
    std::uint64_t sendCount =
        0; ///< how often the waiting node sent one peer the same type of message
    NodeId gaveUp{}; ///< at its end
    NodeId triedAgain{}; ///< a timer of this node ended it
    RequestQueueWait queue{};

    [[nodiscard]] Duration length() const { return to - from; }
};

/// The words of JSON: "hindered".
std::string_view toText(SegmentGroup::Kind);

constexpr std::size_t maxSegmentGroups = 7;

/// They cover the same time as the legs, without gaps. A message or a write that takes more
/// than `longestRoutine` is told by itself.
std::vector<SegmentGroup> groupSegments(std::span<const analysis::requests::PathSegment>,
                                        const analysis::requests::FaultConditions&,
                                        Duration longestRoutine);

} // namespace lightcone::explain::episodes
