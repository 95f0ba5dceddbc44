#include "engine/sim/member_admission.h"

#include "engine/node/releases.h"
#include "engine/trace/queues.h"

namespace lightcone::sim {

namespace {

node::Backlog::Request backlogRequestOf(const MemberAdmission::Arrival& arrival)
{
    return {arrival.id, arrival.request->tag(), arrival.timeLeft};
}

} // namespace

/// Selects the admission policy of the simulated release. A protocol without a `release` parameter
/// keeps the original policy, because its old traces could not be reproduced otherwise.
MemberAdmission::MemberAdmission(const node::Card& card, const node::Setup& setup)
    : m_card(&card)
    , m_control(card)
{
    if (!node::hasReleases(card)) {
        return;
    }
    const auto& release = setup.parameters.find(node::releaseParameter)->asText();
    if (node::shedsOnEvidence(release)) {
        m_policy = Policy::Current;
    } else if (node::toleratesSlowNodes(release)) {
        m_policy = Policy::Release07;
    }
}

MemberAdmission::Decision MemberAdmission::decide(Instant now, const Arrival& arrival) const
{
    if (m_policy == Policy::Current) {
        return m_control.decide(now, arrival);
    }
    if (arrival.queueDelay > m_ownQueues.maxDelay(now, arrival.timeout)) {
        return Decision::ShedForQueue;
    }
    const bool exceedsBacklog = arrival.request != nullptr
        && m_backlog.shouldShed(now, backlogRequestOf(arrival), arrival.timeout);
    return exceedsBacklog ? Decision::ShedForBacklog : Decision::Admit;
}

void MemberAdmission::record(Instant now, const Arrival& arrival, Decision decision)
{
    if (m_policy == Policy::Current) {
        m_control.record(now, arrival, decision);
    } else if (decision == Decision::ShedForQueue) {
        m_ownQueues.recordShed(now, arrival.timeout);
    } else if (decision == Decision::Admit && m_policy == Policy::Release07) {
        m_backlog.add(now, backlogRequestOf(arrival));
    }
}

void MemberAdmission::recordReply(Instant now, RequestId id, node::Answer answer)
{
    m_control.recordReply(now, id, answer);
    m_backlog.answer(now, id, answer == node::Answer::Done);
}

void MemberAdmission::restart()
{
    m_control = node::AdmissionControl(*m_card);
    m_backlog = {};
}

trace::DropReason MemberAdmission::dropReason() const
{
    return static_cast<trace::DropReason>(m_policy == Policy::Current ? trace::droppedByAdmission
                                                                      : trace::droppedByOverflow);
}

} // namespace lightcone::sim
