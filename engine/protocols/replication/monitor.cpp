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
        // The monitor may have granted a lease just before it crashed.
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

/// Returns true if semiSync could not commit with the `remaining` members, and a silent backup has
/// returned before, so that it may only be slow. Removing that backup would end no wait, and
/// admitting it again takes round trips.
bool Monitor::awaitsNeededBackup(const Moment& moment, std::size_t remaining) const
{
    const auto mayBeSlow = [&](NodeId node) {
        return isMember(node) && hasFailed(moment, node)
            && moment.now - m_watch->leasedAt.at(node) <= stallTime(parameters());
    };
    return isSemiSync(parameters()) && !parameters().fallBack && remaining <= parameters().k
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
    // A member that is being replaced gets no lease, or it would serve beside its successor.
    const bool leased = isMember(from) && (!sealing || sealing->asked.contains(from));
    if (leased) {
        out.applies("grantsLease", m_epoch);
        m_watch->leasedAt[from] = moment.now;
    } else {
        out.applies("withholdsLease", m_epoch);
    }
    // A node that is not in the message's view takes no lease. The echo tells a former tail whether
    // its leases would still arrive too late.
    const bool echoes = !isMember(from) && m_barredUntil.contains(from) && toleratesSlowNodes();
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
    // The service was available until the oldest of the required nodes' latest reports.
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
        out.note("the service is back in view {} after {}", m_epoch, toText(gap));
    } else if (m_freshAsOf > watch.upAt) {
        countOutage(watch.upAt); // The gap was too short for an outage: take back the count.
    }
    watch.upAt = *until;
}

/// Counts the current outage as lasting up to `until`, replacing its earlier count.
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
    // Create a new view even if the joining node has failed again, so that the sender stops waiting
    // for it.
    auto next = View{nextEpoch(), m_members};
    const auto report = m_watch->reports.find(admit.node);
    if (report != m_watch->reports.end() && !isBarred(admit.node)
        && moment.now - report->second.heardAt < parameters().suspectAfter) {
        out.applies("admits", admit.node, next.epoch);
        next.members.push_back(admit.node);
        if (toleratesSlowNodes()) {
            m_readmitted.insert(admit.node);
        }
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
    return parameters().avoidsDeadViews && !m_watch->sealing && requested.epoch == m_epoch
        && isMember(from) && !requested.members.empty()
        && std::ranges::all_of(requested.members, isOutside);
}

/// Adds the proposed successors to the view. The members that have lost data do not report, so a
/// normal failover follows.
void Monitor::admitSuccessors(const Moment& moment, NodeId from, const View& requested, Out& out)
{
    out.note("hears that n{} has lost data: takes back {}", from.value, namesOf(requested.members));
    out.applies("admitsHeirs");
    View next{nextEpoch(), m_members};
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
        return; // Wait: whichever member returns first has all acknowledged writes.
    }
    if (!isChain() && there.front() != front()) {
        out.note("has not heard n{} for too long: looks for another primary", front().value);
        markGone(moment, out);
        if (!hasBug(Mistake::NoFencing)) {
            out.applies("beginsFailover", front());
        }
        beginSealing(moment, NodeSet(there.begin(), there.end()), out);
        return;
    }
    if (awaitsNeededBackup(moment, there.size())) {
        return;
    }
    // The remaining members may have failed a moment later. A view of only failed nodes would shut
    // out replicas that have all data, so at least one member must still report.
    const auto reports = [&](NodeId node) { return isReporting(moment, node); };
    if (!parameters().avoidsDeadViews || std::ranges::any_of(there, reports)) {
        markGone(moment, out);
        for (const auto node : m_members) {
            if (hasFailed(moment, node) && !hasBug(Mistake::NoFencing)) {
                out.applies("removesMember", node);
            }
        }
        commitView(moment, View{nextEpoch(), std::move(there)}, out); // Rule: removesMember
    }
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
    if (sealing.answers.size() == sealing.asked.size()) {
        finishSealing(moment, out);
    }
}

/// Repeats Seal to the backups that have not responded. With semiSync, one of them may have the
/// only copy of an acknowledged write, so the monitor waits longer for those that still report.
void Monitor::continueSealing(const Moment& moment, Out& out)
{
    const auto& sealing = *m_watch->sealing;
    NodeSet silent;
    for (const auto node : sealing.asked) {
        if (parameters().repeatsSeal && !sealing.answers.contains(node)) {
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
    if (isSemiSync(parameters()) && !parameters().countsUnacknowledged && silent < parameters().k) {
        m_unacknowledged[m_epoch] = longest.epoch == m_epoch ? longest.index + 1 : 1;
    }
}

/// Promotes the backup with the most up-to-date sealed log.
void Monitor::finishSealing(const Moment& moment, Out& out)
{
    const auto sealing = *m_watch->sealing;
    if (sealing.answers.empty()) {
        out.misses(subject::view(nextEpoch()), "seal", sealing.asked, 1, parameters().suspectAfter);
        out.applies("renewsView", nextEpoch());
        commitView(moment, View{nextEpoch(), m_members}, out);
        return;
    }
    const auto shorter = [](const auto& a, const auto& b) { return a.second < b.second; };
    const auto& answers = sealing.answers;
    // A backup with a shorter log may lack writes that semiSync has acknowledged.
    const auto longest = std::max_element(answers.begin(), answers.end(), shorter);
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
    if (!hasBug(Mistake::PromotesLaggard)) {
        out.applies("promotes", chosen->first, chosen->second.index, next.epoch);
    }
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
    m_idleSince.erase(from); // Only a node with a lease reports a stall.
    // The outage began before the report, but not before the previous outage ended.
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

/// Returns true when the wait for the leaving members' leases is over. If another member has failed
/// meanwhile, the leaving members stay, because removing the failed member may end the stall.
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

/// Tracks since when a primary, head or tail has not served. Call it before the report is recorded.
void Monitor::trackIdleness(const Moment& moment, NodeId from, const Alive& alive)
{
    if (!dropsDeaf() || !isMember(from)) {
        return;
    }
    const auto& before = m_watch->reports[from];
    // Restart the wait while logs still grow: a new primary waits for backups that catch up, and a
    // deaf primary passes on its last writes.
    if (!isChain() && alive.last != before.last) {
        m_idleSince.clear();
    }
    if (alive.serves || moment.now - before.heardAt > parameters().suspectAfter) {
        m_idleSince.erase(from);
    } else if (from == front() || (isChain() && from == back())) {
        m_idleSince.emplace(from, moment.now);
    }
}

/// Returns true if another member could serve in place of `member`. The successor must know this
/// view; otherwise a monitor that nobody hears would remove one member after the other. With
/// semiSync, the backups that had a write may have left the view, so the successor must also have
/// the whole log.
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

/// Stops renewing the lease of a member that reports but does not serve. The monitor first waits
/// until a member with a lease would have reported a stall. The member may hear the monitor again
/// at any time, so it is removed like a failed node, only after its lease has ended.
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

/// Returns true if a node that was removed for being deaf may not rejoin yet. This matters only in
/// a chain, which admits a node as its tail; a backup needs no lease. Each refusal creates a new
/// view, so the monitor refuses the node until the node can tell whether it is still deaf.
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
