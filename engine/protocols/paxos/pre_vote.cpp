#include "engine/protocols/paxos/paxos.h"

// A higher ballot deposes even a healthy leader. So before it begins a ballot, a node can ask in a
// pre-vote whether the acceptors have lost their leader too, as in Raft (Ongaro 2014, §9.6). The
// papers on Paxos do not specify elections. Safety does not depend on the responses.
namespace lightcone::protocols::paxos {

/// Begins a pre-vote or a ballot after an election timeout. A node that is catching up always
/// begins with a pre-vote, because it may only be processing a healthy leader's heartbeats late.
void Paxos::suspectLeader(const Moment& moment, Out& out)
{
    if (isSingleDecree() || !(parameters().preVote || isCatchingUp())) {
        beginBallot(moment, out);
        return;
    }
    m_leader = {};
    m_leaderless.emplace();
    out.note("asks whether the others hear a leader");
    markPhase1(rounds::preVotes, out);
    out.applies("asksPreVotes");
    out.broadcast(otherAcceptors(), Prepare{preVoteBallot, m_chosenIndex + 1});
    resetElectionTimer(moment, out);
    if (isAcceptor()) {
        countPreVote(moment, self(), out);
    }
}

void Paxos::handlePreVote(const Moment& moment, NodeId from, Slot firstLacking, Out& out)
{
    // Do not grant the pre-vote if this node is a proposer and far ahead of the asker. The asker
    // would have to abandon its ballot to learn the missing values, so that ballot would only keep
    // this node from becoming leader.
    const bool isFarAhead = m_topology->isProposer(self()) && firstLacking <= m_chosenIndex
        && (firstLacking < m_logStart || firstLacking + chosenBatch(firstLacking) <= m_chosenIndex);
    if (m_role == Role::Leader) {
        out.ignoresBecause("it leads itself");
    } else if (trustsLeader(moment, from)) {
        out.ignoresBecause("it has just heard from a leader");
    } else if (isFarAhead) {
        out.ignoresBecause("the asker is too far behind to lead");
    } else {
        out.applies("grantsPreVote");
        out.send(from, Nack{preVoteBallot, m_ballot});
    }
}

/// Returns true if this node assumes that a leader other than `asker` is alive. A node that is far
/// behind is busy with catching up, and may process heartbeats late. So it waits longer before it
/// grants a pre-vote.
bool Paxos::trustsLeader(const Moment& moment, NodeId asker) const
{
    if (!m_heardLeaderAt || moment.now < *m_heardLeaderAt || m_leader == asker) {
        return false;
    }
    const auto silence = moment.now - *m_heardLeaderAt;
    const bool isFarBehind =
        isCatchingUp() && m_heardChosen - m_chosenIndex > parameters().maxBatch;
    return isFarBehind ? silence < 4 * parameters().electionTimeoutHigh
                       : m_leader && silence < parameters().electionTimeoutLow;
}

void Paxos::countPreVote(const Moment& moment, NodeId acceptor, Out& out)
{
    if (!m_leaderless || m_role == Role::Leader) {
        out.ignoresBecause("it no longer asks");
        return;
    }
    m_leaderless->insert(acceptor); // Rule: countsPreVote
    if (out.isMarking() && acceptor != self()) {
        out.applies("countsPreVote", acceptor, m_leaderless->size());
        out.countsReply(rounds::preVotes, acceptor);
    }
    if (m_topology->quorums.isPhase1Quorum(*m_leaderless)) {
        out.winsRound(rounds::preVotes);
        beginBallot(moment, out);
    } else {
        out.hears(subjects::leader, acceptor);
    }
}

} // namespace lightcone::protocols::paxos
