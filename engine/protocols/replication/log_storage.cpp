#include "engine/protocols/replication/log_storage.h"

#include "engine/kv/image.h"
#include "engine/kv/snapshot_interval.h"

#include <algorithm>
#include <utility>

namespace lightcone::protocols::replication {
namespace {

kv::Operation operationOf(const Command& command)
{
    return std::visit([](const auto& held) { return kv::Operation(held); }, command);
}

} // namespace

void LogStorage::restore(const Durable& disk)
{
    m_log = disk.log;
    m_logStart = disk.logStart;
    m_snapshot = disk.snapshot;
    if (m_snapshot) {
        m_store = m_snapshot->store;
        m_starts = m_snapshot->starts;
        m_applied = m_commit = m_snapshot->last;
    }
    for (Index index = m_logStart; index <= lastIndex(); ++index) {
        m_starts.emplace(entryAt(index)->epoch, index);
    }
    m_lost = disk.lost;
}

void LogStorage::append(Index first, const Log& entries, node::Sync sync, Out& out)
{
    logRef().append(first, entries);
    for (std::size_t i = 0; i < entries.size(); ++i) {
        m_starts.emplace(entries[i].epoch, first + i);
    }
    out.write(Append{first, entries}, sync);
}

void LogStorage::discardFrom(Index first, Out& out)
{
    auto lost = lostWritesFrom(first);
    const auto count = lastIndex() + 1 - first;
    if (lost.empty()) {
        out.note("throws away {} writes from number {} on, which nobody was told are done", count,
                 first);
    } else {
        out.note("throws away {} writes from number {} on: clients may have been told that they "
                 "are done",
                 count, first);
    }
    for (const auto& [epoch, range] : lost) {
        addLost(m_lost, epoch, range);
    }
    logRef().truncateFrom(first);
    for (auto start = m_starts.begin(); start != m_starts.end();) {
        start = start->second >= first ? m_starts.erase(start) : start + 1;
    }
    if (m_applied >= first) {
        rollBackTo(first - 1);
    }
    m_commit = std::min(m_commit, first - 1);
    out.write(Discard{first, std::move(lost)});
}

/// Returns the writes from index `first` on whose removal counts as a loss: the primary may have
/// acknowledged them without waiting for all backups.
LostRanges LogStorage::lostWritesFrom(Index first) const
{
    LostRanges lost;
    if (isChain() || parameters().acknowledge == Acknowledge::Sync) {
        return lost;
    }
    for (auto index = first; index <= lastIndex(); ++index) {
        addLost(lost, epochAt(index), {index, index});
    }
    return without(lost, m_unacknowledged);
}

void LogStorage::considerSnapshot(const Moment& moment, Out& out)
{
    const auto kept = m_snapshot ? m_snapshot->last : 0;
    const auto threshold = parameters().snapshotThreshold;
    const auto keys = m_snapshot ? m_snapshot->store.size() : 0;
    if (threshold > 0 && m_applied - kept >= kv::snapshotInterval(threshold, keys)
        && !m_feeds.postpone(moment.now, feedLimits(), m_log,
                             {m_logStart, m_applied, lastToDiscard(), m_store.entries().bytes()})) {
        out.applies("takesSnapshot", m_applied);
        takeSnapshot(out);
    }
}

/// Returns the last index that a snapshot removes from the log. Some entries stay, so that a
/// follower that is only slightly behind needs no snapshot.
Index LogStorage::lastToDiscard() const
{
    const auto spare = parameters().snapshotThreshold / 4;
    return m_applied > spare ? m_applied - spare : 0;
}

void LogStorage::takeSnapshot(Out& out)
{
    auto snapshot = std::make_shared<Snapshot>();
    snapshot->last = m_applied;
    for (const auto& [epoch, start] : m_starts) {
        if (start <= m_applied) {
            snapshot->starts.emplace(epoch, start);
        }
    }
    snapshot->store = m_store;
    m_snapshot = std::move(snapshot);
    const auto keepAfter = lastToDiscard();
    out.write(SaveSnapshot{m_snapshot, keepAfter});
    logRef().discardUpTo(keepAfter);
}

/// Replaces this node's state with the received snapshot. Local entries after the point where the
/// two logs diverge are lost.
void LogStorage::rebuildFrom(const PartialSnapshot& received, Out& out)
{
    auto store = kv::storeFrom(received.data);
    if (!store) {
        out.note("cannot use the snapshot: {}", store.error().message);
        return;
    }
    auto common = std::min(lastIndex(), received.last);
    while (common > 0 && epochAt(common) != viewOf(received.starts, common)) {
        --common;
    }
    const auto parted = m_partsAt != 0 ? std::exchange(m_partsAt, 0) : common + 1;
    auto lost = lostWritesFrom(parted);
    auto snapshot =
        std::make_shared<Snapshot>(Snapshot{received.last, received.starts, std::move(*store)});
    out.note("is rebuilt from a snapshot up to number {}{}", received.last,
             parted <= lastIndex()
                 ? fmt::format(", and throws away {} writes of its own", lastIndex() + 1 - parted)
                 : std::string());
    for (const auto& [epoch, range] : lost) {
        addLost(m_lost, epoch, range);
    }
    if (received.last < m_applied) {
        // The snapshot is older than the state that it replaces, so the node's copy no longer
        // counts as fresh.
        m_freshAsOf = {};
    }
    if (parted <= lastIndex()) {
        out.applies("discardsWrites", parted, view().epoch);
    }
    out.applies("installsSnapshot");
    m_snapshot = snapshot;
    // Drop the serialised copy of the old snapshot. It may end at the same index as the new
    // snapshot, but contain other writes.
    m_image.reset();
    m_store = snapshot->store;
    m_starts = snapshot->starts;
    m_applied = m_commit = snapshot->last;
    logRef().restartAfter(snapshot->last);
    out.write(Rebuild{snapshot, std::move(lost)});
}

/// Rolls the store back to `index`, by restoring the snapshot and replaying the log. This reverts
/// applied writes that are no longer in the log.
void LogStorage::rollBackTo(Index index)
{
    m_store = m_snapshot ? m_snapshot->store : kv::Store();
    m_applied = m_snapshot ? m_snapshot->last : 0;
    while (m_applied < index) {
        ++m_applied;
        const auto& entry = *entryAt(m_applied);
        m_store.apply(entry.request, operationOf(entry.command));
    }
}

} // namespace lightcone::protocols::replication
