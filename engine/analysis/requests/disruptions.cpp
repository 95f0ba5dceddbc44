#include "engine/analysis/requests/disruptions.h"

#include "engine/faults/actions/stored_act.h"
#include "engine/trace/late_record.h"
#include "engine/trace/origins.h"
#include "engine/trace/queues.h"
#include "engine/trace/shed_requests.h"

#include <algorithm>

namespace lightcone::analysis::requests {
namespace {

bool isBetweenMembers(const trace::Event& event)
{
    return !isClient(event.node) && !isClient(event.peer);
}

void addTouching(std::vector<Disruption>& found, const std::vector<Disruption>& all, Instant from,
                 Instant to)
{
    constexpr std::ptrdiff_t few = 6;
    auto first = std::ranges::lower_bound(all, from, {}, &Disruption::recoveredAt);
    const auto end =
        std::max(first, std::ranges::upper_bound(all, to, {}, &Disruption::firstSentAt));
    if (end - first > 2 * few) {
        found.insert(found.end(), first, first + few);
        first = end - few;
    }
    found.insert(found.end(), first, end);
}

/// Appends a disruption, or merges it into the last one. Keeps the list sorted by both
/// `firstSentAt` and `recoveredAt`.
void addDisruption(std::vector<Disruption>& all, Disruption disruption)
{
    if (all.empty()) {
        all.push_back(disruption);
        return;
    }
    auto& newest = all.back();
    if (newest.rootCause.hasSameSource(disruption.rootCause)
        && disruption.firstSentAt < newest.recoveredAt) {
        newest.firstSentAt =
            std::max(std::min(newest.firstSentAt, disruption.firstSentAt),
                     all.size() > 1 ? all[all.size() - 2].firstSentAt : Instant::min());
        newest.lastSentAt = std::max(newest.lastSentAt, disruption.lastSentAt);
        newest.recoveredAt = std::max(newest.recoveredAt, disruption.recoveredAt);
        newest.maxDelay = std::max(newest.maxDelay, disruption.maxDelay);
        return;
    }
    disruption.firstSentAt = std::max(disruption.firstSentAt, newest.firstSentAt);
    newest.recoveredAt = std::min(
        newest.recoveredAt, std::max(disruption.firstSentAt, newest.lastSentAt + newest.maxDelay));
    disruption.recoveredAt = std::max(disruption.recoveredAt, newest.recoveredAt);
    all.push_back(disruption);
}

} // namespace

EventId sendOf(const trace::Trace& trace, EventId arrival)
{
    auto id = trace[arrival].cause;
    while (id && trace[id].kind == trace::Kind::Duplicate) {
        id = trace[id].cause;
    }
    return id && trace[id].kind == trace::Kind::Send ? id : EventId{};
}

DisruptionLog::DisruptionLog(const trace::Trace& trace, const FaultConditions& conditions)
    : m_trace(&trace)
    , m_conditions(&conditions)
    , m_hasRealDisks(trace.about().origin == trace::realNodesOrigin)
{
}

void DisruptionLog::observe(EventId id, const trace::Event& event)
{
    using trace::Kind;
    if (m_hasRealDisks && !isClient(event.node)) {
        observeRealDisk(id, event);
    }
    if (event.kind == Kind::Send) {
        observeSend(id, event);
    } else if (event.kind == Kind::Deliver && event.cause) {
        observeDeliver(event);
    } else if (trace::isDeliveryUnknown(event)) {
        m_links[{event.node, event.peer}][event.tag].inFlight.erase(event.cause);
    } else if (event.kind == Kind::Drop && event.cause) {
        observeDrop(id, event);
    } else if (event.kind == Kind::Act) {
        const auto act = faults::actions::actOf(m_trace->about(), event);
        const bool postpones = act.verb == faults::actions::Verb::DelayMessage
            || act.verb == faults::actions::Verb::HoldMessage;
        if (postpones && act.message && act.message < id) {
            const auto& send = (*m_trace)[act.message];
            m_delayed[act.message] = id;
            m_links[{send.node, send.peer}][send.tag].inFlight.insert(act.message);
        }
    } else if (m_conditions->hasHad(FaultCondition::Kind::SlowDisk)) {
        observeDisk(id, event);
    }
}

bool DisruptionLog::mayDelay(const trace::Event& send) const
{
    const auto delays = [](const faults::network::Rule& rule, const FaultCondition&) {
        return rule.action == faults::network::RuleAction::Hold
            || rule.action == faults::network::RuleAction::Delay;
    };
    return (m_conditions->hasHad(FaultCondition::Kind::SlowLink)
            && m_conditions->linkConditionAt(send.at, FaultCondition::Kind::SlowLink, send.node,
                                             send.peer)
                != nullptr)
        || m_conditions->find(FaultCondition::Kind::SlowCpu, send.peer) != nullptr
        || (m_conditions->hasRules() && m_conditions->ruleFor(send, delays) != nullptr);
}

void DisruptionLog::observeSend(EventId id, const trace::Event& event)
{
    if (!m_conditions->empty() && mayDelay(event)) {
        auto& underWay = m_links[{event.node, event.peer}][event.tag].inFlight;
        underWay.insert(underWay.end(), id);
    }
}

void DisruptionLog::observeDeliver(const trace::Event& event)
{
    constexpr std::int64_t enough = 1000;
    if (m_travels < enough && m_delayed.empty() && event.node != event.peer) {
        const auto& send = (*m_trace)[event.cause];
        if (event.at > send.at && m_conditions->isFaultFreeSince(send.at)) {
            m_travel += std::min<Duration>(event.at - send.at, std::chrono::hours(1));
            ++m_travels;
        }
    }
    const auto link = m_links.find({event.peer, event.node});
    if (link == m_links.end()) {
        return;
    }
    auto& [dropped, late, underWay] = link->second[event.tag];
    const auto sent = (*m_trace)[event.cause].at;
    if (!dropped.empty() && sent >= dropped.back().lastSentAt) {
        dropped.back().recoveredAt = std::min(dropped.back().recoveredAt, sent);
    }
    if (underWay.erase(event.cause) > 0) {
        if (const auto rootCause = whyLate(event.cause, event.at)) {
            addDisruption(late, {*rootCause, sent, sent, event.at, event.at - sent});
            m_hits[rootCause->fault].push_back(event.cause);
        }
    }
}

void DisruptionLog::observeDrop(EventId id, const trace::Event& event)
{
    const auto rootCause = whyDropped(id);
    m_hits[rootCause.fault].push_back(id);
    if (isBetweenMembers(event) || m_links.contains({event.node, event.peer})) {
        auto& ofType = m_links[{event.node, event.peer}][event.tag];
        const auto sent = (*m_trace)[event.cause].at;
        const bool wasHeld = ofType.inFlight.erase(event.cause) > 0;
        if (const auto late = wasHeld ? whyLate(event.cause, event.at) : std::nullopt) {
            addDisruption(ofType.late, {*late, sent, sent, event.at, event.at - sent});
        }
        addDisruption(ofType.dropped, {rootCause, sent, sent, sent + maxDropEffect});
    }
}

/// Tracks an injected slow disk. A disruption lasts from a forced write until all of the node's
/// forced writes are durable.
void DisruptionLog::observeDisk(EventId id, const trace::Event& event)
{
    using trace::Kind;
    const auto forced = m_forced.find(event.node);
    if (event.kind == Kind::Write && event.detail == static_cast<int>(node::Sync::Forced)) {
        if (const auto* slow = m_conditions->find(FaultCondition::Kind::SlowDisk, event.node)) {
            if (forced == m_forced.end()) {
                m_disks[event.node].push_back(
                    {{RootCause::Kind::SlowDisk, event.node, {}, slow->fault, id},
                     event.at,
                     event.at});
            }
            m_forced[event.node] = id;
        }
    } else if (forced != m_forced.end()
               && (event.kind == Kind::Sync || event.kind == Kind::Crash)) {
        auto& disruption = m_disks[event.node].back();
        if (m_conditions
                ->during(disruption.lastSentAt, event.at, FaultCondition::Kind::Paused, event.node)
                .empty()) {
            disruption.maxDelay = std::max(disruption.maxDelay, event.at - disruption.lastSentAt);
        }
        disruption.lastSentAt = event.at;
        if (event.kind == Kind::Crash || event.cause >= forced->second) {
            disruption.recoveredAt = event.at;
            m_forced.erase(forced);
        }
    }
}

/// Detects slow syncs of a real node. A sync also takes long if the whole process is paused, so the
/// longest gap between the node's steps is subtracted from the sync's duration.
void DisruptionLog::observeRealDisk(EventId id, const trace::Event& event)
{
    using trace::Kind;
    constexpr Duration slowSync = std::chrono::milliseconds(100);
    auto& disk = m_realDisks[event.node];
    const auto begin = [&] {
        disk.since = disk.stepped = event.at;
        disk.longestGap = {};
    };
    if (event.kind == Kind::Write && event.detail == static_cast<int>(node::Sync::Forced)
        && !std::exchange(disk.newest, id)) {
        begin();
    }
    const auto isSlow = [&] {
        return !disk.slow.empty() && disk.slow.back().recoveredAt == Instant::max();
    };
    if (event.kind == Kind::Send && disk.newest && event.cause
        && (*m_trace)[event.cause].at > disk.since) {
        disk.overtaking[disk.since].emplace(event.peer, event.tag);
    }
    const bool ends = event.kind == Kind::Sync;
    const bool breaksOff =
        event.kind == Kind::Crash || event.kind == Kind::Restart || event.kind == Kind::Gap;
    if (!disk.newest || !(ends || breaksOff || trace::isStep(event))) {
        return;
    }
    if (!breaksOff) {
        disk.longestGap =
            std::max(disk.longestGap, event.at - std::exchange(disk.stepped, event.at));
    }
    const auto wasInjected = [&](FaultCondition::Kind kind) {
        return !m_conditions->during(disk.since, event.at, kind, event.node).empty();
    };
    if (!isSlow() && disk.stepped - disk.since - disk.longestGap >= slowSync
        && !wasInjected(FaultCondition::Kind::SlowDisk)
        && !wasInjected(FaultCondition::Kind::BadDisk)) {
        disk.slow.push_back(
            {{RootCause::Kind::SlowDisk, event.node, {}, {}, disk.newest}, disk.since, disk.since});
    }
    if (ends || breaksOff) {
        if (isSlow()) {
            disk.slow.back().recoveredAt = disk.stepped;
            disk.slow.back().maxDelay = disk.stepped - disk.since;
        } else {
            disk.overtaking.erase(disk.since);
        }
        disk.newest = ends && event.cause < disk.newest ? disk.newest : EventId{};
        begin();
    }
}

EventId DisruptionLog::faultOfLoss(const trace::Event& send, Instant dropped) const
{
    for (const auto node : {send.node, send.peer, NodeId{}}) {
        const auto closed =
            m_conditions->during(send.at, dropped, FaultCondition::Kind::Closed, node);
        if (!closed.empty()) {
            return closed.back().fault;
        }
    }
    const auto* lossy = m_conditions->linkConditionAt(send.at, FaultCondition::Kind::LossyLink,
                                                      send.node, send.peer);
    return lossy != nullptr ? lossy->fault : EventId{};
}

RootCause DisruptionLog::whyDropped(EventId id) const
{
    const auto& drop = (*m_trace)[id];
    const auto& send = drop.cause ? (*m_trace)[drop.cause] : drop;
    const auto faultOf = [&](FaultCondition::Kind kind, NodeId node, NodeId peer = {}) {
        const auto found = m_conditions->during(send.at, drop.at, kind, node, peer);
        return found.empty() ? EventId{} : found.back().fault;
    };
    if (drop.detail == trace::droppedUnsent) {
        return {RootCause::Kind::Down,
                drop.node,
                {},
                faultOf(FaultCondition::Kind::Down, drop.node),
                id};
    }
    if (drop.detail == trace::droppedByOverflow || drop.detail == trace::droppedByAdmission) {
        const auto pause = faultOf(FaultCondition::Kind::Paused, drop.peer);
        const bool isShed =
            drop.detail == trace::droppedByAdmission || trace::shedResourceOf(*m_trace, id);
        return {isShed ? RootCause::Kind::Shed : RootCause::Kind::FullQueue,
                drop.peer,
                {},
                pause ? pause : faultOf(FaultCondition::Kind::SlowCpu, drop.peer),
                id};
    }
    RootCause found{RootCause::Kind::Lost, drop.node, drop.peer, {}, id};
    // Blame a crash or a cut if there is one. A randomly dropped message would not have arrived
    // anyway, and a proxy reports a cut link as a peer that is down.
    const auto cut = faultOf(FaultCondition::Kind::Cut, drop.node, drop.peer);
    const auto crash = faultOf(FaultCondition::Kind::Down, drop.peer);
    auto reason = static_cast<trace::DropReason>(drop.detail);
    if (reason == trace::DropReason::Loss || reason == trace::DropReason::Down) {
        reason = crash ? trace::DropReason::Down : cut ? trace::DropReason::Cut : reason;
    }
    switch (reason) {
    case trace::DropReason::Cut:
        found.kind = RootCause::Kind::Cut;
        found.fault = cut;
        break;
    case trace::DropReason::Down:
        if (crash) {
            return {RootCause::Kind::Down, drop.peer, {}, crash, id};
        }
        for (const auto node : {drop.peer, drop.node}) {
            if (const auto fault = faultOf(FaultCondition::Kind::Rejoining, node)) {
                return {RootCause::Kind::Rejoining, node, {}, fault, id};
            }
        }
        // A real node needs some time to reconnect to a peer that has restarted.
        if (const auto crashes = m_conditions->during(send.at - maxDropEffect, drop.at,
                                                      FaultCondition::Kind::Down, drop.peer);
            !crashes.empty()) {
            return {RootCause::Kind::Down, drop.peer, {}, crashes.back().fault, id};
        }
        break;
    case trace::DropReason::Rule: {
        const auto drops = [&](const faults::network::Rule& rule, const FaultCondition& condition) {
            const bool isUsedUp = rule.limit > 0
                && affectedMessageCount(condition.fault) >= rule.limit
                && m_hits.at(condition.fault)[rule.limit - 1] < id;
            return rule.action == faults::network::RuleAction::Drop && !isUsedUp;
        };
        const auto* rule = m_conditions->ruleFor(send, drops);
        found.fault = rule != nullptr ? rule->fault : EventId{};
        break;
    }
    case trace::DropReason::Hand:
        if (const EventId act(id.value - 1); act && (*m_trace)[act].kind == trace::Kind::Act) {
            found.fault = act;
        }
        break;
    default:
        found.fault = faultOfLoss(send, drop.at);
    }
    return found;
}

std::optional<RootCause> DisruptionLog::whyLate(EventId id, Instant until) const
{
    const auto& send = (*m_trace)[id];
    const auto link = m_links.find({send.node, send.peer});
    if (link == m_links.end()) {
        return std::nullopt;
    }
    auto travel = until - send.at;
    for (const auto& pause :
         m_conditions->during(send.at, until, FaultCondition::Kind::Paused, send.peer)) {
        travel -= std::min(pause.to, until) - std::max(pause.from, send.at);
    }
    if (travel <= 2 * m_travel / std::max<std::int64_t>(m_travels, 1)) {
        return std::nullopt;
    }
    const auto by = [&](EventId fault) {
        return RootCause{RootCause::Kind::Late, send.node, send.peer, fault, id};
    };
    if (const auto act = m_delayed.find(id); act != m_delayed.end()) {
        return by(act->second);
    }
    const auto holdsUp = [&](const faults::network::Rule& rule, const FaultCondition&) {
        return rule.action == faults::network::RuleAction::Hold
            || (rule.action == faults::network::RuleAction::Delay && rule.delay > travel / 2);
    };
    if (const auto* rule = m_conditions->ruleFor(send, holdsUp)) {
        return by(rule->fault);
    }
    if (const auto* slow = m_conditions->linkConditionAt(send.at, FaultCondition::Kind::SlowLink,
                                                         send.node, send.peer)) {
        return by(slow->fault);
    }
    if (const auto slow =
            m_conditions->during(send.at, until, FaultCondition::Kind::SlowCpu, send.peer);
        !slow.empty()) {
        return RootCause{RootCause::Kind::SlowCpu, send.peer, {}, slow.back().fault, id};
    }
    // A link delivers in order, so a message also waits behind earlier messages that were sent
    // while the link was slow.
    std::vector<Disruption> ahead;
    for (const auto& [tag, ofType] : link->second) {
        addTouching(ahead, ofType.late, send.at + travel / 2, send.at);
    }
    return ahead.empty() ? std::nullopt : std::optional(by(ahead.back().rootCause.fault));
}

std::vector<Disruption> DisruptionLog::onLink(NodeId sender, NodeId receiver,
                                              const MessageTypes& types, Instant from,
                                              Instant to) const
{
    std::vector<Disruption> found;
    const auto link = m_links.find({sender, receiver});
    if (link == m_links.end()) {
        return found;
    }
    for (const auto& [tag, ofType] : link->second) {
        if (!types.empty() && !std::ranges::contains(types, tag)) {
            continue;
        }
        addTouching(found, ofType.dropped, from, to);
        addTouching(found, ofType.late, from, to);
        const auto oldest = ofType.inFlight.empty() ? EventId{} : *ofType.inFlight.begin();
        if (const auto rootCause = oldest ? whyLate(oldest, to) : std::nullopt) {
            const auto sent = (*m_trace)[oldest].at;
            found.push_back({*rootCause, sent, sent, to, to - sent});
        }
    }
    return found;
}

std::vector<Disruption> DisruptionLog::onDisk(NodeId node, Instant from, Instant to) const
{
    std::vector<Disruption> found;
    if (const auto disk = m_disks.find(node); disk != m_disks.end()) {
        addTouching(found, disk->second, from, to);
    }
    if (const auto disk = m_realDisks.find(node); found.empty() && disk != m_realDisks.end()) {
        addTouching(found, disk->second.slow, from, to);
    }
    if (!found.empty() && found.back().recoveredAt == Instant::max()) {
        found.back().maxDelay = std::max(found.back().maxDelay, to - found.back().lastSentAt);
    }
    return found;
}

bool DisruptionLog::sentDuringSync(const Disruption& sync, NodeId receiver,
                                   const MessageTypes& types) const
{
    const auto disk = m_realDisks.find(sync.rootCause.node);
    if (disk == m_realDisks.end() || !disk->second.overtaking.contains(sync.firstSentAt)) {
        return false;
    }
    return std::ranges::any_of(disk->second.overtaking.at(sync.firstSentAt), [&](const auto& sent) {
        return sent.first == receiver
            && (types.empty() || std::ranges::contains(types, sent.second));
    });
}

std::uint64_t DisruptionLog::affectedMessageCount(EventId fault) const
{
    const auto found = m_hits.find(fault);
    return found != m_hits.end() ? found->second.size() : 0;
}

} // namespace lightcone::analysis::requests
