#include "engine/protocols/replication/backup.h"

#include "engine/protocols/replication/committer.h"
#include "engine/protocols/replication/log_storage.h"
#include "engine/protocols/replication/membership.h"
#include "engine/protocols/replication/reader.h"
#include "engine/protocols/replication/shipper.h"
#include "engine/protocols/replication/wait_marks.h"

#include <algorithm>
#include <utility>

namespace lightcone::protocols::replication {

/// Returns true if the sender's view is current, and the sender is the node that should ship the
/// log to this node. That is the primary or the chain predecessor, or the tail if this node is
/// joining a chain.
bool Backup::acceptsSender(NodeId from, const View& theirs, Out& out)
{
    if (theirs.epoch < m_promised) {
        out.refusesBecause("view {} is over", theirs.epoch);
        out.applies("refusesOldView", theirs.epoch, m_promised);
        out.send(from, Outdated{m_promised});
        return false;
    }
    const auto feeder = !isChain() ? front() : isMember(self()) ? predecessor() : back();
    if (theirs.epoch != m_epoch || from != feeder) {
        out.ignoresBecause("it takes writes only from n{}", feeder.value);
        return false;
    }
    return true;
}

/// Returns true if this node should not join the chain, because the monitor's leases reach it too
/// late or not at all. A joining node becomes the tail, which cannot serve without a lease. Such a
/// node ignores the current tail's messages, so the tail does not ask the monitor to admit it.
bool Backup::staysOutOfChain(const Moment& moment) const
{
    const bool hearsLate =
        m_lateLeaseAt && std::chrono::abs(moment.now - *m_lateLeaseAt) < stallTime(parameters());
    return (m_untoldViews >= viewsUntilDeaf || hearsLate) && !isMember(self());
}

/// Returns true if this chain node should acknowledge the entries before it forwards them to its
/// successor. If the node's links share one send queue, the acknowledgement would otherwise wait
/// behind a large batch, and the predecessor would be idle meanwhile.
bool Backup::acknowledgesFirst(const Ship& ship) const
{
    return successor() && kv::contentBytes(ship.entries, 0, ship.entries.size()) > kv::Feed::little;
}

void Backup::onMessage(const Moment& moment, NodeId from, const Ship& ship, Out& out)
{
    if (ship.view.epoch > m_epoch && ship.view.epoch >= m_promised) {
        Membership(m_node).installView(moment, ship.view, out);
        m_untoldViews += isChain() && dropsStalledMembers() ? 1 : 0;
    }
    if (!acceptsSender(from, ship.view, out)) {
        return;
    }
    if (staysOutOfChain(moment)) {
        out.ignoresBecause("it does not hear the monitor");
        return;
    }
    m_feeder = from;
    m_feederEcho = std::max(m_feederEcho, ship.at);
    if (from == predecessor() && !m_confirmed) {
        m_confirmed = true;
    }
    const auto known = lastIndex();
    if (!checkLogMatch(moment, from, ship, out) || !appendShipped(moment, from, ship, out)) {
        updateLag(moment, ship, out);
        return;
    }
    const auto match = ship.after + ship.entries.size();
    // The tail decides itself which writes are committed. All other nodes learn the commit index
    // from the message.
    if (!isChain() || back() != self()) {
        if (std::min(ship.commit, match) > m_commit) {
            out.applies("executesCommitted", std::min(ship.commit, match));
        }
        Committer(m_node).commitUpTo(moment, std::min(ship.commit, match), out);
    }
    Committer(m_node).advanceCommit(moment, out);
    WaitMarks(m_node).markForwardedWrites(moment, known, out);
    updateLag(moment, ship, out);
    m_agreed = std::max(m_agreed, match);
    out.send(from, Ack{m_epoch, match, m_commit, moment.now});
    if (lastIndex() > known && acknowledgesFirst(ship)) {
        Shipper(m_node).shipUpdatesToAll(moment, out);
    }
    Membership(m_node).updateRole(moment, out);
}

/// Returns true if the shipped entries continue this log; otherwise requests earlier entries. Two
/// logs that agree on an entry's index and view agree on all entries before it, because only one
/// node assigns indexes in a view and sends them in order.
bool Backup::checkLogMatch(const Moment& moment, NodeId from, const Ship& ship, Out& out)
{
    if (ship.after > lastIndex()) {
        out.refusesBecause("it lacks write {}", lastIndex() + 1);
        out.applies("asksForGap", lastIndex() + 1);
        requestEntries(moment, from, lastIndex() + 1, out);
        return false;
    }
    const auto mine = epochAt(ship.after);
    if (mine == ship.afterEpoch) {
        return true;
    }
    out.refusesBecause("its write {} is another one", ship.after);
    const auto start = m_starts.find(mine);
    out.applies("asksFurtherBack", ship.after);
    // Before its first response, a node that joins a chain truncates its log at the point where the
    // entries resume. If it may hold a required copy, it must not go back further than the logs
    // diverge. The sender finds that point itself if its own entry is of the later view.
    if (isChain() && minCopiesOf(parameters()) > 1 && ship.afterEpoch > mine) {
        requestEntries(moment, from, ship.after + 1, out);
    } else {
        requestEntries(moment, from, start == m_starts.end() ? 1 : start->second, out);
    }
    return false;
}

/// Requests the entries from `index` on. Index 0 requests a snapshot, because no part of this log
/// can be kept.
void Backup::requestEntries(const Moment& moment, NodeId from, Index index, Out& out)
{
    Missing missing{m_epoch, index, index > 1 ? epochAt(index - 1) : 0, 0, 0, moment.now};
    if (m_receiving) {
        missing.snapshot = m_receiving->last;
        missing.offset = m_receiving->data.size();
    }
    out.send(from, missing);
}

/// Appends the shipped entries that are new. Discards the local entries that the sender's log
/// lacks, because they were never committed. Returns false if this node's snapshot already includes
/// such entries, because a snapshot cannot be rolled back.
bool Backup::appendShipped(const Moment& moment, NodeId from, const Ship& ship, Out& out)
{
    const auto keeps = m_snapshot ? m_snapshot->last : 0;
    const auto end = ship.after + ship.entries.size();
    auto first = ship.after + 1;
    while (first <= end && epochAt(first) == ship.entries[first - ship.after - 1].epoch) {
        ++first;
    }
    // Two entries with one index conflict if different views have accepted them.
    const bool conflicts = first <= end && first <= lastIndex();
    const auto cut = conflicts ? first : firstSurplusIndex(ship, end);
    // All copies must follow the history of the current view, so the sender's log wins.
    const bool mustDiscard = cut <= lastIndex();
    if (mustDiscard) {
        if (cut <= keeps) {
            m_partsAt = cut;
            out.refusesBecause("its snapshot has other writes");
            out.applies("asksFurtherBack", cut);
            requestEntries(moment, from, 0, out);
            return false;
        }
        LogStorage(m_node).discardFrom(cut, out); // Rule: discardsWrites
        out.applies("discardsWrites", cut, m_epoch);
    } else if (first > end) {
        out.applies("confirmsHeartbeat", end);
    }
    if (isChain() && !isMember(self()) && m_admitting.insert(self()).second) {
        out.write(Require{m_epoch, self()});
    }
    if (first <= end) {
        const auto fresh = ship.entries.slice(first - ship.after - 1, end + 1 - first);
        for (std::size_t i = 0; i < fresh.size(); ++i) {
            Reader(m_node).countStaleReads(first + i, fresh[i], out);
        }
        out.applies(hasBug(Mistake::AcknowledgesOnReceipt) ? "storesUnsynced" : "storesWrites",
                    end);
        LogStorage(m_node).append(
            first, fresh,
            hasBug(Mistake::AcknowledgesOnReceipt) ? node::Sync::Lazy : node::Sync::Forced, out);
        if (isMember(self()) && !acknowledgesFirst(ship)) {
            Shipper(m_node).shipUpdatesToAll(moment, out);
        }
    }
    return true;
}

/// Returns the index of the first local entry that the sender's log never had (a surplus entry), or
/// lastIndex() + 1 if there is none. The end of the log that `ship` reports may be outdated,
/// because later messages of the same view may have overtaken `ship`.
///
/// Primary-backup: while its view lasts, a primary appends no entry of an older view. So an entry
/// of an older view is surplus if it lies beyond the end of the primary's log in any message.
///
/// Chain: a node does append entries of older views, which its predecessor still had to forward. An
/// outdated message must not remove them from the successor, because clients may rely on that copy.
/// A chain member never has surplus entries, because its log is a prefix of its predecessor's log.
/// A node outside the chain truncates its log to such a prefix once in each view, before its first
/// response. It records the truncation on disk by adding itself to the nodes that are being
/// admitted.
Index Backup::firstSurplusIndex(const Ship& ship, Index end) const
{
    const auto none = lastIndex() + 1;
    if (isChain() && hasBug(Mistake::TrustsOldHeartbeats)) {
        const auto beyond = std::max(ship.last, end) + 1;
        return beyond <= lastIndex() && epochAt(beyond) < m_epoch ? beyond : none;
    }
    if (isChain()) {
        const bool isPrefix = isMember(self()) || m_admitting.contains(self());
        return isPrefix ? none : std::min(none, std::max(end, m_commit) + 1);
    }
    const bool reachesTheEnd = ship.last <= end;
    return reachesTheEnd && end < lastIndex() && epochAt(end + 1) < m_epoch ? end + 1 : none;
}

/// Updates this node's lag, as a number of writes and as the age of the oldest unapplied write.
/// That write's timestamp comes from the clock of the node that accepted it.
void Backup::updateLag(const Moment& moment, const Ship& ship, Out&)
{
    m_lagEntries = ship.last > m_applied ? ship.last - m_applied : 0;
    const auto* oldest = entryAt(m_applied + 1);
    const auto since = oldest != nullptr ? oldest->at : ship.at;
    m_lagTime = m_lagEntries == 0 ? Duration{} : std::max(Duration{}, Duration(moment.now - since));
    if (m_applied >= ship.commit) {
        m_freshAsOf = std::max(m_freshAsOf, ship.echo);
    }
}

void Backup::onMessage(const Moment& moment, NodeId from, const Piece& piece, Out& out)
{
    if (piece.view.epoch > m_epoch && piece.view.epoch >= m_promised) {
        Membership(m_node).installView(moment, piece.view, out);
    }
    if (!acceptsSender(from, piece.view, out)) {
        return;
    }
    if (m_receiving && !needsSnapshot(m_receiving->last, m_receiving->starts)) {
        m_receiving.reset();
    }
    if (!needsSnapshot(piece.last, piece.starts)) {
        out.applies("skipsPiece");
        // This node does not need the snapshot, although its log may diverge after the snapshot's
        // end. Request the entries after the snapshot, or the sender would keep offering the same
        // snapshot.
        if (piece.offset == 0 && m_partsAt == 0) {
            out.refusesBecause("it has all that the snapshot covers");
            requestEntries(moment, from, piece.last + 1, out);
        } else {
            out.ignoresBecause("the snapshot is of no use to it");
        }
        return;
    }
    const bool same = m_receiving && m_receiving->last == piece.last;
    if (same && m_receiving->starts != piece.starts) {
        m_receiving.reset(); // The partial snapshot came from another log, in an older view.
    }
    if (piece.offset == 0 && (!m_receiving || !same)) {
        m_receiving = PartialSnapshot{piece.last, piece.starts, {}};
    }
    const bool fits =
        m_receiving && m_receiving->last == piece.last && m_receiving->data.size() == piece.offset;
    if (!fits) {
        out.applies("skipsPiece");
        out.ignoresBecause("it waits for another piece");
        // The piece is a duplicate, or belongs to another snapshot. This node repeats its request
        // after the next heartbeat.
        return;
    }
    m_receiving->data += piece.data;
    if (!piece.done) {
        out.applies("storesPiece");
        requestEntries(moment, from, 0, out);
        return;
    }
    LogStorage(m_node).rebuildFrom(*std::exchange(m_receiving, std::nullopt), out);
    requestEntries(moment, from, lastIndex() + 1, out);
}

/// Returns true if this node should install the sender's snapshot, which ends at index `last`. If
/// this node's own snapshot has diverged from the sender's log, it accepts any snapshot that
/// includes all entries that it has acknowledged in this view.
bool Backup::needsSnapshot(Index last, const ViewStarts& starts) const
{
    if (m_partsAt != 0) {
        return last >= m_agreed;
    }
    return last > this->lastIndex() || epochAt(last) != viewOf(starts, last);
}

} // namespace lightcone::protocols::replication
