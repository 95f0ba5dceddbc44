#pragma once

#include "engine/core/error.h"
#include "engine/core/ids.h"
#include "engine/core/time.h"
#include "engine/trace/event.h"

#include <boost/describe.hpp>

#include <cstdint>
#include <optional>
#include <string>

/// Faults of disks, clocks and links. These types are also the payloads of the events that record
/// the faults.
namespace lightcone::faults::network {

enum class DiskKind : std::uint8_t {
    Healthy,
    Slow, ///< the planned latency times `factor`, or `latency`
    Full, ///< the first write fails and stops the node
    Forgetful, ///< acknowledges writes that are not durable; a crash loses the newest writes
};
BOOST_DESCRIBE_ENUM(DiskKind, Healthy, Slow, Full, Forgetful)

struct DiskCondition
{
    DiskKind kind = DiskKind::Healthy;
    double factor = 10; ///< for Slow
    Duration latency{}; ///< for Slow: if not zero, it replaces the factor
    std::uint32_t writes = 1; ///< for Forgetful: how many of the newest writes a crash loses
    friend bool operator==(const DiskCondition&, const DiskCondition&) = default;
};
BOOST_DESCRIBE_STRUCT(DiskCondition, (), (kind, factor, latency, writes))

/// Returns "slow ×10", "slow 5ms", "full" or "forgetful 3", or an empty string for a healthy disk.
std::string toText(const DiskCondition&);

/// How long a node's steps take, compared with the plan.
struct CpuCondition
{
    double factor = 1;
    Duration time{}; ///< the time per step; if not zero, it replaces the factor
    friend bool operator==(const CpuCondition&, const CpuCondition&) = default;
};
BOOST_DESCRIBE_STRUCT(CpuCondition, (), (factor, time))

/// A node's own clock, compared with the run's time.
struct ClockCondition
{
    Duration offset{}; ///< how far the clock is ahead
    double rate = 1; ///< seconds of the node's clock per second
    friend bool operator==(const ClockCondition&, const ClockCondition&) = default;
};
BOOST_DESCRIBE_STRUCT(ClockCondition, (), (offset, rate))

/// A clock that was set at some instant and has run at its own rate since.
class DriftingClock
{
public:
    [[nodiscard]] Instant localTime(Instant now) const
    {
        const auto since = now - m_since;
        return now + m_offset + Duration(driftOver(since));
    }

    /// Returns how much of the run's time passes while this clock advances by `local`.
    [[nodiscard]] Duration realDuration(Duration local) const;

    [[nodiscard]] ClockCondition condition(Instant now) const
    {
        return {localTime(now) - now, m_rate};
    }

    void set(Instant now, const ClockCondition& condition)
    {
        m_since = now;
        m_offset = condition.offset;
        m_rate = condition.rate;
    }

private:
    [[nodiscard]] std::int64_t driftOver(Duration since) const
    {
        return m_rate == 1
            ? 0
            : static_cast<std::int64_t>(static_cast<double>(since.count()) * (m_rate - 1));
    }

    Instant m_since{};
    Duration m_offset{};
    double m_rate = 1;
};

enum class RuleAction : std::uint8_t {
    Hold, ///< holds messages until the rule is removed
    Drop,
    Delay, ///< adds a delay to the link's latency
    Duplicate,
};
BOOST_DESCRIBE_ENUM(RuleAction, Hold, Drop, Delay, Duplicate)

/// Decides what happens to matching messages when they are sent. Rules are checked in order. The
/// first matching rule whose random `chance` succeeds is applied.
struct Rule
{
    RuleAction action = RuleAction::Hold;
    std::string message{}; ///< the message type, such as "Vote"; empty: any
    std::optional<NodeId> from{};
    std::optional<NodeId> to{};
    double chance = 1;
    Duration delay{}; ///< for Delay
    std::uint32_t limit = 0; ///< the max number of messages to affect; 0: no limit
    friend bool operator==(const Rule&, const Rule&) = default;
};
BOOST_DESCRIBE_STRUCT(Rule, (), (action, message, from, to, chance, delay, limit))

} // namespace lightcone::faults::network
