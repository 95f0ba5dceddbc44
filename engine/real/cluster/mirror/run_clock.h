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

/// A time of another machine, limited so that sums of a few such times cannot overflow.
std::int64_t clampTimestamp(std::int64_t nanoseconds);

/// Corrects the hybrid times of one node. On a machine whose clock is behind, they stand far too
/// early until the first message arrives, and stand still between messages. Each entry also has the
/// node's monotonic time. So one message tells when all its entries happened, even earlier ones.
class NodeClock
{
public:
    /// The time of an entry. Later entries can improve it.
    class EntryTime
    {
    public:
        EntryTime() = default;
        explicit EntryTime(const cluster::HybridTime& time)
            : m_hybrid(clampTimestamp(time.physical))
        {
        }

        /// On the cluster's fastest clock. behind: how far the machine's own clock is behind that
        /// one, as the explorer has measured; it is used if no message has told the node.
        [[nodiscard]] std::int64_t corrected(Duration behind = {}) const;

    private:
        friend class NodeClock;
        std::int64_t m_hybrid = 0;
        std::int64_t m_monotonic = 0;
        bool m_own = false; ///< the hybrid time is that of the machine's own clock
        std::shared_ptr<const std::int64_t> m_zero;
    };

    EntryTime read(const cluster::Entry&);

private:
    std::shared_ptr<std::int64_t> m_zero; ///< the hybrid time at which the monotonic time was 0
    std::optional<std::int64_t> m_ownZero; ///< the same by the machine's own clock
};

/// Gives events of many machines one time: the run's. Hybrid times order events. Where the
/// machines' clocks agree, they also give durations; where a clock is wrong by hours, the
/// explorer's clock is used. Explorer times count from the session's start and never decrease.
class RunClock
{
public:
    /// The run's time of an input that arrived at `came`. past: it is from before the explorer
    /// connected, so only its hybrid time is known. delay: it is known to have waited so long on
    /// its way.
    Instant at(const cluster::HybridTime& time, Duration came, bool past, Duration delay = {});

    /// The run's current time.
    [[nodiscard]] Instant now(Duration explorer) const;

    /// A node's watermark gives its current time.
    void watermark(NodeId node, const cluster::HybridTime& time, Duration came);

    /// Ignores a node's clock from now on.
    void forget(NodeId node);

    /// Moves the run's time 0 back.
    void beginEarlier(Duration by);

private:
    [[nodiscard]] Instant byHybrid(const cluster::HybridTime& time) const;
    void adjustToNodeClocks(Duration came);

    std::optional<std::int64_t> m_shift; ///< the hybrid time at the start of the run
    bool m_anchored = false;
    Duration m_anchor{}; ///< the run's time minus the explorer's time
    std::map<NodeId, Duration> m_ahead; ///< by node: how far its hybrid time is ahead of the
                                        ///< explorer's clock
    std::optional<Duration> m_apartSince;
};

/// How far a machine's clock is ahead of the explorer's, from the watermark of the last ten seconds
/// with the least delay. A busy explorer receives everything late and must not take that for a
/// clock that was set back.
class ClockOffset
{
public:
    /// Both clocks in nanoseconds since the Unix epoch. Returns the offset when it has changed
    /// noticeably.
    std::optional<Duration> watermark(std::int64_t theirs, std::int64_t ours);

    [[nodiscard]] Duration offset() const { return m_offset; }

private:
    struct Sample
    {
        std::int64_t heard = 0;
        Duration ahead{};
    };

    std::deque<Sample> m_best; ///< each arrived later than the previous one and shows a smaller
                               ///< offset
    Duration m_offset{};
    std::optional<Duration> m_reportedOffset;
};

} // namespace lightcone::real::cluster::mirror
