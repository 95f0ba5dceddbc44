#include "engine/protocols/paxos/paxos.h"

#include <algorithm>

// An acceptor is busy if its acknowledgements of heartbeats keep arriving at least an election
// timeout late. The leader then sends it proposals through a kv::Feed, which bounds the bytes in
// flight. Proposals that do not fit into the feed wait for the next batch. If such a proposal is
// chosen in the meantime, the acceptor gets it as a chosen value instead.
namespace lightcone::protocols::paxos {
namespace {

/// The max number of unacknowledged messages to a busy acceptor. Each message costs the acceptor a
/// step, however small the message is. With two, the acceptor handles one message while the next is
/// in flight.
constexpr std::size_t busyMessages = 2;

/// An acceptor stops being busy after this many heartbeat intervals without lag. The limit is
/// needed because the batching itself hides whether the acceptor has recovered.
constexpr int busyHeartbeats = 100;

} // namespace

/// Decides whether the acceptor becomes busy, stays busy or stops being busy. Call this when the
/// acceptor has acknowledged a heartbeat.
void Paxos::updateBusy(const Moment& moment, NodeId acceptor, const Peer& peer)
{
    if (parameters().catchUpWindow == 0) {
        return;
    }
    // As in CoDel, only a lasting delay indicates a queue. A single late acknowledgement may be
    // jitter.
    const auto timeout = parameters().electionTimeoutLow;
    bool hasQueue = false;
    if (lagOf(peer) < timeout) {
        m_lateSince.erase(acceptor);
    } else {
        hasQueue =
            moment.now - m_lateSince.try_emplace(acceptor, moment.now).first->second >= timeout;
    }
    const auto found = m_busy.find(acceptor);
    if (hasQueue) {
        const auto [entry, isNew] =
            m_busy.try_emplace(acceptor, BusyAcceptor{{.round = m_round}, m_nextSlot});
        entry->second.laggedAt = entry->second.heldAt = moment.now;
        if (isNew) {
            // Record the proposals that are already in flight as an untimed message that fills the
            // feed's window. Otherwise the feed's first message would queue behind them, and the
            // feed would mistake that delay for the link's round-trip time.
            entry->second.feed.send(moment.now, m_nextSlot, kv::Feed::leastWindow, true);
        }
    } else if (found != m_busy.end()
               && (moment.now - found->second.heldAt > parameters().electionTimeoutHigh
                   || moment.now - found->second.laggedAt
                       > busyHeartbeats * parameters().heartbeat)) {
        m_busy.erase(found);
    }
}

/// Sends a busy acceptor as many of the open proposals as fit into its feed.
void Paxos::feedAcceptor(const Moment& moment, NodeId acceptor, BusyAcceptor& busy, Out& out)
{
    const auto awaits = [&](Slot slot) {
        const auto tally = m_tallies.find(slot);
        return tally != m_tallies.end() && isAwaitingAccepted(acceptor, slot, tally->second);
    };
    for (busy.next = std::max(busy.next, m_chosenIndex + 1); busy.next < m_nextSlot;) {
        std::size_t count = 0;
        while (count < parameters().maxBatch && awaits(busy.next + count)) {
            ++count;
        }
        if (count == 0) {
            ++busy.next;
            continue;
        }
        const auto portion = busy.feed.portion(m_log, busy.next - m_logStart, count, feedLimits());
        if (portion.count == 0 || busy.feed.unanswered.size() >= busyMessages) {
            busy.heldAt = moment.now;
            return;
        }
        out.applies("batchesForBusy", acceptor, busy.next);
        sendAccept({acceptor}, {}, busy.next, m_log.slice(busy.next - m_logStart, portion.count),
                   out);
        busy.next += portion.count;
        busy.feed.round = m_round;
        busy.feed.send(moment.now, busy.next, portion.bytes);
    }
}

/// Records a busy acceptor's acceptance of the slots up to `last` in its feed, and sends the next
/// proposals. Call this for each Accepted message of the current ballot.
void Paxos::confirmBatch(const Moment& moment, NodeId acceptor, Slot last, Out& out)
{
    if (const auto busy = m_busy.find(acceptor); busy != m_busy.end()) {
        busy->second.feed.confirm(moment.now, feedLimits(), last + 1);
        feedAcceptor(moment, acceptor, busy->second, out);
    }
}

/// Resends the open proposals to a busy acceptor if it has acknowledged a heartbeat that was sent
/// after them. A link delivers in order, so the unacknowledged proposals must have been lost.
void Paxos::refeedAcceptor(const Moment& moment, NodeId acceptor, BusyAcceptor& busy, Out& out)
{
    if (m_peers[acceptor].round > busy.feed.round) {
        busy.feed.turnTo(std::nullopt);
        busy.next = 0;
        feedAcceptor(moment, acceptor, busy, out);
    }
}

} // namespace lightcone::protocols::paxos
