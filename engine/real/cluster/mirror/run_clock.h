#pragma once

#include "engine/core/ids.h"
#include "engine/core/time.h"
#include "engine/real/cluster/wire/inputs.h"
#include "engine/trace/time_of_day.h"

#include <cstdint>
#include <deque>
#include <map>
#include <memory>
#include <optional>

namespace lightcone::real::cluster::mirror {

using trace::minClockError;

/// Clamps a timestamp from another machine, so that the sum of a few such timestamps cannot
/// overflow.
std::int64_t clampTimestamp(std::int64_t nanoseconds);

/// Corrects the hybrid times of one node. On a machine whose clock is behind, hybrid times are far
/// too early until the first message arrives, and do not advance between messages. But each entry
/// also has the node's monotonic time. So a single message reveals when all of the node's entries
/// happened, even earlier entries.
class NodeClock
{
public:
    /// The time of an input log entry. Later entries can make the time more accurate.
    class EntryTime
    {
    public:
        EntryTime() = default;
        explicit EntryTime(const cluster::HybridTime& time)
            : m_hybrid(clampTimestamp(time.physical))
        {
        }

        /// Returns the entry's time on the cluster's fastest clock. `behind` is how far the
        /// machine's clock lags behind the fastest clock, as measured by the explorer. `behind` is
        /// used only if no message has corrected the node's hybrid time.
        [[nodiscard]] std::int64_t corrected(Duration behind = {}) const;

    private:
        friend class NodeClock;
        std::int64_t m_hybrid = 0;
        std::int64_t m_monotonic = 0;
        bool m_own = false; ///< true if the hybrid time came from the machine's own clock
        std::shared_ptr<const std::int64_t> m_zero;
    };

    EntryTime read(const cluster::Entry&);

private:
    std::shared_ptr<std::int64_t> m_zero; ///< the hybrid time at which the monotonic time was 0
    std::optional<std::int64_t> m_ownZero; ///< m_zero according to the machine's own clock
};

/// Puts the events of many machines on the run's single time axis. Hybrid times order the events.
/// Where the machines' clocks agree, hybrid times also give durations; where a clock is wrong by
/// hours, the explorer's clock is used instead. The explorer's times count from the start of the
/// session and never decrease.
class RunClock
{
public:
    /// Returns the run's time for an input that arrived at the explorer's time `came`. `past` is
    /// true if the input is from before the explorer connected, so that only its hybrid time is
    /// known. `delay` is how long the input is known to have been delayed in transit.
    Instant at(const cluster::HybridTime& time, Duration came, bool past, Duration delay = {});

    /// Returns the run's current time.
    [[nodiscard]] Instant now(Duration explorer) const;

    /// Records a node's current time from a watermark.
    void watermark(NodeId node, const cluster::HybridTime& time, Duration came);

    /// Ignores a node's clock from now on.
    void forget(NodeId node);

    /// Moves the start of the run (time 0) earlier by this duration.
    void beginEarlier(Duration by);

private:
    [[nodiscard]] Instant byHybrid(const cluster::HybridTime& time) const;
    void adjustToNodeClocks(Duration came);

    std::optional<std::int64_t> m_shift; ///< the hybrid time at the start of the run
    bool m_anchored = false;
    Duration m_anchor{}; ///< the run's time minus the explorer's time
    /// How far each node's hybrid time is ahead of the explorer's clock.
    std::map<NodeId, Duration> m_ahead;
    std::optional<Duration> m_apartSince;
};

/// Estimates how far a machine's clock is ahead of the explorer's, from the least delayed watermark
/// of the last ten seconds. A busy explorer receives all watermarks late, and must not mistake that
/// delay for a clock that was set back.
class ClockOffset
{
public:
    /// Adds a sample of both clocks, in nanoseconds since the Unix epoch. Returns the offset if it
    /// has changed noticeably.
    std::optional<Duration> watermark(std::int64_t theirs, std::int64_t ours);

    [[nodiscard]] Duration offset() const { return m_offset; }

private:
    struct Sample
    {
        std::int64_t heard = 0;
        Duration ahead{};
    };

    /// Each sample arrived later than the previous sample and shows a smaller offset.
    std::deque<Sample> m_best;
    Duration m_offset{};
    std::optional<Duration> m_reportedOffset;
};

} // namespace lightcone::real::cluster::mirror
