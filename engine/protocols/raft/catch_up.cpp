#include "engine/protocols/raft/raft.h"

#include <algorithm>

// A follower that is behind gets its entries or its snapshot through a kv::Feed. So heartbeats do
// not queue up behind them, nothing is sent twice unless it was lost, and the log waits for it.
namespace lightcone::protocols::raft {

/// A follower is fed from a rejection or a long silence on, until it has been sent every entry.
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

/// Whether new entries must pass the follower's feed. One that lacks little gets them with the
/// others.
bool Raft::waitsForFeed(NodeId follower)
{
    const auto* feed = m_feeds.find(follower);
    const auto next = m_nextIndex[follower];
    return feed != nullptr && (feed->isBusy() || next + probeLength(next) <= lastIndex());
}

/// A probe may be rejected, and each heartbeat repeats it. So it carries little.
std::size_t Raft::probeLength(Index next) const
{
    if (parameters().catchUpWindow == 0) {
        return batchSizeFrom(next);
    }
    return kv::portionOf(m_log, next - m_logStart, parameters().maxBatch, kv::Feed::little).count;
}

/// Takes as many entries as the feed has room for, and returns their number.
std::size_t Raft::feedEntries(const Moment& moment, kv::Feed& feed, Index next)
{
    const auto portion =
        feed.portion(m_log, next - m_logStart, parameters().maxBatch, feedLimits());
    if (portion.count != 0) {
        feed.send(moment.now, next + portion.count, portion.bytes);
    }
    return portion.count;
}

/// While a piece is on its way, the heartbeat is an empty one. The answer tells whether the piece
/// has arrived.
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
