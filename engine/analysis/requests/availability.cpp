#include "engine/analysis/requests/availability.h"

namespace lightcone::analysis::requests {

Availability::Availability(const trace::Capabilities& source, std::optional<Duration> timeout)
    : m_source(source)
    , m_fixedThreshold(timeout)
{
}

Duration Availability::outageThreshold() const
{
    constexpr Duration longest = std::chrono::hours(1);
    return m_fixedThreshold.value_or(std::max({minOutageThreshold, 4 * std::min(m_firstTries.value(), longest),
                                         2 * std::min(m_lastTries.shortest(), longest)}));
}

void Availability::seeFault(Instant at)
{
    m_faultAt = m_faultAt.value_or(at);
    m_hadFault = true;
    m_repairedAt.reset();
}

void Availability::seeRecovery(Instant at)
{
    if (m_hadFault) {
        m_repairedAt = at;
    }
}

void Availability::seeUnrecordedNode(Instant at)
{
    m_knownSince = at;
    if (m_open == 0) {
        m_stretch.reset();
    } else if (m_stretch) {
        m_stretch = Stretch{{at, at, false, m_stretch->outage.first}};
    }
}

void Availability::seeOpenWait(Instant from, Instant to)
{
    if (!m_stretch) {
        return;
    }
    from = std::max({from, m_knownSince, m_ended.empty() ? from : m_ended.back().to});
    auto& outage = m_stretch->outage;
    outage.from = std::min(outage.from, from);
    outage.to = std::max(outage.to, to);
    m_stretch->askedAt = std::min(m_stretch->askedAt, from);
    m_stretch->longest = std::max(m_stretch->longest, to - from);
}

void Availability::seePastWait(Outage wait, Instant now)
{
    if (!m_ended.empty() && m_ended.back().to == wait.to && now - wait.to < settlesAfter) {
        const auto floor = m_ended.size() > 1 ? m_ended[m_ended.size() - 2].to : wait.from;
        auto& from = m_ended.back().from;
        from = std::min(from, std::max({wait.from, m_knownSince, floor}));
        return;
    }
    wait.from =
        std::max({wait.from, m_knownSince, m_ended.empty() ? wait.from : m_ended.back().to});
    if (isOutage({.outage = wait, .longest = wait.to - wait.from})) {
        m_ended.push_back(wait);
    }
}

void Availability::want(const Request& request)
{
    if (m_stretch && m_open == 0 && request.wanted - m_stretch->outage.to > longestBreak) {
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
        && request.ended - m_stretch->askedAt <= outageThreshold()) {
        m_stretch.reset();
    }
    close();
    if (!m_firstTries.isFull()) {
        m_firstTries.add(request.ended - request.triedAt);
    }
    // A try that has waited for a recovery does not show how long answers take now.
    if (request.triedAt >= m_repairedAt.value_or(request.triedAt)) {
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
    if (m_open > 0 && --m_open == 0) {
        close();
    }
}

bool Availability::isOutage(const Stretch& stretch) const
{
    const auto& outage = stretch.outage;
    const auto minimum = outageThreshold();
    // Before the first successes, nobody knows how long one usually takes.
    const bool mayBeUsual =
        !m_fixedThreshold && !m_servedAt && (!m_faultAt || outage.to - *m_faultAt <= minimum);
    return m_source.seesTimes && outage.to - outage.from > (mayBeUsual ? 10 : 1) * minimum
        && (stretch.longest > minimum || stretch.failures >= (refusesRoutinely(m_source) ? 20U : 5U));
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

} // namespace lightcone::analysis::requests
