#include "engine/kv/image.h"
#include "engine/kv/snapshot_interval.h"
#include "engine/protocols/paxos/paxos.h"

#include <algorithm>
#include <utility>

// This file implements log compaction, which the papers do not specify ("The Part-Time Parliament"
// §3.3.5 only lets a priest's ledger be copied). A node that needs discarded slots requests another
// node's snapshot in pieces.
namespace lightcone::protocols::paxos {

void Paxos::considerSnapshot(const Moment& moment, Out& out)
{
    const Slot threshold = parameters().snapshotThreshold;
    const auto last = m_snapshot ? m_snapshot->last : 0;
    const auto keys = m_snapshot ? m_snapshot->store.size() : 0;
    if (threshold == 0 || m_lastApplied < last + kv::snapshotInterval(threshold, keys)) {
        return;
    }
    // The last snapshotThreshold / 4 executed slots stay in the log, so that a node that is only
    // slightly behind does not need the whole snapshot.
    const auto keepAfter = m_lastApplied - threshold / 4;
    if (m_feeds.postpone(moment.now, feedLimits(), m_log,
                         {m_logStart, m_lastApplied, keepAfter, m_store.entries().bytes()})) {
        return;
    }
    m_snapshot = std::make_shared<const Snapshot>(Snapshot{m_lastApplied, m_store});
    logRef().discardUpTo(keepAfter);
    out.applies("takesSnapshot", m_lastApplied, m_logStart);
    out.note("takes a snapshot up to slot {}", m_lastApplied);
    // No message waits for this write: the slots stay on disk until the snapshot is durable.
    out.write(SaveSnapshot{m_snapshot, keepAfter}, node::Sync::Lazy);
}

void Paxos::sendSnapshotPiece(const Moment& moment, NodeId to, const Learn& question, Out& out)
{
    check(m_snapshot != nullptr, "only what a snapshot covers is discarded");
    // Keep the existing image (an encoded snapshot) as long as it covers slots that the asker
    // needs. If each new snapshot replaced the image, several lagging nodes would keep forcing each
    // other to restart their transfers.
    const bool helps = m_image && m_image->last >= question.from;
    const bool goesOn = helps && m_image->last == question.snapshot;
    auto* feed = m_feeds.find(to);
    // Replace the image if the log no longer continues where the image ends, because the asker
    // would then need a second snapshot. Keep the image while any node is in the middle of
    // receiving it.
    const bool isOutdated = helps && !goesOn && feed != nullptr && m_image->last + 1 < m_logStart
        && std::ranges::none_of(m_feeds.to, [&](const auto& each) {
                                return each.first != to && each.second.snapshot == m_image->last
                                    && each.second.isAlive(moment.now, feedLimits());
                            });
    if (!helps || isOutdated) {
        auto data = kv::smallImageOf(m_snapshot->store);
        auto store = data.empty() ? m_snapshot->store : kv::Store();
        m_image = std::make_shared<const SnapshotImage>(
            SnapshotImage{m_snapshot->last, std::move(data), std::move(store)});
    }
    auto [offset, piece, done] =
        m_imageReader.read(m_image->data, m_image->store, goesOn ? question.offset : 0,
                           kv::pieceLength(feed, feedLimits(), parameters().snapshotChunk));
    if (feed != nullptr) {
        feed->sendPiece(moment.now, m_image->last, offset, piece.size(), done);
    }
    if (offset == 0) {
        out.note("sends n{} its snapshot up to slot {}", to.value, m_image->last);
    }
    out.applies("sendsSnapshot");
    out.send(to, SnapshotPiece{m_image->last, offset, std::move(piece), done});
}

void Paxos::onMessage(const Moment& moment, NodeId from, const SnapshotPiece& message, Out& out)
{
    if (message.last <= m_chosenIndex || isSingleDecree()) {
        out.ignoresBecause("it has all that the snapshot covers");
        return;
    }
    if (m_role == Role::Leader) {
        // A leader needs no snapshot, because its promises included all values that were chosen
        // before its ballot. The snapshot may also contain values that a higher ballot has chosen
        // since. If this leader reported those slots as chosen, its followers would mistake its own
        // proposals for the chosen values.
        out.ignoresBecause("a leader takes no snapshot from others");
        return;
    }
    if (message.offset == 0 && (!m_receiving || m_receiving->last != message.last)) {
        m_receiving = PartialSnapshot{message.last, {}};
    }
    if (!m_receiving || m_receiving->last != message.last
        || m_receiving->data.size() != message.offset) {
        out.ignoresBecause("it waits for another piece");
        return;
    }
    m_receiving->data += message.data;
    if (!message.done) {
        out.applies("storesPiece");
        out.send(from, makeLearnRequest());
        return;
    }
    auto store = kv::storeFrom(m_receiving->data);
    m_receiving.reset();
    if (!store) {
        out.note("throws away a snapshot: {}", store.error().message);
        return;
    }
    m_store = std::move(*store);
    m_snapshot = std::make_shared<const Snapshot>(Snapshot{message.last, m_store});
    m_lastApplied = message.last;
    m_chosenIndex = message.last;
    logRef().discardUpTo(message.last);
    m_chosenAhead.erase(m_chosenAhead.begin(), m_chosenAhead.upper_bound(message.last));
    while (m_chosenAhead.contains(m_chosenIndex + 1)) {
        m_chosenAhead.erase(++m_chosenIndex);
    }
    m_found.erase(m_found.begin(), m_found.upper_bound(m_chosenIndex));
    out.applies("installsSnapshot");
    out.note("installs a snapshot up to slot {}", message.last);
    out.write(SaveSnapshot{m_snapshot, message.last}, node::Sync::Lazy);
    applyChosen(moment, out);
    out.send(from, makeLearnRequest());
}

} // namespace lightcone::protocols::paxos
