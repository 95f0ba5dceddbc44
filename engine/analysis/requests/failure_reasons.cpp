/// This file finds out why a node holds a belief, or why it gave up a wait.

#include "engine/analysis/requests/path_builder.h"
#include "engine/faults/actions/stored_act.h"

namespace lightcone::analysis::requests {

using node::MarkKind;

namespace {

bool isAboutNodes(const Wait& belief)
{
    return !belief.peers.empty();
}

bool hasBeliefsOfNodes(const CausePtr& cause)
{
    return cause && std::ranges::any_of(cause->beliefs, isAboutNodes);
}

CausePtr withoutBeliefsOfNodes(CauseChain cause)
{
    std::erase_if(cause.beliefs, isAboutNodes);
    return std::make_shared<const CauseChain>(std::move(cause));
}

} // namespace

CausePtr PathBuilder::findCause(const NodeSubject& topic, EventId event, Instant now)
{
    auto entries = m_inputs.marks.before(topic, EventId(event.value + 1));
    // A node can act on work that has just ended, so use the marks from before that end.
    if (!entries.empty() && markOf(entries.back()).kind == MarkKind::Ends) {
        now = timeOf(markOf(entries.back()));
        entries = entries.first(entries.size() - 1);
    }
    return findCause(topic, entries, now);
}

/// Returns the cause of the latest wait or reason that has a root cause. Older marks are searched
/// too, because a wait that has just begun, such as a new election, has not met the fault yet.
CausePtr PathBuilder::findCause(const NodeSubject& topic, Entries entries, Instant now)
{
    constexpr int maxWaits = 4;
    constexpr int maxMarks = 8;
    CausePtr plain;
    for (int read = 0; read < maxMarks && !entries.empty() && takeStep(); ++read) {
        const auto& newest = entries.back();
        const bool isWait = newest.wait > newest.reason && read < maxWaits;
        const auto place = isWait ? newest.wait : newest.reason;
        if (place == 0) {
            break;
        }
        const auto& mark = markOf(entries[place - 1]);
        auto cause = isWait ? whyWaiting(topic, entries, now, false)
                            : causeOfReason(topic, entries.first(place));
        const bool isDecision =
            mark.kind == MarkKind::Infers && m_inputs.marks.otherOf(topic, mark) == topic;
        if (hasRootCauses(cause) || isDecision) {
            return cause;
        }
        plain = plain ? plain : cause;
        now = timeOf(mark);
        entries = entries.first(place - 1);
    }
    return plain;
}

/// Returns the main cause of the wait that is open after the given marks. The subject's reason
/// marks are not considered.
CausePtr PathBuilder::whyWaiting(const NodeSubject& topic, Entries entries, Instant now,
                                 bool hasFailed)
{
    // For a wait that has not failed, examine only the recent past. The fault that first blocked a
    // long wait may no longer be the reason why it lasts.
    constexpr Duration recent = std::chrono::milliseconds(300);
    constexpr Duration shortest = std::chrono::milliseconds(15);
    const auto* mark = waitAfter(entries);
    if (mark == nullptr) {
        return nullptr;
    }
    const VisitGuard visit(*this, topic);
    const auto other = m_inputs.marks.otherOf(topic, *mark);
    if (mark->kind == MarkKind::ContinuesAs && mark->needed == 0) {
        return findCause(other, m_inputs.marks.before(other, now + Duration(1)), now);
    }
    PartialPath partial{hasFailed ? timeOf(*mark) : std::max(timeOf(*mark), now - recent), now};
    if (!hasFailed && now - partial.earliest < shortest) {
        return prependWait(waitOf(topic, *mark), {});
    }
    if (mark->kind == MarkKind::ContinuesAs) {
        attributeAcrossNodes(partial, other, {});
    }
    addCrash(partial, topic.node, timeOf(*mark), EventId(mark->step));
    if (mark->kind == MarkKind::Waits) {
        auto peerWait = peerWaitOf(topic, entries);
        peerWait.hasFailed = hasFailed;
        attributePeerWait(partial, peerWait);
    }
    attributeIdleWait(partial, topic, entries, {});
    addPauses(partial, topic.node);
    auto cause = mainCauseOf(partial.segments);
    // If the node was already blocked before it was paused, the earlier blockage is the cause of
    // the failure, and the pause is only incidental.
    const auto pause = std::ranges::find_if(partial.segments, [&](const PathSegment& segment) {
        return segment.kind == PathSegment::Kind::Stopped && segment.node == topic.node
            && segment.cause == cause;
    });
    const bool wasStuck = hasFailed && partial.segments.end() - pause > 1
        && hasRootCauses(pause[1].cause) && pause[1].length() >= shortest;
    return wasStuck ? withIncidentalFaults(pause[1].cause, cause) : cause;
}

/// Returns the cause of the reason mark that is last in `entries`, and caches it.
CausePtr PathBuilder::causeOfReason(const NodeSubject& topic, Entries entries)
{
    const auto number = entries.back().mark;
    for (const auto* grounds : {&m_knownReasons, &std::as_const(newReasons)}) {
        if (const auto known = grounds->find(number); known != grounds->end()) {
            return known->second;
        }
    }
    if (!takeStep()) {
        return nullptr;
    }
    // A reason lies in the past, so its cause may involve the subjects that are being visited now.
    // Clear the visited list for the recursion; the null cache entry prevents a cycle.
    newReasons[number] = nullptr;
    auto visiting = std::exchange(m_visiting, {});
    ++m_depth;
    auto cause = computeCauseOfReason(topic, entries);
    for (auto rest = entries.first(entries.size() - 1); !rest.empty()
         && rest.back().step == entries.back().step && isReason(markOf(rest.back()).kind);
         rest = rest.first(rest.size() - 1)) {
        const auto other = computeCauseOfReason(topic, rest);
        if (markOf(entries.back()).kind == MarkKind::Learns && hasBeliefsOfNodes(other)) {
            // The message carries the current beliefs, so drop the node's older beliefs.
            cause = mergeCauses(cause, withoutBeliefsOfNodes(*other));
        } else if (hasBeliefsOfNodes(other) && !other->waits.empty() && hasBeliefsOfNodes(cause)) {
            // Beliefs are reported together with one wait. Drop the beliefs of the other attempt,
            // because they held at a different time.
            cause = mergeCauses(other, withoutBeliefsOfNodes(*cause));
        } else {
            cause = mergeCauses(other, cause);
        }
    }
    --m_depth;
    m_visiting = std::move(visiting);
    if (m_stepsLeft <= 0) {
        newReasons.erase(number);
        return cause;
    }
    return newReasons[number] = cause;
}

CausePtr PathBuilder::computeCauseOfReason(const NodeSubject& topic, Entries entries)
{
    const auto& mark = markOf(entries.back());
    const EventId step(mark.step);
    const auto at = timeOf(mark);
    const auto other = m_inputs.marks.otherOf(topic, mark);
    const auto wait = waitOf(topic, mark);
    const auto earlier = entries.first(entries.size() - 1);
    if (m_inputs.trace[step].kind == trace::Kind::Timer) {
        if (auto fired = whyTriggered(other, step)) {
            return fired;
        }
    }
    if (mark.kind == MarkKind::GivesUp) {
        const auto cause = whyWaiting(topic, earlier, at, true);
        return hasRootCauses(cause) ? cause : mergeCauses(cause, findCause(topic, earlier, at));
    }
    if (mark.kind == MarkKind::Misses) {
        const VisitGuard visit(*this, topic);
        const auto silence = std::clamp<Duration>(Duration(static_cast<std::int64_t>(mark.other)),
                                                  Duration(1), std::chrono::hours(24));
        PartialPath partial{at - silence, at};
        attributePeerWait(
            partial,
            {wait, partial.earliest, m_inputs.marks.waitInfoOf(mark).messages, topic, false, true});
        addPauses(partial, topic.node);
        return mainCauseOf(partial.segments);
    }
    if (mark.kind == MarkKind::Learns && m_inputs.trace[step].kind == trace::Kind::Timer) {
        // A driver arms a timer when a connection closes. The timer's cause is then a note, and the
        // note's cause is the Act event.
        const auto note = m_inputs.trace[step].cause;
        const auto fault = note ? m_inputs.conditions.faultOf(note) : note;
        if (fault != note && m_inputs.trace[note].peer) {
            return prependWait(wait,
                               causeOf({RootCause::Kind::Closed, topic.node, {}, fault, note}));
        }
    }
    const auto inner = mark.kind == MarkKind::Learns ? whyTriggered(other, step)
        : other != topic                             ? whyInferred(other, step)
                                                     : nullptr;
    return wait.row != 0 && !isBelief(mark) ? prependWait(wait, inner) : inner;
}

/// Returns whether the mark states a belief about a node. The subject's number is that node's ID.
bool PathBuilder::isBelief(const Mark& mark) const
{
    return mark.kind == MarkKind::Infers && m_inputs.marks.waitInfoOf(mark).namesPeers;
}

CausePtr PathBuilder::whyInferred(const NodeSubject& from, EventId step)
{
    auto cause = findCause(from, step, m_inputs.trace[step].at);
    const auto entries = m_inputs.marks.before(from, EventId(step.value + 1));
    for (auto each = entries.rbegin(); each != entries.rend() && each->step == entries.back().step;
         ++each) {
        if (isBelief(markOf(*each))) {
            auto belief = waitOf(from, markOf(*each));
            belief.peers = {NodeId(static_cast<std::uint32_t>(from.number))};
            return withBelief(belief, cause);
        }
    }
    return cause;
}

CausePtr PathBuilder::whyTriggered(const NodeSubject& theirs, EventId step)
{
    const auto& trace = m_inputs.trace;
    const auto& event = trace[step];
    const auto byAct = [&](EventId act, faults::actions::Verb verb) {
        const bool fits = act && trace[act].kind == trace::Kind::Act
            && faults::actions::actOf(trace.about(), trace[act]).verb == verb;
        return fits ? causeOf({RootCause::Kind::Operator, event.node, {}, act, step}) : nullptr;
    };
    if (event.kind == trace::Kind::Restart) {
        const auto crashes =
            m_inputs.conditions.during(event.at, event.at, FaultCondition::Kind::Down, event.node);
        return crashes.empty() ? nullptr
                               : causeOf({RootCause::Kind::Down,
                                          event.node,
                                          {},
                                          crashes.front().fault,
                                          crashes.front().event});
    }
    if (event.kind == trace::Kind::Timer) {
        return byAct(EventId(step.value - 1), faults::actions::Verb::FireTimer);
    }
    if (const auto* request =
            isClient(event.peer) ? m_inputs.requests.find(event.request) : nullptr) {
        return byAct(trace[request->begin].cause, faults::actions::Verb::Request);
    }
    const auto send = sendOf(trace, step);
    const auto sender = send ? trace[send].cause : EventId{};
    return sender ? findCause(theirs.onNode(event.peer), sender, trace[sender].at) : nullptr;
}

/// Returns the cause of the latest reason that was marked for a request, or for the work that the
/// request continued as. Marks of the responding node take precedence. Returns nullopt if no node
/// has marked a reason.
std::optional<CausePtr> PathBuilder::whyFailed(NodeSubject topic, EventId step)
{
    constexpr std::size_t maxTopics = 256;
    const EventId after(step.value + 1);
    std::vector<NodeSubject> topics{topic};
    std::optional<std::pair<NodeSubject, Entries>> newest;
    const auto search = [&](NodeSubject each) {
        auto entries = m_inputs.marks.before(each, after);
        for (; !entries.empty() && takeStep(); entries = entries.first(entries.size() - 1)) {
            const auto& mark = markOf(entries.back());
            const auto other = m_inputs.marks.otherOf(each, mark).onNode(topic.node);
            if (isReason(mark.kind)
                && (!newest || newest->second.back().mark < entries.back().mark)) {
                newest = {each, entries};
            } else if (mark.kind == MarkKind::ContinuesAs && topics.size() < maxTopics
                       && !std::ranges::contains(topics, other)) {
                topics.push_back(other);
            }
        }
    };
    for (std::size_t i = 0; i < topics.size(); ++i) {
        search(topics[i]);
    }
    for (std::size_t i = 0; !newest && i < topics.size(); ++i) {
        for (const auto& member : m_inputs.trace.about().members) {
            search(topics[i].onNode(member.id));
        }
    }
    return newest ? std::optional(causeOfReason(newest->first, newest->second)) : std::nullopt;
}

} // namespace lightcone::analysis::requests
