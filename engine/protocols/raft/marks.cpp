#include "engine/protocols/raft/quorum.h"
#include "engine/protocols/raft/raft.h"

#include <algorithm>

// Marks are trace annotations that record what a node waits for and why, so that delays and
// failures can be explained. This file has the marks that take more than a line of code. The texts
// that users see for them are in card_episodes.cpp.
namespace lightcone::protocols::raft {
namespace {

/// The voters that have not responded yet, and how many of them are needed for a majority.
struct QuorumShortfall
{
    std::vector<NodeId> peers;
    std::size_t needed = 0;
};

template <class Function>
QuorumShortfall lackAmong(const NodeSet& voters, const Function& isDone)
{
    QuorumShortfall lack{{voters.begin(), voters.end()}, voters.size() / 2 + 1};
    lack.needed -= std::min<std::size_t>(lack.needed, std::erase_if(lack.peers, isDone));
    return lack;
}

} // namespace

void Raft::markStart(Out& out) const
{
    if (configuration().contains(self())) {
        out.learns(subjects::leader, "start");
        markLeaderless(out);
    } else {
        out.ends(subjects::leader);
        out.infers(subjects::leader, "noMember");
    }
}

void Raft::markTimeout(const Moment& moment, Out& out) const
{
    if (!out.isMarking() || !mayCampaign() || isBoundByLease(moment)) {
        return;
    }
    if (m_leader && m_heardLeaderAt) {
        // Clamp the time since the last heartbeat, because the clock may have jumped.
        out.misses(subjects::leader, "heartbeat", m_leader,
                   std::clamp(moment.now - *m_heardLeaderAt, parameters().electionTimeoutLow,
                              parameters().electionTimeoutHigh));
    } else {
        out.givesUp(subjects::leader);
    }
}

/// Marks the wait of a node that has no leader and does not campaign.
void Raft::markLeaderless(Out& out) const
{
    if (m_votedFor && m_votedFor != self()) {
        out.waits(subjects::leader, "candidate", m_votedFor);
    } else {
        out.sleeps(subjects::leader, "election");
    }
}

/// Returns how many voters form a quorum. Joint consensus needs two majorities, which no single
/// number describes, so the result is then 0.
std::size_t Raft::quorumSize() const
{
    return configuration().joint() ? 0 : m_quorum;
}

/// Marks the beginning of a round of requests to the voters.
void Raft::markRound(node::Subject round, Out& out) const
{
    if (!out.isMarking()) {
        return;
    }
    const auto& now = configuration();
    if (!now.joint()) {
        out.beginsRound(round, now.voters, quorumSize());
        return;
    }
    auto voters = now.voters;
    voters.insert(now.oldVoters.begin(), now.oldVoters.end());
    out.beginsRound(round, voters, quorumSize());
}

/// Marks the peer's reply as counting towards the round's quorum, unless the peer has no vote.
void Raft::markReply(node::Subject round, NodeId peer, Out& out) const
{
    if (out.isMarking()
        && (configuration().voters.contains(peer) || configuration().oldVoters.contains(peer))) {
        out.countsReply(round, peer);
    }
}

void Raft::markCampaign(Out& out) const
{
    if (!out.isMarking()) {
        return;
    }
    const auto hasVoted = [&](NodeId voter) { return m_votes.contains(voter); };
    auto lack = lackAmong(configuration().voters, hasVoted);
    if (lack.needed == 0 && configuration().joint()) {
        lack = lackAmong(configuration().oldVoters, hasVoted);
    }
    out.waits(subjects::leader, m_role == Role::Candidate ? "votes" : "preVotes", lack.peers,
              lack.needed, subjects::answer);
}

void Raft::markVote(NodeId voter, Out& out) const
{
    if (!out.isMarking() || isMajority(configuration(), m_votes)) {
        return;
    }
    if (configuration().joint()) {
        markCampaign(out); // The candidate may now be waiting for the other majority.
    } else {
        out.hears(subjects::leader, voter);
    }
}

/// Returns the voters that a mark should name. In joint consensus, returns the old or the new
/// voters, depending on whose majority has acknowledged fewer heartbeat rounds.
const NodeSet& Raft::slowerVoters() const
{
    const auto roundOf = [&](NodeId voter) {
        const auto found = m_progress.find(voter);
        return found == m_progress.end() ? m_round : found->second.round;
    };
    const auto& now = configuration();
    return now.joint() && majorityValue(now.oldVoters, roundOf) < majorityValue(now.voters, roundOf)
        ? now.oldVoters
        : now.voters;
}

void Raft::markMajority(RequestId id, Awaited awaited, Out& out) const
{
    auto lack = lackAmong(slowerVoters(), [&](NodeId voter) { return voter == self(); });
    if (lack.needed == 0) {
        lack = {{self()}, 1};
    } else if (awaited == Awaited::Commit) {
        std::erase_if(lack.peers, [&](NodeId follower) { return mayDelayEntries(follower); });
    }
    if (!m_feeds.to.empty() && (awaited == Awaited::Commit || !hasCommittedInTerm())) {
        markBehind(id, out);
    }
    out.waits(id, awaited == Awaited::Commit ? "commit" : "confirm", lack.peers, lack.needed,
              subjects::answer);
}

/// Marks the unresponsive voters as the reason why a request waits for a follower that is catching
/// up. For example, n2 is down, so the leader n1 needs the lagging n3 for a majority. The mark
/// blames n2, because no message to n3 is lost or late.
void Raft::markBehind(RequestId id, Out& out) const
{
    const auto answers = [&](NodeId voter) {
        const auto found = m_progress.find(voter);
        return found == m_progress.end()
            || (found->second.round != 0 && found->second.round + 1 >= m_round);
    };
    auto lack = lackAmong(slowerVoters(), [&](NodeId voter) {
        return answers(voter) && !m_feeds.to.contains(voter);
    });
    if (lack.needed > 0 && std::erase_if(lack.peers, answers) >= lack.needed
        && !lack.peers.empty()) {
        out.misses(id, "behind", lack.peers, lack.needed, parameters().heartbeat);
    }
}

/// Marks that the follower has stored the entries in (after, last]. The requests of entries that
/// are still uncommitted keep waiting for the other followers.
void Raft::markStored(NodeId follower, Index after, Index last, Out& out) const
{
    for (auto index = std::max(after, m_commitIndex) + 1; index <= std::min(last, lastIndex());
         ++index) {
        const auto* entry = entryAt(index);
        if (entry == nullptr || !entry->request || entry->term != m_term) {
            continue;
        }
        if (configuration().joint()) {
            markMajority(entry->request, Awaited::Commit, out);
        } else {
            out.hears(entry->request, follower);
        }
    }
}

/// Marks the unresponsive voters as the reason for the subject's failure, if the responsive voters
/// do not form a majority.
void Raft::markSilence(const Moment& moment, node::Subject subject, const NodeSet& voters,
                       Out& out) const
{
    if (!out.isMarking() || voters.empty()) {
        return;
    }
    const auto timeout = parameters().electionTimeoutHigh;
    const auto lack = lackAmong(voters, [&](NodeId voter) {
        const auto found = m_progress.find(voter);
        return found == m_progress.end() || moment.now <= found->second.heardAt + timeout;
    });
    if (lack.needed > 0) {
        out.misses(subject, "majority", lack.peers, lack.needed, timeout);
    }
}

void Raft::markChange(Out& out) const
{
    if (!out.isMarking() || !m_change || !m_change->request) {
        return;
    }
    std::vector<NodeId> behind;
    for (const auto& [learner, each] : m_change->catchUp) {
        if (!each.done) {
            behind.push_back(learner);
        }
    }
    if (behind.empty()) {
        markMajority(m_change->request, Awaited::Commit, out);
    } else {
        out.waits(m_change->request, "learners", behind, behind.size(), subjects::answer);
    }
}

/// Marks why a request is refused or redirected: an operator's leadership transfer or change of
/// members is in progress. Any fault that delays that operation becomes a cause for the request
/// too.
void Raft::markBusy(RequestId id, Out& out) const
{
    if (m_transfer) {
        out.infers(id, "handOver", m_transfer->request);
        out.infers(id, "handOver", subjects::transfer);
    } else if (m_change->request) {
        out.infers(id, "changing", m_change->request);
        out.infers(id, "changing", subjects::change);
    } else {
        out.infers(id, "changing");
    }
}

} // namespace lightcone::protocols::raft
