#include "engine/node/releases.h"
#include "engine/protocols/paxos/paxos.h"

#include <algorithm>
#include <utility>

// Overload handling: keeps proposals and promises from clogging a saturated link. The papers do not
// cover this.
namespace lightcone::protocols::paxos {

bool Paxos::handlesOverload() const
{
    return node::recoversFromOverload(parameters().release);
}

/// Sends the proposals to the acceptors `to`, in several parts if necessary. `learners` get this
/// node's own Accepted after each part, not before: that message also carries the entries, but does
/// not show that a leader is alive. Returns the bytes of the entries' keys and values.
std::uint64_t Paxos::sendAccept(const NodeSet& to, const NodeSet& learners, Slot first,
                                const Slots& entries, Out& out) const
{
    const auto sendPart = [&](std::size_t offset, std::size_t length) {
        const auto begin = first + offset;
        out.broadcast(to, Accept{m_ballot, begin, entries.slice(offset, length), m_chosenIndex});
        if (!learners.empty()) {
            out.broadcast(
                learners,
                Accepted{m_ballot, begin, begin + length - 1, entries.slice(offset, length)});
        }
    };
    if (!handlesOverload()) {
        sendPart(0, entries.size());
        return 0;
    }
    auto pace = m_pace;
    if (!learners.empty() && pace.maxBytes == kv::Feed::leastWindow
        && node::toleratesSlowNodes(parameters().release)) {
        pace.maxBytes /= 2; // The smallest part is not measured, and passes the link twice.
    }
    return pace.split(entries, 0, entries.size(), sendPart);
}

bool Paxos::isAwaitingAccepted(NodeId acceptor, Slot slot, const Tally& tally) const
{
    const auto* entry = entryAt(slot);
    return entry != nullptr && tally.ballot == m_ballot && entry->ballot == m_ballot
        && !tally.acceptors.contains(acceptor);
}

/// Returns the slot below which proposals are resent to this acceptor now, or 0 for none. A link
/// keeps its order, so proposals are known to be lost only if the acceptor has acknowledged a later
/// heartbeat. Small proposals are resent without that proof.
Slot Paxos::admitResends(const Moment& moment, NodeId acceptor, Slot upTo)
{
    std::uint64_t bytes = 0;
    for (const auto& [slot, tally] : m_tallies) {
        bytes +=
            slot < upTo && isAwaitingAccepted(acceptor, slot, tally) ? bytesIn(*entryAt(slot)) : 0;
    }
    if (bytes <= kv::Feed::little || !handlesOverload()) {
        m_overdue.erase(acceptor);
        return upTo;
    }
    if (isSingleDecree()) { // This mode has no heartbeats.
        return kv::admitRepeat(m_backoffs, acceptor, moment.now, parameters().retry, bytes) ? upTo
                                                                                            : 0;
    }
    auto& overdue = m_overdue.try_emplace(acceptor, Overdue{upTo, m_round - 1}).first->second;
    if (m_peers[acceptor].round < overdue.round) {
        return 0;
    }
    return std::exchange(overdue, {m_nextSlot, m_round + 1}).before;
}

Duration Paxos::lagOf(const Peer& peer) const
{
    return static_cast<Duration::rep>(m_round - std::min(m_round, peer.round))
        * parameters().heartbeat;
}

/// Adds a chosen entry to the backlog of each lagging acceptor that has not accepted it. The window
/// bounds only the data in flight to the fastest quorum.
void Paxos::countBacklogs(const Entry& chosen, const Tally& tally)
{
    for (const auto& [acceptor, peer] : m_peers) {
        if (lagOf(peer) <= parameters().electionTimeoutHigh) {
            m_backlogs.erase(acceptor);
        } else if (!tally.acceptors.contains(acceptor) && handlesOverload()) {
            m_backlogs[acceptor] += bytesIn(chosen);
        }
    }
}

/// Returns the other acceptors, without those whose backlog is too large. The omitted acceptors
/// learn the values later. If a quorum needs them, the proposals are resent to them.
NodeSet Paxos::acceptorsThatKeepUp() const
{
    auto acceptors = otherAcceptors();
    for (const auto& [acceptor, bytes] : m_backlogs) {
        if (bytes > kv::Batch::mostBytes) {
            acceptors.erase(acceptor);
        }
    }
    return acceptors;
}

/// Counts a ballot with a large promise. Such a promise can take longer than an election timeout,
/// and each new ballot asks for another promise. So the timeouts double with each such ballot after
/// the first, until there is a leader.
void Paxos::countLargeBallot(std::uint64_t promisedBytes)
{
    if (promisedBytes > kv::Feed::little && handlesOverload()) {
        ++m_largeBallots;
    }
}

/// Counts a response that arrives after this node's own timeout has ended the ballot. Without
/// longer timeouts, the node would abandon each ballot, and pre-empt all other proposers for ever.
void Paxos::countLateResponse(const Moment& moment, Out& out)
{
    if (!isSingleDecree() && node::hasChange(parameters().release, "outwaitsPromises")) {
        m_largeBallots = std::max(m_largeBallots, 1U) + 1;
        resetElectionTimer(moment, out);
    }
}

Duration Paxos::backedOffTimeout(Duration timeout) const
{
    constexpr std::uint32_t maxBallots = 4;
    return kv::backedOff(timeout, std::clamp(m_largeBallots, 1U, maxBallots) - 1);
}

/// Drops the commands that wait for room in the window and whose deadline has passed.
void Paxos::dropExpiredRequests(const Moment& moment, Out& out)
{
    // Commands are proposed in order, so those that still wait are at the end of m_waiting.
    const auto waiting = std::ranges::count(m_wants, Slot{0}, &Want::slot);
    m_waiting.erase(m_waiting.begin(), m_waiting.end() - std::min(waiting, std::ssize(m_waiting)));
    std::erase_if(m_waiting, [&](const WaitingWant& each) {
        if (!each.deadline.hasPassed(moment.now)) {
            return false;
        }
        const auto want = std::ranges::find(m_wants, each.request, &Want::request);
        if (want != m_wants.end() && want->slot == 0) {
            out.applies("dropsExpired");
            out.ends(each.request);
            m_wants.erase(want);
        }
        return true;
    });
}

} // namespace lightcone::protocols::paxos
