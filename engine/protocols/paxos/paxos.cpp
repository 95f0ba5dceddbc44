#include "engine/protocols/paxos/paxos.h"

#include <algorithm>
#include <utility>

namespace lightcone::protocols::paxos {

Paxos::Paxos(node::Seat<Paxos> seat)
    : m_seat(std::move(seat))
    , m_topology(std::make_shared<const Topology>(m_seat.parameters()))
{
}

void Paxos::onStart(const Moment& moment, const Durable& disk, Out& out)
{
    m_ballot = disk.ballot;
    m_log = disk.log;
    for (const auto& entry : m_log) {
        m_ballot = std::max(m_ballot, entry.ballot); // Learned values have a ballot, too.
    }
    m_logStart = disk.logStart;
    m_snapshot = disk.snapshot;
    m_chosenIndex = disk.chosen;
    if (m_snapshot) {
        m_store = m_snapshot->store;
        m_lastApplied = m_snapshot->last;
    }
    m_nextSlot = m_chosenIndex + 1;
    m_role = idleRole(); // Rule: starts
    out.applies("starts", m_ballot);
    markLeaderless("start", out);
    applyChosen(moment, out);
    m_onRecord = disk.ballot != 0;
    if (m_onRecord) {
        // Before its restart, this node may have granted a leader a lease. To honour that lease,
        // the node acts as if it had just heard from a leader.
        m_heardLeaderAt = moment.now;
        if (parameters().reads == ReadMode::Lease) {
            m_leaseUntil = moment.now + parameters().electionTimeoutLow;
        }
    }
    resetElectionTimer(moment, out);
    if (isSingleDecree() && (m_ballot != 0 || m_role == Role::Learner)) {
        armCatchUp(out);
    }
}

void Paxos::onMessage(const Moment& moment, NodeId from, const Message& message, Out& out)
{
    std::visit([&](const auto& held) { onMessage(moment, from, held, out); }, message);
}

void Paxos::onTimer(const Moment& moment, Timer timer, std::uint64_t about, Out& out)
{
    switch (timer) {
    case Timer::Election:
        if (isBoundByLease(moment, self())) {
            out.applies("honoursLease");
            resetElectionTimer(moment, out); // Only a user can fire the timer this early.
        } else if (m_role != Role::Leader) {
            markTimeout(moment, out);
            out.applies("missesLeader");
            suspectLeader(moment, out);
        }
        break;
    case Timer::Heartbeat:
        if (m_role == Role::Leader) {
            sendHeartbeats(moment, out);
        }
        break;
    case Timer::Retry:
        if (m_role == Role::Preparing) {
            out.applies("repeatsPrepare", m_ballot, m_votes.size());
            sendPrepare(out);
        } else if (m_role == Role::Proposing) {
            resendProposal(moment, out);
        }
        break;
    case Timer::BackOff:
        retryBallot(moment, out);
        break;
    case Timer::PeerReplaced:
        forgetVotes(NodeId(static_cast<std::uint32_t>(about)), out);
        break;
    case Timer::CatchUp:
        broadcastLearn(out);
        break;
    }
}

void Paxos::onRequest(const Moment& moment, RequestId id, const Request& held, Out& out)
{
    std::visit([&](const auto& each) { handleRequest(moment, id, each, out); }, held);
}

const Entry* Paxos::entryAt(Slot slot) const
{
    const bool here = slot >= m_logStart && slot <= lastSlot();
    return here ? &m_log[slot - m_logStart] : nullptr;
}

Role Paxos::idleRole() const
{
    if (m_topology->isProposer(self())) {
        return isSingleDecree() ? Role::Proposer : Role::Follower;
    }
    return isAcceptor() ? Role::Acceptor : Role::Learner;
}

NodeSet Paxos::otherAcceptors() const
{
    auto nodes = m_topology->acceptors;
    nodes.erase(self());
    return nodes;
}

NodeSet Paxos::otherLearners() const
{
    auto nodes = m_topology->learners;
    nodes.erase(self());
    return nodes;
}

NodeSet Paxos::others() const
{
    NodeSet nodes;
    for (const auto& member : m_seat.members()) {
        if (member.id != self()) {
            nodes.insert(member.id);
        }
    }
    return nodes;
}

} // namespace lightcone::protocols::paxos
