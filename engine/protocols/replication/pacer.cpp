#include "engine/protocols/replication/pacer.h"

#include "engine/protocols/replication/anti_entropy.h"
#include "engine/protocols/replication/quorum_coordinator.h"

#include <algorithm>
#include <concepts>

namespace lightcone::protocols::replication {
namespace {

constexpr std::uint32_t maxProbeDoublings = 3;

/// Returns a tag that is equal for a message and its response, or 0 if the message gets no
/// response.
std::uint64_t answerTagOf(const Message& message)
{
    return std::visit(
        []<class Body>([[maybe_unused]] const Body& body) -> std::uint64_t {
            if constexpr (std::same_as<Body, StoreVersions> || std::same_as<Body, Stored>) {
                return body.operation;
            } else if constexpr (std::same_as<Body, Fetch> || std::same_as<Body, Fetched>) {
                return ~body.operation;
            } else if constexpr (std::same_as<Body, HandOff> || std::same_as<Body, HandedOff>) {
                return ringPositionOf(body.key);
            } else {
                return 0;
            }
        },
        message);
}

} // namespace

std::uint64_t Pacer::estimateBytes(const std::string& key, const Siblings& versions)
{
    constexpr std::uint64_t aroundValues = 32;
    return aroundValues + bytesOfKey(key, versions);
}

/// Returns the flow-control limits for a peer. The feed keeps the queueing delay near the
/// `heartbeat` limit, here an eighth of the operation timeout. A write passes through the queue
/// twice, to read and to store, and must still finish before that timeout.
kv::FeedLimits Pacer::limits() const
{
    const auto timeout = parameters().giveUpAfter;
    return {kv::FeedLimits::usualWindow, 0, timeout / 8, timeout};
}

bool Pacer::hasWindowSpace(NodeId peer) const
{
    const auto found = m_paced.find(peer);
    return found == m_paced.end()
        || (found->second.feed.room(limits()) > 0
            && found->second.tags.size() < m_messageLimits.limitOf(peer).value_or(UINT64_MAX));
}

void Pacer::beginPacing(const Moment& moment, NodeId peer, Out& out)
{
    if (!isPaced(peer)) {
        m_paced[peer].fullAt = moment.now;
        m_overdue.erase(peer);
        out.applies("pacesReplica", peer);
    }
}

void Pacer::beginPacingAll(const Moment& moment, Out& out)
{
    for (const auto peer : allReplicas()) {
        if (peer != self()) {
            beginPacing(moment, peer, out);
        }
    }
}

void Pacer::recordTimeout(NodeId peer, const Coordination& operation)
{
    if (!isPaced(peer)) {
        m_overdue[peer] += bytesOfKey(operation.key, operation.versions);
    }
    if (!operation.answered) {
        m_messageLimits.recordTimeout(peer, m_operations.size());
    }
}

/// Detects a busy peer: an operation has timed out without the peer's response, and a response then
/// arrives late. The number of messages to that peer is limited, not only their bytes, because even
/// a small message costs the peer processing time.
void Pacer::detectBusyPeer(const Moment& moment, NodeId from, std::uint64_t operation, Out& out)
{
    if (const auto found = m_operations.find(operation); found != m_operations.end()) {
        if (!isPaced(from)) {
            m_messageLimits.recordResponse(from, moment.now - found->second.begunAt,
                                           limits().timeout, m_operations.size());
        }
    } else if (!isProbe(Fetch{operation, {}})) {
        m_messageLimits.recordLate(from);
    }
    if (isBusy(from)) {
        beginPacing(moment, from, out);
    }
}

/// Starts pacing if a response arrives late after much data has timed out. Only a late response
/// distinguishes a congested link from a peer that is down.
void Pacer::detectCongestion(const Moment& moment, NodeId from, std::uint64_t operation,
                             std::uint64_t bytes, Out& out)
{
    const auto overdue = m_overdue.find(from);
    if (overdue == m_overdue.end()) {
        return;
    }
    if (m_operations.contains(operation)) {
        out.applies("trustsAgain");
        m_overdue.erase(overdue);
    } else if (overdue->second + bytes > kv::Feed::leastWindow) {
        beginPacingAll(moment, out);
    }
}

/// Counts a message against the peer's window. A Fetch counts with the expected size of its
/// response, estimated from this node's own versions of the key. So the window also bounds the
/// traffic from the peer.
void Pacer::countSent(const Moment& moment, PacedPeer& peer, const Message& message) const
{
    auto bytes = estimateBytes({}, {});
    if (const auto* fetch = std::get_if<Fetch>(&message)) {
        bytes = estimateBytes(fetch->key, m_node.versionsOf(fetch->key));
    } else if (const auto* store = std::get_if<StoreVersions>(&message)) {
        bytes = estimateBytes(store->key, store->versions);
    } else if (const auto* hint = std::get_if<HandOff>(&message)) {
        bytes = estimateBytes(hint->key, hint->versions);
    } else if (const auto* exchange = std::get_if<Exchange>(&message)) {
        for (const auto& [key, versions] : exchange->keys) {
            bytes += estimateBytes(key, versions);
        }
    }
    peer.feed.send(moment.now, ++peer.sent, bytes);
    peer.tags.push_back(answerTagOf(message));
    peer.probes.repeatedAt = moment.now;
}

void Pacer::defer(const Moment& moment, NodeId to, const DeferredAsk& ask, Out& out)
{
    auto& peer = m_paced.at(to);
    auto& asks = peer.asks;
    asks.erase(asks.begin(),
               std::ranges::find_if(asks, [&](const auto& each) { return isStillNeeded(each); }));
    asks.push_back(ask);
    peer.fullAt = moment.now;
    out.applies("waitsForRoom", to);
    sendProbe(moment, to, peer, out);
}

void Pacer::defer(const Moment& moment, NodeId to, const MerkleLeaf& leaf, Out& out)
{
    auto& peer = m_paced.at(to);
    if (std::ranges::find(peer.leaves, leaf) == peer.leaves.end()) {
        peer.leaves.push_back(leaf);
    }
    peer.fullAt = moment.now;
    out.applies("waitsForRoom", to);
    sendProbe(moment, to, peer, out);
}

void Pacer::offerHints(NodeId owner)
{
    auto& peer = m_paced.at(owner);
    const bool areSettled = peer.lastHint + peer.tags.size() <= peer.sent;
    if (!peer.nextHint && areSettled) {
        peer.nextHint.emplace();
    }
}

/// Frees the window space of the message that `message` responds to, and of all earlier messages. A
/// link keeps messages in order, so the earlier messages have arrived or are lost.
bool Pacer::hear(const Moment& moment, NodeId from, const Message& message, Out& out)
{
    const auto* stored = std::get_if<Stored>(&message);
    const auto* fetched = std::get_if<Fetched>(&message);
    if (stored != nullptr) {
        detectCongestion(moment, from, stored->operation, 0, out);
        detectBusyPeer(moment, from, stored->operation, out);
    } else if (fetched != nullptr) {
        detectCongestion(moment, from, fetched->operation, bytesOfKey({}, fetched->versions), out);
        detectBusyPeer(moment, from, fetched->operation, out);
    } else if (!std::holds_alternative<HandedOff>(message)) {
        return false;
    }
    if (!isPaced(from)) {
        return false;
    }
    auto& peer = m_paced.at(from);
    out.applies("notesRoom", from);
    if (areMessagesCheap(moment, peer)) {
        m_messageLimits.of.erase(from);
    }
    peer.feed.hear(moment.now, limits(), 0);
    const auto tag = std::ranges::find(peer.tags, answerTagOf(message));
    if (tag == peer.tags.end()) { // The response is to a message that was sent before pacing began.
        peer.probes.repeats = std::min(peer.probes.repeats, maxProbeDoublings);
        return false;
    }
    const auto index = static_cast<std::size_t>(tag - peer.tags.begin());
    for (std::size_t i = 0; i < index; ++i) {
        peer.feed.unanswered.at(i).isTimed = peer.tags[i] == 0;
    }
    if (isBusy(from)) {
        adaptMessageLimit(moment, from, peer.feed.unanswered.at(index));
    }
    peer.feed.confirm(moment.now, limits(), peer.feed.unanswered.at(index).end);
    peer.tags.erase(peer.tags.begin(), tag + 1);
    peer.probes.repeats = 0;
    return true;
}

/// Adapts the limit on messages in flight to the peer's response time. Uses only one response in
/// each round trip, because a limit that could double with every response would overshoot.
void Pacer::adaptMessageLimit(const Moment& moment, NodeId from, const kv::Unanswered& answered)
{
    auto& peer = m_paced.at(from);
    peer.probes.repeatedAt = moment.now; // A peer that responds needs no probe.
    if (answered.isTimed && answered.end % *m_messageLimits.limitOf(from) == 0) {
        const auto phaseTimeout = limits().timeout / 2;
        m_messageLimits.recordResponse(from, moment.now - answered.sentAt, phaseTimeout,
                                       peer.tags.size());
    }
}

/// Returns true if the peer's responses follow each other so quickly that the smallest window,
/// filled with small messages, would cause no queue. A delay then has another cause than the number
/// of messages, such as a slow disk that syncs many writes at once.
bool Pacer::areMessagesCheap(const Moment& moment, const PacedPeer& peer) const
{
    const auto messages = static_cast<std::int64_t>(kv::Feed::leastWindow / estimateBytes({}, {}));
    return peer.feed.heardAt && moment.now - *peer.feed.heardAt < limits().heartbeat / messages;
}

/// Reorders the deferred messages, so that a busy peer works on operations that can still finish in
/// time. Drops the read requests that have waited too long. Moves the writes that have completed
/// their read phase to the end of the queue, from which sendNext() takes messages first.
void Pacer::prioritizeAsks(const Moment& moment, PacedPeer& peer) const
{
    const auto maxWait = limits().heartbeat;
    std::erase_if(peer.asks, [&](const DeferredAsk& ask) {
        return !isStillNeeded(ask)
            || (ask.phase == Phase::Reading
                && moment.now - m_operations.at(ask.operation).begunAt > maxWait);
    });
    std::stable_partition(peer.asks.begin(), peer.asks.end(), [&](const DeferredAsk& ask) {
        const auto& operation = m_operations.at(ask.operation);
        return ask.phase == Phase::Reading || !operation.looksFirst || operation.answered;
    });
}

void Pacer::flush(const Moment& moment, NodeId to, Out& out)
{
    auto& peer = m_paced.at(to);
    if (isBusy(to) && !peer.asks.empty()) {
        out.applies("notesRoom", to);
        prioritizeAsks(moment, peer);
    }
    while (hasWork(to, peer) && hasWindowSpace(to) && sendNext(moment, to, peer, out)) {
        out.applies("notesRoom", to);
    }
    if (hasWork(to, peer)) {
        sendProbe(moment, to, peer, out);
    }
}

/// Sends one deferred message, and returns false if there is none. Client operations come before
/// hints and Merkle leaves. The newest operation comes first, because in a long queue the oldest
/// would time out before its response arrives.
bool Pacer::sendNext(const Moment& moment, NodeId to, PacedPeer& peer, Out& out)
{
    while (!peer.asks.empty()) {
        const auto ask = peer.asks.back();
        peer.asks.pop_back();
        if (isStillNeeded(ask)) {
            QuorumCoordinator(m_node).sendToReplica(
                moment, ask.operation, m_operations.at(ask.operation), to, ask.owner, out);
            return true;
        }
    }
    if (peer.nextHint && peer.tags.size() < parameters().window) {
        const auto hint = m_hints.from({to, *peer.nextHint});
        peer.nextHint.reset();
        if (hint != m_hints.end() && hint->first.owner == to) {
            send(moment, to, HandOff{hint->first.key, hint->second}, out);
            peer.lastHint = peer.sent;
            if (const auto next = std::next(hint);
                next != m_hints.end() && next->first.owner == to) {
                peer.nextHint = next->first.key;
            }
            return true;
        }
    }
    if (peer.leaves.empty()) {
        return false;
    }
    const auto leaf = peer.leaves.front();
    peer.leaves.erase(peer.leaves.begin());
    AntiEntropy(m_node).sendLeaf(moment, to, leaf, out);
    return true;
}

/// Sends a small probe if the response to the last message is overdue, or if that type of message
/// gets no response. The probe's response frees the window instead, so a large message need not be
/// repeated.
void Pacer::sendProbe(const Moment& moment, NodeId to, PacedPeer& peer, Out& out) const
{
    if (peer.tags.empty()) {
        return;
    }
    const auto interval =
        std::max(limits().heartbeat, 2 * peer.feed.quickest.value_or(Duration::zero()));
    const auto waited = moment.now - peer.probes.repeatedAt; // negative if the clock was set back
    if (peer.tags.back() == 0) {
        peer.tags.back() = answerTagOf(probeOf(peer.sent));
    } else if (waited >= Duration::zero()
               && waited
                   < kv::backedOff(interval, std::min(peer.probes.repeats, maxProbeDoublings))) {
        return;
    } else if (peer.tags.back() != answerTagOf(probeOf(peer.sent))) {
        peer.feed.send(moment.now, ++peer.sent, 0, /*isLast=*/true);
        peer.tags.push_back(answerTagOf(probeOf(peer.sent)));
    }
    peer.probes = {peer.probes.repeats + 1, moment.now};
    out.applies("probesLink", to);
    out.send(to, probeOf(peer.sent));
}

/// Returns true if the deferred message must still be sent. An acknowledged write still goes to its
/// other replicas, but a completed read needs no more responses.
bool Pacer::isStillNeeded(const DeferredAsk& ask) const
{
    const auto found = m_operations.find(ask.operation);
    return found != m_operations.end() && found->second.phase == ask.phase
        && !(found->second.isRead && found->second.answered);
}

bool Pacer::hasWork(NodeId to, const PacedPeer& peer) const
{
    const auto hint = m_hints.from({to, {}});
    return !peer.leaves.empty() || (hint != m_hints.end() && hint->first.owner == to)
        || std::any_of(peer.asks.rbegin(), peer.asks.rend(),
                       [&](const auto& each) { return isStillNeeded(each); });
}

/// Ends the pacing of each peer whose window has not been full for a long time, or that responds to
/// no probe, and flushes the other peers. The second case drops the work that has been deferred for
/// a peer that is down. Hinted handoff and anti-entropy repeat that work when the peer returns.
void Pacer::reviewPacing(const Moment& moment, Out& out)
{
    constexpr std::uint32_t maxProbes = 32;
    constexpr int calmTimeouts = 16;
    for (auto each = m_paced.begin(); each != m_paced.end();) {
        auto& [to, peer] = *each;
        const bool isCalm =
            std::chrono::abs(moment.now - peer.fullAt) > calmTimeouts * limits().timeout;
        if ((isCalm && !hasWork(to, peer)) || peer.probes.repeats > maxProbes) {
            out.applies("endsPacing", to);
            m_messageLimits.of.erase(to);
            each = m_paced.erase(each);
        } else {
            flush(moment, to, out);
            ++each;
        }
    }
}

} // namespace lightcone::protocols::replication
