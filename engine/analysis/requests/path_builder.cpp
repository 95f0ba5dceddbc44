/// This file attributes the time of a subject, such as a request, to waits on its own node and on
/// the nodes that it waited for.

#include "engine/analysis/requests/path_builder.h"

namespace lightcone::analysis::requests {

using node::MarkKind;

void PartialPath::add(Instant from, PathSegment segment)
{
    segment.from = std::max(from, earliest);
    segment.to = reached;
    if (segment.from < segment.to) {
        reached = segment.from;
        segments.push_back(std::move(segment));
    }
}

void PartialPath::add(PartialPath part)
{
    for (auto& segment : part.segments) {
        const auto from = segment.from;
        add(from, std::move(segment));
    }
}

Wait PathBuilder::waitOf(const NodeSubject& topic, const Mark& mark) const
{
    return {mark.kind,
            topic.node,
            m_inputs.marks.waitInfoOf(mark).row,
            mark.needed,
            m_inputs.trace.marks().peersOf(mark),
            mark.subject,
            mark.other,
            EventId(mark.step)};
}

PeerWait PathBuilder::peerWaitOf(const NodeSubject& topic, Entries entries) const
{
    const auto& mark = markOf(entries[entries.back().wait - 1]);
    PeerWait peerWait{waitOf(topic, mark), timeOf(mark), m_inputs.marks.waitInfoOf(mark).messages,
                      m_inputs.marks.otherOf(topic, mark)};
    constexpr std::size_t maximum = 1024;
    const auto later = entries.subspan(entries.back().wait);
    for (const auto& entry : later.first(std::min(later.size(), maximum))) {
        const auto& heard = m_inputs.trace.marks().peersOf(markOf(entry));
        if (markOf(entry).kind == MarkKind::Hears && !heard.empty()
            && std::erase(peerWait.wait.peers, heard.front()) > 0 && peerWait.wait.needed > 1) {
            --peerWait.wait.needed;
        }
    }
    return peerWait;
}

/// Returns whether the open wait leads back to a subject that is already being explained. For
/// example, a participant waits for the coordinator, which waits for that participant. Such a wait
/// explains nothing.
bool PathBuilder::isCircularWait(const NodeSubject& topic, Entries entries) const
{
    const auto* mark = waitAfter(entries);
    if (mark == nullptr || mark->kind != MarkKind::Waits) {
        return false;
    }
    const auto theirs = m_inputs.marks.otherOf(topic, *mark);
    const auto& peers = m_inputs.trace.marks().peersOf(*mark);
    const auto visitors = std::ranges::count_if(
        peers, [&](NodeId peer) { return peer != topic.node && isVisiting(theirs.onNode(peer)); });
    return visitors > 0 && (visitors == std::ssize(peers) || mark->needed < peers.size());
}

/// Fills the path with the subject's waits, going backwards in time. `closing` is the step that the
/// path has reached, if it is at a step. A nested call covers only the consecutive waits that lead
/// up to `closing`, and returns the step that began them.
EventId PathBuilder::attributeTime(PartialPath& partial, const NodeSubject& topic, EventId closing,
                                   bool isNested)
{
    const VisitGuard visit(*this, topic);
    auto entries = closing ? m_inputs.marks.before(topic, closing)
                           : m_inputs.marks.before(topic, partial.reached);
    while (!partial.isDone() && takeStep()) {
        const auto* wait = waitAfter(entries);
        const bool isCircle = isCircularWait(topic, entries);
        if (isNested && (wait == nullptr || isCircle)) {
            break;
        }
        const auto* first = wait != nullptr || entries.empty() ? wait : &markOf(entries.back());
        auto part = partial.backTo(first != nullptr ? timeOf(*first) : partial.earliest);
        if (isCircle) {
            part.add(part.earliest, {PathSegment::Kind::Unknown, topic.node});
        } else if (!part.isDone()) {
            attributeWait(part, topic, entries, closing);
        }
        partial.add(std::move(part));
        if (first == nullptr) {
            break;
        }
        closing = EventId(first->step);
        entries = m_inputs.marks.before(topic, closing);
    }
    if (!isNested) {
        partial.add(partial.earliest, {PathSegment::Kind::Unknown, topic.node});
    }
    return closing;
}

/// Fills the path with the single wait that is open after the given marks. Also handles the case
/// that no wait is open.
void PathBuilder::attributeWait(PartialPath& partial, const NodeSubject& topic, Entries entries,
                                EventId closing)
{
    const auto* mark = waitAfter(entries);
    const bool isForPeers = mark != nullptr && mark->kind == MarkKind::Waits;
    if (mark == nullptr || isForPeers) {
        followTriggers(partial, isForPeers ? m_inputs.marks.otherOf(topic, *mark) : topic, closing);
    }
    if (isForPeers && std::ranges::any_of(partial.segments, hasRootCauses, &PathSegment::cause)) {
        addJointCauses(partial, peerWaitOf(topic, entries));
    }
    if (mark != nullptr && mark->kind == MarkKind::ContinuesAs) {
        const auto other = m_inputs.marks.otherOf(topic, *mark);
        if (mark->needed > 0) {
            attributeAcrossNodes(partial, other, closing);
        } else if (!isVisiting(other)) {
            attributeTime(partial, other, closing);
        }
    }
    auto rest = partial.backTo(partial.earliest);
    if (!rest.isDone()) {
        addCrash(rest, topic.node, mark != nullptr ? timeOf(*mark) : partial.earliest,
                 EventId(mark != nullptr ? mark->step : 0));
        attributeIdleWait(rest, topic, entries, rest.segments.empty() ? closing : EventId{});
        addPauses(rest, topic.node);
        partial.add(std::move(rest));
    }
    // If the node acts because of a belief or an earlier failure, segments without a root cause
    // inherit the cause of that reason.
    const auto ground = entries.empty() ? 0 : entries.back().reason;
    // Beliefs that are inherited from the work ahead in a queue may be outdated, so they are
    // replaced or removed.
    const auto namesNodes = [](const Wait& wait) { return !wait.peers.empty(); };
    const auto isDated = [&](const PathSegment& segment) {
        return mark != nullptr && mark->kind == MarkKind::WaitsBehind && segment.cause
            && std::ranges::any_of(segment.cause->beliefs, namesNodes);
    };
    const auto needsGround = [&](const PathSegment& pathSegment) {
        return !hasRootCauses(pathSegment.cause) || isDated(pathSegment);
    };
    if (ground == 0 || std::ranges::none_of(partial.segments, needsGround)) {
        return;
    }
    const auto cause = causeOfReason(topic, entries.first(ground));
    for (auto& newSegment : partial.segments) {
        if (hasRootCauses(cause) && needsGround(newSegment)) {
            newSegment.cause = cause;
        } else if (isDated(newSegment)) {
            auto plain = *newSegment.cause;
            std::erase_if(plain.beliefs, namesNodes);
            newSegment.cause = std::make_shared<const CauseChain>(std::move(plain));
        }
    }
}

/// Attributes the part of a wait in which no message on the path was in flight.
void PathBuilder::attributeIdleWait(PartialPath& partial, const NodeSubject& topic, Entries entries,
                                    EventId closing)
{
    const auto* mark = waitAfter(entries);
    if (partial.isDone()) {
        return;
    }
    if (mark == nullptr || mark->kind == MarkKind::ContinuesAs) {
        // The node's response may be waiting for a slow disk sync.
        const auto syncs =
            m_inputs.disruptions.onDisk(topic.node, partial.earliest, partial.reached);
        if (!syncs.empty() && syncs.back().firstSentAt <= partial.earliest
            && syncs.back().recoveredAt >= partial.reached
            && 4 * syncs.back().maxDelay >= partial.reached - partial.earliest) {
            partial.add(
                partial.earliest,
                {PathSegment::Kind::Disk, topic.node, {}, {}, causeOf(syncs.back().rootCause)});
        }
        partial.add(partial.earliest, {PathSegment::Kind::Unknown, topic.node});
    } else if (mark->kind == MarkKind::Waits) {
        attributePeerWait(partial, peerWaitOf(topic, entries));
    } else if (mark->kind == MarkKind::WaitsBehind) {
        attributeWaitBehind(partial, topic, entries, closing);
    } else {
        PathSegment segment{mark->kind == MarkKind::Works ? PathSegment::Kind::Work
                                                          : PathSegment::Kind::Timer,
                            topic.node,
                            {},
                            EventId(mark->step)};
        if (mark->kind == MarkKind::BacksOff) {
            segment.kind = PathSegment::Kind::Retry;
            segment.cause = findCause(topic, entries.first(entries.back().wait - 1), timeOf(*mark));
        }
        const auto clocks = m_inputs.conditions.during(partial.earliest, partial.earliest,
                                                       FaultCondition::Kind::Clock, topic.node);
        if (!hasRootCauses(segment.cause) && !clocks.empty() && clocks.back().clock.rate <= 0.5) {
            segment.cause = causeOf(
                {RootCause::Kind::Clock, topic.node, {}, clocks.back().fault, clocks.back().event});
        }
        if (segment.kind != PathSegment::Kind::Retry || !segment.cause) {
            segment.cause = prependWait(waitOf(topic, *mark), segment.cause);
        }
        partial.add(partial.earliest, std::move(segment));
    }
}

void PathBuilder::attributeWaitBehind(PartialPath& partial, const NodeSubject& topic,
                                      Entries entries, EventId closing)
{
    const auto& mark = markOf(entries[entries.back().wait - 1]);
    const auto other = m_inputs.marks.otherOf(topic, mark);
    const auto wait = waitOf(topic, mark);
    PathSegment own{m_inputs.marks.waitInfoOf(mark).isLock ? PathSegment::Kind::Lock
                                                           : PathSegment::Kind::Queue,
                    topic.node,
                    {},
                    wait.step,
                    prependWait(wait, {})};
    auto theirs = partial.backTo(partial.earliest);
    if (!isVisiting(other)) {
        attributeTime(theirs, other, closing);
    }
    own.isBehindWork = own.kind == PathSegment::Kind::Queue
        && std::ranges::any_of(theirs.segments, [](const PathSegment& segment) {
                           return segment.kind == PathSegment::Kind::Work
                               && segment.resource == trace::Resource::None;
                       });
    for (const auto& segment : theirs.segments) {
        if (hasRootCauses(segment.cause)) {
            partial.add(segment.to, own);
            auto hindered = own;
            hindered.cause = prependWait(wait, segment.cause);
            hindered.isBehindWork = own.isBehindWork && segment.kind == PathSegment::Kind::Work;
            partial.add(segment.from, std::move(hindered));
        }
    }
    partial.add(partial.earliest, std::move(own));
}

/// Follows work that moves from node to node. At each time, the path uses the node with the latest
/// wait, because the work no longer depends on the nodes that it has left.
void PathBuilder::attributeAcrossNodes(PartialPath& partial, const NodeSubject& topic,
                                       EventId closing)
{
    while (!partial.isDone() && takeStep()) {
        const Mark* newest = nullptr;
        Entries entries;
        for (const auto& member : m_inputs.trace.about().members) {
            const auto there = topic.onNode(member.id);
            const auto all = closing ? m_inputs.marks.before(there, closing)
                                     : m_inputs.marks.before(there, partial.reached);
            const auto* wait = waitAfter(all);
            if (wait != nullptr && (newest == nullptr || wait->step > newest->step)) {
                newest = wait;
                entries = all;
            }
        }
        if (newest == nullptr) {
            return;
        }
        const auto there = topic.onNode(m_inputs.trace[EventId(newest->step)].node);
        const VisitGuard visit(*this, there);
        auto part = partial.backTo(timeOf(*newest));
        attributeWait(part, there, entries, closing);
        partial.add(std::move(part));
        closing = EventId(newest->step);
    }
}

/// Follows the messages that led to a step backwards, until it reaches a timer or a client's
/// message.
void PathBuilder::followTriggers(PartialPath& partial, const NodeSubject& topic, EventId step)
{
    const auto& trace = m_inputs.trace;
    while (step && m_inputs.seesCauses && !partial.isDone() && takeStep()) {
        if (const auto here = topic.onNode(trace[step].node); !isVisiting(here)) {
            step = attributeTime(partial, here, step, true);
        }
        const auto& event = trace[step];
        const auto send = event.kind == trace::Kind::Deliver && !isClient(event.peer)
            ? sendOf(trace, step)
            : EventId{};
        if (!send) {
            if (event.kind == trace::Kind::Timer) {
                attributeCpuWait(partial, event.node, step);
            }
            return;
        }
        attributeTransit(partial, send, step);
        attributeDiskWait(partial, send);
        step = trace[send].cause;
    }
}

/// Adds joint causes to the segments of a peer wait. For example, a slow peer delays a quorum only
/// because another peer is down, so both faults are the cause.
void PathBuilder::addJointCauses(PartialPath& partial, const PeerWait& peerWait)
{
    for (auto& segment : partial.segments) {
        if (!hasRootCauses(segment.cause)) {
            continue;
        }
        PartialPath others{segment.from, segment.to};
        const auto& rootCause = segment.cause->rootCauses.front();
        const bool isOwn = rootCause.node == peerWait.wait.node && !rootCause.peer;
        if (!isOwn && peerWait.wait.peers.size() > peerWait.wait.needed) {
            attributePeerWait(others, peerWait);
        }
        const auto joint = mainCauseOf(others.segments);
        segment.cause =
            hasRootCauses(joint) && std::ranges::includes(joint->faults, segment.cause->faults)
            ? joint
            : prependWait(peerWait.wait, segment.cause);
    }
}

/// Attributes the time between an input's arrival at a node and the step that handles it. `marked`
/// is the event on which the queue waits are recorded.
void PathBuilder::attributeCpuWait(PartialPath& partial, NodeId node, EventId marked)
{
    for (const auto& wait : trace::queueWaitsOf(m_inputs.trace, marked)) {
        auto part = partial.backTo(wait.from);
        if (wait.resource != trace::Resource::Cpu || part.isDone()) {
            continue;
        }
        PathSegment segment{.kind = PathSegment::Kind::Work,
                            .node = node,
                            .event = marked,
                            .resource = wait.resource};
        const auto slow = m_inputs.conditions.during(wait.from, part.reached,
                                                     FaultCondition::Kind::SlowCpu, node);
        if (!slow.empty()) {
            segment.cause =
                causeOf({RootCause::Kind::SlowCpu, node, {}, slow.back().fault, slow.back().event});
        }
        part.add(wait.to, segment);
        segment.kind = PathSegment::Kind::Queue;
        part.add(wait.from, std::move(segment));
        addPauses(part, node);
        partial.add(std::move(part));
    }
}

/// Attributes a message's time from its Send to its delivery. `delivery` is unset if the message is
/// still in flight.
void PathBuilder::attributeTransit(PartialPath& partial, EventId id, EventId delivery)
{
    const auto& send = m_inputs.trace[id];
    const auto lateOnLink = [&] {
        const auto why = m_inputs.disruptions.whyLate(id, partial.reached);
        return why && why->kind == RootCause::Kind::Late ? why : std::nullopt;
    };
    const auto marked = delivery ? delivery : id;
    // A delayed message that is still in flight has not reached the receiver's CPU queue yet.
    if (delivery || !lateOnLink()) {
        attributeCpuWait(partial, send.peer, marked);
    }
    const auto late = lateOnLink();
    PathSegment segment{PathSegment::Kind::Travel, send.node, send.peer, id,
                        late ? causeOf(*late) : nullptr};
    const auto pauses = m_inputs.conditions.during(partial.reached, partial.reached,
                                                   FaultCondition::Kind::Paused, send.peer);
    for (const auto& pause : pauses) {
        partial.add(std::max(send.at, pause.from),
                    {PathSegment::Kind::Stopped,
                     send.peer,
                     {},
                     id,
                     causeOf({RootCause::Kind::Paused, send.peer, {}, pause.fault, pause.event})});
    }
    for (const auto& wait : trace::queueWaitsOf(m_inputs.trace, marked)) {
        if (wait.resource != trace::Resource::Cpu) {
            partial.add(wait.to, segment);
            segment.resource = wait.resource;
        }
    }
    partial.add(send.at, std::move(segment));
}

/// Attributes the time between a step and the Send of its message. The node holds the message until
/// its writes are durable.
void PathBuilder::attributeDiskWait(PartialPath& partial, EventId id)
{
    const auto& send = m_inputs.trace[id];
    auto part = partial.backTo(send.cause ? m_inputs.trace[send.cause].at : send.at);
    if (part.isDone()) {
        return;
    }
    const auto syncs = m_inputs.disruptions.onDisk(send.node, part.earliest, part.reached);
    part.add(part.earliest,
             {PathSegment::Kind::Disk,
              send.node,
              {},
              send.cause,
              syncs.empty() ? nullptr : causeOf(syncs.front().rootCause)});
    addPauses(part, send.node);
    partial.add(std::move(part));
}

/// Replaces the parts of the path during which the node was paused by Stopped segments.
void PathBuilder::addPauses(PartialPath& partial, NodeId node) const
{
    if (partial.segments.empty()) {
        return;
    }
    const auto end = partial.segments.front().to;
    const auto pauses =
        m_inputs.conditions.during(partial.reached, end, FaultCondition::Kind::Paused, node);
    if (pauses.empty()) {
        return;
    }
    PartialPath result{partial.reached, end};
    auto pause = pauses.rbegin();
    for (const auto& segment : partial.segments) {
        for (; pause != pauses.rend() && pause->to > segment.from; ++pause) {
            result.add(pause->to, segment);
            result.add(pause->from,
                       {PathSegment::Kind::Stopped,
                        node,
                        {},
                        pause->event,
                        causeOf({RootCause::Kind::Paused, node, {}, pause->fault, pause->event})});
        }
        result.add(segment.from, segment);
    }
    partial.segments = std::move(result.segments);
}

/// Adds Stopped segments for the node's crashes. A crash aborts the node's work, so it also
/// explains the time after the restart.
void PathBuilder::addCrash(PartialPath& partial, NodeId node, Instant since, EventId after) const
{
    const auto crashes =
        m_inputs.conditions.during(since, partial.reached, FaultCondition::Kind::Down, node);
    for (auto crash = crashes.rbegin(); crash != crashes.rend() && !partial.isDone(); ++crash) {
        if (crash->event > after && (crash->to > since || crash->from == since)) {
            partial.add(crash->from,
                        {PathSegment::Kind::Stopped,
                         node,
                         {},
                         crash->event,
                         causeOf({RootCause::Kind::Down, node, {}, crash->fault, crash->event})});
        }
    }
}

} // namespace lightcone::analysis::requests
