#pragma once

#include "engine/trace/marks.h"
#include "engine/trace/trace.h"

#include <vector>

/// What a simulation records of its limited processors and links. These facts are marks, so they
/// change no hash.
namespace lightcone::trace {

/// Files store these numbers.
enum class Resource : std::uint8_t {
    None,
    Cpu,
    Uplink, ///< the bandwidth that all links from one node share
    Link,
};

/// Details of a Drop. They are no DropReason, because those are part of the wire.
constexpr std::uint8_t droppedUnsent = 254; ///< its sender crashed before the last byte had left
constexpr std::uint8_t droppedByOverflow = 253; ///< the receiver's queue was full
constexpr std::string_view unsentWord = "unsent";
constexpr std::string_view overflowWord = "overflow";

/// A message or timer stood in a queue. A processor then worked on it until its step's event.
struct QueueWait
{
    Resource resource = Resource::None;
    Instant from{};
    Instant to{}; ///< the maximum: not known yet
};

/// Utilisation is reported at the first event after each such period.
constexpr Duration utilisationPeriod = std::chrono::milliseconds(100);

constexpr Instant startOfPeriod(Instant at)
{
    return at - at.time_since_epoch() % utilisationPeriod;
}

/// Only a busy resource is reported: one at which a random arrival more likely waits than not.
constexpr std::uint32_t busyPercent = 50;

struct Utilisation
{
    Resource resource = Resource::None;
    NodeId node{};
    NodeId peer{}; ///< of a Link
    Instant from{}; ///< it ends where the period of its event starts
    std::uint32_t percent = 0;
};

void markQueueWait(node::MarkSink&, const QueueWait&);
void markUtilisation(node::MarkSink&, const Utilisation&);

/// Whether one of these two functions has made it.
bool isQueueMark(const MarkLog&, const MarkLog::Entry&);

/// The index of the first mark of this event, or of a later one.
std::uint64_t firstMarkOfEvent(const MarkLog&, EventId);

/// A Deliver or Timer has the waits that are over, in order. The Send of a request or reply has
/// the expected ones, because its client may give up before it is delivered.
std::vector<QueueWait> queueWaitsOf(const Trace&, EventId);

/// The newest report at or before that event, the busiest first.
std::vector<Utilisation> utilisationAt(const Trace&, EventId);

} // namespace lightcone::trace
