#include "engine/protocols/replication/shipper.h"

#include "engine/kv/batch.h"
#include "engine/kv/pace.h"
#include "engine/protocols/replication/committer.h"
#include "engine/protocols/replication/log_storage.h"
#include "engine/protocols/replication/wait_marks.h"

#include <algorithm>
#include <utility>

namespace lightcone::protocols::replication {

void Shipper::beginShipping(const Moment& moment)
{
    const auto former = std::exchange(m_followers, {});
    for (const auto node : currentFollowers()) {
        auto& follower = m_followers[node];
        follower.next = lastIndex() + 1;
        follower.resentAt = moment.now;
        if (batchingOf(node) != nullptr && former.contains(node)) {
            // Resume at the first entry that batching has held back. Skipping those entries would
            // leave a gap in the follower's log.
            follower.next = std::min(follower.next, former.at(node).next);
        }
    }
    for (auto feed = m_feeds.to.begin(); feed != m_feeds.to.end();) {
        feed = m_followers.contains(feed->first) ? feed + 1 : m_feeds.to.erase(feed);
    }
    for (auto& [node, flow] : m_flows) {
        flow.forgetMessages();
        if (!m_followers.contains(node)) {
            flow.timed.reset();
            flow.heardAt.reset();
        }
    }
    if (m_congestedAt) {
        openFeeds();
    }
}

/// Sends a heartbeat to each follower, together with the entries that batching has held back. So
/// batching delays a write by at most one heartbeat interval.
void Shipper::shipToAll(const Moment& moment, Out& out)
{
    for (auto& [node, follower] : m_followers) {
        do {
            ship(moment, node, follower, out);
        } while (batchingOf(node) != nullptr && nextPortion(node, follower).count != 0);
        // Close the feed of a follower that has caught up. With batching, all entries have been
        // sent only right after a heartbeat, so updateFeed() would not close the feed.
        if (const auto* feed = m_feeds.find(node); feed != nullptr && !feed->snapshot
            && batchingOf(node) != nullptr && follower.next > lastIndex() && !m_congestedAt) {
            m_feeds.to.erase(node);
        }
    }
}

void Shipper::shipUpdatesToAll(const Moment& moment, Out& out)
{
    for (auto& [node, follower] : m_followers) {
        shipUpdates(moment, node, follower, out);
    }
}

/// Ships the new entries to the follower. Sends nothing if the follower is busy or catching up and
/// its window is full. Otherwise the follower would get an empty message for each write.
void Shipper::shipUpdates(const Moment& moment, NodeId to, Follower& follower, Out& out)
{
    if (batchingOf(to) != nullptr) {
        auto& flow = m_flows.at(to);
        while (flow.hasWindowSpace(parameters()) && nextPortion(to, follower).count != 0) {
            ship(moment, to, follower, out);
            flow.countMessage(moment.now, parameters(), follower.next);
        }
        return;
    }
    const auto* feed = m_feeds.find(to);
    if (feed == nullptr || !feed->isBusy() || nextPortion(to, follower).count != 0) {
        ship(moment, to, follower, out);
    }
}

/// Returns how many entries, from `follower.next` on, fit into the follower's flow-control windows.
/// The result includes their size in bytes only if the follower has a feed.
kv::Portion Shipper::nextPortion(NodeId to, Follower& follower)
{
    follower.next = std::clamp<Index>(follower.next, m_logStart, lastIndex() + 1);
    const auto after = follower.next - 1;
    const auto ahead = after > follower.match ? after - follower.match : 0;
    const auto room = parameters().window > ahead ? parameters().window - ahead : 0;
    auto maximum = std::min(Index{parameters().maxBatch}, room);
    if (const auto* batching = batchingOf(to); batching != nullptr && maximum > 1) {
        const auto fits =
            kv::portionOf(m_log, after + 1 - m_logStart, maximum, batching->pace.maxBytes);
        maximum = std::max<Index>(fits.count, 1);
    }
    auto* feed = m_feeds.find(to);
    if (feed == nullptr) {
        return {kv::batchLength(m_log, after + 1 - m_logStart, maximum), 0};
    }
    if (feed->snapshot) {
        return {};
    }
    if (ahead == 0) {
        // No entry is in flight, so reset the feed. It could otherwise wait for the acknowledgement
        // of entries that this log no longer has.
        feed->turnTo(std::nullopt);
    }
    return feed->portion(m_log, after + 1 - m_logStart, maximum, feedLimits());
}

/// Sends the next entries without waiting for acknowledgements, up to the window. A message without
/// entries is a heartbeat, from which the receiver learns what it has missed.
void Shipper::ship(const Moment& moment, NodeId to, Follower& follower, Out& out)
{
    const auto [count, bytes] = nextPortion(to, follower);
    const auto after = follower.next - 1;
    Ship message;
    message.view = view();
    message.after = after;
    message.afterEpoch = epochAt(after);
    message.entries = m_log.slice(after + 1 - m_logStart, count);
    message.last = lastIndex();
    message.commit = m_commit;
    message.at = moment.now;
    // Echo the follower's timestamp only while this node serves, because the echo tells the
    // follower that its copy is up to date. A node that has just restarted does not know which
    // writes are committed.
    message.echo = isServing(moment) ? follower.echo : Instant{};
    out.send(to, std::move(message));
    follower.next = after + count + 1;
    if (auto* feed = m_feeds.find(to); feed != nullptr && count != 0) {
        feed->send(moment.now, follower.next, bytes);
    }
    if (count != 0) {
        auto& flow = m_flows[to];
        flow.send(moment.now, follower.next);
        if (flow.batching && !flow.batching->pace.timed) {
            flow.batching->pace.send(moment.now, follower.next, bytesInFlight(follower));
        }
    }
}

Batching* Shipper::batchingOf(NodeId follower)
{
    const auto flow = m_flows.find(follower);
    return flow != m_flows.end() && flow->second.batching ? &*flow->second.batching : nullptr;
}

std::uint64_t Shipper::bytesInFlight(const Follower& follower) const
{
    const auto first = std::max(follower.match + 1, m_logStart);
    const auto end = std::min(follower.next, lastIndex() + 1);
    return first < end ? kv::contentBytes(m_log, first - m_logStart, end - first) : 0;
}

void Shipper::updateFlow(const Moment& moment, NodeId from, const Follower& follower, Out& out)
{
    auto& flow = m_flows[from];
    const bool wasBatching = flow.batching.has_value();
    flow.confirm(moment.now, parameters(), follower.match, follower.next);
    if (flow.batching && !wasBatching) {
        out.applies("batchesWrites");
    }
}

void Shipper::onMessage(const Moment& moment, NodeId from, const Ack& ack, Out& out)
{
    const auto found = m_followers.find(from);
    if (ack.epoch != m_epoch || found == m_followers.end()) {
        out.ignoresBecause("it ships nothing there in view {}", ack.epoch);
        return;
    }
    auto& follower = found->second;
    const auto before = follower.match;
    follower.match = std::max(follower.match, ack.match); // Rule: notesCopy
    follower.next = std::max(follower.next, follower.match + 1);
    const bool isAwaited = !isChain() && follower.match > std::max(before, m_commit);
    out.applies("notesCopy", follower.match, isAwaited);
    if (follower.match > before) {
        watchCongestion(moment, follower, out);
    }
    follower.echo = std::max(follower.echo, ack.at);
    updateFeed(moment, from, follower);
    updateFlow(moment, from, follower, out);
    follower.heardAt = moment.now;
    if (from == successor()) {
        if (std::min(ack.commit, lastIndex()) > m_commit) {
            out.applies("executesCommitted", std::min(ack.commit, lastIndex()));
        }
        Committer(m_node).commitUpTo(moment, std::min(ack.commit, lastIndex()), out);
    }
    // A synchronous primary also waits for the nodes that it admits.
    const bool counts = isMember(from) || (isSynchronous(parameters()) && !waitsForMembers());
    if (ack.match > before && !isChain() && counts) {
        out.countsReply(rounds::copies(ack.match), from);
    }
    Committer(m_node).advanceCommit(moment, out);
    WaitMarks(m_node).markStored(from, before, ack.match, out);
    // A duplicate acknowledgement triggers no message. Otherwise, on a network that duplicates
    // messages, their number would keep growing.
    if (ack.match > before && follower.next <= lastIndex()) {
        shipUpdates(moment, from, follower, out);
    }
}

/// Detects that this node has lost its lease because of its own log traffic. If its links share one
/// send queue, its reports to the monitor wait behind the log, so the lease expires while followers
/// still acknowledge. The node then paces all followers with feeds, until no window has been full
/// for a long time.
void Shipper::watchCongestion(const Moment& moment, const Follower& follower, Out& out)
{
    if (m_congestedAt && follower.next <= lastIndex()) {
        m_congestedAt = moment.now;
    } else if (m_congestedAt
               && std::chrono::abs(moment.now - *m_congestedAt)
                   > calmHeartbeats * parameters().heartbeat) {
        m_congestedAt.reset();
    }
    if (m_congestedAt || holdsLease(moment)) {
        return;
    }
    if (bytesInFlight(follower) > kv::Feed::leastWindow) {
        out.applies("pacesFollowers");
        m_congestedAt = moment.now;
        openFeeds();
    }
}

void Shipper::openFeeds()
{
    for (const auto& [node, follower] : m_followers) {
        m_feeds.open(node, feedLimits());
    }
}

/// Updates the follower's feed (its flow control) after an acknowledgement. A follower gets a feed
/// after a gap or a long silence. The feed is closed when an acknowledgement arrives and no entry
/// is left to send.
void Shipper::updateFeed(const Moment& moment, NodeId from, const Follower& follower)
{
    const bool wasAway =
        follower.heardAt && moment.now - *follower.heardAt > parameters().suspectAfter;
    const bool onlyLacksBatch =
        batchingOf(from) != nullptr && lastIndex() < follower.next + parameters().maxBatch;
    auto* feed = wasAway && !onlyLacksBatch ? m_feeds.open(from, feedLimits()) : m_feeds.find(from);
    if (feed == nullptr) {
        return;
    }
    if (follower.next > lastIndex() && !m_congestedAt) {
        m_feeds.to.erase(from);
        return;
    }
    if (feed->snapshot) {
        feed->turnTo(std::nullopt);
    }
    feed->hear(moment.now, feedLimits(), follower.match + 1);
    // Exclude the follower's wait for its disk from the round-trip time. The feed would mistake
    // that wait for a queue on the link, and keep the window small.
    auto* batching = batchingOf(from);
    const bool confirms =
        !feed->unanswered.empty() && feed->unanswered.front().end <= follower.match + 1;
    const auto arrival = batching != nullptr && confirms
        ? batching->undelayedArrival(moment.now, feed->unanswered.front().sentAt, follower.echo)
        : moment.now;
    feed->confirm(arrival, feedLimits(), follower.match + 1);
}

void Shipper::onMessage(const Moment& moment, NodeId from, const Missing& missing, Out& out)
{
    const auto found = m_followers.find(from);
    if (missing.epoch != m_epoch || found == m_followers.end()) {
        out.ignoresBecause("it ships nothing there in view {}", missing.epoch);
        return;
    }
    auto& follower = found->second;
    follower.heardAt = moment.now;
    follower.echo = std::max(follower.echo, missing.at);
    m_flows[from].recordGap(moment.now, parameters());
    if (missing.from == 1) {
        // The follower asks for the whole log, perhaps because an operator has replaced its disk.
        // Resetting `match` is always safe.
        follower.match = 0;
        if (!isChain()) {
            out.discountsReply(rounds::copies(0), from);
        }
    }
    auto index = std::min(missing.from, lastIndex() + 1);
    while (index > 1 && epochAt(index - 1) > missing.before) {
        // The logs diverge: the entry before `index` is of a later view here than on the follower.
        // Go back to the first entry of that later view.
        index = m_starts.find(epochAt(index - 1))->second;
    }
    const bool needsSnapshot = missing.from == 0 || index < m_logStart;
    if (refusesResend(moment, from, missing, needsSnapshot ? m_logStart - 1 : index,
                      needsSnapshot)) {
        out.applies("holdsAnswer");
        out.ignoresBecause("it has just sent that again");
    } else if (needsSnapshot) {
        sendSnapshotPiece(moment, from, missing, out);
    } else {
        follower.next = index;
        out.applies("shipsAgain", index);
        ship(moment, from, follower, out);
    }
}

/// Returns true if this Missing must be ignored; otherwise records the resend and returns false.
/// Several Missing messages for the same gap may be in flight, and each resend can cause another
/// Missing. So only one Missing for a gap gets a response.
bool Shipper::refusesResend(const Moment& moment, NodeId from, const Missing& missing, Index gap,
                            bool needsSnapshot)
{
    auto& follower = m_followers[from];
    const bool goesOn =
        needsSnapshot && m_image && missing.offset > 0 && missing.snapshot == m_image->last;
    const bool isKnown = !goesOn && gap != 0 && follower.resentFrom == gap;
    const auto since = moment.now - follower.resentAt;
    if (isKnown && since >= Duration::zero() && since < parameters().heartbeat / 2) {
        return true;
    }
    if (auto* feed = m_feeds.open(from, feedLimits())) {
        feed->hear(moment.now, feedLimits(), gap);
        if (needsSnapshot != feed->snapshot.has_value() || (!needsSnapshot && !isKnown)) {
            feed->turnTo(std::nullopt);
        } else if (needsSnapshot && missing.snapshot == *feed->snapshot) {
            feed->confirm(moment.now, feedLimits(), missing.offset);
        }
        if (!feed->admitQuestion(moment.now, feedLimits())) {
            return true;
        }
    }
    if (!goesOn) {
        follower.resentFrom = gap;
        follower.resentAt = moment.now;
    }
    return false;
}

void Shipper::sendSnapshotPiece(const Moment& moment, NodeId to, const Missing& missing, Out& out)
{
    auto* feed = m_feeds.find(to);
    const bool isInUse = m_image && missing.offset > 0 && missing.snapshot == m_image->last;
    // A follower whose snapshot has diverged from this log needs a snapshot that covers all entries
    // that it has acknowledged. Those are at most the entries that this node had when it took over
    // (m_readyAt).
    const bool isTooOld =
        missing.from == 0 && m_snapshot && m_snapshot->last < std::min(m_applied, m_readyAt);
    // Take no new snapshot during a transfer. The follower can finish receiving the current
    // snapshot, and will need the log entries after it, which a new snapshot would discard.
    if (!m_snapshot || (isTooOld && !(isInUse && feed != nullptr))) {
        LogStorage(m_node).takeSnapshot(out);
    }
    if (!m_image || (m_image->last != m_snapshot->last && !isInUse)) {
        auto data = kv::smallImageOf(m_snapshot->store);
        auto store = data.empty() ? m_snapshot->store : kv::Store();
        m_image = std::make_shared<const SnapshotImage>(
            SnapshotImage{m_snapshot->last, m_snapshot->starts, std::move(data), std::move(store)});
    }
    const auto& image = *m_image;
    const auto partAt = [&](std::size_t offset) {
        return m_imageReader.read(image.data, image.store, offset,
                                  kv::pieceLength(feed, feedLimits(), parameters().snapshotChunk));
    };
    const auto requested = missing.snapshot == image.last ? missing.offset : 0;
    auto part = partAt(requested);
    if (part.offset != requested) {
        part = partAt(0);
    }
    if (feed != nullptr) {
        feed->sendPiece(moment.now, image.last, part.offset, part.data.size(), part.done);
    }
    Piece piece;
    piece.view = view();
    piece.last = image.last;
    piece.starts = image.starts;
    piece.offset = part.offset;
    piece.data = std::move(part.data);
    piece.done = part.done;
    if (piece.offset == 0) {
        out.note("sends n{} a snapshot up to number {}", to.value, image.last);
    }
    out.applies("sendsSnapshot", image.last);
    out.send(to, std::move(piece));
}

} // namespace lightcone::protocols::replication
