#pragma once

#include "engine/analysis/requests/conditions.h"
#include "engine/analysis/requests/path.h"

namespace lightcone::explain::episodes {

/// The time that a request's message waited in the queue of a CPU or a link.
struct RequestQueueWait
{
    /// Messages of one type, or all timers.
    struct MessageGroup
    {
        std::string type{}; ///< the message type; empty for timers
        std::uint64_t count = 0;
    };

    trace::Resource resource = trace::Resource::None;
    NodeId node{};
    NodeId peer{};
    Instant from{};
    Instant to{};
    EventId event{}; ///< the event of the path segment
    /// Set instead of the times if the queue was full: the message's Drop event.
    EventId overflow{};

    /// The messages that were ahead in the queue and have been delivered since. The group that took
    /// longest comes first.
    std::vector<MessageGroup> ahead{};
};

/// Adjacent segments of a request's path that are described in one sentence.
struct SegmentGroup
{
    enum class Kind : std::uint8_t {
        Routine, ///< messages and disk writes without any disruption
        Waiting, ///< waiting or working, with no known fault
        Hindered,
        Aftermath, ///< the faults had ended, but the wait continued
    };

    Kind kind = Kind::Routine;
    Instant from{};
    Instant to{};
    analysis::requests::PathSegment main{}; ///< the segment that represents the group
    Duration mainDuration{}; ///< the total time of the segments that resemble `main`
    analysis::requests::FaultIds faults{};
    /// The nodes that the messages passed; for a group that is not Routine, the nodes that the
    /// client tried.
    std::vector<NodeId> route{};
    Duration disks{};
    std::uint64_t sendCount =
        0; ///< how often the waiting node sent the same type of message to one peer
    NodeId gaveUp{}; ///< the node that abandoned its wait at the end of the group
    NodeId triedAgain{}; ///< the node whose timer ended the group
    RequestQueueWait queue{};

    [[nodiscard]] Duration length() const { return to - from; }
};

/// Returns the name used in JSON, such as "hindered".
std::string_view toText(SegmentGroup::Kind);

constexpr std::size_t maxSegmentGroups = 7;

/// Returns groups that cover the same time as the segments, without gaps. A message or a write that
/// takes longer than `longestRoutine` gets a group of its own.
std::vector<SegmentGroup> groupSegments(std::span<const analysis::requests::PathSegment>,
                                        const analysis::requests::FaultConditions&,
                                        Duration longestRoutine);

} // namespace lightcone::explain::episodes
