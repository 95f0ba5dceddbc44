#include "engine/real/cluster/host/requests/admission_queue.h"

#include "engine/node/client.h"

#include <algorithm>
#include <utility>

namespace lightcone::real::cluster {

namespace {

constexpr auto timeoutsInDeadline =
    node::ClientSettings{}.patience / node::ClientSettings{}.timeout;

node::Backlog::Request backlogRequestOf(Instant now, const IncomingRequest& request)
{
    return {request.id, request.body->tag(), request.deadline.timeLeft(now)};
}

} // namespace

std::optional<AdmissionQueue::Decision> AdmissionQueue::offer(Instant now, IncomingRequest request)
{
    if (!request.deadline.at) {
        return Decision{std::move(request), true};
    }
    advancePeriod(now);
    const auto due =
        std::min(*request.deadline.at,
                 now - request.queueDelay + m_admission.maxDelay(now, timeoutOf(request)));
    if ((now < due && hasRoomFor(now, request)) || isNeededRetry(now, request)) {
        return admit(now, std::move(request));
    }
    if (now >= due) {
        return shed(now, std::move(request));
    }
    m_waiting.emplace(due, std::move(request));
    return std::nullopt;
}

std::optional<AdmissionQueue::Decision> AdmissionQueue::poll(Instant now)
{
    if (m_waiting.empty()) {
        return std::nullopt;
    }
    const auto first = m_waiting.begin();
    const bool passes = (!first->second.deadline.hasPassed(now) && hasRoomFor(now, first->second))
        || isNeededRetry(now, first->second);
    if (!passes && now < first->first) {
        return std::nullopt;
    }
    auto request = std::move(first->second);
    m_waiting.erase(first);
    return passes ? admit(now, std::move(request)) : shed(now, std::move(request));
}

std::optional<Instant> AdmissionQueue::nextDue() const
{
    return m_waiting.empty() ? std::nullopt : std::optional(m_waiting.begin()->first);
}

void AdmissionQueue::recordAnswer(Instant now, RequestId id, node::Answer answer)
{
    m_backlog.answer(now, id, answer == node::Answer::Done);
    advancePeriod(now);
    if (answer == node::Answer::Done) {
        constexpr std::size_t maxClients = 1 << 16;
        if (m_newestCompleted.size() >= maxClients) {
            m_newestCompleted.clear();
        }
        m_newestCompleted[id.client.value] = id.sequence;
        ++m_completed;
    }
    if (answer == node::Answer::Redirected) {
        m_nextProbe = now; // The backlog of a former leader must not delay its redirects.
    }
}

bool AdmissionQueue::hasStarted(RequestId id) const
{
    const auto completed = m_newestCompleted.find(id.client.value);
    return (completed != m_newestCompleted.end() && completed->second == id.sequence)
        || m_backlog.contains(id);
}

/// The reply to a completed request may have been lost with the client's connection.
bool AdmissionQueue::isNeededRetry(Instant now, const IncomingRequest& request) const
{
    return request.deadline.hasPassed(now) ? m_backlog.contains(request.id)
                                           : hasStarted(request.id);
}

/// Two periods are half of a default deadline, which is the longest backlog that fits.
void AdmissionQueue::advancePeriod(Instant now)
{
    if (now >= m_periodEnd) {
        const auto period = m_clientTimeout * timeoutsInDeadline / 4;
        m_completedBefore = now < m_periodEnd + period ? m_completed : 0;
        m_completed = 0;
        m_periodEnd = now + period;
    }
}

/// The wire carries only the deadline. A client with a later deadline than the default is assumed
/// to wait longer for each attempt too.
Duration AdmissionQueue::timeoutOf(const IncomingRequest& request) const
{
    const auto total = *request.deadline.at - request.begun;
    return std::min(std::max(m_clientTimeout, total / timeoutsInDeadline), total);
}

/// An idle link passes its first bytes at once, so one quick reply must not admit a whole burst. As
/// in TCP's slow start, the backlog grows by one request for each recently completed request.
/// One request in each client timeout passes as a probe, so that a stale estimate is renewed.
bool AdmissionQueue::hasRoomFor(Instant now, const IncomingRequest& request) const
{
    const auto estimated = backlogRequestOf(now, request);
    const auto fits = m_backlog.fits(estimated);
    if ((fits == true && m_backlog.size() < initialWindow + m_completed + m_completedBefore)
        || now >= m_nextProbe) {
        return true;
    }
    return m_backlog.size() < initialWindow && !(fits.has_value() && m_admission.isOverloaded(now))
        && !m_backlog.shouldShed(now, estimated, timeoutOf(request));
}

AdmissionQueue::Decision AdmissionQueue::admit(Instant now, IncomingRequest request)
{
    m_backlog.add(now, backlogRequestOf(now, request));
    m_nextProbe = now + m_clientTimeout;
    return {std::move(request), true};
}

/// A request also expires while the node is paused, which is no overload.
AdmissionQueue::Decision AdmissionQueue::shed(Instant now, IncomingRequest request)
{
    if (!request.deadline.hasPassed(now)) {
        m_admission.recordShed(now, m_clientTimeout);
    }
    return {std::move(request), false};
}

} // namespace lightcone::real::cluster
