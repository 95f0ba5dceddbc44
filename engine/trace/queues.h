#pragma once

#include "engine/trace/marks.h"
#include "engine/trace/trace.h"

#include <vector>

/// Queueing and utilisation of a simulation's limited CPUs and links. Both are recorded as marks,
/// so they do not change the trace's hash.
namespace lightcone::trace {

/// A resource with limited capacity. Files store the numeric values.
enum class Resource : std::uint8_t {
    None,
    Cpu,
    Uplink, ///< the bandwidth that all links from one node share
    Link,
};

/// Further values for the detail of a Drop. They are not DropReasons, because that enum is part of
/// the wire protocol.
constexpr std::uint8_t droppedUnsent = 254; ///< the sender crashed before the last byte had left
constexpr std::uint8_t droppedByOverflow = 253; ///< the receiver's queue was full
constexpr std::uint8_t droppedByAdmission = 252; ///< the receiver's admission control shed it
constexpr std::string_view unsentWord = "unsent";
constexpr std::string_view overflowWord = "overflow";
constexpr std::string_view shedWord = "shed";

/// The interval that a message or timer spent in a queue. After a CPU queue, the CPU works on it
/// from `to` until the event of its step.
struct QueueWait
{
    Resource resource = Resource::None;
    Instant from{};
    Instant to{}; ///< Instant::max() if not known yet
};

/// Utilisation is reported at the first event after each period of this length.
constexpr Duration utilisationPeriod = std::chrono::milliseconds(100);

constexpr Instant startOfPeriod(Instant at)
{
    return at - at.time_since_epoch() % utilisationPeriod;
}

/// A resource is reported only from this utilisation on, where a random arrival is more likely to
/// wait than not.
constexpr std::uint32_t busyPercent = 50;

struct Utilisation
{
    Resource resource = Resource::None;
    NodeId node{};
    NodeId peer{}; ///< only for Resource::Link
    /// The start of the interval, which ends at startOfPeriod() of the reporting event.
    Instant from{};
    std::uint32_t percent = 0;
};

void markQueueWait(node::MarkSink&, const QueueWait&);
void markUtilisation(node::MarkSink&, const Utilisation&);

/// Returns true if markQueueWait() or markUtilisation() created the mark.
bool isQueueMark(const MarkLog&, const MarkLog::Entry&);

/// Returns the index of the first mark that belongs to the given event or a later event.
std::uint64_t firstMarkOfEvent(const MarkLog&, EventId);

/// Returns the queue waits of an event, in order. A Deliver or Timer has its completed waits. The
/// Send of a request or reply has the expected waits, because the client may time out before the
/// delivery.
std::vector<QueueWait> queueWaitsOf(const Trace&, EventId);

/// Returns the latest utilisation report at or before the event, with the busiest resource first.
std::vector<Utilisation> utilisationAt(const Trace&, EventId);

} // namespace lightcone::trace
