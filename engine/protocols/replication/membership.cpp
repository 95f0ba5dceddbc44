#include "engine/protocols/replication/membership.h"

#include "engine/describe/text.h"
#include "engine/protocols/replication/committer.h"
#include "engine/protocols/replication/log_storage.h"
#include "engine/protocols/replication/primary.h"
#include "engine/protocols/replication/shipper.h"
#include "engine/protocols/replication/stall_detector.h"
#include "engine/protocols/replication/wait_marks.h"

#include <algorithm>
#include <utility>

namespace lightcone::protocols::replication {
namespace {

std::string_view wordOf(Role role)
{
    switch (role) {
    case Role::Primary:
        return "is the primary";
    case Role::Backup:
        return "is a backup";
    case Role::Head:
        return "is the head";
    case Role::Middle:
        return "is in the middle";
    case Role::Tail:
        return "is the tail";
    case Role::Joining:
        return "is not in the view";
    case Role::Fenced:
        return "has no lease and must not serve";
    case Role::Monitor:
    case Role::Replica:
        break;
    }
    return "is there";
}

/// Returns true for the roles that need a lease, because they order or commit writes.
bool isServingRole(Role role)
{
    return role == Role::Primary || role == Role::Head || role == Role::Tail;
}

} // namespace

void Membership::start(const Moment& moment, const Durable& disk, Out& out)
{
    LogStorage(m_node).restore(disk);
    m_admitting = disk.required;
    m_readyAt = lastIndex();
    m_confirmed = !predecessor();
    Shipper(m_node).beginShipping(moment);
    setRole(currentRole(moment), out);
    Committer(m_node).advanceCommit(moment, out);
    markStart(out);
    WaitMarks(m_node).markWaits(moment, out);
    heartbeat(moment, out);
    out.applies("startsMember", m_epoch, lastIndex());
}

Role Membership::currentRole(const Moment& moment) const
{
    if (!isMember(self())) {
        return Role::Joining;
    }
    const bool first = front() == self();
    if (isChain() && !first && back() != self()) {
        return Role::Middle;
    }
    if (!isChain() && !first) {
        return Role::Backup;
    }
    if (!holdsLease(moment)) {
        return Role::Fenced;
    }
    return !isChain() ? Role::Primary : first ? Role::Head : Role::Tail;
}

void Membership::setRole(Role role, Out& out)
{
    const auto former = std::exchange(m_role, role);
    if (role == former) {
        return;
    }
    if (isServingRole(role)) {
        out.applies("takesRole", m_epoch, role == Role::Tail);
    } else if (isServingRole(former) && role == Role::Fenced) {
        out.applies("stopsServing", m_epoch);
    } else if (isServingRole(former)) {
        const bool wasTail = former == Role::Tail;
        out.applies("stepsDown", m_epoch, wasTail, wasTail ? back() : front());
    }
}

void Membership::updateRole(const Moment& moment, Out& out)
{
    const auto role = currentRole(moment);
    if (role != m_role) {
        setRole(role, out);
        noteRoleChange(out);
        WaitMarks(m_node).markWaits(moment, out);
        if (role == Role::Fenced && front() == self()) {
            out.infers(subject::leader, "", subject::lease(self()));
        }
    }
}

void Membership::noteRoleChange(Out& out) const
{
    const bool ordersWrites = m_role == Role::Primary || m_role == Role::Head;
    if (ordersWrites && isSynchronous(parameters()) && waitsForMembers()) {
        out.note("{}, view {}: {}; writes wait, because each needs {} copies", wordOf(m_role),
                 m_epoch, namesOf(m_members), minCopiesOf(parameters()));
    } else if (m_role != Role::Primary || !lacksBackups()) {
        out.note("{}, view {}: {}", wordOf(m_role), m_epoch, namesOf(m_members));
    } else if (parameters().fallBack) {
        out.note("is the primary, view {}: {}; falls back, and acknowledges writes with {} of {} "
                 "backups",
                 m_epoch, namesOf(m_members), m_members.size() - 1, parameters().k);
    } else {
        out.note("is the primary, view {}: {}; writes wait, because it has {} of {} backups",
                 m_epoch, namesOf(m_members), m_members.size() - 1, parameters().k);
    }
}

void Membership::heartbeat(const Moment& moment, Out& out)
{
    const auto requested =
        handsOver() ? std::optional(view()) : StallDetector(m_node).viewAfterStall(moment);
    out.applies("reports", m_epoch, lastIndex());
    out.send(monitor(),
             Alive{m_epoch, moment.now, lastIndex(), epochAt(lastIndex()),
                   isServing(moment) && !requested, m_lost});
    if (requested) {
        out.applies("reportsStall", requested->members.size(), m_members.size());
        out.send(monitor(), Lease{*requested, std::nullopt});
        StallDetector(m_node).markStall(moment, *requested, out);
    }
    Committer(m_node).advanceCommit(moment, out);
    Primary(m_node).admitCaughtUpNodes(moment, out);
    Shipper(m_node).shipToAll(moment, out);
    // A node that receives no entries cannot know its exact lag, but the lag is at least the time
    // since m_freshAsOf. Further down a chain m_freshAsOf does not advance, so a chain node also
    // uses the time of the newest Ship.
    const auto unheard =
        moment.now - (isChain() ? std::max(m_freshAsOf, m_feederEcho) : m_freshAsOf);
    if (front() == self()) {
        m_lagEntries = 0;
        m_lagTime = {};
    } else if (unheard > parameters().suspectAfter) {
        m_lagTime = unheard;
    }
    updateRole(moment, out);
    out.arm(Timer::Heartbeat, parameters().heartbeat);
}

void Membership::onMessage(const Moment& moment, NodeId from, const Lease& lease, Out& out)
{
    m_untoldViews = 0;
    if (from != monitor() || lease.view.epoch < std::max(m_epoch, m_promised)) {
        out.applies("notesNoLease");
        out.ignoresBecause("view {} is over", lease.view.epoch);
        return;
    }
    if (lease.view.epoch > m_epoch) {
        installView(moment, lease.view, out);
    }
    if (lease.at && isMember(self())) {
        out.applies("takesLease");
        // The lease starts at the time when this node sent its report. If it started on receipt, a
        // delayed response would let this node serve after the monitor has replaced it.
        const auto until = *lease.at + parameters().lease;
        if (!holdsLease(moment) && until > moment.now) {
            out.ends(subject::lease(self()));
        }
        if (!m_leaseUntil || *m_leaseUntil < until) {
            m_leaseUntil = until;
        }
        if (*m_leaseUntil > moment.now) {
            out.arm(Timer::Lease, *m_leaseUntil - moment.now);
        }
    } else {
        out.applies("notesNoLease");
    }
    if (lease.at && isChain()) {
        // A lease has arrived too late if it expires within one heartbeat, before the next report
        // can renew it.
        const bool isLate = moment.now + parameters().heartbeat > *lease.at + parameters().lease;
        m_lateLeaseAt = isLate ? std::optional(moment.now) : std::nullopt;
    }
    updateRole(moment, out);
    Committer(m_node).advanceCommit(moment, out);
}

void Membership::installView(const Moment& moment, const View& view, Out& out)
{
    const auto oldFront = front();
    const auto oldBack = back();
    m_epoch = view.epoch;
    m_members = view.members;
    m_promised = std::max(m_promised, m_epoch);
    out.applies("takesView", m_epoch, isMember(self()));
    out.write(TakeView{view});
    markViewTaken(out);
    // Admissions that were requested in an older view are obsolete: the new view includes the node,
    // or the monitor will ignore the request.
    m_admitting.clear();
    m_agreed = 0;
    m_partsAt = 0;
    m_confirmed = !predecessor();
    // Each follower must confirm its copies again in the new view.
    for (const auto& [node, follower] : m_followers) {
        if (!isChain() && follower.match > 0) {
            out.discountsReply(rounds::copies(0), node);
        }
    }
    Shipper(m_node).beginShipping(moment);
    const bool newFront = front() == self() && oldFront != self();
    const bool newBack = isChain() && back() == self() && oldBack != self();
    if (newFront || newBack) {
        Primary(m_node).takeOver(moment, out);
    }
    if (front() != self()) {
        Primary(m_node).forgetPendingWrites(out);
    }
    WaitMarks(m_node).markPendingRounds(out);
    setRole(currentRole(moment), out);
    noteRoleChange(out);
    Committer(m_node).advanceCommit(moment, out);
    WaitMarks(m_node).markWaits(moment, out);
    Shipper(m_node).shipToAll(moment, out);
}

void Membership::onMessage(const Moment&, NodeId from, const Seal& seal, Out& out)
{
    if (from != monitor() || seal.epoch < m_promised || seal.epoch <= m_epoch) {
        out.ignoresBecause("it knows of view {} already", m_promised);
        return;
    }
    if (seal.epoch > m_promised) {
        m_promised = seal.epoch;
        // The promise must be on disk. If a crash lost it, this backup could acknowledge further
        // writes of the old primary. The monitor chooses the new primary without knowing of these
        // writes, so they would be lost.
        out.write(Promise{seal.epoch});
        out.note("takes nothing more from views before {}", seal.epoch);
    }
    out.applies("seals", lastIndex());
    out.send(from, Sealed{seal.epoch, Token{epochAt(lastIndex()), lastIndex()}});
}

void Membership::onMessage(const Moment& moment, NodeId from, const Outdated& outdated, Out& out)
{
    if (outdated.epoch <= m_epoch) {
        out.ignoresBecause("it knows of view {} already", m_epoch);
        return;
    }
    if (hasBug(Mistake::NoFencing)) {
        out.ignoresBecause("it checks no lease");
        return;
    }
    if (!holdsLease(moment)) {
        out.ignoresBecause("it has no lease");
        return;
    }
    out.applies("dropsLease");
    m_leaseUntil.reset();
    out.note("hears from n{} that view {} is on its way, and stops serving", from.value,
             outdated.epoch);
    updateRole(moment, out);
}

void Membership::markStart(Out& out) const
{
    out.learns(subject::lease(self()), "");
    out.learns(subject::service(self()), "");
    if (handsOver()) {
        out.learns(subject::stall, "");
    }
}

/// Copies the monitor's reasons for the new view from the sender's marks (the records that explain
/// a run), so that this node can pass the reasons on with the view.
void Membership::markViewTaken(Out& out) const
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

} // namespace lightcone::protocols::replication
