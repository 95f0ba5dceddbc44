#include "engine/protocols/replication/primary.h"

#include "engine/kv/pace.h"
#include "engine/protocols/replication/committer.h"
#include "engine/protocols/replication/log_storage.h"
#include "engine/protocols/replication/shipper.h"
#include "engine/protocols/replication/wait_marks.h"

#include <algorithm>
#include <utility>

namespace lightcone::protocols::replication {

void Primary::handleWrite(const Moment& moment, RequestId id, Command command, Out& out)
{
    if (front() != self() || !isMember(self())) {
        markRedirect(moment, id, out);
        out.applies("redirects", front(), m_epoch);
        out.redirect(id, front());
    } else if (!holdsLease(moment)) {
        markUnserved(moment, id, out);
        out.refusesBecause("it has no lease");
        out.applies("refusesWithoutLease");
        out.redirect(id, NodeId{});
    } else {
        appendWrite(moment, id, std::move(command), out);
    }
}

/// Returns true if the uncommitted entries exceed the smallest flow-control window. A client whose
/// write has timed out sends its next write. If the primary appended all these writes to a long
/// backlog, the backlog would grow without bound.
bool Primary::hasBacklog() const
{
    return kv::contentBytes(m_log, m_commit + 1 - m_logStart, lastIndex() - m_commit)
        > kv::Feed::leastWindow;
}

void Primary::appendWrite(const Moment& moment, RequestId id, Command command, Out& out)
{
    Index earlier = 0;
    for (const auto& pending : m_writes) {
        if (pending.request == id) {
            out.ignoresBecause("it works on this request already");
            return;
        }
        if (pending.request.client == id.client
            && moment.now - entryAt(pending.index)->at > parameters().suspectAfter) {
            earlier = pending.index;
        }
    }
    if (earlier != 0 && hasBacklog()) {
        out.ignoresBecause("a write of this client still waits in its log");
        WaitMarks(m_node).markWait(moment, id, earlier, out);
        return;
    }
    // Rule: ordersWrite
    LogStorage(m_node).append(lastIndex() + 1,
                              Log{Entry{m_epoch, moment.now, id, std::move(command)}},
                              node::Sync::Forced, out);
    out.applies("ordersWrite", lastIndex(), m_epoch);
    if (waitsForMembers()) {
        out.applies("waitsForCopies", lastIndex(), members().size(), minCopiesOf(parameters()));
    }
    m_writes.push_back({id, lastIndex()});
    WaitMarks(m_node).markRound(lastIndex(), out);
    Shipper(m_node).shipUpdatesToAll(moment, out);
    Committer(m_node).advanceCommit(moment, out);
    WaitMarks(m_node).markWait(moment, id, lastIndex(), out);
}

/// Takes over as the primary, head or tail. This node's log has every write that the previous
/// holder of the role may have acknowledged. These writes must be committed before this node serves
/// reads.
void Primary::takeOver(const Moment&, Out& out)
{
    m_readyAt = lastIndex();
    m_lagEntries = 0;
    m_lagTime = {};
    out.note("takes over in view {} with writes up to {}, {} of them done", m_epoch, lastIndex(),
             m_commit);
}

/// Drops the pending writes without a response. Their clients retry on another node.
void Primary::forgetPendingWrites(Out& out)
{
    for (const auto& write : m_writes) {
        if (isSemiSync(parameters())) {
            m_unacknowledged.emplace(epochAt(write.index), write.index);
        }
        out.infers(write.request, "viewChanged", subject::leader);
        out.backsOff(write.request, "unanswered");
        out.abandonsRound(rounds::copies(write.index));
    }
    m_writes.clear();
}

/// Asks the monitor to admit the joining nodes that have caught up. Before it asks, this node makes
/// its commits wait for the joining node. The order matters: the monitor may make the joining node
/// the next primary or tail before this node learns of the decision.
void Primary::admitCaughtUpNodes(const Moment& moment, Out& out)
{
    const bool admits = isChain() ? back() == self() : front() == self();
    if (!admits || !isMember(self()) || !holdsLease(moment)) {
        return;
    }
    for (const auto& [node, follower] : m_followers) {
        if (isMember(node)) {
            continue;
        }
        const bool async = !isChain() && parameters().acknowledge == Acknowledge::Async;
        const auto needed = async
            ? lastIndex() - std::min<Index>(lastIndex(), parameters().maxBatch)
            : std::max(m_commit, m_readyAt);
        // If commits do not wait for every member, a node that has almost caught up is close
        // enough. Otherwise the node must have all committed writes, and commits wait until it has
        // them.
        const bool isClose = follower.match >= needed
            || (!needsEachMember() && isAlmostCaughtUp(moment, node, follower));
        // A view with too few members can commit nothing until more nodes are admitted.
        const bool isReady = m_commit >= m_readyAt || async || waitsForMembers();
        const bool caughtUp =
            isResponsive(moment, follower) && isClose && isReady && !wouldLeaveAgain(moment, node);
        const bool alone = !isChain() || m_admitting.empty();
        if (caughtUp && alone && m_admitting.insert(node).second) {
            out.write(Require{m_epoch, node});
            out.note("n{} has caught up: asks to let it in", node.value);
            WaitMarks(m_node).markAdmission(node, follower.match, out);
            WaitMarks(m_node).markWaits(moment, out);
        }
        if (m_admitting.contains(node)) {
            out.applies("asksToAdmit", node, follower.match);
            out.send(monitor(), Admit{m_epoch, node});
        }
    }
}

} // namespace lightcone::protocols::replication
