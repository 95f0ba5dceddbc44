#include "engine/analysis/requests/availability.h"

namespace lightcone::analysis::requests {

OutageDetector::OutageDetector(const trace::Capabilities& source, std::optional<Duration> timeout)
    : m_source(source)
    , m_fixedThreshold(timeout)
    , m_isStarting(source.seesStart)
{
}

Duration OutageDetector::outageThreshold() const
{
    constexpr Duration longest = std::chrono::hours(1);
    return m_fixedThreshold.value_or(
        std::max({minOutageThreshold, 4 * std::min(m_firstTries.value(), longest),
                  2 * std::min(m_lastTries.shortest(), longest)}));
}

Duration OutageDetector::minOutageLength() const
{
    return m_fixedThreshold.value_or(std::max(outageThreshold(), m_slowThreshold));
}

void OutageDetector::observeFault(Instant at)
{
    m_faultAt = m_faultAt.value_or(at);
    m_hadFault = true;
    m_repairedAt.reset();
}

void OutageDetector::observeRecovery(Instant at)
{
    if (m_hadFault) {
        m_repairedAt = at;
    }
}

void OutageDetector::endStartUp(Instant at)
{
    if (!std::exchange(m_isStarting, false) || !m_candidate) {
        return;
    }
    if (m_open == 0) {
        m_candidate.reset();
    } else {
        m_candidate = CandidateOutage{{at, at, false, m_candidate->outage.first}};
    }
}

void OutageDetector::observeUnrecordedNode(Instant at)
{
    m_knownSince = at;
    if (m_open == 0) {
        m_candidate.reset();
    } else if (m_candidate) {
        m_candidate = CandidateOutage{{at, at, false, m_candidate->outage.first}};
    }
}

void OutageDetector::observeOpenWait(Instant from, Instant to)
{
    if (!m_candidate) {
        return;
    }
    from = std::max({from, m_knownSince, m_ended.empty() ? from : m_ended.back().to});
    auto& outage = m_candidate->outage;
    outage.from = std::min(outage.from, from);
    outage.to = std::max(outage.to, to);
    m_candidate->askedAt = std::min(m_candidate->askedAt, from);
    m_candidate->longest = std::max(m_candidate->longest, to - from);
}

void OutageDetector::observePastWait(Outage wait, Instant now)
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

void OutageDetector::observeSubmit(const Request& request)
{
    if (m_candidate && m_open == 0 && request.submittedAt - m_candidate->outage.to > maxIdleTime) {
        closeCandidate();
    }
    if (!m_candidate) {
        m_candidate =
            CandidateOutage{{request.submittedAt, request.submittedAt, false, request.first}};
    }
    m_candidate->askedAt = std::min(m_candidate->askedAt,
                                    m_open == 0 ? m_candidate->outage.from : request.submittedAt);
    ++m_open;
}

void OutageDetector::observeWaiting(Instant now, Instant oldest)
{
    if (m_candidate) {
        m_candidate->longest =
            std::max(m_candidate->longest, now - std::max(oldest, m_candidate->outage.from));
    }
}

void OutageDetector::observeEnd(const Request& request, bool isRoutineFailure)
{
    if (!m_candidate || m_open == 0) {
        return;
    }
    --m_open;
    auto& outage = m_candidate->outage;
    outage.to = request.ended;
    if (request.outcome != Outcome::Succeeded && !isRoutineFailure) {
        ++m_candidate->failures;
        outage.errorResponses += request.hasResponse() ? 1 : 0;
        return;
    }
    outage.last = isRoutineFailure ? EventId{} : request.end;
    // It is not an outage if old requests hang while a new request succeeds at once. The other
    // clients were merely idle.
    const bool wasIdle = m_candidate->failures == 0 && request.submittedAt >= m_candidate->askedAt
        && request.ended - m_candidate->askedAt <= minOutageLength();
    if (std::exchange(m_isStarting, false) || wasIdle) {
        m_candidate.reset();
    }
    closeCandidate();
    if (!m_firstTries.isFull() && !isRoutineFailure) {
        m_firstTries.add(request.ended - request.triedAt);
    }
    // An attempt that began before the latest recovery may have waited for it, so it does not
    // reflect the current latency.
    if (request.triedAt >= m_repairedAt.value_or(request.triedAt) && !isRoutineFailure) {
        m_lastTries.add(request.ended - request.triedAt);
    }
    // The fastest responses arrive first, so the first successes do not establish the normal
    // latency while other requests are still pending.
    if (m_servedAt || m_faultAt || m_open == 0 || m_firstTries.isFull()) {
        m_servedAt = request.ended;
    }
    m_faultAt.reset();
    if (m_open > 0) {
        m_candidate = CandidateOutage{{request.ended, request.ended, false, request.end}};
    }
}

void OutageDetector::abandon()
{
    if (m_open > 0 && --m_open == 0) {
        closeCandidate();
    }
}

bool OutageDetector::isOutage(const CandidateOutage& candidateOutage) const
{
    const auto& outage = candidateOutage.outage;
    const auto minimum = minOutageLength();
    // Before the first successes, the normal latency is unknown.
    const bool mayBeUsual = m_source.seesStart
        ? m_isStarting
        : !m_servedAt && (!m_faultAt || outage.to - *m_faultAt <= outageThreshold());
    return m_source.seesTimes && m_steppedAt < outage.from
        && outage.to - outage.from
        > (mayBeUsual && !m_fixedThreshold ? std::max(minimum, 10 * outageThreshold()) : minimum)
        && (candidateOutage.longest > minimum
            || candidateOutage.failures >= (refusesRoutinely(m_source) ? 20U : 5U));
}

void OutageDetector::closeCandidate()
{
    if (m_candidate && isOutage(*m_candidate)) {
        m_ended.push_back(m_candidate->outage);
    }
    m_candidate.reset();
}

std::optional<Outage> OutageDetector::current(Instant now, Instant oldest) const
{
    if (!m_candidate) {
        return std::nullopt;
    }
    auto interval = *m_candidate;
    auto& outage = interval.outage;
    if (m_open > 0) {
        outage.to = std::max(now, outage.to);
        interval.longest = std::max(interval.longest, outage.to - std::max(oldest, outage.from));
    }
    outage.open = m_open > 0 || (interval.failures > 1 && now - outage.to <= maxIdleTime);
    return isOutage(interval) ? std::optional(outage) : std::nullopt;
}

} // namespace lightcone::analysis::requests
