#include "engine/protocols/replication/replication.h"

#include <boost/container/small_vector.hpp>

#include <algorithm>

// What requests wait for, and why leases and views change. Nothing here changes a run.
namespace lightcone::protocols::replication {
namespace {

using Peers = boost::container::small_vector<NodeId, 8>;

std::span<const NodeId> spanOf(const Peers& peers)
{
    return {peers.data(), peers.size()};
}

bool hasAnswered(NodeId node, const Coordination& operation)
{
    return operation.found.contains(node) || operation.acks.contains(node);
}

} // namespace

/// Whether any k backups will do. A node outside the view could become one of them.
bool Replication::needsAnyBackups() const
{
    return isSemiSync(parameters()) && (!lacksBackups() || waitsForMembers());
}

/// What keeps this node from committing the log up to there, or from answering.
void Replication::markWait(const Moment& moment, node::Subject waiter, Index index, Out& out) const
{
    if (!out.isMarking()) {
        return;
    }
    if (successor() && index > m_commit) {
        out.waits(waiter, "successor", successor(), subject::write(index));
    } else if (!mayServe(moment)) {
        out.waitsBehind(waiter, "fenced", subject::lease(self()));
    } else if (!m_confirmed) {
        out.waits(waiter, "predecessor", predecessor(), subject::view(m_epoch));
    } else if (index > m_commit) {
        markFollowers(moment, waiter, index, out);
    }
}

void Replication::markFollowers(const Moment& moment, node::Subject waiter, Index index,
                                Out& out) const
{
    const bool any = needsAnyBackups();
    Peers peers;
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

/// The writes after that one, on a link behind the head.
void Replication::markPassing(const Moment& moment, Index after, Out& out) const
{
    if (!out.isMarking() || !predecessor()) {
        return;
    }
    // After a restart the whole log seems uncommitted, but clients wait only for its end.
    const auto old = last() - std::min<Index>(last(), parameters().window);
    for (auto index = std::max({after, m_commit, old}) + 1; index <= last(); ++index) {
        markWait(moment, subject::write(index), index, out);
    }
}

/// Marks every wait again, because the view or the lease has changed.
void Replication::markWaits(const Moment& moment, Out& out) const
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
    if (m_role != Role::Backup && m_role != Role::Middle && !serves(moment)) {
        markWait(moment, subject::service(self()), successor() ? 0 : m_readyAt, out);
    }
    for (const auto& write : m_writes) {
        markWait(moment, write.request, write.index, out);
    }
    markPassing(moment, 0, out);
}

/// The follower has stored the writes after `before`, up to `match`.
void Replication::markStored(NodeId follower, Index before, Index match, Out& out) const
{
    if (!out.isMarking() || isChain() || (needsAnyBackups() && !isMember(follower))) {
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

void Replication::markNoLease(Out& out) const
{
    out.misses(subject::lease(self()), "lease", monitor(), parameters().lease);
}

/// Why this node turns away a request that it should serve.
void Replication::markUnserved(const Moment& moment, RequestId id, Out& out) const
{
    if (mayServe(moment)) {
        out.infers(id, "takingOver", subject::service(self()));
    } else {
        markNoLease(out);
        out.infers(id, "fenced", subject::lease(self()));
    }
}

/// A member without a lease may have missed the view in which it serves. A backup was sealed first.
void Replication::markRedirect(const Moment& moment, RequestId id, Out& out) const
{
    if (out.isMarking() && isMember(self()) && !mayServe(moment)
        && (isChain() || m_promised > m_epoch)) {
        markNoLease(out);
        out.infers(id, "", subject::lease(self()));
    }
}

void Replication::markStart(Out& out) const
{
    out.learns(subject::lease(self()), "");
    out.learns(subject::service(self()), "");
    if (handsOver()) {
        out.learns(subject::stall, "");
    }
}

/// Takes the monitor's grounds for the new view from the sender, and keeps them for the next node.
void Replication::markViewTaken(Out& out) const
{
    if (!out.isMarking()) {
        return;
    }
    for (const auto each : {subject::leader, subject::admission, subject::service(self())}) {
        out.ends(each);
    }
    out.learns(subject::leader, "");
    out.learns(subject::view(m_epoch), "");
    out.infers(subject::service(self()), "", subject::view(m_epoch));
    for (const auto node : allReplicas()) {
        if (!isMember(node)) {
            out.learns(node == self() ? subject::admission : subject::lease(node), "",
                       subject::lease(node));
        }
    }
    for (const auto& [client, read] : m_reads) {
        out.infers(read.request, "viewChanged", subject::view(m_epoch));
    }
}

void Replication::markStall(const Moment& moment, const View& wanted, Out& out) const
{
    if (out.isMarking() && wanted.members != m_members) {
        out.misses(subject::stall, "follower", silentMembers(moment), 1, stallTime(parameters()));
    }
}

/// The monitor gives the node no lease, because it does not hear it.
void Replication::markSilent(NodeId node, Out& out) const
{
    out.sleeps(subject::lease(node), "withheld");
    out.misses(subject::lease(node), "reports", node, parameters().suspectAfter);
}

/// A member that has reported since its last lease was refused one, and that has its ground.
void Replication::markGone(const Moment& moment, Out& out) const
{
    for (const auto node : m_members) {
        const auto report = m_watch->reports.find(node);
        const auto leased = m_watch->leasedAt.find(node);
        const bool wasRefused = report != m_watch->reports.end()
            && leased != m_watch->leasedAt.end() && report->second.heardAt > leased->second;
        if (isGone(moment, node) && !wasRefused) {
            markSilent(node, out);
        }
    }
}

/// A node that leaves or returns gives the view the ground for which it lost its lease.
void Replication::markDecision(const View& next, Out& out) const
{
    if (!out.isMarking()) {
        return;
    }
    if (next.front() != front()) {
        out.ends(subject::leader);
        out.infers(subject::leader, "", subject::lease(front()));
    }
    for (const auto node : allReplicas()) {
        if (next.has(node) != isMember(node)) {
            out.infers(subject::view(next.epoch), "", subject::lease(node));
        }
        if (next.has(node)) {
            out.ends(subject::lease(node));
        }
    }
}

/// The coordinator's own answer needs no wait.
void Replication::markQuorum(std::uint64_t number, const Coordination& operation, Out& out) const
{
    if (!out.isMarking() || operation.answered) {
        return;
    }
    Peers peers;
    for (const auto node : operation.asked) {
        if (node != self() && !hasAnswered(node, operation)) {
            peers.push_back(node);
        }
    }
    const bool reads = operation.phase == Phase::Reading;
    const auto quorum = reads ? readQuorum(parameters()) : parameters().w;
    if (const auto have = operation.asked.size() - peers.size(); have < quorum) {
        out.waits(operation.request, reads ? "readQuorum" : "writeQuorum", spanOf(peers),
                  quorum - have, subject::operation(number));
    }
}

/// One keeper that is overdue, or was so in an earlier operation, is enough for stand-ins. The
/// other keepers are then suspected with it, before they can answer.
void Replication::markOverdue(const Moment& moment, std::uint64_t number,
                              const Coordination& operation, Out& out) const
{
    if (!out.isMarking() || !parameters().sloppy) {
        return;
    }
    const bool isLate = moment.now - operation.begunAt >= parameters().hintAfter;
    for (const auto node : m_ring.keepers(m_ring.rangeOf(operation.key))) {
        if (node == self() || hasAnswered(node, operation)) {
            continue;
        }
        if (isLate) {
            out.misses(subject::suspect(node), "keepers", node, parameters().hintAfter);
        }
        if (isLate || m_suspects.contains(node)) {
            out.infers(subject::operation(number), "", subject::suspect(node));
        } else {
            out.infers(subject::suspect(node), "", subject::operation(number));
        }
    }
}

} // namespace lightcone::protocols::replication
