#include "engine/protocols/paxos/paxos.h"

#include <algorithm>
#include <utility>

// This file handles overload: it keeps proposals and promises from congesting a saturated link. The
// papers do not cover overload.
namespace lightcone::protocols::paxos {

void Paxos::resetFlowControl()
{
    m_pace = {};
    m_overdue.clear();
    m_backlogs.clear();
    m_busy.clear();
    m_lateSince.clear();
    m_waiting.clear();
}

/// Sends new proposals directly to the acceptors that keep up. Busy acceptors get the proposals
/// through their feeds.
void Paxos::sendProposals(const Moment& moment, Slot first, const Slots& entries, NodeSet learners,
                          Out& out)
{
    auto acceptors = acceptorsThatKeepUp();
    for (auto& [acceptor, busy] : m_busy) {
        acceptors.erase(acceptor);
        learners.erase(acceptor);
        feedAcceptor(moment, acceptor, busy, out);
    }
    m_pace.send(moment.now, first + entries.size(),
                sendAccept(acceptors, learners, first, entries, out));
}

/// Sends the proposals to the acceptors `to`, split into several messages if necessary. Returns the
/// bytes of the entries' keys and values. After each Accept, this node sends its own Accepted to
/// `learners`. The Accept goes first because only it shows that the leader is alive, and it should
/// not queue behind an Accepted that carries the same entries.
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
    auto pace = m_pace;
    if (!learners.empty() && pace.maxBytes == kv::Feed::leastWindow) {
        // The minimum part size is not based on a measurement of the link. Halve it, because each
        // part crosses the link twice: in the Accept and in the Accepted.
        pace.maxBytes /= 2;
    }
    return pace.split(entries, 0, entries.size(), sendPart);
}

bool Paxos::isAwaitingAccepted(NodeId acceptor, Slot slot, const Tally& tally) const
{
    const auto* entry = entryAt(slot);
    return entry != nullptr && tally.ballot == m_ballot && entry->ballot == m_ballot
        && !tally.acceptors.contains(acceptor);
}

/// Returns the slot below which proposals are resent to this acceptor now, or 0 if none are resent.
/// Large proposals are resent only once they are known to be lost. A link delivers in order, so
/// that is the case when the acceptor has acknowledged a later heartbeat. Small proposals are
/// resent without that proof.
Slot Paxos::admitResends(const Moment& moment, NodeId acceptor, Slot upTo)
{
    std::uint64_t bytes = 0;
    for (const auto& [slot, tally] : m_tallies) {
        bytes +=
            slot < upTo && isAwaitingAccepted(acceptor, slot, tally) ? bytesIn(*entryAt(slot)) : 0;
    }
    if (bytes <= kv::Feed::little) {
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

/// Adds a chosen entry's bytes to the backlog of each lagging acceptor that has not accepted the
/// entry. The window does not limit this backlog, because the window advances as soon as the
/// fastest quorum has accepted.
void Paxos::countBacklogs(const Entry& chosen, const Tally& tally)
{
    for (const auto& [acceptor, peer] : m_peers) {
        if (lagOf(peer) <= parameters().electionTimeoutHigh) {
            m_backlogs.erase(acceptor);
        } else if (!tally.acceptors.contains(acceptor)) {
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

/// Returns true if the acceptor must ignore the Accept, because the message is empty or starts far
/// beyond the end of the log. The node must first learn the missing values, which bounds the gaps
/// in its log.
bool Paxos::isTooFarBehindToVote(const Accept& message, Out& out) const
{
    constexpr Slot maxGaps = 100'000;
    if (message.entries.empty() || message.first > lastSlot() + maxGaps) {
        out.ignoresBecause("it is too far behind to vote");
        return true;
    }
    return false;
}

/// Returns true if this acceptor has already sent the proposer a large promise that is probably
/// still in flight. Otherwise a repeated Prepare gets another promise, because the first promise
/// may have been lost.
bool Paxos::isPromiseInFlight(const Moment& moment, NodeId proposer, const Promise& promise,
                              Out& out)
{
    if (kv::admitRepeat(m_backoffs, proposer, moment.now,
                        backedOffTimeout(parameters().electionTimeoutLow),
                        bytesIn(promise.entries))) {
        return false;
    }
    out.ignoresBecause("its answer is on the way");
    return true;
}

/// Lengthens the timeouts after a promise for a ballot that this node has given up.
void Paxos::backOffAfterLatePromise(const Moment& moment, const Promise& promise, Out& out)
{
    if (!m_leader) {
        countLargeBallot(bytesIn(promise.entries));
    }
    if (m_role == Role::Preparing && promise.ballot < m_ballot) {
        countLateResponse(out);
    }
    if (!m_leader && m_largeBallots > 1) {
        // The promises for this node's newer ballots are queued behind this late promise. Postpone
        // the next ballot, which would only lengthen that queue.
        resetElectionTimer(moment, out);
    }
}

/// Counts a ballot if its promise is large. Transferring such a promise can take longer than an
/// election timeout, and each new ballot asks for another promise. So the timeouts double with each
/// such ballot after the first, until there is a leader.
void Paxos::countLargeBallot(std::uint64_t promisedBytes)
{
    if (promisedBytes > kv::Feed::little) {
        ++m_largeBallots;
    }
}

/// Lengthens the timeouts because a response has arrived after this node's own timeout ended the
/// ballot. Without longer timeouts, the node would abandon every ballot too early, and its new
/// ballots would pre-empt all other proposers forever.
void Paxos::countLateResponse(Out& out)
{
    if (!isSingleDecree()) {
        out.applies("waitsLonger");
        m_largeBallots = std::max(m_largeBallots, 1U) + 1;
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
    // Remove the commands that have been proposed from m_waiting. Commands are proposed in order,
    // so the commands that still wait are at the end.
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

/// Returns the feed (the catch-up transfer) for the sender of a Learn, updated with what that
/// message acknowledges. Returns nullptr if no feed is used.
kv::Feed* Paxos::feedFor(const Moment& moment, NodeId asker, const Learn& question)
{
    auto* feed = isSingleDecree() ? nullptr : m_feeds.open(asker, feedLimits());
    if (feed == nullptr) {
        return nullptr;
    }
    feed->hear(moment.now, feedLimits(), question.from);
    // The asker may no longer need the data in flight, because it has received those slots through
    // Accept messages in the meantime.
    const bool isPast = feed->snapshot
        ? question.from > *feed->snapshot
        : !feed->unanswered.empty() && question.from > feed->unanswered.back().end;
    if (isPast) {
        feed->turnTo(std::nullopt);
    } else if (!feed->snapshot) {
        feed->confirm(moment.now, feedLimits(), question.from);
    } else if (question.snapshot == *feed->snapshot) {
        feed->confirm(moment.now, feedLimits(), question.offset);
    }
    // Cap the feed's window while proposals are late. The feed's messages queue behind the
    // proposals, and the feed would mistake that delay for the link's round-trip time. Its messages
    // would then grow until each of them occupies the link for an election timeout.
    if (m_pace.timed && moment.now - m_pace.timed->sentAt > parameters().electionTimeoutLow) {
        feed->window = std::min(feed->window, m_pace.maxBytes);
    }
    return feed;
}

} // namespace lightcone::protocols::paxos
