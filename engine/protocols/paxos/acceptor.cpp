#include "engine/protocols/paxos/paxos.h"

#include <algorithm>
#include <utility>

// The acceptor: §2.2, phases 1 (b) and 2 (b).
namespace lightcone::protocols::paxos {

/// §2.2, phase 1 (b).
void Paxos::onMessage(const Moment& moment, NodeId from, const Prepare& message, Out& out)
{
    if (!isAcceptor()) {
        out.ignoresBecause("it is no acceptor");
        return;
    }
    if (message.ballot == preVoteBallot) {
        handlePreVote(moment, from, message.from, out);
        return;
    }
    if (message.ballot < m_ballot) {
        out.refusesBecause("it has promised ballot {}", m_ballot);
        out.applies("refusesLower", m_ballot);
        out.send(from, Nack{message.ballot, m_ballot});
        return;
    }
    if (isBoundByLease(moment, from) || (message.ballot > m_ballot && hasForgottenLease(moment))) {
        out.applies("honoursLease");
        out.ignoresBecause("a promise could break a leader's lease");
        return;
    }
    auto first = std::max(message.from, m_logStart);
    if (first <= m_chosenIndex && first + chosenBatch(first) <= m_chosenIndex) {
        // The chosen values do not fit into one promise, so the proposer has to learn them first.
        first = m_chosenIndex + 1;
    }
    auto entries =
        first <= lastSlot() ? m_log.slice(first - m_logStart, lastSlot() + 1 - first) : Slots();
    const auto bytes = handlesOverload() ? bytesIn(entries) : 0;
    if (message.ballot > m_ballot) {
        if (isProposing()) {
            out.note("gives up ballot {}: promises {} to n{}", m_ballot, message.ballot,
                     from.value);
        }
        stepDown(moment, message.ballot, out);
        countLargeBallot(bytes);
        resetElectionTimer(moment, out);
    }
    if (!kv::admitRepeat(m_backoffs, from, moment.now,
                         backedOffTimeout(parameters().electionTimeoutLow), bytes)) {
        out.ignoresBecause("its answer is on the way");
        return;
    }
    // §2.5: the promise must survive a crash. A repeated Prepare gets another response, because the
    // first response may be lost.
    if (!hasBug(Mistake::ForgetsPromise)) {
        out.applies("promises");
        persistBallot(message.ballot, out);
    }
    out.note("promises ballot {}", message.ballot);
    out.send(from, Promise{message.ballot, first, std::move(entries), m_chosenIndex});
}

/// §2.2, phase 2 (b): accepts the proposals, unless this acceptor has promised a higher ballot.
void Paxos::onMessage(const Moment& moment, NodeId from, const Accept& message, Out& out)
{
    // A node that is further behind than this must learn before it votes, which bounds the gaps in
    // its log.
    constexpr Slot maxGaps = 100'000;
    if (message.entries.empty() || message.first > lastSlot() + maxGaps) {
        out.ignoresBecause("it is too far behind to vote");
        return;
    }
    if (message.ballot < m_ballot) {
        out.refusesBecause("it has promised ballot {}", m_ballot);
        out.applies("refusesLower", m_ballot);
        out.send(from, Nack{message.ballot, m_ballot});
        return;
    }
    if (message.ballot > m_ballot) {
        stepDown(moment, message.ballot, out);
    }
    if (!hasBug(Mistake::SharedBallots) || !isProposing()) {
        followLeader(moment, from, out);
    }
    if (out.isMarking() && !hasBug(Mistake::AcceptsBeforeDurable)) {
        out.applies("accepts");
    }
    acceptProposals(message.first, message.entries, out);
    const auto last = message.first + message.entries.size() - 1;
    Accepted answer{message.ballot, message.first, last, {}};
    if (parameters().learning == Learning::Everyone) {
        answer.entries = message.entries;
        auto learners = m_topology->learners;
        learners.insert(from);
        learners.erase(self());
        out.broadcast(learners, answer);
        if (isLearner()) {
            countAccepted(moment, self(), answer, out);
        }
    } else {
        out.send(from, std::move(answer));
    }
    learnUpTo(moment, from, message.chosen, LearnRetry::Once, out);
    if (isSingleDecree()) {
        armCatchUp(out);
    }
}

void Paxos::acceptProposals(Slot first, const Slots& entries, Out& out)
{
    for (std::size_t i = 0; i < entries.size(); ++i) {
        logRef().put(first + i, entries[i]);
    }
    out.write(Vote{first, entries, m_chosenIndex}, voteSyncMode());
    m_onRecord = m_onRecord || voteSyncMode() == node::Sync::Forced;
}

void Paxos::persistBallot(Ballot ballot, Out& out)
{
    out.write(Pledge{ballot});
    m_onRecord = true;
}

node::Sync Paxos::voteSyncMode() const
{
    // A proposer that is not an acceptor also stores its proposals, because other nodes may have to
    // learn the values from it. Nothing waits for that write.
    const bool waits = isAcceptor() && !hasBug(Mistake::AcceptsBeforeDurable);
    return waits ? node::Sync::Forced : node::Sync::Lazy;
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

} // namespace lightcone::protocols::paxos
