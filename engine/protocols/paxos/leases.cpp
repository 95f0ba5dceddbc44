#include "engine/protocols/paxos/paxos.h"

// With a lease, a leader reads without a slot. An acceptor that has acknowledged a heartbeat gives
// no other proposer a promise for one election timeout. Otherwise another leader could change a
// value that the old leader still returns.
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

/// Returns true while a lease from before this acceptor's restart may be valid. The acceptor does
/// not know which leader holds that lease, and a late heartbeat can make it follow an earlier
/// leader. So it makes no exception for the leader that it follows.
bool Paxos::hasForgottenLease(const Moment& moment) const
{
    return parameters().reads == ReadMode::Lease && m_leaseUntil != Instant{}
    && moment.now < m_leaseUntil && moment.now >= m_leaseUntil - parameters().electionTimeoutLow;
}

/// An Alive is a promise too. An acceptor that has received neither Prepare nor Accept would not
/// know after a restart that it must wait for the lease to end.
void Paxos::persistLeaseGrant(Out& out)
{
    if (parameters().reads == ReadMode::Lease && !m_onRecord) {
        persistBallot(m_ballot, out);
    }
}

/// A lease counts from the sending of the heartbeats, because an acceptor may count from then on.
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
    // Values that earlier leaders may have chosen must be executed first. An unset m_leaseUntil is
    // tested separately, because a skewed clock can show an even earlier time.
    return m_role == Role::Leader && parameters().reads == ReadMode::Lease
        && m_lastApplied >= m_inherited && m_leaseUntil != Instant{} && moment.now < m_leaseUntil;
}

} // namespace lightcone::protocols::paxos
