#include "engine/protocols/paxos/paxos.h"

#include <algorithm>
#include <utility>

// This file implements the acceptor: §2.2, phases 1 (b) and 2 (b).
namespace lightcone::protocols::paxos {

void Paxos::onMessage(const Moment& moment, NodeId from, const Prepare& message, Out& out)
{
    if (!isAcceptor()) {
        out.ignoresBecause("it is no acceptor");
    } else if (message.ballot == preVoteBallot) {
        handlePreVote(moment, from, message.from, out);
    } else {
        handlePrepare(moment, from, message, out);
    }
}

/// Executes phase 1 (b) of §2.2. The acceptor promises not to accept any ballot below the Prepare's
/// ballot, and reports the proposals that it has accepted. It rejects the Prepare if it has already
/// promised a higher ballot.
void Paxos::handlePrepare(const Moment& moment, NodeId from, const Prepare& message, Out& out)
{
    // §2.2: the proposer of the promised ballot relies on no lower ballot making progress here.
    const bool breaksPromise = message.ballot < m_ballot;
    if (breaksPromise) {
        out.applies("refusesLower", m_ballot);
        sendNack(from, message.ballot, out);
        return;
    }
    if (withholdsPromiseForLease(moment, from, message.ballot, out)) {
        return;
    }
    auto promise = promiseFor(message);
    if (message.ballot > m_ballot) {
        yieldTo(moment, from, promise, out);
    }
    if (isPromiseInFlight(moment, from, promise, out)) {
        return;
    }
    // §2.5: the promise must survive a crash. Otherwise the acceptor could accept a lower ballot
    // after its restart, and a value could be chosen that the proposer was not told of.
    if (!hasBug(Mistake::ForgetsPromise)) {
        out.applies("promises", promise.entries.size(), promise.first);
        persistBallot(message.ballot, out);
    } else { // Rule: promisesUnsaved
        out.applies("promisesUnsaved");
    }
    out.note("promises ballot {}", message.ballot);
    out.send(from, std::move(promise));
}

/// §2.2, phase 2 (b): accepts the proposals, unless this acceptor has promised a higher ballot.
void Paxos::onMessage(const Moment& moment, NodeId from, const Accept& message, Out& out)
{
    if (isTooFarBehindToVote(message, out)) {
        return;
    }
    // §2.2, P1a: the proposer of the promised ballot relies on the promise, and would never learn
    // that this value was accepted.
    const bool breaksPromise = message.ballot < m_ballot;
    if (breaksPromise) {
        out.applies("refusesLower", m_ballot);
        sendNack(from, message.ballot, out);
        return;
    }
    // Accepting a ballot also counts as promising it. Otherwise a late proposal of a lower ballot
    // could overwrite this proposal, which may already be chosen.
    if (message.ballot > m_ballot) {
        stepDown(moment, message.ballot, out);
    }
    if (!hasBug(Mistake::SharedBallots) || !isProposing()) {
        followLeader(moment, from, out);
    }
    if (out.isMarking()) {
        out.applies(hasBug(Mistake::AcceptsBeforeDurable) ? "acceptsUnsynced" : "accepts");
    }
    acceptProposals(message.first, message.entries, out);
    sendAccepted(moment, from, message, out);
    learnUpTo(moment, from, message.chosen, LearnRetry::Once, out);
    if (isSingleDecree()) {
        armCatchUp(out);
    }
}

/// Returns the promise with this acceptor's proposals for all slots that the proposer asks about.
Promise Paxos::promiseFor(const Prepare& message) const
{
    auto first = std::max(message.from, m_logStart);
    if (first <= m_chosenIndex && first + chosenBatch(first) <= m_chosenIndex) {
        // The chosen values do not fit into one promise, so the proposer has to learn them first.
        first = m_chosenIndex + 1;
    }
    return {message.ballot, first,
            first <= lastSlot() ? m_log.slice(first - m_logStart, lastSlot() + 1 - first) : Slots(),
            m_chosenIndex};
}

/// Adopts the higher ballot that this node is about to promise. Restarts the election timer, so
/// that the ballot's proposer has time to win.
void Paxos::yieldTo(const Moment& moment, NodeId proposer, const Promise& promise, Out& out)
{
    if (isProposing()) {
        out.note("gives up ballot {}: promises {} to n{}", m_ballot, promise.ballot,
                 proposer.value);
    }
    stepDown(moment, promise.ballot, out);
    countLargeBallot(bytesIn(promise.entries));
    resetElectionTimer(moment, out);
}

/// Tells the proposer that its ballot is rejected. This is only an optimisation: ignoring the
/// proposer's message would be safe too (§2.2).
void Paxos::sendNack(NodeId proposer, Ballot refused, Out& out) const
{
    out.refusesBecause("it has promised ballot {}", m_ballot);
    out.send(proposer, Nack{refused, m_ballot});
}

/// §2.3: reports the acceptance to the proposer, or to all learners.
void Paxos::sendAccepted(const Moment& moment, NodeId proposer, const Accept& message, Out& out)
{
    Accepted answer{message.ballot, message.first, message.first + message.entries.size() - 1, {}};
    if (parameters().learning != Learning::Everyone) {
        out.send(proposer, std::move(answer));
        return;
    }
    answer.entries = message.entries;
    auto learners = m_topology->learners;
    learners.insert(proposer);
    learners.erase(self());
    out.broadcast(learners, answer);
    if (isLearner()) {
        countAccepted(moment, self(), answer, out);
    }
}

void Paxos::acceptProposals(Slot first, const Slots& entries, Out& out)
{
    for (std::size_t i = 0; i < entries.size(); ++i) {
        markReplacement(first + i, entries[i], out);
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

} // namespace lightcone::protocols::paxos
