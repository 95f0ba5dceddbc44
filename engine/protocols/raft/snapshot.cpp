#include "engine/kv/image.h"
#include "engine/kv/snapshot_interval.h"
#include "engine/protocols/raft/quorum.h"
#include "engine/protocols/raft/raft.h"

#include <algorithm>
#include <utility>

// This file implements log compaction, and sends snapshots to followers that need discarded entries
// (§5).
namespace lightcone::protocols::raft {

void Raft::considerSnapshot(const Moment& moment, Out& out)
{
    const auto last = m_snapshot ? m_snapshot->lastIndex : 0;
    const auto fresh = m_lastApplied - std::min(last, m_lastApplied);
    const Index threshold = kv::snapshotInterval(parameters().snapshotThreshold,
                                                 m_snapshot ? m_snapshot->store.size() : 0);
    // Postpone the snapshot, up to four times the threshold, while a follower is receiving the
    // previous snapshot. That follower would otherwise have to start again.
    const bool patient = isSendingSnapshot() && fresh < 4 * threshold;
    if (fresh >= threshold && !patient && m_lastApplied <= lastIndex()
        && !postponesCompaction(moment)) {
        takeSnapshot(out);
    }
}

void Raft::takeSnapshot(Out& out)
{
    auto configuration = m_configurations.front().configuration;
    for (const auto& placed : m_configurations) {
        if (placed.index <= m_lastApplied) {
            configuration = placed.configuration;
        }
    }
    m_snapshot = std::make_shared<const Snapshot>(
        Snapshot{m_lastApplied, termAt(m_lastApplied), std::move(configuration), m_store});
    m_imageReader = {}; // The reader would keep the old snapshot in memory.
    // The last snapshotThreshold / 4 applied entries stay in the log, so that a follower that is
    // only slightly behind does not need the whole snapshot.
    const auto keepAfter = m_lastApplied - parameters().snapshotThreshold / 4;
    discardUpTo({m_log, m_logStart, m_discardedTerm}, keepAfter);
    if (m_receiving && m_receiving->lastIndex <= m_lastApplied) {
        m_receiving.reset();
    }
    out.applies("takesSnapshot", m_lastApplied, m_logStart);
    out.note("takes a snapshot up to {}", m_lastApplied);
    // No message waits for this write: the entries stay on disk until the snapshot is durable.
    out.write(SaveSnapshot{m_snapshot, keepAfter}, node::Sync::Lazy);
}

bool Raft::isSendingSnapshot() const
{
    return std::any_of(m_progress.begin(), m_progress.end(),
                       [](const auto& each) { return each.second.flow == Flow::Snapshot; });
}

void Raft::enterSnapshotFlow(const Moment& moment, NodeId follower, Out& out)
{
    auto& progress = m_progress[follower];
    progress.flow = Flow::Snapshot;
    progress.inFlight.clear();
    progress.snapshotIndex = m_snapshot->lastIndex;
    progress.snapshotOffset = 0;
    progress.snapshotData =
        std::make_shared<const std::string>(kv::smallImageOf(m_snapshot->store));
    out.note("sends n{} its snapshot up to {}", follower.value, m_snapshot->lastIndex);
    sendSnapshotChunk(moment, follower, out);
}

void Raft::sendSnapshotChunk(const Moment& moment, NodeId follower, Out& out)
{
    auto& progress = m_progress[follower];
    if (progress.snapshotIndex != m_snapshot->lastIndex || !progress.snapshotData) {
        enterSnapshotFlow(moment, follower, out);
        return;
    }
    auto* feed = m_feeds.open(follower, feedLimits());
    auto [offset, chunk, done] =
        m_imageReader.read(*progress.snapshotData, m_snapshot->store, progress.snapshotOffset,
                           kv::pieceLength(feed, feedLimits(), parameters().snapshotChunk));
    if (feed != nullptr) {
        feed->sendPiece(moment.now, m_snapshot->lastIndex, offset, chunk.size(), done);
        feed->round = m_round;
    }
    out.applies("sendsSnapshot", follower, m_snapshot->lastIndex);
    out.send(follower,
             InstallSnapshot{m_term, m_snapshot->lastIndex, m_snapshot->lastTerm,
                             m_snapshot->configuration, offset, std::move(chunk), done, m_round});
}

void Raft::onMessage(const Moment& moment, NodeId from, const InstallSnapshot& message, Out& out)
{
    if (message.term < m_term) {
        // Do not echo the heartbeat round. The sender may since have become leader of the current
        // term, and would take the number as an acknowledgement of a round of that term.
        out.applies("refusesOldTerm", m_term);
        out.refusesBecause("term {} is over", message.term);
        out.send(from, SnapshotStored{m_term, message.lastIndex, 0, false, 0});
        return;
    }
    if (message.term > m_term) {
        becomeFollower(moment, message.term, from, out);
    }
    if (isLeader()) {
        out.ignoresBecause("it leads itself");
        return;
    }
    followLeader(moment, from, out);
    SnapshotStored answer{m_term, message.lastIndex, 0, false, message.round};
    if (message.lastIndex <= m_commitIndex) {
        out.applies("skipsPiece");
        answer.done = true; // This node has already committed all that the snapshot covers.
    } else if (!isStaleChunk(message)) {
        answer.done = storeSnapshotChunk(moment, message, out);
        answer.offset = m_receiving ? m_receiving->data.size() : 0;
    } else {
        out.applies("skipsPiece");
        out.ignoresBecause("it receives a newer snapshot");
    }
    out.send(from, std::move(answer));
    m_role = idleRole();
    resetElectionTimer(moment, out);
}

/// Returns true if the chunk belongs to a snapshot that the leader has since replaced by a newer
/// snapshot.
bool Raft::isStaleChunk(const InstallSnapshot& message) const
{
    return m_receiving && m_receivingTerm == message.term
        && message.lastIndex < m_receiving->lastIndex;
}

bool Raft::storeSnapshotChunk(const Moment& moment, const InstallSnapshot& message, Out& out)
{
    const bool same = m_receiving && m_receiving->lastIndex == message.lastIndex
        && m_receiving->lastTerm == message.lastTerm;
    if (!same) {
        m_receiving.reset();
    }
    const auto have = same ? m_receiving->data.size() : 0;
    if (message.offset != have) {
        out.applies("skipsPiece");
        out.ignoresBecause("it needs another piece");
        return false;
    }
    if (have == 0) {
        m_receiving = PartialSnapshot{message.lastIndex, message.lastTerm, {}};
    }
    m_receivingTerm = message.term;
    m_receiving->data += message.data;
    if (!message.done) {
        out.applies("storesPiece");
        out.write(SnapshotChunk{message.lastIndex, message.lastTerm, have, message.data});
        return false;
    }
    auto store = kv::storeFrom(m_receiving->data);
    if (!store) {
        out.note("throws away a snapshot: {}", store.error().message);
        out.applies("skipsPiece");
        m_receiving.reset();
        return false;
    }
    out.write(SnapshotChunk{message.lastIndex, message.lastTerm, have, message.data});
    installSnapshot(moment, message, std::move(*store), out);
    return true;
}

void Raft::installSnapshot(const Moment& moment, const InstallSnapshot& message, kv::Store store,
                           Out& out)
{
    // Figure 5.3: later entries stay only if this log contains the snapshot's last entry.
    const auto* own = entryAt(message.lastIndex);
    if (own != nullptr && own->term != message.lastTerm) {
        out.applies("dropsConflict", message.lastIndex, own->term);
    }
    out.applies("installsSnapshot");
    m_receiving.reset();
    m_store = std::move(store); // Rule: installsSnapshot
    m_snapshot = std::make_shared<const Snapshot>(
        Snapshot{message.lastIndex, message.lastTerm, message.configuration, m_store});
    discardForSnapshot({m_log, m_logStart, m_discardedTerm}, message.lastIndex, message.lastTerm);
    m_lastApplied = message.lastIndex;
    m_configurations.clear();
    adoptConfiguration(message.lastIndex, message.configuration);
    for (std::size_t i = 0; i < m_log.size(); ++i) {
        if (const auto* change = std::get_if<Configuration>(&m_log[i].command)) {
            adoptConfiguration(m_logStart + i, *change);
        }
    }
    out.note("installs a snapshot up to {}", message.lastIndex);
    out.write(AdoptSnapshot{message.lastIndex, message.lastTerm, message.configuration});
    commitTo(moment, message.lastIndex, out);
}

void Raft::onMessage(const Moment& moment, NodeId from, const SnapshotStored& message, Out& out)
{
    if (message.term > m_term) {
        becomeFollower(moment, message.term, NodeId{}, out);
        return;
    }
    const auto found = m_progress.find(from);
    if (message.term < m_term || !isLeader() || found == m_progress.end()) {
        out.ignoresBecause("the answer is out of date");
        return;
    }
    auto& progress = found->second;
    // A lower offset than expected means that the follower has lost chunks, but only in a response
    // to a newer heartbeat round. In any other response, a lower offset means that the response is
    // stale.
    const bool isNewest = message.round > progress.round;
    const bool wantsOther = isNewest ? message.offset != progress.snapshotOffset
                                     : message.offset > progress.snapshotOffset;
    updateFeed(moment, from, false);
    auto* feed = m_feeds.find(from);
    // The chunk in flight was lost if the follower responds to a later heartbeat and still asks for
    // that chunk.
    const bool wasLost = feed != nullptr && feed->isBusy() && message.round > feed->round
        && message.offset == progress.snapshotOffset;
    // A response with offset 0 does not confirm a heartbeat round. It can come from a follower that
    // has no chunk yet, but it looks the same as the rejection of a message from an earlier term.
    const bool hasSome = message.done || message.offset != 0;
    const bool newRound = hasSome && recordResponse(moment, progress, message.round);
    if (message.done) {
        onAppendAccepted(moment, from, message.lastIndex, out);
    } else if (progress.flow == Flow::Snapshot && message.lastIndex == progress.snapshotIndex
               && (wantsOther || wasLost)) {
        if (feed != nullptr) {
            feed->confirm(moment.now, feedLimits(), message.offset);
        }
        progress.snapshotOffset = message.offset;
        sendSnapshotChunk(moment, from, out);
    } else { // Rule: keepsCourse
        out.applies("keepsCourse");
    }
    if (newRound && isLeader()) {
        confirmRounds(moment, out);
    }
}

} // namespace lightcone::protocols::raft
