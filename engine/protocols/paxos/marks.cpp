#include "engine/protocols/paxos/paxos.h"

#include <algorithm>

// Marks are trace annotations that record what a node waits for and why, so that delays and
// failures can be explained. This file has the marks that take more than a line of code. The texts
// that users see for them are in card_episodes.cpp.
namespace lightcone::protocols::paxos {
namespace {

/// The acceptors that have not responded yet, and how many responses from any of them are certain
/// to complete a quorum.
struct QuorumShortfall
{
    std::vector<NodeId> peers;
    std::size_t needed = 0;
};

template <class Function>
QuorumShortfall shortfallOf(const Topology& plan, std::uint32_t quorum, const Function& isDone)
{
    QuorumShortfall lack{{plan.acceptors.begin(), plan.acceptors.end()}};
    std::erase_if(lack.peers, isDone);
    lack.needed =
        lack.peers.size() + 1 - std::min(plan.quorums.fewestToBlock(quorum), lack.peers.size());
    return lack;
}

} // namespace

node::Subject Paxos::subjectOfBallot() const
{
    return isSingleDecree() ? subjects::decree : subjects::leader;
}

/// Returns the subject to which a slot's marks are attached, usually the request in that slot. For
/// a slot inherited from an earlier leader, the subject is the slot itself, because the request may
/// be retried and get another slot.
node::Subject Paxos::subjectOf(Slot slot) const
{
    if (isSingleDecree()) {
        return subjects::decree;
    }
    const auto* entry = slot > m_inherited ? entryAt(slot) : nullptr;
    return entry != nullptr ? node::Subject(entry->request) : node::Subject("slot", slot);
}

void Paxos::markTimeout(const Moment& moment, Out& out) const
{
    if (m_leader && m_heardLeaderAt) {
        // Clamp the time since the last heartbeat, because the clock may have jumped.
        out.misses(subjects::leader, "heartbeat", m_leader,
                   std::clamp(moment.now - *m_heardLeaderAt, parameters().electionTimeoutLow,
                              parameters().electionTimeoutHigh));
    } else {
        out.givesUp(subjectOfBallot());
    }
}

/// Marks that this node waits for a leader. The node expects the proposer of the highest known
/// ballot to become leader. `learned` names the event that left the node without a leader, such as
/// "start" or "ballot", and may be empty.
void Paxos::markLeaderless(std::string_view learned, Out& out) const
{
    if (!out.isMarking() || isSingleDecree()) {
        return;
    }
    out.abandonsRound(rounds::preVotes);
    if (!learned.empty()) {
        out.learns(subjects::leader, learned);
    }
    const auto& proposers = m_topology->proposers;
    const auto owner = m_ballot == 0 || hasBug(Mistake::SharedBallots)
        ? self()
        : proposers[static_cast<std::size_t>((m_ballot - 1) % proposers.size())];
    if (owner != self()) {
        out.waits(subjects::leader, "candidate", owner);
    } else if (m_topology->isProposer(self())) {
        out.sleeps(subjects::leader, "election");
    } else {
        out.waits(subjects::leader, "election", proposers, 1);
    }
}

/// Marks the beginning of a round of pre-votes or promises, and that the node waits for the round's
/// quorum. Earlier rounds of pre-votes and promises are marked as abandoned.
void Paxos::markPhase1(node::Subject round, Out& out) const
{
    if (out.isMarking()) {
        const auto& quorums = m_topology->quorums;
        const auto lack = shortfallOf(*m_topology, quorums.phase1Size(),
                                      [&](NodeId acceptor) { return acceptor == self(); });
        out.waits(subjectOfBallot(), round.name, lack.peers, lack.needed, subjects::answer);
        out.abandonsRound(rounds::preVotes);
        out.abandonsRound(rounds::promises(round.number));
        out.beginsRound(round, m_topology->acceptors, quorums.isGrid() ? 0 : quorums.phase1Size());
    }
}

void Paxos::markPhase2(Slot first, Slot last, Out& out) const
{
    const auto& quorums = m_topology->quorums;
    const auto lack = shortfallOf(*m_topology, quorums.phase2Size(),
                                  [&](NodeId acceptor) { return acceptor == self(); });
    for (auto slot = first; slot <= last; ++slot) {
        out.beginsRound(rounds::acceptances(slot), m_topology->acceptors,
                        quorums.isGrid() ? 0 : quorums.phase2Size());
        out.waits(subjectOf(slot), "accept", lack.peers, lack.needed, subjects::answer);
    }
}

/// Marks an acceptance. If the slot is now chosen but an earlier slot is still open, marks that the
/// slot waits for the nearest such slot. For example, slot 7 waits for the open slot 5. Once slot 5
/// is chosen, it may in turn wait for slot 3.
void Paxos::markAcceptance(Slot slot, NodeId acceptor, const Tally& tally, Out& out) const
{
    if (acceptor != self()) {
        out.countsReply(rounds::acceptances(slot), acceptor);
    }
    if (!m_topology->quorums.isPhase2Quorum(tally.acceptors)) {
        if (acceptor != self()) {
            out.hears(subjectOf(slot), acceptor);
        }
        return;
    }
    out.winsRound(rounds::acceptances(slot));
    for (auto open = slot; open > m_chosenIndex + 1;) {
        if (!isChosen(--open)) {
            out.waitsBehind(subjectOf(slot), "order", subjectOf(open));
            return;
        }
    }
}

/// Marks the loss of this node's accepted value, if `entry` is about to replace it with another.
void Paxos::markReplacement(Slot slot, const Entry& entry, Out& out) const
{
    if (!out.isMarking()) {
        return;
    }
    // §2.2, P2b: every higher ballot proposes a chosen value, so the old value was not chosen.
    const auto* old = entryAt(slot);
    const bool losesValue = old != nullptr && !old->isGap() && old->command != entry.command;
    if (losesValue) {
        out.applies("replacesValue", slot, old->ballot, entry.ballot);
    }
}

void Paxos::markSilence(const NodeSet& heard, Out& out) const
{
    if (out.isMarking()) {
        const auto lack = shortfallOf(*m_topology, m_topology->quorums.phase2Size(),
                                      [&](NodeId acceptor) { return heard.contains(acceptor); });
        out.misses(subjects::leader, "quorum", lack.peers, lack.needed,
                   parameters().electionTimeoutHigh);
    }
}

} // namespace lightcone::protocols::paxos
