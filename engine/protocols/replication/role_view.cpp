#include "engine/protocols/replication/role_view.h"

#include <algorithm>

namespace lightcone::protocols::replication {

NodeId LogRole::predecessor() const
{
    const auto place = std::find(members().begin(), members().end(), self());
    const bool none = !isChain() || place == members().end() || place == members().begin();
    return none ? NodeId{} : *(place - 1);
}

NodeId LogRole::successor() const
{
    const auto place = std::find(members().begin(), members().end(), self());
    const bool none = !isChain() || place == members().end() || place + 1 == members().end();
    return none ? NodeId{} : *(place + 1);
}

/// Returns the nodes that receive this node's log. A primary ships to all other replicas, in the
/// view or not. A chain node ships to its successor, and the tail to the nodes outside the view.
NodeSet LogRole::currentFollowers() const
{
    NodeSet followers;
    if (!isMember(self())) {
        return followers;
    }
    if (isChain() && back() != self()) {
        followers.insert(successor());
        return followers;
    }
    if (!isChain() && front() != self()) {
        return followers;
    }
    for (const auto replica : allReplicas()) {
        if (replica != self() && (!isChain() || !isMember(replica))) {
            followers.insert(replica);
        }
    }
    return followers;
}

bool LogRole::holdsLease(const Moment& moment) const
{
    return hasBug(Mistake::NoFencing) || (leaseUntil() && moment.now < *leaseUntil());
}

bool LogRole::isServing(const Moment& moment) const
{
    const bool first = front() == self();
    const bool last = back() == self();
    if (!holdsLease(moment) || !(first || (isChain() && last))) {
        return false;
    }
    return isChain() && !last ? true : m_node.confirmed() && m_node.commitIndex() >= readyAt();
}

/// Returns true if semiSync is on and the view has fewer than k backups.
bool LogRole::lacksBackups() const
{
    return isSemiSync(parameters()) && members().size() <= parameters().k;
}

/// Returns true if commits would also wait for a newly admitted member.
bool LogRole::needsEachMember() const
{
    return isSynchronous(parameters()) || lacksBackups();
}

bool LogRole::isResponsive(const Moment& moment, const Follower& follower) const
{
    return follower.heardAt && moment.now - *follower.heardAt < parameters().suspectAfter;
}

/// Returns the round-trip measurements of a joining node, if commits can proceed without the node
/// now but would wait for it after its admission. Otherwise returns nullptr.
const FollowerFlow* LogRole::flowOfOptionalJoiner(NodeId node) const
{
    const auto flow = flows().find(node);
    return flow != flows().end() && needsEachMember() && !waitsForMembers() ? &flow->second
                                                                            : nullptr;
}

/// Returns true if the joining node is so slow that, after its admission, the next write would
/// stall until the node is removed again.
bool LogRole::wouldLeaveAgain(const Moment& moment, NodeId node) const
{
    const auto* flow = flowOfOptionalJoiner(node);
    return flow != nullptr && flow->keepsStalling(moment.now, parameters());
}

/// Returns true if the follower acknowledges writes in time, and all committed writes that it lacks
/// are already in flight to it. While clients keep writing, a distant follower cannot catch up
/// further unless commits wait for it.
bool LogRole::isAlmostCaughtUp(const Moment& moment, NodeId node, const Follower& follower) const
{
    if (const auto* flow = flowOfOptionalJoiner(node);
        flow != nullptr && flow->hasStalled(moment.now, parameters())) {
        return false;
    }
    const auto feed = feeds().to.find(node);
    const bool getsSnapshot = feed != feeds().to.end() && feed->second.snapshot;
    return isResponsive(moment, follower) && follower.match != 0
        && follower.next > std::max(m_node.commitIndex(), readyAt()) && !getsSnapshot;
}

void LogRole::markNoLease(Out& out) const
{
    out.misses(subject::lease(self()), "noLease", monitor(), parameters().lease);
}

/// Marks why this node refuses a request that its role should serve.
void LogRole::markUnserved(const Moment& moment, RequestId id, Out& out) const
{
    if (holdsLease(moment)) {
        out.infers(id, "takingOver", subject::service(self()));
    } else {
        markNoLease(out);
        out.infers(id, "fenced", subject::lease(self()));
    }
}

/// Marks this node's missing lease as the reason for a redirect, because a member without a lease
/// may redirect to a node that should have been replaced. A backup marks this only if its primary
/// has also stopped updating it.
void LogRole::markRedirect(const Moment& moment, RequestId id, Out& out) const
{
    if (out.isMarking() && isMember(self()) && !holdsLease(moment)
        && (isChain() || moment.now - freshAsOf() > parameters().suspectAfter)) {
        markNoLease(out);
        out.infers(id, "", subject::lease(self()));
    }
}

} // namespace lightcone::protocols::replication
