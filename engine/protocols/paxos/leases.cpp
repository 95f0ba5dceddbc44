#include "engine/protocols/paxos/paxos.h"

// With a lease, a leader serves reads locally instead of through the log. An acceptor that has
// acknowledged a heartbeat gives no promise to another proposer for one election timeout. Otherwise
// a new leader could overwrite a value that the old leader still returns to readers.
namespace lightcone::protocols::paxos {

/// Returns true if the acceptor must ignore a Prepare, because a lease may rely on this acceptor.
bool Paxos::withholdsPromiseForLease(const Moment& moment, NodeId proposer, Ballot ballot,
                                     Out& out) const
{
    if (isBoundByLease(moment, proposer) || (ballot > m_ballot && hasForgottenLease(moment))) {
        out.applies("honoursLease");
        out.ignoresBecause("a promise could break a leader's lease");
        return true;
    }
    return false;
}

/// Returns true if a leader's lease relies on this acceptor not giving `proposer` a promise now.
bool Paxos::isBoundByLease(const Moment& moment, NodeId proposer) const
{
    return parameters().reads == ReadMode::Lease && m_heardLeaderAt && proposer != m_leader
        && moment.now >= *m_heardLeaderAt
        && moment.now < *m_heardLeaderAt + parameters().electionTimeoutLow;
}

/// Returns true while a lease from before this acceptor's restart may be valid. During that time
/// the acceptor promises no higher ballot, not even to the leader that it follows. It has forgotten
/// which leader holds the lease, and a late heartbeat can make it follow an earlier leader.
bool Paxos::hasForgottenLease(const Moment& moment) const
{
    return parameters().reads == ReadMode::Lease && m_leaseUntil != Instant{}
    && moment.now < m_leaseUntil && moment.now >= m_leaseUntil - parameters().electionTimeoutLow;
}

/// Writes the ballot to disk before the acceptor first acknowledges a heartbeat, because that Alive
/// message grants a lease. An acceptor that has received neither Prepare nor Accept has no ballot
/// on disk. After a restart, it would not know that it must wait for the lease to end.
void Paxos::persistLeaseGrant(Out& out)
{
    if (parameters().reads == ReadMode::Lease && !m_onRecord) {
        persistBallot(m_ballot, out);
    }
}

/// Begins a heartbeat round and records its start time. The lease counts from that time, because an
/// acceptor may receive the heartbeat and start its own timeout immediately.
void Paxos::beginRound(const Moment& moment)
{
    constexpr std::size_t maxRounds = 32;
    if (m_rounds.size() == maxRounds) {
        m_rounds.erase(m_rounds.begin());
    }
    m_rounds.push_back({++m_round, moment.now});
}

/// Extends the lease for each heartbeat round that a phase 2 quorum has acknowledged. That quorum
/// shares an acceptor with every phase 1 quorum. So no other node can complete phase 1 until one of
/// these acceptors gives promises to other proposers again.
void Paxos::confirmRounds()
{
    while (!m_rounds.empty()) {
        NodeSet answered;
        if (isAcceptor()) {
            answered.insert(self());
        }
        for (const auto& [node, peer] : m_peers) {
            if (peer.round >= m_rounds.front().number) {
                answered.insert(node);
            }
        }
        if (!m_topology->quorums.isPhase2Quorum(answered)) {
            return;
        }
        const auto timeout = static_cast<double>(parameters().electionTimeoutLow.count());
        const auto length = timeout / parameters().leaseDriftBound;
        const auto until = m_rounds.front().begun + Duration(static_cast<Duration::rep>(length));
        m_leaseUntil = until;
        m_largeBallots = 0;
        m_rounds.erase(m_rounds.begin());
    }
}

bool Paxos::holdsLease(const Moment& moment) const
{
    // Before it reads locally, the leader must execute the slots that it inherited from earlier
    // leaders. An unset m_leaseUntil is tested separately, because a skewed clock can show a time
    // before Instant{}.
    return m_role == Role::Leader && parameters().reads == ReadMode::Lease
        && m_lastApplied >= m_inherited && m_leaseUntil != Instant{} && moment.now < m_leaseUntil;
}

} // namespace lightcone::protocols::paxos
