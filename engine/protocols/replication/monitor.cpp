#include "engine/protocols/replication/monitor.h"

#include <algorithm>
#include <iterator>
#include <utility>

namespace lightcone::protocols::replication {

void Monitor::start(const Moment& moment, Out& out)
{
    m_role = Role::Monitor;
    m_watch.emplace();
    m_watch->upAt = moment.now;
    m_freshAsOf = moment.now;
    out.applies("startsMonitor", m_epoch);
    for (const auto replica : allReplicas()) {
        // The monitor may have granted a lease just before it crashed, so assume that each replica
        // got a lease now.
        m_watch->leasedAt[replica] = moment.now;
        if (isMember(replica)) {
            out.ends(subject::lease(replica));
        }
    }
    if (m_promised > m_epoch) {
        // A view change was in progress, and backups may have sealed their logs for it.
        out.learns(subject::view(nextEpoch()), "");
        out.applies("renewsView", nextEpoch());
        commitView(moment, View{nextEpoch(), m_members}, out);
    }
    out.arm(Timer::Watch, parameters().heartbeat);
}

Epoch Monitor::nextEpoch() const
{
    return std::max(m_epoch, m_promised) + 1;
}

bool Monitor::hasFailed(const Moment& moment, NodeId node) const
{
    // A member has failed only once its lease has ended. Otherwise an old primary or tail could
    // still serve reads after its successor has committed newer writes.
    const auto lease = hasBug(Mistake::NoFencing) ? Duration{} : longestLease(parameters());
    const auto leased = m_watch->leasedAt.find(node);
    return leased == m_watch->leasedAt.end()
        || moment.now - leased->second > std::max(parameters().suspectAfter, lease);
}

/// Returns true if the monitor should keep a silent backup that writes need, because the
/// `remaining` members are too few to commit. This applies only to a backup that has rejoined
/// before, and so may merely be slow. Removing that backup would not unblock any write, and
/// admitting it again would take several round trips.
bool Monitor::awaitsNeededBackup(const Moment& moment, std::size_t remaining) const
{
    const auto mayBeSlow = [&](NodeId node) {
        return isMember(node) && hasFailed(moment, node)
            && moment.now - m_watch->leasedAt.at(node) <= stallTime(parameters());
    };
    return !isChain() && remaining < minCopiesOf(parameters())
        && std::ranges::any_of(m_readmitted, mayBeSlow);
}

/// Returns true if the node has reported within the last two heartbeats.
bool Monitor::isReporting(const Moment& moment, NodeId node) const
{
    const auto report = m_watch->reports.find(node);
    return report != m_watch->reports.end()
        && moment.now - report->second.heardAt <= 2 * parameters().heartbeat;
}

void Monitor::onMessage(const Moment& moment, NodeId from, const Alive& alive, Out& out)
{
    if (!m_watch) {
        return;
    }
    trackIdleness(moment, from, alive);
    auto& report = m_watch->reports[from];
    report.epoch = alive.epoch;
    report.last = alive.last;
    report.lastEpoch = alive.lastEpoch;
    report.heardAt = moment.now;
    for (const auto& [epoch, range] : without(alive.lost, m_unacknowledged)) {
        addLost(m_watch->lost, epoch, range);
    }
    if (const auto lost = countOf(m_watch->lost); lost != m_watch->lostEntries) {
        m_watch->lostEntries = lost;
        out.note("counts lost writes that may have been acknowledged: {}", lost);
    }
    const auto& sealing = m_watch->sealing;
    // A member that is being replaced gets no lease, or it could serve at the same time as its
    // replacement.
    const bool leased = isMember(from) && (!sealing || sealing->asked.contains(from));
    if (leased) {
        out.applies("grantsLease", m_epoch);
        m_watch->leasedAt[from] = moment.now;
    } else {
        out.applies("withholdsLease", m_epoch);
    }
    // Also echo the report's timestamp to a node that was removed for not hearing the monitor. This
    // grants no lease, because the node is not in the view. The node uses the echo to measure
    // whether leases would still arrive too late.
    const bool echoes = !isMember(from) && m_barredUntil.contains(from);
    out.send(from, Lease{view(), leased || echoes ? std::optional(alive.at) : std::nullopt});
    trackAvailability(moment, from, alive, out);
}

/// Updates the outage metrics. The service is available while the primary, or the head and the
/// tail, report that they serve.
void Monitor::trackAvailability(const Moment& moment, NodeId from, const Alive& alive, Out& out)
{
    auto& watch = *m_watch;
    const bool isStalled = watch.sealing && watch.sealing->epoch == 0;
    if (alive.serves && alive.epoch == m_epoch && !isStalled) {
        watch.reports[from].servedAt = moment.now;
    } else if (from == front() || (isChain() && from == back())) {
        watch.reports[from].servedAt.reset();
    }
    // The service needs the primary, or both the head and the tail. Take each such node's latest
    // report that it serves; the service was available until the earliest of these reports.
    std::optional<Instant> until;
    for (const auto node : {front(), isChain() ? back() : front()}) {
        const auto report = watch.reports.find(node);
        if (report == watch.reports.end() || !report->second.servedAt) {
            return;
        }
        until = std::min(until.value_or(*report->second.servedAt), *report->second.servedAt);
    }
    if (*until <= watch.upAt) {
        return;
    }
    const auto gap = *until - watch.upAt;
    if (gap > parameters().suspectAfter) {
        countOutage(*until);
        watch.recovery = gap;
        out.applies("endsOutage", m_epoch);
        out.note("the service is back in view {} after {}", m_epoch, toText(gap));
    } else if (m_freshAsOf > watch.upAt) {
        // The gap turned out too short for an outage, so subtract the time that was counted for it.
        countOutage(watch.upAt);
    }
    watch.upAt = *until;
}

/// Updates the total outage time, so that the current outage counts as lasting up to `until`.
void Monitor::countOutage(Instant until)
{
    m_watch->unavailable += until - std::max(m_watch->upAt, m_freshAsOf);
    m_freshAsOf = until;
}

void Monitor::onMessage(const Moment& moment, NodeId from, const Admit& admit, Out& out)
{
    const bool may = m_watch && !m_watch->sealing && admit.epoch == m_epoch
        && from == (isChain() ? back() : front()) && !isMember(admit.node)
        && admit.node.value <= parameters().nodes;
    if (!may) {
        out.ignoresBecause("the view has changed, or is changing");
        return;
    }
    // Create a new view even if the joining node has failed again. The sender's commits wait for
    // the joining node until the next view.
    auto next = View{nextEpoch(), m_members};
    const auto report = m_watch->reports.find(admit.node);
    const bool admits =
        // A node that has stopped reporting would stall the writes until it is removed again.
        report != m_watch->reports.end()
        && moment.now - report->second.heardAt < parameters().suspectAfter
        // A node that does not hear the monitor would become a tail without a lease.
        && !isBarred(admit.node);
    if (admits) {
        out.applies("admits", admit.node, next.epoch);
        next.members.push_back(admit.node);
        m_readmitted.insert(admit.node);
        out.ends(subject::lease(admit.node));
        out.infers(subject::lease(admit.node), "caughtUp");
    } else {
        if (!isBarred(admit.node)) {
            markSilent(admit.node, out);
        }
        out.applies("renewsView", nextEpoch());
        out.infers(subject::view(next.epoch), "", subject::lease(admit.node));
    }
    commitView(moment, std::move(next), out);
}

void Monitor::onProposal(const Moment& moment, NodeId from, const View& requested, Out& out)
{
    if (isHandOver(from, requested)) {
        admitSuccessors(moment, from, requested, out);
    } else {
        handleStall(moment, from, requested, out);
    }
}

bool Monitor::isHandOver(NodeId from, const View& requested) const
{
    const auto isOutside = [&](NodeId node) {
        return node && node < monitor() && !isMember(node)
            && std::ranges::count(requested.members, node) == 1;
    };
    return !m_watch->sealing && requested.epoch == m_epoch && isMember(from)
        && !requested.members.empty() && std::ranges::all_of(requested.members, isOutside);
}

/// Handles a member that has lost its data: adds the replicas that it proposes as successors to the
/// view. Members that have lost data send no reports, so a normal failover then removes them.
void Monitor::admitSuccessors(const Moment& moment, NodeId from, const View& requested, Out& out)
{
    out.note("hears that n{} has lost data: takes back {}", from.value, namesOf(requested.members));
    View next{nextEpoch(), m_members};
    out.applies("admitsHeirs", next.epoch);
    // Rule: admitsHeirs
    next.members.insert(next.members.end(), requested.members.begin(), requested.members.end());
    out.learns(subject::view(next.epoch), "", subject::stall);
    commitView(moment, std::move(next), out);
}

void Monitor::commitView(const Moment& moment, View next, Out& out)
{
    markDecision(next, out);
    auto& watch = *m_watch;
    for (const auto node : next.members) {
        if (!isMember(node)) {
            watch.leasedAt[node] = moment.now;
        }
    }
    watch.failovers += next.front() == front() ? 0 : 1;
    m_epoch = next.epoch;
    m_promised = std::max(m_promised, m_epoch);
    m_members = std::move(next.members);
    watch.sealing.reset();
    m_idleSince.clear();
    out.write(TakeView{view()});
    out.note("decides on view {}: {}", m_epoch, namesOf(m_members));
    out.broadcast(allReplicas(), Lease{view(), std::nullopt});
}

void Monitor::checkMembers(const Moment& moment, Out& out)
{
    out.arm(Timer::Watch, parameters().heartbeat);
    if (moment.now - m_watch->upAt > parameters().suspectAfter) {
        out.applies("countsOutage");
        countOutage(moment.now);
    }
    if (m_watch->sealing && m_watch->sealing->epoch == 0 && !finishRemoval(moment, out)) {
        return;
    }
    if (m_watch->sealing) {
        continueSealing(moment, out);
        return;
    }
    std::vector<NodeId> there;
    for (const auto node : m_members) {
        if (!hasFailed(moment, node)) {
            there.push_back(node);
        }
    }
    if (there.size() == m_members.size()) {
        out.applies("keepsView", m_epoch);
        dropDeafMember(moment, out);
        return;
    }
    if (there.empty()) {
        out.applies("waitsForMember", m_epoch);
        // All members have failed. Keep the view, so that the first member that returns can
        // continue. In a chain or with synchronous backups, it has all acknowledged writes.
        return;
    }
    if (!isChain() && there.front() != front()) {
        out.note("has not heard n{} for too long: looks for another primary", front().value);
        markGone(moment, out);
        out.applies(hasBug(Mistake::NoFencing) ? "failsOverUnfenced" : "beginsFailover", front());
        beginSealing(moment, NodeSet(there.begin(), there.end()), out);
        return;
    }
    const bool shrinksView =
        // Removing a slow backup that every write needs would unblock no write.
        !awaitsNeededBackup(moment, there.size())
        // The remaining members may also have failed, too recently to be detected. A view of only
        // failed nodes would exclude replicas that have all data.
        && std::ranges::any_of(there, [&](NodeId node) { return isReporting(moment, node); });
    if (shrinksView) {
        removeFailed(moment, std::move(there), out);
    }
}

/// Removes the members whose leases have expired. A chain has three cases: the head, the tail, and
/// a node between them (van Renesse and Schneider §3).
void Monitor::removeFailed(const Moment& moment, std::vector<NodeId> remaining, Out& out)
{
    markGone(moment, out);
    View next{nextEpoch(), std::move(remaining)};
    for (const auto node : m_members) {
        if (next.contains(node)) {
            continue;
        }
        if (hasBug(Mistake::NoFencing)) {
            out.applies("removesUnfenced", node, next.epoch);
        } else if (isChain() && node == front()) {
            out.applies("replacesHead", node, next.front(), next.epoch);
        } else if (isChain() && node == back()) {
            out.applies("replacesTail", node, next.back(), next.epoch);
        } else {
            out.applies("removesMember", node, next.epoch);
        }
    }
    commitView(moment, std::move(next), out); // Rule: removesMember
}

/// Asks the backups to stop accepting entries from the old primary. This happens before the new
/// primary is chosen, so that the ends of their logs are known and no longer change.
void Monitor::beginSealing(const Moment& moment, const NodeSet& candidates, Out& out)
{
    Sealing sealing;
    sealing.epoch = nextEpoch();
    sealing.asked = candidates;
    sealing.deadline = moment.now + parameters().suspectAfter;
    m_promised = sealing.epoch;
    out.write(Promise{sealing.epoch});
    out.broadcast(candidates, Seal{sealing.epoch});
    out.beginsRound(rounds::seal(sealing.epoch), candidates, candidates.size());
    m_watch->sealing = std::move(sealing);
}

void Monitor::onMessage(const Moment& moment, NodeId from, const Sealed& sealed, Out& out)
{
    if (!m_watch || !m_watch->sealing || sealed.epoch == 0
        || m_watch->sealing->epoch != sealed.epoch || !m_watch->sealing->asked.contains(from)) {
        out.ignoresBecause("it needs no more answers");
        return;
    }
    auto& sealing = *m_watch->sealing;
    sealing.answers[from] = sealed.last; // Rule: countsSealed
    out.applies("countsSealed", sealing.answers.size(), sealing.asked.size());
    out.countsReply(rounds::seal(sealing.epoch), from);
    if (sealing.answers.size() == sealing.asked.size()) {
        finishSealing(moment, out);
    }
}

/// Resends Seal to the backups that have not responded, or ends the sealing at its deadline. With
/// semiSync, such a backup may have the only copy of an acknowledged write. So the deadline is
/// extended while one of these backups still sends reports.
void Monitor::continueSealing(const Moment& moment, Out& out)
{
    const auto& sealing = *m_watch->sealing;
    NodeSet silent;
    for (const auto node : sealing.asked) {
        if (!sealing.answers.contains(node)) {
            silent.insert(node);
        }
    }
    const bool waitsLonger = isSemiSync(parameters())
        && std::ranges::any_of(silent, [&](NodeId node) { return !hasFailed(moment, node); });
    if (moment.now >= sealing.deadline + (waitsLonger ? stallTime(parameters()) : Duration{})) {
        finishSealing(moment, out);
    } else if (!silent.empty()) {
        out.applies("repeatsSeal", silent.size());
        out.broadcast(silent, Seal{sealing.epoch});
    }
}

/// Records which writes of the ending view were never acknowledged. Each acknowledged write is on k
/// backups. So if fewer than k backups are silent, the longest sealed log has all acknowledged
/// writes.
void Monitor::learnUnacknowledged(const Token& longest, std::size_t answers)
{
    const auto silent = m_members.size() - 1 - answers;
    if (isSemiSync(parameters()) && silent < parameters().k) {
        m_unacknowledged[m_epoch] = longest.epoch == m_epoch ? longest.index + 1 : 1;
    }
}

/// Promotes the backup with the most up-to-date sealed log.
void Monitor::finishSealing(const Moment& moment, Out& out)
{
    const auto sealing = *m_watch->sealing;
    if (sealing.answers.empty()) {
        out.misses(subject::view(nextEpoch()), "seal", sealing.asked, 1, parameters().suspectAfter);
        out.abandonsRound(rounds::seal(sealing.epoch));
        out.applies("renewsView", nextEpoch());
        commitView(moment, View{nextEpoch(), m_members}, out);
        return;
    }
    const auto shorter = [](const auto& a, const auto& b) { return a.second < b.second; };
    const auto& answers = sealing.answers;
    // A backup with a shorter log may lack writes that semiSync has acknowledged.
    const auto longest = std::max_element(answers.begin(), answers.end(), shorter);
    // Rule: promotes, promotesBehind
    const auto chosen = hasBug(Mistake::PromotesLaggard)
        ? std::min_element(answers.begin(), answers.end(), shorter)
        : longest;
    learnUnacknowledged(longest->second, answers.size());
    View next{sealing.epoch, {chosen->first}};
    for (const auto node : m_members) {
        if (node != chosen->first && sealing.asked.contains(node)) {
            next.members.push_back(node);
        }
    }
    m_watch->candidates = answers;
    const auto known = m_watch->reports.find(front());
    const auto had = known == m_watch->reports.end() ? 0 : known->second.last;
    out.note("n{} takes over with writes up to {}; n{} had told of {}", chosen->first.value,
             chosen->second.index, front().value, had);
    out.winsRound(rounds::seal(sealing.epoch));
    out.applies(hasBug(Mistake::PromotesLaggard) ? "promotesBehind" : "promotes", chosen->first,
                chosen->second.index, next.epoch);
    commitView(moment, std::move(next), out);
}

/// Handles a stall report: counts the outage, and stops renewing the leases of the members that
/// should leave. Those members are then removed like failed nodes.
void Monitor::handleStall(const Moment& moment, NodeId from, const View& requested, Out& out)
{
    auto& watch = *m_watch;
    if (watch.sealing || requested.epoch != m_epoch || !isMember(from)) {
        out.ignoresBecause("the view has changed, or is changing");
        return;
    }
    // The sender hears the monitor, because only a node with a lease reports a stall.
    m_idleSince.erase(from);
    // Backdate the start of the outage by stallTime(), which the sender waited before its report.
    // The start cannot precede the end of the previous outage.
    if (m_freshAsOf <= watch.upAt) {
        watch.upAt = std::clamp(moment.now - stallTime(parameters()), m_freshAsOf, watch.upAt);
    }
    watch.reports[front()].servedAt.reset();
    Sealing parting;
    std::vector<NodeId> leaving;
    for (const auto node : m_members) {
        if (requested.contains(node)) {
            parting.asked.insert(node);
        } else {
            leaving.push_back(node);
        }
    }
    out.applies("hearsStall");
    if (!leaving.empty() && !parting.asked.empty()) {
        watch.sealing = std::move(parting);
        out.note("hears that n{} cannot reach a member: renews no lease of {}", from.value,
                 namesOf(leaving));
        for (const auto node : leaving) {
            out.sleeps(subject::lease(node), "withheld");
            out.learns(subject::lease(node), "withheld", subject::stall);
        }
    }
}

/// Ends the wait for the leaving members' leases, and returns true, once these leases have expired.
/// If another member has failed meanwhile, the wait ends early and the leaving members stay,
/// because removing the failed member may end the stall.
bool Monitor::finishRemoval(const Moment& moment, Out& out)
{
    const auto staying = m_watch->sealing->asked;
    const auto gone = [&](NodeId node) { return hasFailed(moment, node); };
    std::vector<NodeId> leaving;
    std::ranges::copy_if(m_members, std::back_inserter(leaving),
                         [&](NodeId node) { return !staying.contains(node); });
    if (std::ranges::any_of(staying, gone)) {
        for (const auto node : leaving) {
            m_watch->leasedAt[node] = moment.now;
            out.ends(subject::lease(node));
        }
    } else if (!std::ranges::all_of(leaving, gone)) {
        return false;
    }
    out.applies("endsParting");
    m_watch->sealing.reset();
    return true;
}

/// Records when a primary, head or tail began to report that it does not serve. Call this function
/// before `alive` replaces the node's previous report.
void Monitor::trackIdleness(const Moment& moment, NodeId from, const Alive& alive)
{
    if (!dropsStalledMembers() || !isMember(from)) {
        return;
    }
    const auto& before = m_watch->reports[from];
    // Restart the wait while any member's log still grows. A new primary may be waiting for its
    // backups to catch up, or a primary without a lease may be shipping its last writes.
    if (!isChain() && alive.last != before.last) {
        m_idleSince.clear();
    }
    if (alive.serves || moment.now - before.heardAt > parameters().suspectAfter) {
        m_idleSince.erase(from);
    } else if (from == front() || (isChain() && from == back())) {
        m_idleSince.emplace(from, moment.now);
    }
}

/// Returns true if another member could serve in place of `member`. That successor must know the
/// current view. Otherwise, if all of the monitor's messages were lost, the monitor would remove
/// one member after the other. With semiSync, the successor must also have the whole log of
/// `member`, because the backups that stored a write may have left the view.
bool Monitor::hasSuccessor(const Moment& moment, NodeId member) const
{
    const auto& own = m_watch->reports.at(member);
    return std::ranges::any_of(m_watch->reports, [&](const auto& each) {
        const auto& [node, report] = each;
        const bool hasAll = report.last == own.last && report.lastEpoch == own.lastEpoch;
        return node != member && isMember(node) && isReporting(moment, node)
            && report.epoch == m_epoch && (hasAll || !isSemiSync(parameters()));
    });
}

/// Stops renewing the lease of a member that sends reports but does not serve, presumably because
/// the monitor's responses do not reach it. The monitor first waits as long as a member with a
/// lease would need to report a stall. The member may receive a response at any time, so it is
/// removed only after its lease has ended, like a failed node.
void Monitor::dropDeafMember(const Moment& moment, Out& out)
{
    const auto timeout = stallTime(parameters()) + parameters().suspectAfter;
    for (const auto member : m_members) {
        const auto idle = m_idleSince.find(member);
        if (idle == m_idleSince.end() || moment.now - idle->second <= timeout
            || !hasSuccessor(moment, member)) {
            continue;
        }
        Sealing parting;
        parting.asked = NodeSet(m_members.begin(), m_members.end());
        parting.asked.erase(member);
        m_watch->sealing = std::move(parting); // Rule: dropsDeaf
        m_idleSince.clear();
        if (isChain()) {
            m_barredUntil[member] = m_epoch + viewsUntilDeaf;
        }
        out.applies("dropsDeaf", member);
        out.note("hears n{}, which does not serve: renews its lease no more", member.value);
        out.misses(subject::service(member), "service", member, timeout);
        out.sleeps(subject::lease(member), "withheld");
        out.infers(subject::lease(member), "", subject::service(member));
        return;
    }
}

/// Returns true if the node was removed for not hearing the monitor, and may not rejoin yet. Only a
/// chain bars nodes, because a joining node becomes the tail and needs a lease, whereas a backup
/// needs none. Each refused admission creates a new view. After viewsUntilDeaf views, the node can
/// detect by itself whether it still does not hear the monitor.
bool Monitor::isBarred(NodeId node) const
{
    const auto barred = m_barredUntil.find(node);
    return barred != m_barredUntil.end() && m_epoch < barred->second;
}

/// Marks that the monitor withholds the node's lease because no reports arrive.
void Monitor::markSilent(NodeId node, Out& out) const
{
    out.sleeps(subject::lease(node), "withheld");
    out.misses(subject::lease(node), "reports", node, parameters().suspectAfter);
}

/// Marks the failed members as silent. Skips a member that has reported since its last lease: the
/// monitor refused it a lease, and has already marked the reason.
void Monitor::markGone(const Moment& moment, Out& out) const
{
    for (const auto node : m_members) {
        const auto report = m_watch->reports.find(node);
        const auto leased = m_watch->leasedAt.find(node);
        const bool wasRefused = report != m_watch->reports.end()
            && leased != m_watch->leasedAt.end() && report->second.heardAt > leased->second;
        if (hasFailed(moment, node) && !wasRefused) {
            markSilent(node, out);
        }
    }
}

/// Marks the reason for the next view: the reason why each leaving node lost its lease, or why a
/// returning node gets one.
void Monitor::markDecision(const View& next, Out& out) const
{
    if (!out.isMarking()) {
        return;
    }
    if (next.front() != front()) {
        out.ends(subject::leader);
        out.infers(subject::leader, "", subject::lease(front()));
    }
    for (const auto node : allReplicas()) {
        if (next.contains(node) != isMember(node)) {
            out.infers(subject::view(next.epoch), "", subject::lease(node));
        }
        if (next.contains(node)) {
            out.ends(subject::lease(node));
        }
    }
}

} // namespace lightcone::protocols::replication
