#include "engine/protocols/replication/wait_marks.h"

#include <algorithm>
#include <iterator>

namespace lightcone::protocols::replication {

/// Returns true if a commit needs any k backups rather than particular ones. A node outside the
/// view could become one of the k.
bool WaitMarks::needsAnyBackups() const
{
    return isSemiSync(parameters()) && (!lacksBackups() || waitsForMembers());
}

/// Marks what `waiter` is waiting for before this node can commit the log up to `index` and
/// respond: the successor, a lease, the predecessor, or the followers.
void WaitMarks::markWait(const Moment& moment, node::Subject waiter, Index index, Out& out) const
{
    if (!out.isMarking()) {
        return;
    }
    if (successor() && index > m_commit && m_role != Role::Fenced) {
        out.waits(waiter, "successor", successor(), subject::write(index));
    } else if (!holdsLease(moment)) {
        out.waitsBehind(waiter, "fenced", subject::lease(self()));
    } else if (!m_confirmed) {
        out.waits(waiter, "predecessor", predecessor(), subject::view(m_epoch));
    } else if (index > m_commit) {
        markFollowers(moment, waiter, index, out);
    }
}

void WaitMarks::markFollowers(const Moment& moment, node::Subject waiter, Index index,
                              Out& out) const
{
    Peers peers;
    if (isSynchronous(parameters()) && waitsForMembers()) {
        std::ranges::copy_if(allReplicas(), std::back_inserter(peers),
                             [&](NodeId node) { return !isMember(node); });
        out.waits(waiter, "minCopies", spanOf(peers), minCopiesOf(parameters()) - members().size(),
                  subject::admission);
        return;
    }
    const bool any = needsAnyBackups();
    for (const auto& [node, follower] : m_followers) {
        const bool lacks = follower.match < index;
        if (any ? lacks || !isMember(node)
                : lacks
                    && (isMember(node) || m_admitting.contains(node)
                        || isAlmostCaughtUp(moment, node, follower))) {
            peers.push_back(node);
        }
    }
    const auto have = m_followers.size() - peers.size();
    if (any && have < parameters().k) {
        out.waits(waiter, "backups", spanOf(peers), parameters().k - have, subject::admission);
    } else if (!peers.empty()) {
        out.waits(waiter, "copies", spanOf(peers), peers.size(), subject::write(index));
    }
}

/// Marks the round in which a primary waits for its backups to store a write. A chain and an
/// asynchronous primary have no such round.
void WaitMarks::markRound(Index index, Out& out) const
{
    if (!out.isMarking() || isChain() || parameters().acknowledge == Acknowledge::Async) {
        return;
    }
    // A replica outside the view counts once it is admitted, if the write needs no particular
    // nodes.
    if (waitsForMembers() || needsAnyBackups()) {
        out.beginsRound(rounds::copies(index), allReplicas(),
                        isSemiSync(parameters()) ? parameters().k + 1 : minCopiesOf(parameters()));
        return;
    }
    auto voters = members();
    if (isSynchronous(parameters())) {
        voters.insert(voters.end(), m_admitting.begin(), m_admitting.end());
    }
    if (voters.size() > 1) {
        out.beginsRound(rounds::copies(index), voters, voters.size());
    }
}

/// Marks the rounds of the pending writes again, because they now need the copies of a new view.
void WaitMarks::markPendingRounds(Out& out) const
{
    for (const auto& write : m_writes) {
        markRound(write.index, out);
    }
}

/// A synchronous primary also waits for a node that it admits. So the pending writes need that
/// node's copy too, and the node already has the writes up to `match`.
void WaitMarks::markAdmission(NodeId node, Index match, Out& out) const
{
    if (!isChain() && isSynchronous(parameters()) && !waitsForMembers()) {
        markPendingRounds(out);
        out.countsReply(rounds::copies(match), node);
    }
}

/// Marks the waits of the writes after index `after`, on a chain node behind the head.
void WaitMarks::markForwardedWrites(const Moment& moment, Index after, Out& out) const
{
    if (!out.isMarking() || !predecessor()) {
        return;
    }
    // Mark only the last `window` entries. After a restart the whole log seems uncommitted, but
    // clients wait only for the newest writes.
    const auto old = lastIndex() - std::min<Index>(lastIndex(), parameters().window);
    for (auto index = std::max({after, m_commit, old}) + 1; index <= lastIndex(); ++index) {
        markWait(moment, subject::write(index), index, out);
    }
}

/// Marks every wait again, because the view or the lease has changed.
void WaitMarks::markWaits(const Moment& moment, Out& out) const
{
    if (!out.isMarking()) {
        return;
    }
    if (!isMember(self())) {
        out.waits(subject::admission, "admission", monitor());
        return;
    }
    if (m_role == Role::Fenced) {
        markNoLease(out);
        out.waits(subject::lease(self()), "lease", monitor());
    }
    if (m_role != Role::Backup && m_role != Role::Middle && !isServing(moment)) {
        markWait(moment, subject::service(self()), m_readyAt, out);
    }
    for (const auto& write : m_writes) {
        markWait(moment, write.request, write.index, out);
    }
    markForwardedWrites(moment, 0, out);
}

/// Marks that the follower has stored the writes in (before, match].
void WaitMarks::markStored(NodeId follower, Index before, Index match, Out& out) const
{
    if (!out.isMarking() || isChain() || (needsAnyBackups() && !isMember(follower))
        || (isSynchronous(parameters()) && waitsForMembers())) {
        return;
    }
    auto write = std::ranges::upper_bound(m_writes, before, {}, &PendingWrite::index);
    for (; write != m_writes.end() && write->index <= match; ++write) {
        out.hears(write->request, follower);
    }
    if (m_readyAt > std::max(before, m_commit) && m_readyAt <= match) {
        out.hears(subject::service(self()), follower);
    }
}

} // namespace lightcone::protocols::replication
