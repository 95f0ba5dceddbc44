#include "engine/analysis/availability.h"

namespace lightcone::analysis {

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

void Availability::seeFault(Instant at)
{
    m_faultAt = m_faultAt.value_or(at);
}

/// A real node tells of a request when it gets it, so a client that waits for a node that hangs is
/// not seen. If steady answers broke off at a fault, the time without answers counts from there.
Instant Availability::beginningOfWait(Instant asked) const
{
    const auto spacing = m_spacing.value();
    if (m_source.seesStart || !m_servedAt || !m_faultAt || spacing == Duration::zero()
        || (!m_ended.empty() && m_ended.back().to > *m_faultAt)) {
        return asked;
    }
    const bool brokeOff = *m_faultAt - *m_servedAt < 2 * spacing + patience();
    const auto silence = asked - *m_faultAt;
    return brokeOff && silence > 3 * spacing && silence < abandonedAfter ? *m_faultAt : asked;
}

void Availability::want(const Request& request)
{
    if (m_stretch && m_open == 0 && request.wanted - m_stretch->outage.to > longestBreak) {
        close();
    }
    if (!m_stretch) {
        const auto from = beginningOfWait(request.wanted);
        m_stretch = Stretch{{from, request.wanted, false, request.first}, 0, request.wanted - from};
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
    close();
    if (!m_firstTries.isFull()) {
        m_firstTries.add(request.ended - request.triedAt);
    }
    m_lastTries.add(request.ended - request.triedAt);
    if (m_servedAt && !m_source.seesStart) {
        m_spacing.add(request.ended - *m_servedAt);
    }
    m_servedAt = request.ended;
    m_faultAt.reset();
    if (m_open > 0) {
        m_stretch = Stretch{{request.ended, request.ended, false, request.end}};
    }
}

void Availability::abandon()
{
    if (m_open > 0 && --m_open == 0) {
        close();
    }
}

bool Availability::isOutage(const Stretch& stretch) const
{
    const auto& outage = stretch.outage;
    const auto least = patience();
    // Before the first success, nobody knows how long one usually takes.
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
