#include "engine/protocols/raft/raft.h"

#include <algorithm>

// A lagging follower gets its entries or its snapshot through a kv::Feed, a flow-controlled
// transfer that limits the bytes in flight. The limit keeps heartbeats from queueing up behind the
// data. With a feed, the leader also resends only data that was lost, and postpones log compaction
// while the follower needs the entries.
namespace lightcone::protocols::raft {

/// Opens or updates the follower's feed. A feed opens after a rejection or a long time without a
/// response, and stays open until every entry has been sent.
void Raft::updateFeed(const Moment& moment, NodeId follower, bool hasRejected)
{
    const bool wasAway =
        moment.now - m_progress[follower].heardAt > parameters().electionTimeoutLow;
    auto* feed =
        hasRejected || wasAway ? m_feeds.open(follower, feedLimits()) : m_feeds.find(follower);
    if (feed != nullptr) {
        feed->hear(moment.now, feedLimits(), m_matchIndex[follower] + 1);
    }
}

/// Returns true if new entries must go through the follower's feed. A follower that is only
/// slightly behind gets new entries in the same broadcast as the other followers.
bool Raft::waitsForFeed(NodeId follower)
{
    const auto* feed = m_feeds.find(follower);
    const auto next = m_nextIndex[follower];
    return feed != nullptr && (feed->isBusy() || next + probeLength(next) <= lastIndex());
}

/// Returns the number of entries for a probe. A probe is small, because it may be rejected and each
/// heartbeat repeats it.
std::size_t Raft::probeLength(Index next) const
{
    if (parameters().catchUpWindow == 0) {
        return batchSizeFrom(next);
    }
    return kv::portionOf(m_log, next - m_logStart, parameters().maxBatch, kv::Feed::little).count;
}

/// Records the entries from `next` on as sent, as far as they fit into the feed's window. Returns
/// the number of these entries, which the caller must send.
std::size_t Raft::feedEntries(const Moment& moment, kv::Feed& feed, Index next)
{
    const auto portion =
        feed.portion(m_log, next - m_logStart, parameters().maxBatch, feedLimits());
    if (portion.count != 0) {
        feed.send(moment.now, next + portion.count, portion.bytes);
    }
    return portion.count;
}

/// Sends a heartbeat to a follower that is receiving a snapshot. While a chunk is in flight, the
/// heartbeat is an empty InstallSnapshot, whose response shows whether the chunk has arrived.
void Raft::heartbeatInSnapshot(const Moment& moment, NodeId follower, Out& out)
{
    const auto& progress = m_progress[follower];
    const auto* feed = m_feeds.find(follower);
    if (feed == nullptr || !feed->isBusy() || progress.snapshotIndex != m_snapshot->lastIndex) {
        sendSnapshotChunk(moment, follower, out);
        return;
    }
    out.send(follower,
             InstallSnapshot{m_term,
                             m_snapshot->lastIndex,
                             m_snapshot->lastTerm,
                             m_snapshot->configuration,
                             progress.snapshotOffset,
                             {},
                             false,
                             m_round});
}

bool Raft::postponesCompaction(const Moment& moment)
{
    return m_feeds.postpone(moment.now, feedLimits(), m_log,
                            {m_logStart, m_lastApplied,
                             m_lastApplied - parameters().snapshotThreshold / 4,
                             m_store.entries().bytes()});
}

} // namespace lightcone::protocols::raft
