#include "engine/protocols/raft/quorum.h"
#include "engine/protocols/raft/raft.h"

// This file implements leadership transfer (§3.10).
namespace lightcone::protocols::raft {

void Raft::beginTransfer(const Moment& moment, RequestId id, NodeId to, Out& out)
{
    if (to == self()) {
        out.applies("confirmsHandover", to);
        out.reply(id, LeadershipTransferred{to});
    } else if (!configuration().voters.contains(to)) {
        const bool leaves = configuration().oldVoters.contains(to);
        out.applies("refusesCandidate", to);
        out.refuse(id,
                   fmt::format("n{} {}", to.value,
                               leaves ? "leaves with the change of members that is under way"
                                      : "does not vote"));
    } else if (m_change && m_change->voters != configuration().voters) {
        // Refuse the transfer, because the change of members is not in the log yet and the next
        // leader would not know about it. Once the joint configuration is in the log, a transfer is
        // allowed: the next leader then completes the change (§4.3).
        markBusy(id, out);
        out.applies("refusesWhileBusy");
        out.refuse(id, "a change of members is under way");
    } else if (m_transfer && m_transfer->to != to) {
        markBusy(id, out);
        out.applies("refusesWhileBusy");
        out.refuse(id, fmt::format("leadership is being handed to n{}", m_transfer->to.value));
    } else if (m_transfer) {
        out.applies("beginsHandover", to);
        m_transfer->request = id;
        out.waits(id, "successor", to, subjects::leader);
    } else {
        out.note("hands leadership to n{}", to.value);
        out.applies("beginsHandover", to);
        m_transfer = Transfer{id, to, false};
        out.learns(subjects::transfer, "");
        out.waits(id, "successor", to, subjects::leader);
        // §3.10: the transfer times out, so that a failed successor cannot block clients forever.
        out.arm(Timer::Transfer, parameters().electionTimeoutHigh);
        m_leaseUntil = moment.now;
        if (m_holdsEntries) {
            sendHeldEntries(moment, out);
        }
        continueTransfer(out);
    }
}

void Raft::continueTransfer(Out& out)
{
    if (!m_transfer || m_transfer->told) {
        return;
    }
    const auto match = m_matchIndex.find(m_transfer->to);
    if (match != m_matchIndex.end() && match->second == lastIndex()) {
        m_transfer->told = true;
        m_handsOver = true;
        out.applies("urgesSuccessor", m_transfer->to);
        out.send(m_transfer->to, TimeoutNow{m_term});
    }
}

void Raft::replyToTransfer(Out& out)
{
    if (!m_transfer) {
        return;
    }
    if (m_leader == m_transfer->to) {
        out.applies("confirmsHandover", m_leader);
        out.reply(m_transfer->request, LeadershipTransferred{m_leader});
    } else {
        out.applies("endsHandover", m_transfer->to);
        out.givesUp(m_transfer->request);
        out.refuse(m_transfer->request, fmt::format("n{} leads instead", m_leader.value));
    }
    m_transfer.reset();
    out.disarm(Timer::Transfer);
}

void Raft::endTransfer(const Moment& moment, Out& out)
{
    if (!m_transfer) {
        return;
    }
    out.applies("endsHandover", m_transfer->to);
    if (isLeader()) {
        out.note("takes leadership back: n{} did not take over", m_transfer->to.value);
    }
    if (!m_transfer->told) {
        out.givesUp(m_transfer->request);
        out.refuse(m_transfer->request,
                   fmt::format("n{} did not catch up in time", m_transfer->to.value));
    }
    // If TimeoutNow was sent, the successor may still take over. The outcome is unknown, so the
    // request gets no reply.
    m_transfer.reset(); // Rule: endsHandover
    if (isLeader()) {
        continueMemberChange(moment, out);
    }
}

/// Refuses a transfer that was requested in an earlier term. A new leader does not continue it.
void Raft::forgetTransfer(Out& out)
{
    if (!m_transfer) {
        return;
    }
    out.applies("endsHandover", m_transfer->to);
    out.givesUp(m_transfer->request);
    // Rule: endsHandover
    out.refuse(m_transfer->request, fmt::format("n{} did not take over", m_transfer->to.value));
    m_transfer.reset();
    out.disarm(Timer::Transfer);
}

void Raft::onMessage(const Moment& moment, NodeId from, const TimeoutNow& message, Out& out)
{
    if (message.term > m_term) {
        becomeFollower(moment, message.term, from, out);
    }
    if (message.term == m_term && !isLeader() && mayCampaign()) {
        out.note("n{} asks it to take over", from.value);
        out.learns(subjects::leader, "asked", subjects::transfer);
        out.applies("campaignsOnRequest");
        becomeCandidate(moment, true, out);
    } else {
        out.ignoresBecause("it cannot take over term {}", message.term);
    }
}

} // namespace lightcone::protocols::raft
