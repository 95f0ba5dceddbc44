#include "engine/protocols/paxos/paxos.h"

#include <algorithm>
#include <utility>

// This file implements phase 2 and the leader, which is the single proposer for all slots (§3).
namespace lightcone::protocols::paxos {

void Paxos::becomeLeader(const Moment& moment, Out& out)
{
    m_role = Role::Leader; // Rule: leads
    m_leader = self();
    out.applies("leads", m_ballot);
    out.ends(subjects::leader);
    out.abandonsRound(rounds::preVotes); // Late promises can elect a node that is asking again.
    m_peers.clear();
    for (const auto acceptor : otherAcceptors()) {
        m_peers[acceptor] = Peer{moment.now, 0};
    }
    m_rounds.clear();
    m_round = 0;
    m_leaseUntil = {};
    auto last = m_chosenIndex;
    last = m_found.empty() ? last : std::max(last, m_found.rbegin()->first);
    last = m_chosenAhead.empty() ? last : std::max(last, *m_chosenAhead.rbegin());
    m_inherited = last;
    m_nextSlot = last + 1;
    m_openAtHeartbeat = m_chosenIndex + 1;
    out.note("leads with ballot {}", m_ballot);
    proposeOpenSlots(moment, last, out);
    m_found.clear();
    if (m_role == Role::Leader) {
        proposePending(moment, out);
        sendHeartbeats(moment, out);
    }
}

/// Completes the open slots up to `last` after an election (§3). The new leader proposes the value
/// that the promises report for a slot. It fills the other slots with no-ops, so that later slots
/// can be executed. Even a no-op needs phase 2: otherwise a later leader could find an old proposal
/// in that slot, and get that proposal chosen.
void Paxos::proposeOpenSlots(const Moment& moment, Slot last, Out& out)
{
    const auto first = m_chosenIndex + 1;
    if (first > last) {
        return;
    }
    if (hasBug(Mistake::SkipsOpenSlots)) {
        out.note("takes slots {} to {} for empty", first, last);
        for (auto slot = first; slot <= last; ++slot) {
            if (!isChosen(slot)) {
                const Entry empty{m_ballot, {}, NoOp{}};
                out.applies("skipsSlot", slot);
                markReplacement(slot, empty, out);
                logRef().put(slot, empty);
                recordChosen(slot);
                out.write(Lesson{slot, {empty}, m_chosenIndex}, node::Sync::Lazy);
            }
        }
        applyChosen(moment, out);
        return;
    }
    Slots batch;
    auto begin = first;
    const auto flush = [&](Slot next) {
        if (!batch.empty()) {
            propose(moment, begin, std::exchange(batch, {}), out);
        }
        begin = next;
    };
    for (auto slot = first; slot <= last && m_role == Role::Leader; ++slot) {
        if (isChosen(slot)) {
            flush(slot + 1);
            continue;
        }
        const auto found = m_found.find(slot);
        // §2.2, P2c: the reported value with the highest ballot may be chosen, and no other can be.
        const bool mustAdopt = found != m_found.end(); // Rule: fillsGap, finishesSlot
        auto entry = mustAdopt ? found->second : Entry{0, {}, NoOp{}};
        out.note("finishes slot {} with {}", slot,
                 mustAdopt ? fmt::format("what ballot {} proposed", entry.ballot)
                           : std::string("a no-op"));
        out.applies(mustAdopt ? "finishesSlot" : "fillsGap", slot, entry.ballot);
        entry.ballot = m_ballot;
        batch.push_back(std::move(entry));
        if (batch.size() == parameters().maxBatch) {
            flush(slot + 1);
        }
    }
    flush(last + 1);
}

/// §3: gives each waiting command the next free slot, as far as the window allows.
void Paxos::proposePending(const Moment& moment, Out& out)
{
    while (m_role == Role::Leader) {
        const auto first = m_nextSlot;
        auto batch = takeNextBatch();
        if (batch.empty()) {
            return;
        }
        out.applies("proposesCommands", m_nextSlot - 1, m_ballot, batch.size());
        propose(moment, first, std::move(batch), out);
    }
}

/// Runs phase 2 (a) for the slots from `first` on: sends the accept requests, and accepts them
/// locally if this node is an acceptor.
void Paxos::propose(const Moment& moment, Slot first, Slots entries, Out& out)
{
    const auto last = first + entries.size() - 1;
    acceptProposals(first, entries, out);
    if (out.isMarking()) {
        markPhase2(first, last, out);
    }
    for (auto slot = first; slot <= last; ++slot) {
        m_tallies[slot] = Tally{m_ballot, {}, {}};
    }
    const bool tellsAll = isAcceptor() && parameters().learning == Learning::Everyone;
    sendProposals(moment, first, entries, tellsAll ? otherLearners() : NodeSet(), out);
    if (isAcceptor()) {
        countAccepted(moment, self(),
                      Accepted{m_ballot, first, last, tellsAll ? std::move(entries) : Slots()},
                      out);
    }
}

/// Resends the proposals of open slots below `upTo` to the acceptors that have not responded.
void Paxos::resendAccepts(const Moment& moment, Slot upTo, Out& out)
{
    for (const auto acceptor : otherAcceptors()) {
        if (const auto busy = m_busy.find(acceptor); busy != m_busy.end()) {
            refeedAcceptor(moment, acceptor, busy->second, out);
        } else {
            resendInBatches(acceptor, admitResends(moment, acceptor, upTo), out);
        }
    }
}

void Paxos::sendHeartbeats(const Moment& moment, Out& out)
{
    checkQuorum(moment, out);
    if (m_role != Role::Leader) {
        return;
    }
    beginRound(moment);
    m_heardLeaderAt = moment.now;
    out.arm(Timer::Heartbeat, parameters().heartbeat);
    if (out.isMarking() && m_round > 1) {
        // The first heartbeat belongs to the step that wins the ballot, so it is not marked as a
        // rule of its own.
        out.applies("sendsHeartbeats", m_ballot, m_chosenIndex);
    }
    out.broadcast(others(), Heartbeat{m_ballot, m_chosenIndex, m_round});
    // Resend only the proposals that were already open at the previous heartbeat.
    resendAccepts(moment, m_openAtHeartbeat, out);
    m_openAtHeartbeat = m_nextSlot;
    dropExpiredRequests(moment, out);
    confirmRounds();
}

/// Steps down if no phase 2 quorum has responded recently. Such a leader cannot get any value
/// chosen, and would prevent other proposers from trying.
void Paxos::checkQuorum(const Moment& moment, Out& out)
{
    const auto timeout = backedOffTimeout(parameters().electionTimeoutHigh);
    NodeSet heard;
    if (isAcceptor()) {
        heard.insert(self());
    }
    for (auto& [node, peer] : m_peers) {
        peer.heardAt = std::min(peer.heardAt, moment.now); // Clocks can be set back.
        if (moment.now <= peer.heardAt + timeout) {
            heard.insert(node);
        }
    }
    const bool hasLostQuorum = !m_topology->quorums.isPhase2Quorum(heard);
    if (hasLostQuorum) {
        out.note("no quorum has answered for {}", toText(timeout));
        markSilence(heard, out);
        out.applies("stepsDown", heard.size(), m_ballot);
        stepDown(moment, m_ballot, out);
    }
}

void Paxos::onMessage(const Moment& moment, NodeId from, const Heartbeat& message, Out& out)
{
    if (message.ballot < m_ballot) {
        out.applies("refusesLower", m_ballot);
        sendNack(from, message.ballot, out);
        return;
    }
    if (message.ballot > m_ballot) {
        stepDown(moment, message.ballot, out);
    }
    if (isProposing()) {
        out.ignoresBecause("it uses the same ballot itself");
        return; // Two proposers use this ballot, as with the injected bug SharedBallots.
    }
    out.applies("followsLeader");
    followLeader(moment, from, out);
    if (isAcceptor()) {
        persistLeaseGrant(out);
        out.send(from, Alive{message.ballot, message.round});
    }
    learnUpTo(moment, from, message.chosen, LearnRetry::Again, out);
}

void Paxos::followLeader(const Moment& moment, NodeId leader, Out& out)
{
    if (isSingleDecree()) {
        return;
    }
    m_heardLeaderAt = moment.now;
    m_leaderless.reset();
    m_largeBallots = 0;
    if (m_leader != leader) {
        m_leader = leader;
        out.abandonsRound(rounds::preVotes);
        out.ends(subjects::leader);
        out.note("follows n{} with ballot {}", leader.value, m_ballot);
    }
    resetElectionTimer(moment, out);
}

void Paxos::onMessage(const Moment& moment, NodeId from, const Alive& message, Out& out)
{
    const auto found = m_peers.find(from);
    if (m_role != Role::Leader || message.ballot != m_ballot || found == m_peers.end()) {
        out.ignoresBecause("it does not lead with ballot {}", message.ballot);
        if (message.ballot == m_ballot && !isProposing() && !m_leader) {
            // The acceptor was only slow, so this node stepped down too early.
            countLateResponse(out);
        }
        return;
    }
    out.applies("notesAlive");
    found->second.heardAt = moment.now;
    found->second.round = std::max(found->second.round, message.round);
    updateBusy(moment, from, found->second);
    confirmRounds();
}

void Paxos::resetElectionTimer(const Moment& moment, Out& out)
{
    if (!isSingleDecree() && m_topology->isProposer(self()) && m_role != Role::Leader) {
        out.arm(Timer::Election,
                backedOffTimeout(moment.dice.between(parameters().electionTimeoutLow,
                                                     parameters().electionTimeoutHigh)));
    }
}

} // namespace lightcone::protocols::paxos
