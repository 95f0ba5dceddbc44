#include "engine/protocols/raft/quorum.h"
#include "engine/protocols/raft/raft.h"

#include <algorithm>

// Leader election: §3.4 with the restriction of §3.6.1, disruptive servers (§4.2.3) and the
// pre-vote (§9.6).
namespace lightcone::protocols::raft {

void Raft::becomeFollower(const Moment& moment, Term term, NodeId leader, Out& out, NodeId vote)
{
    const bool wasLeader = isLeader();
    if (term != m_term) {
        out.applies("takesHigherTerm", m_term, term);
        // Mark the higher term as the reason why this node has no leader. A pre-candidate keeps its
        // earlier reason unless it votes now, because the higher term may come from an old
        // election.
        if (m_role != Role::PreCandidate || vote) {
            out.learns(subjects::leader, "term");
        }
    }
    if (wasLeader && term != m_term) {
        out.applies("isDeposed", m_term, term); // §3.3
    }
    if (wasLeader) {
        out.note("steps down as leader of term {}", m_term);
        redirectPending(leader, out);
        persistNewEntries(out); // A follower's whole log must have been handed to its disk.
        m_gathers = false;
        m_nextIndex.clear();
        m_matchIndex.clear();
        m_progress.clear();
        m_feeds = {};
        m_pace = {};
        m_rounds.clear();
        m_change.reset();
        m_leaseUntil = Instant{};
        out.disarm(Timer::Heartbeat);
    }
    if (term != m_term) {
        m_term = term;
        m_votedFor = vote;
        persistHardState(out);
    }
    m_role = idleRole();
    m_leader = leader;
    m_votes.clear();
    if (leader) {
        out.applies("follows", m_term);
        out.ends(subjects::leader);
    } else {
        markLeaderless(out);
    }
    if (wasLeader) {
        resetElectionTimer(moment, out);
    }
}

void Raft::becomePreCandidate(const Moment& moment, Out& out)
{
    m_role = Role::PreCandidate;
    m_leader = NodeId{};
    m_votes = {self()};
    markCampaign(out);
    m_preVoteTerm = std::max(m_preVoteTerm, m_term + 1);
    markRound(rounds::preVotes(m_preVoteTerm), out);
    out.note("asks whether it could win term {}", m_term + 1);
    resetElectionTimer(moment, out);
    out.applies("asksPreVotes", m_term + 1);
    out.broadcast(otherVoters(), RequestPreVote{m_preVoteTerm, lastIndex(), lastTerm()});
    countVotes(moment, out);
}

void Raft::becomeCandidate(const Moment& moment, bool transfer, Out& out)
{
    out.applies("campaigns", m_term + 1); // §3.4
    m_role = Role::Candidate;
    m_leader = NodeId{};
    ++m_term;
    m_votedFor = self();
    m_votes = {self()};
    markCampaign(out);
    out.abandonsRound(rounds::votes(m_term - 1));
    markRound(rounds::votes(m_term), out);
    persistHardState(out);
    out.note("becomes candidate of term {}", m_term);
    resetElectionTimer(moment, out);
    out.broadcast(otherVoters(), RequestVote{m_term, lastIndex(), lastTerm(), transfer});
    countVotes(moment, out);
}

void Raft::becomeLeader(const Moment& moment, Out& out)
{
    m_role = Role::Leader; // Rule: leads
    m_leader = self();
    out.ends(subjects::leader);
    out.applies("leads", m_term);
    out.note("becomes leader of term {}", m_term);
    out.disarm(Timer::Election);
    out.arm(Timer::Heartbeat, parameters().heartbeat);
    m_round = 0;
    m_confirmedRound = 0;
    m_leaseUntil = Instant{};
    m_handsOver = false;
    forgetTransfer(out);
    m_written = lastIndex();
    refreshPeers(moment);
    if (configuration().joint()) {
        // §4.3: the next leader completes a change of members that has begun.
        m_change = MemberChange{{}, configuration().voters, {}};
    }
    beginHeartbeatRound(moment);
    // §6.4: once this entry is committed, the leader knows which earlier entries are committed.
    appendEntry(moment, Entry{m_term, {}, NoOp{}}, out);
    broadcastEntries(moment, out);
    advanceCommitIndex(moment, out);
}

void Raft::startElection(const Moment& moment, Out& out)
{
    if (!mayCampaign()) {
        return;
    }
    if (isBoundByLease(moment)) {
        // An election timeout lasts longer than the node's promise not to vote during its leader's
        // lease. So this branch runs only if a user fires the timer early.
        out.note("begins no election: its leader may hold a lease that relies on it");
        out.applies("honoursLease");
        resetElectionTimer(moment, out);
        return;
    }
    if (parameters().preVote) {
        becomePreCandidate(moment, out);
    } else {
        becomeCandidate(moment, false, out);
    }
}

/// Shortens the election timeout after the connection to the leader has closed, because the
/// leader's process has probably ended. Safety does not depend on timing (§3.9), except with
/// leases. If the leader is alive, the other nodes still get its heartbeats and refuse the pre-vote
/// (§9.6).
void Raft::suspectLeader(Out& out)
{
    const bool harmless = parameters().preVote && parameters().checkQuorum
        && parameters().readMode != ReadMode::Lease;
    if (!harmless || m_role != Role::Follower || !m_leader) {
        return;
    }
    // All followers notice the closed connection at the same time. Their timeouts are staggered by
    // node id, so that they do not split the vote.
    const auto turn = std::ranges::count_if(
        otherVoters(), [&](NodeId other) { return other != m_leader && other < self(); });
    out.note("suspects n{}: the connection to it has closed", m_leader.value);
    out.learns(subjects::leader, "");
    out.waits(subjects::leader, "candidate", m_leader);
    out.applies("suspectsLeader", m_leader);
    m_leader = NodeId{};
    m_heardLeaderAt.reset();
    const auto heartbeat = parameters().heartbeat;
    out.arm(Timer::Election,
            std::min<Duration>(heartbeat / 5 + turn * heartbeat, parameters().electionTimeoutHigh));
}

bool Raft::mustForget(NodeId peer) const
{
    return m_role == Role::Candidate && m_votes.contains(peer) && !hasBug(Mistake::CountsLostVotes);
}

/// Stops counting the vote of a peer whose disk was replaced. The new disk has no record of this
/// term, so the peer may have supported an earlier leader since its vote.
void Raft::forgetVote(NodeId peer, Out& out)
{
    if (mustForget(peer)) {
        out.applies("forgetsLostVote", peer);
        m_votes.erase(peer);
        out.discountsReply(rounds::votes(m_term), peer);
        markCampaign(out);
        out.note("no longer counts the vote of n{}", peer.value);
    }
}

void Raft::countVotes(const Moment& moment, Out& out)
{
    // §3.4: any two majorities share a voter, who votes once per term. So a term has one winner.
    const bool hasWon = isMajority(configuration(), m_votes);
    if (!hasWon) {
        return;
    }
    if (m_role == Role::PreCandidate) {
        out.winsRound(rounds::preVotes(m_preVoteTerm));
        becomeCandidate(moment, false, out);
    } else {
        out.winsRound(rounds::votes(m_term));
        becomeLeader(moment, out);
    }
}

void Raft::onMessage(const Moment& moment, NodeId from, const RequestPreVote& message, Out& out)
{
    // §9.6: a pre-vote has the conditions of a real vote, but changes no state on this node.
    const bool isNewTerm = message.term > m_term; // Nobody has this node's vote in a later term.
    const bool lacksLeader = !hasRecentLeader(moment); // §4.2.3: keep a working leader.
    const bool hasCurrentLog = isUpToDate(message.lastLogTerm, message.lastLogIndex); // §3.6.1
    const bool granted = isNewTerm && lacksLeader && hasCurrentLog; // Rule: grantsPreVote
    if (granted) {
        out.applies("grantsPreVote");
    } else if (!isNewTerm) {
        out.applies("deniesPastTerm", m_term);
        out.refusesBecause("it is in term {} already", m_term);
    } else if (!lacksLeader && isLeader()) {
        out.applies("deniesAsLeader", m_term);
        out.refusesBecause("it leads itself");
    } else if (!lacksLeader) {
        out.applies("deniesWithLeader");
        out.refusesBecause("it has just heard from a leader");
    } else { // Rule: deniesOlderLog
        out.applies("deniesOlderLog", lastIndex(), lastTerm());
        explainStaleLog(message.lastLogTerm, out);
    }
    out.send(from, PreVote{granted ? message.term : m_term, granted});
}

void Raft::onMessage(const Moment& moment, NodeId from, const PreVote& message, Out& out)
{
    if (!message.granted) {
        if (message.term > m_term) {
            becomeFollower(moment, message.term, NodeId{}, out);
        } else {
            out.applies("bearsRefusal");
        }
        return;
    }
    if (m_role == Role::PreCandidate && message.term == m_preVoteTerm) {
        m_votes.insert(from);
        out.applies("countsPreVote", m_votes.size(), quorumSize());
        markReply(rounds::preVotes(m_preVoteTerm), from, out);
        markVote(from, out);
        countVotes(moment, out);
    } else {
        out.ignoresBecause("it no longer asks");
    }
}

void Raft::explainStaleLog(Term lastLogTerm, Out& out) const
{
    if (lastLogTerm == lastTerm()) {
        out.refusesBecause("its log is longer, up to {}", lastIndex());
    } else {
        out.refusesBecause("its log is newer, of term {}", lastTerm());
    }
}

void Raft::onMessage(const Moment& moment, NodeId from, const RequestVote& message, Out& out)
{
    const bool isNewTerm = message.term > m_term;
    // §3.3: a term that is over can elect nobody.
    const bool hasCurrentTerm = message.term >= m_term;
    // §3.6.1: a candidate with an older log may lack a committed entry, and would overwrite it.
    const bool hasCurrentLog = isUpToDate(message.lastLogTerm, message.lastLogIndex);
    // §3.4: with two votes in one term, two candidates could win. A candidate may ask again.
    const bool isVoteFree = isNewTerm || (!isLeader() && (!m_votedFor || m_votedFor == from));
    const bool grantsVote = hasCurrentTerm && hasCurrentLog && isVoteFree; // Rule: grantsVote

    if (protectsLeader(moment, from, message, grantsVote, out)) {
        return;
    }
    if (isNewTerm) {
        // One write stores the term and the vote.
        becomeFollower(moment, message.term, NodeId{}, out, grantsVote ? from : NodeId{});
    }
    if (grantsVote) {
        if (!m_votedFor) {
            m_votedFor = from;
            persistHardState(out);
        }
        out.note("votes for n{} in term {}", from.value, m_term);
        out.applies(hasBug(Mistake::ForgetsVote) ? "grantsUnsavedVote" : "grantsVote", m_term);
        resetElectionTimer(moment, out);
    } else if (!hasCurrentTerm) {
        out.applies("refusesOldTerm", m_term);
        out.refusesBecause("it is in term {} already", m_term);
    } else if (!hasCurrentLog) {
        out.note("rejects n{}: its log is older (last term {}, index {})", from.value,
                 message.lastLogTerm, message.lastLogIndex);
        out.applies("refusesOlderLog", lastIndex(), lastTerm());
        explainStaleLog(message.lastLogTerm, out);
    } else { // Rule: refusesSecondVote
        out.note("rejects n{}: has voted for n{} in term {}", from.value, m_votedFor.value, m_term);
        out.applies("refusesSecondVote", m_votedFor, m_term);
        out.refusesBecause("it has voted for n{}", m_votedFor.value);
    }
    out.send(from, Vote{m_term, grantsVote});
}

/// Ignores the candidate and returns true if its election could depose a working leader, or break
/// that leader's lease. An election that the leader has asked for is never ignored (§3.10).
bool Raft::protectsLeader(const Moment& moment, NodeId candidate, const RequestVote& message,
                          bool wouldVote, Out& out) const
{
    if (message.transfer) {
        return false;
    }
    // §4.2.3: one node with a bad link must not force a new term on the others.
    const bool disruptsLeader = message.term > m_term && hasRecentLeader(moment);
    if (disruptsLeader) {
        out.applies("staysWithLeader");
        out.note("ignores n{}: {}", candidate.value,
                 isLeader() ? "it leads itself" : "it has just heard from a leader");
        out.ignoresBecause("it has a leader");
        return true;
    }
    // §6.4.1: a lease relies on the promise not to vote, also in a term that has already begun.
    const bool breaksLease =
        message.term == m_term && wouldVote && !m_votedFor && isBoundByEarlierLease(moment);
    if (breaksLease) {
        out.note("ignores n{}: {}", candidate.value, "it has just heard from a leader");
        out.applies("honoursLease");
        out.ignoresBecause("it has just heard from a leader");
    }
    return breaksLease;
}

void Raft::onMessage(const Moment& moment, NodeId from, const Vote& message, Out& out)
{
    if (message.term > m_term) {
        becomeFollower(moment, message.term, NodeId{}, out);
    } else if (message.term == m_term && message.granted && m_role == Role::Candidate) {
        m_votes.insert(from);
        out.applies("countsVote", m_votes.size(), quorumSize());
        markReply(rounds::votes(m_term), from, out);
        markVote(from, out);
        countVotes(moment, out);
    } else if (message.term < m_term) {
        out.ignoresBecause("term {} is over", message.term);
    } else if (!message.granted) {
        out.applies("bearsRefusal");
    } else if (isLeader()) {
        out.applies("needsNoVote", m_term);
    } else {
        out.ignoresBecause("it no longer asks");
    }
}

void Raft::resetElectionTimer(const Moment& moment, Out& out)
{
    if (mayCampaign()) {
        // §3.4: the timeout is random, so that candidates rarely split the vote.
        out.arm(
            Timer::Election,
            moment.dice.between(parameters().electionTimeoutLow, parameters().electionTimeoutHigh));
    } else {
        out.disarm(Timer::Election);
    }
}

/// Writes the term and the vote to disk. If a crash could erase them, a server could vote twice in
/// one term, and two candidates could win that term.
void Raft::persistHardState(Out& out)
{
    out.write(SetHardState{m_term, hasBug(Mistake::ForgetsVote) ? NodeId{} : m_votedFor});
}

bool Raft::hasRecentLeader(const Moment& moment) const
{
    if (!parameters().checkQuorum) {
        return false;
    }
    // If the clock was set back, the age of the leader's last message is unknown, and the message
    // does not count as recent.
    return isLeader()
        || (m_heardLeaderAt && moment.now >= *m_heardLeaderAt
            && moment.now < *m_heardLeaderAt + parameters().electionTimeoutLow);
}

/// Returns true if a leader's lease may rely on this node not voting for any node, including itself
/// (§6.4.1).
bool Raft::isBoundByLease(const Moment& moment) const
{
    return parameters().readMode == ReadMode::Lease && hasRecentLeader(moment);
}

/// Returns true if the lease of an earlier term's leader forbids a vote in the current term. For
/// example, this node renews the lease of the leader of term 4, and then a late response raises its
/// term to 5. The node's promise not to vote still holds in term 5. The check ends once term 5 has
/// a leader, because a vote in that term can then elect nobody else.
bool Raft::isBoundByEarlierLease(const Moment& moment) const
{
    return isBoundByLease(moment) && !m_leader && !hasBug(Mistake::LeaseGuardsOnlyHigherTerms);
}

bool Raft::isUpToDate(Term lastLogTerm, Index lastLogIndex) const
{
    // §3.6.1: the log with the higher last term is more up to date. If the last terms are equal,
    // the longer log is.
    return lastLogTerm != lastTerm() ? lastLogTerm > lastTerm() : lastLogIndex >= lastIndex();
}

bool Raft::mayCampaign() const
{
    // §4.2.2: a server that its latest configuration removes is still needed for elections until
    // that configuration is committed.
    for (auto placed = m_configurations.rbegin(); placed != m_configurations.rend(); ++placed) {
        if (placed->configuration.votes(self())) {
            return true;
        }
        if (placed->index <= m_commitIndex) {
            return false;
        }
    }
    return false;
}

Role Raft::idleRole() const
{
    return mayCampaign() ? Role::Follower : Role::Learner;
}

} // namespace lightcone::protocols::raft
