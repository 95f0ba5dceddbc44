#include "engine/real/cluster/mirror/run_clock.h"

#include "engine/faults/actions/verbs.h"

#include <algorithm>

namespace lightcone::real::cluster::mirror {

namespace {

using std::chrono::milliseconds;
using std::chrono::seconds;

/// The largest plausible delay between an input's hybrid time and its arrival: nodes send in
/// batches, and networks are slow at times.
constexpr Duration maxBehind = milliseconds(500);
constexpr Duration maxAhead = milliseconds(20);

/// If the hybrid times of all nodes differ from the explorer's clock by this much for this long,
/// somebody has set a clock.
constexpr Duration clocksApart = seconds(1);
constexpr Duration clocksApartFor = seconds(1);

constexpr Duration beatsKept = seconds(10);
constexpr Duration offsetWorthTelling = milliseconds(1);
constexpr Duration offsetBelowNotice = milliseconds(3);

/// The tolerance between a node's two clock readings. The node reads the clocks one after the
/// other, and may be descheduled in between.
constexpr Duration betweenReadings = milliseconds(100);

} // namespace

std::int64_t clampTimestamp(std::int64_t nanoseconds)
{
    constexpr std::int64_t maximum = Duration(std::chrono::years(130)).count();
    return std::clamp<std::int64_t>(nanoseconds, 0, maximum);
}

std::int64_t NodeClock::EntryTime::corrected(Duration behind) const
{
    const Duration error(m_zero ? clampTimestamp(*m_zero + m_monotonic) - m_hybrid : 0);
    if (m_own && behind >= minClockError && error < behind / 2) {
        return clampTimestamp(m_hybrid + clampTimestamp(behind.count()));
    }
    return error > betweenReadings ? m_hybrid + error.count() : m_hybrid;
}

NodeClock::EntryTime NodeClock::read(const cluster::Entry& entry)
{
    EntryTime time(entry.time);
    const auto* fault = std::get_if<cluster::FaultInjected>(&entry.what);
    const auto* card = fault != nullptr
        ? faults::actions::findVerb(faults::actions::splitVerb(fault->line).word)
        : nullptr;
    if ((card != nullptr && card->verb == faults::actions::Verb::SetClock)
        || entry.now < Instant{}) {
        *this = {}; // an operator has skewed the node's monotonic clock, so start over
        return time;
    }
    time.m_monotonic = clampTimestamp(entry.now.time_since_epoch().count());
    time.m_own = entry.time.logical == 0;
    const auto zero = time.m_hybrid - time.m_monotonic;
    if (time.m_own) {
        const Duration moved(zero - m_ownZero.value_or(zero));
        const bool changed = std::chrono::abs(moved) > betweenReadings;
        if (changed && moved < clocksApart) {
            // The wall clock was not set forward. The node's two clocks run at different rates, so
            // the old estimate is stale.
            m_zero.reset();
        }
        if (changed || !m_ownZero) {
            m_ownZero = zero;
        }
    }
    if (!m_zero) {
        m_zero = std::make_shared<std::int64_t>(zero);
    }
    *m_zero = std::max(*m_zero, zero);
    time.m_zero = m_zero;
    return time;
}

Instant RunClock::byHybrid(const cluster::HybridTime& time) const
{
    return Instant(Duration(time.physical - m_shift.value_or(time.physical)));
}

Instant RunClock::now(Duration explorer) const
{
    return m_anchored ? Instant(explorer + m_anchor) : Instant{};
}

Instant RunClock::at(const cluster::HybridTime& time, Duration came, bool past, Duration delay)
{
    if (time.physical == 0) {
        return {}; // before the first input
    }
    if (!m_shift) {
        m_shift = time.physical;
    }
    const auto hybrid = byHybrid(time);
    if (past || !m_anchored) {
        return hybrid;
    }
    const auto ours = now(came);
    return std::clamp(hybrid, ours - delay - maxBehind, ours + maxAhead);
}

void RunClock::watermark(NodeId node, const cluster::HybridTime& time, Duration came)
{
    if (!m_shift) {
        return; // the run starts at its oldest input, which is not known yet
    }
    const auto hybrid = byHybrid(time);
    if (!m_anchored) {
        m_anchored = true;
        m_anchor = hybrid.time_since_epoch() - came;
    }
    m_ahead[node] = hybrid - now(came);
    adjustToNodeClocks(came);
}

void RunClock::forget(NodeId node)
{
    m_ahead.erase(node);
}

void RunClock::beginEarlier(Duration by)
{
    m_shift = m_shift.value_or(0) - by.count();
    m_anchor += by;
}

void RunClock::adjustToNodeClocks(Duration came)
{
    auto minimum = Duration::max();
    auto maximum = Duration::min();
    for (const auto& [node, ahead] : m_ahead) {
        minimum = std::min(minimum, ahead);
        maximum = std::max(maximum, ahead);
    }
    // `apart` is the offset that all clocks share: all are ahead by at least `minimum`, or all are
    // behind by at least -`maximum`.
    const auto apart = minimum > Duration::zero() ? minimum : std::min(maximum, Duration::zero());
    if (apart < clocksApart && apart > -clocksApart) {
        m_apartSince.reset();
        // Network delay can make clocks look behind, but never ahead. So adopt a positive offset at
        // once, and a negative offset slowly, because it may be either delay or drift.
        const auto step = apart > Duration::zero() ? apart : apart / 64;
        m_anchor += step;
        for (auto& [node, ahead] : m_ahead) {
            ahead -= step;
        }
        return;
    }
    if (!m_apartSince) {
        m_apartSince = came;
    } else if (came - *m_apartSince >= clocksApartFor) {
        *m_shift += apart.count();
        for (auto& [node, ahead] : m_ahead) {
            ahead -= apart;
        }
        m_apartSince.reset();
    }
}

std::optional<Duration> ClockOffset::watermark(std::int64_t theirs, std::int64_t ours)
{
    const Sample newest{ours, Duration(theirs - ours)};
    // Drop samples with a smaller offset than the new one. Also drop samples from the future, which
    // exist if the explorer's clock was set back.
    while (!m_best.empty()
           && (m_best.back().ahead <= newest.ahead || m_best.back().heard > newest.heard)) {
        m_best.pop_back();
    }
    m_best.push_back(newest);
    while (Duration(newest.heard - m_best.front().heard) > beatsKept) {
        m_best.pop_front();
    }
    // Network delay makes the other clock look behind, so the best sample has the least delay.
    m_offset = m_best.front().ahead;
    m_offset = m_offset > -offsetBelowNotice && m_offset < offsetBelowNotice
        ? Duration::zero()
        : std::chrono::round<milliseconds>(m_offset);
    const auto change = m_reportedOffset ? m_offset - *m_reportedOffset : m_offset;
    if (!m_reportedOffset || change >= offsetWorthTelling || change <= -offsetWorthTelling) {
        m_reportedOffset = m_offset;
        return m_offset;
    }
    return std::nullopt;
}

} // namespace lightcone::real::cluster::mirror
