#include "engine/analysis/availability.h"

#include <utility>

namespace lightcone::analysis {
namespace {

/// Requests that come at random seldom pause for this long.
Duration longLull(Duration pace)
{
    return std::max<Duration>(10 * pace, std::chrono::milliseconds(250));
}

} // namespace

Availability::Availability(const trace::Capabilities& source, std::optional<Duration> patience)
    : m_source(source)
    , m_patience(patience)
{
}

Duration Availability::patience() const
{
    constexpr Duration longest = std::chrono::hours(1);
    return m_patience.value_or(std::max({leastPatience, 4 * std::min(m_firstTries.value(), longest),
                                         2 * std::min(m_lastTries.shortest(), longest)}));
}

void Availability::seeFault(Instant at, Duration lateBy)
{
    m_faultAt = m_faultAt.value_or(at);
    if (m_source.seesStart) {
        m_onset = Onset{at, at};
        return;
    }
    const auto lasting = outageOf(m_lull, at);
    if (lasting && !lasting->open) {
        m_ended.push_back(*lasting);
        m_stretch.reset();
        m_lull = {};
    }
    const auto from = at - lateBy;
    m_onset = Onset{beginsAtFault(m_lull) ? m_onset->from : from, at};
    const auto lull = std::exchange(m_lastLull, {}).outage;
    if (!lull.last || lull.to <= from || lull.from < from - longestBreak
        || at - lull.to >= settlesAfter) {
        return;
    }
    const auto later = std::ranges::upper_bound(m_ended, lull.from, {}, &Outage::to);
    if (later == m_ended.end()) {
        m_ended.push_back(lull);
    } else if (later->to == lull.to) {
        later->from = lull.from;
    }
}

void Availability::seeRecovery(Instant at)
{
    if (m_onset && (!m_onset->mended || m_source.seesStart)) {
        m_onset->mended = at;
    }
}

void Availability::seeLoadEnd(Instant at)
{
    m_successes.clear();
    if (auto outage = outageOf(m_lull, at)) {
        if (m_open > 0) {
            return; // the requests that wait will end it
        }
        outage->open = false;
        m_ended.push_back(*outage);
        m_stretch.reset();
    }
    m_lull = {};
}

void Availability::seeUnrecordedNode(Instant at)
{
    m_lull = m_lastLull = {};
    if (m_open == 0) {
        m_stretch.reset();
    } else if (m_stretch) {
        m_stretch = Stretch{{at, at, false, m_stretch->outage.first}};
    }
}

bool Availability::beginsAtFault(const Lull& lull) const
{
    constexpr Duration untilAllWait = std::chrono::seconds(5);
    return m_onset && lull.pace > Duration::zero()
        && lull.outage.from > m_onset->from - 5 * lull.pace - leastPatience
        && lull.outage.from
        < std::min(m_onset->to + untilAllWait, m_onset->mended.value_or(Instant::max()));
}

/// A real node tells of a request when it gets it, so a client that waits for a node that hangs is
/// not seen. If steady successes break off at a fault, the whole time without one counts.
std::optional<Outage> Availability::outageOf(const Lull& lull, Instant until) const
{
    if (!beginsAtFault(lull)) {
        return std::nullopt;
    }
    auto outage = lull.outage;
    const auto least = outage.from <= m_onset->from ? 4 * lull.pace : longLull(lull.pace);
    if (m_onset->from == m_onset->to) {
        outage.from = std::max(outage.from, m_onset->from);
    }
    if (m_stretch) {
        outage.from = std::min(outage.from, m_stretch->outage.from);
        outage.answers = m_stretch->outage.answers;
    }
    outage.from = std::max(outage.from, m_ended.empty() ? outage.from : m_ended.back().to);
    // Clients that still waited would have come back by now.
    const auto mended = m_onset->mended.value_or(until);
    const auto end = std::max(mended, m_stretch ? m_stretch->outage.to : mended);
    outage.open = m_open > 0 || until - end < abandonedAfter;
    outage.to = outage.open ? until : end;
    return outage.to - outage.from > std::max(least, patience()) ? std::optional(outage)
                                                                 : std::nullopt;
}

void Availability::endLull(const Request& success)
{
    constexpr std::int64_t fewest = 8;
    constexpr std::size_t most = 33;
    m_lull.outage.to = success.ended;
    m_lull.outage.last = success.end;
    if (auto outage = outageOf(m_lull, success.ended)) {
        outage->open = false;
        m_ended.push_back(*outage);
        m_stretch.reset();
    } else if (m_lull.pace > Duration::zero()
               && success.ended - m_lull.outage.from > longLull(m_lull.pace)) {
        m_lastLull = m_lull;
    }
    // A single request long after a load does not continue its pace.
    if (!m_successes.empty() && success.ended - m_successes.back() > abandonedAfter) {
        m_successes.clear();
    }
    m_successes.push_back(success.ended);
    if (m_successes.size() > most) {
        m_successes.pop_front();
    }
    const auto gaps = std::ssize(m_successes) - 1;
    const auto pace = gaps >= fewest ? (success.ended - m_successes.front()) / gaps + Duration(1)
                                     : Duration::zero();
    m_lull = {{success.ended, success.ended, false, success.end},
              pace <= 2 * longestBreak ? pace : Duration::zero()};
}

void Availability::want(const Request& request)
{
    const auto lull = outageOf(m_lull, request.wanted);
    if (lull && !lull->open) {
        m_ended.push_back(*lull);
        m_stretch.reset();
        m_lull = {};
    } else if (!lull && m_stretch && m_open == 0
               && request.wanted - m_stretch->outage.to > longestBreak) {
        close();
    }
    if (!m_stretch) {
        m_stretch = Stretch{{request.wanted, request.wanted, false, request.first}};
    }
    m_stretch->askedAt =
        std::min(m_stretch->askedAt, m_open == 0 ? m_stretch->outage.from : request.wanted);
    ++m_open;
}

void Availability::seeWaiting(Instant now, Instant oldest)
{
    if (m_stretch) {
        m_stretch->longest =
            std::max(m_stretch->longest, now - std::max(oldest, m_stretch->outage.from));
    }
}

void Availability::end(const Request& request)
{
    if (!m_stretch || m_open == 0) {
        return;
    }
    --m_open;
    auto& outage = m_stretch->outage;
    outage.to = request.ended;
    if (request.outcome != Outcome::Succeeded) {
        ++m_stretch->failures;
        outage.answers += request.isAnswered() ? 1 : 0;
        return;
    }
    outage.last = request.end;
    // Some requests hang, and the other clients had merely not asked.
    if (m_stretch->failures == 0 && request.wanted >= m_stretch->askedAt
        && request.ended - m_stretch->askedAt <= patience()) {
        m_stretch.reset();
    }
    if (!m_source.seesStart) {
        endLull(request);
    }
    close();
    if (!m_firstTries.isFull()) {
        m_firstTries.add(request.ended - request.triedAt);
    }
    // A try that has waited for a recovery does not show how long answers take now.
    if (!m_onset || request.triedAt >= m_onset->mended.value_or(request.triedAt)) {
        m_lastTries.add(request.ended - request.triedAt);
    }
    // The quickest answers come first, so they say little while others are under way.
    if (m_servedAt || m_faultAt || m_open == 0 || m_firstTries.isFull()) {
        m_servedAt = request.ended;
    }
    m_faultAt.reset();
    if (m_open > 0) {
        m_stretch = Stretch{{request.ended, request.ended, false, request.end}};
    }
}

void Availability::abandon()
{
    if (m_open > 0 && --m_open == 0 && !beginsAtFault(m_lull)) {
        close();
    }
}

bool Availability::isOutage(const Stretch& stretch) const
{
    const auto& outage = stretch.outage;
    const auto least = patience();
    // Before the first successes, nobody knows how long one usually takes.
    const bool mayBeUsual =
        !m_patience && !m_servedAt && (!m_faultAt || outage.to - *m_faultAt <= least);
    return m_source.seesTimes && outage.to - outage.from > (mayBeUsual ? 10 : 1) * least
        && (stretch.longest > least || stretch.failures >= (refusesRoutinely(m_source) ? 20U : 5U));
}

void Availability::close()
{
    if (m_stretch && isOutage(*m_stretch)) {
        m_ended.push_back(m_stretch->outage);
    }
    m_stretch.reset();
}

std::optional<Outage> Availability::current(Instant now, Instant oldest) const
{
    if (const auto lull = outageOf(m_lull, now)) {
        return lull;
    }
    if (!m_stretch) {
        return std::nullopt;
    }
    auto stretch = *m_stretch;
    auto& outage = stretch.outage;
    if (m_open > 0) {
        outage.to = std::max(now, outage.to);
        stretch.longest = std::max(stretch.longest, outage.to - std::max(oldest, outage.from));
    }
    outage.open = m_open > 0 || (stretch.failures > 1 && now - outage.to <= longestBreak);
    return isOutage(stretch) ? std::optional(outage) : std::nullopt;
}

} // namespace lightcone::analysis
