/// The path of a request through the tries of its client.

#include "engine/analysis/requests/path_builder.h"
#include "engine/trace/capabilities.h"
#include "engine/trace/measured.h"
#include "engine/trace/request_index.h"

namespace lightcone::analysis::requests {

namespace {

/// No try has succeeded. The other faults that its tries met stand beside the main one.
CausePtr whyUnanswered(std::span<const PathSegment> segments)
{
    auto cause = mainCauseOf(segments);
    // A node's wait for the same faults says more than that a client waited for a node.
    const auto ofNode = std::ranges::find_if(segments, [&](const PathSegment& segment) {
        return hasRootCauses(cause) && hasRootCauses(segment.cause) && !segment.cause->waits.empty()
            && !isClient(segment.cause->waits.front().node)
            && std::ranges::includes(segment.cause->faults, cause->faults);
    });
    cause = ofNode != segments.end() ? ofNode->cause : cause;
    for (const auto& share : sharesOf(segments)) {
        cause = withIncidentalFaults(cause, share.cause);
    }
    return cause;
}

/// Without marks, a refusal has the cause of the wait that it ends, if that cause still lasts.
CausePtr whyTimedOut(std::span<const PathSegment> segments, const FaultConditions& conditions)
{
    const auto last =
        std::find_if(segments.rbegin(), segments.rend(), [](const PathSegment& segment) {
            return segment.kind != PathSegment::Kind::Travel;
        });
    const auto lasts = [&](EventId fault) {
        return conditions.isActiveAt(fault, segments.back().to);
    };
    return last != segments.rend() && hasRootCauses(last->cause)
            && std::ranges::all_of(last->cause->faults, lasts)
        ? last->cause
        : nullptr;
}

} // namespace

struct PathBuilder::RequestAttempt
{
    const trace::Trace& trace;
    const Request& request;
    std::span<const EventId> exchange; ///< of the whole request, from shortly before this try
    EventId sent{}; ///< the Request event, if the source shows no messages
    EventId next{}; ///< the first event after it
    EventId answer{}; ///< the Deliver that ended it

    [[nodiscard]] NodeId asked() const { return trace[sent].peer; }
    [[nodiscard]] NodeSubject topicOn(NodeId node) const
    {
        return {node, 0, node::Subject(request.id).number};
    }

    template <class Fits>
    [[nodiscard]] EventId first(trace::Kind kind, Fits fits) const
    {
        const auto found = std::ranges::find_if(exchange, [&](EventId id) {
            return id > sent && trace[id].kind == kind && fits(id, trace[id]);
        });
        return found != exchange.end() ? *found : EventId{};
    }

    [[nodiscard]] EventId deliveryOutcomeOf(EventId send, trace::Kind kind) const
    {
        return first(kind,
                     [&](EventId id, const trace::Event&) { return sendOf(trace, id) == send; });
    }

    /// The peer that the asked node has noted as silent for this request.
    [[nodiscard]] NodeId silentPeer() const
    {
        const auto note = first(trace::Kind::Note, [&](EventId id, const trace::Event& event) {
            return id < next && event.node == asked() && event.peer && !isClient(event.peer);
        });
        return note ? trace[note].peer : NodeId{};
    }

    /// The newest one up to that event: at this node, or else at any.
    [[nodiscard]] EventId arrivalBefore(EventId last, NodeId node) const
    {
        EventId there;
        EventId anywhere;
        for (const auto id : exchange) {
            if (id <= last && trace[id].kind == trace::Kind::Deliver && !isClient(trace[id].node)) {
                (trace[id].node == node ? there : anywhere) = id;
            }
        }
        return there ? there : anywhere;
    }
};

CriticalPath PathBuilder::pathOf(const Request& request, Instant now)
{
    constexpr std::size_t near = 48; // events of the exchange that can concern one try
    const auto& trace = m_inputs.trace;
    const auto exchange = m_inputs.requests.exchangeOf(request);
    std::vector<RequestAttempt> tries;
    for (std::size_t i = 0; i < exchange.size(); ++i) {
        if (trace[exchange[i]].kind == trace::Kind::Send && isClient(trace[exchange[i]].node)) {
            const auto around = std::span(exchange).first(std::min(i + near, exchange.size()));
            tries.push_back({trace, request, around.subspan(i - std::min(i, near)), exchange[i]});
        }
    }
    if (tries.empty()) {
        tries.push_back({trace, request, exchange, request.begin});
    }
    CriticalPath path;
    NodeId holder; // has taken an earlier try, and has not answered it
    CausePtr cause; // of the newest try that has one
    const auto end = request.isOpen() ? std::max(now, request.triedAt) : request.ended;
    for (std::size_t i = 0; i < tries.size(); ++i) {
        auto& each = tries[i];
        const bool isLast = i + 1 == tries.size();
        const bool isFinal = isLast && request.hasResponse();
        each.next = isLast ? EventId(trace::Trace::maxEvents) : tries[i + 1].sent;
        const auto endsIt = [&](EventId id, const trace::Event& event) {
            return id < each.next && isClient(event.node) && event.peer == each.asked();
        };
        const auto timeOut = isFinal ? EventId{} : each.first(trace::Kind::Note, endsIt);
        each.answer = isFinal ? m_inputs.requests.responseOf(request)
            : timeOut         ? EventId{}
                              : each.first(trace::Kind::Deliver, endsIt);
        const auto until = isLast ? end : trace[each.next].at;
        const auto over = isFinal ? EventId{} : std::max(timeOut, each.answer);
        PartialPath partial{i == 0 ? request.begun : trace[each.sent].at,
                            over ? trace[over].at : until};
        const auto paused = partial.reached;
        m_stepsLeft = maxSteps;
        followAttempt(partial, each, path);
        if (!isFinal && holder && holder != each.asked()) {
            followHolder(partial, each, holder);
        }
        if (!isFinal && !each.answer
            && waitAfter(m_inputs.marks.before(each.topicOn(each.asked()), paused)) != nullptr) {
            holder = each.asked();
        }
        for (auto& newSegment : partial.segments) {
            if (hasRootCauses(newSegment.cause) && newSegment.cause->waits.empty()) {
                newSegment.cause = prependWait({.node = request.id.client,
                                                .needed = 1,
                                                .peers = {each.asked()},
                                                .step = each.sent},
                                               newSegment.cause);
            }
        }
        if (over) {
            const auto own = each.answer ? whyRejected(each, false) : mainCauseOf(partial.segments);
            cause = hasRootCauses(own) || !hasRootCauses(cause) ? own : cause;
            for (auto& segment : partial.segments) { // The way to a node that says no is wasted.
                segment.cause = each.answer && hasRootCauses(own) && !hasRootCauses(segment.cause)
                    ? own
                    : segment.cause;
            }
        }
        if (paused < until) {
            partial.segments.insert(
                partial.segments.begin(),
                {PathSegment::Kind::Retry, request.id.client, {}, over, cause, paused, until});
        }
        for (auto pathSegment = partial.segments.rbegin(); pathSegment != partial.segments.rend();
             ++pathSegment) {
            pathSegment->isOfFailedTry = !isLast || over || request.outcome == Outcome::Unknown;
            path.segments.push_back(std::move(*pathSegment));
        }
    }
    for (const auto id : exchange) {
        const auto from = trace::attemptStartOf(trace[id]);
        if (from && !trace::capabilitiesOf(trace.about()).seesStart) {
            addUnansweredAttempt(path, id, *from);
        }
    }
    m_stepsLeft = maxSteps;
    if (request.outcome == Outcome::Unknown) {
        path.failure = whyUnanswered(path.segments);
    }
    if (!request.isOpen() && request.outcome != Outcome::Succeeded && !path.failure) {
        path.failure = whyRejected(tries.back(), true);
        if (!m_inputs.hasMarks && !hasRootCauses(path.failure)
            && request.outcome == Outcome::Refused) {
            path.failure = whyTimedOut(path.segments, m_inputs.conditions);
        }
    }
    return path;
}

/// The explorer's own client reports which node it asked. If that node was down or paused, the time
/// of the attempt that has no other cause is a wait for that node.
void PathBuilder::addUnansweredAttempt(CriticalPath& path, EventId timeout, Instant from) const
{
    const auto& note = m_inputs.trace[timeout];
    const auto crashes =
        m_inputs.conditions.during(from, note.at, FaultCondition::Kind::Down, note.peer);
    const auto stops = !crashes.empty()
        ? crashes
        : m_inputs.conditions.during(from, note.at, FaultCondition::Kind::Paused, note.peer);
    if (stops.empty()) {
        return;
    }
    const auto& stop = stops.front();
    const auto kind = crashes.empty() ? RootCause::Kind::Paused : RootCause::Kind::Down;
    PathSegment silence{
        PathSegment::Kind::Silence, note.node, note.peer, timeout,
        prependWait({.node = note.node, .needed = 1, .peers = {note.peer}, .step = timeout},
                    causeOf({kind, note.peer, {}, stop.fault, stop.event}))};
    silence.isOfFailedTry = true;
    std::vector<PathSegment> segments;
    const auto append = [&](PathSegment segment, Instant begin, Instant end) {
        segment.from = begin;
        segment.to = end;
        if (begin < end) {
            segments.push_back(std::move(segment));
        }
    };
    for (const auto& each : path.segments) {
        const auto begin = std::max({each.from, from, stop.from});
        const auto end = std::min(each.to, note.at);
        if (begin >= end || hasRootCauses(each.cause)) {
            segments.push_back(each);
            continue;
        }
        append(each, each.from, begin);
        append(silence, begin, end);
        append(each, end, each.to);
    }
    path.segments = std::move(segments);
}

void PathBuilder::followAttempt(PartialPath& partial, const RequestAttempt& each,
                                CriticalPath& path)
{
    using trace::Kind;
    const auto& trace = m_inputs.trace;
    const auto client = each.request.id.client;
    const auto silence = [&](EventId send, EventId drop) {
        partial.add(trace[send].at,
                    {PathSegment::Kind::Silence, client, each.asked(), send,
                     causeOf(m_inputs.disruptions.whyDropped(drop))});
    };
    const auto arrival = each.deliveryOutcomeOf(each.sent, Kind::Deliver);
    const auto sent = each.answer ? sendOf(trace, each.answer)
        : !arrival                ? EventId{}
                   : each.first(Kind::Send, [&](EventId id, const trace::Event& event) {
                         const auto step = m_inputs.seesCauses ? event.cause : id;
                         return !isClient(event.node) && step >= arrival && step < each.next
                             && trace[step].at <= partial.reached;
                     });
    path.lastTarget = each.asked();
    if (sent) {
        if (const auto drop = each.answer ? EventId{} : each.deliveryOutcomeOf(sent, Kind::Drop)) {
            silence(sent, drop);
        }
        followResponse(partial, each, sent, path);
    } else if (arrival) {
        followRequest(partial, each, arrival, {}, path);
    } else if (const auto drop = each.deliveryOutcomeOf(each.sent, Kind::Drop);
               drop && trace[drop].at <= partial.reached) {
        silence(each.sent, drop);
    } else if (m_inputs.seesCauses && trace[each.sent].kind == Kind::Send) {
        attributeTransit(partial, each.sent, {});
    } else {
        attributeTime(partial, each.topicOn(each.asked()), {});
    }
    // Only its age tells of the time before a real node first read the request.
    partial.add(trace[each.request.begin].at, {PathSegment::Kind::Unknown, client});
    auto unread = partial.backTo(partial.earliest);
    unread.add(partial.earliest, {PathSegment::Kind::Unknown, client});
    addPauses(unread, each.asked());
    partial.add(std::move(unread));
}

/// While its client tries a node that is gone, a request goes on waiting at the node that holds it.
void PathBuilder::followHolder(PartialPath& partial, const RequestAttempt& each, NodeId holder)
{
    const auto own = mainCauseOf(partial.segments);
    if (!hasRootCauses(own) || !own->waits.empty()) {
        return;
    }
    const auto& trace = m_inputs.trace;
    const auto end = partial.segments.front().to;
    const auto step = each.first(trace::Kind::Send,
                                 [&](EventId, const auto& event) { return event.node == holder; });
    const bool hasAnswered = std::ranges::any_of(each.exchange, [&](EventId id) {
        return id < each.sent && trace[id].kind == trace::Kind::Send && trace[id].node == holder
            && id > each.arrivalBefore(each.sent, holder);
    });
    const auto until = step ? std::clamp(trace[step].at, partial.earliest, end) : end;
    PartialPath there{partial.earliest, until};
    if (!hasAnswered) {
        attributeTime(there, each.topicOn(holder), {});
    }
    const auto theirs = mainCauseOf(there.segments);
    if (hasRootCauses(theirs) && !theirs->waits.empty()) {
        PartialPath both{partial.earliest, end};
        for (const auto& segment : partial.segments) {
            both.add(std::max(segment.from, until), segment);
        }
        both.add(std::move(there));
        partial = std::move(both);
    }
}

void PathBuilder::followResponse(PartialPath& partial, const RequestAttempt& each, EventId sent,
                                 CriticalPath& path)
{
    const auto& send = m_inputs.trace[sent];
    attributeTransit(partial, sent, each.deliveryOutcomeOf(sent, trace::Kind::Deliver));
    const auto step = m_inputs.seesCauses ? send.cause : EventId{};
    if (step) {
        attributeDiskWait(partial, sent);
    }
    if (const auto arrival = each.arrivalBefore(step ? step : sent, send.node)) {
        followRequest(partial, each, arrival, step, path);
    }
}

void PathBuilder::followRequest(PartialPath& partial, const RequestAttempt& each, EventId arrival,
                                EventId closing, CriticalPath& path)
{
    const auto& event = m_inputs.trace[arrival];
    path.lastTarget = event.node;
    auto part = partial.backTo(event.at);
    attributeTime(part, each.topicOn(event.node), closing);
    if (!m_inputs.hasMarks && !m_inputs.conditions.empty()) {
        followUnmarked(part, each, arrival);
    }
    partial.add(std::move(part));
    if (const auto send = sendOf(m_inputs.trace, arrival)) {
        attributeTransit(partial, send, arrival);
    }
}

/// Without marks, nobody knows which peers a node needs. So a time has a cause only if something
/// held up all that it had asked for this request and not heard from, or else all members.
void PathBuilder::followUnmarked(PartialPath& partial, const RequestAttempt& each, EventId arrival)
{
    constexpr std::uint64_t near = 256; // events
    constexpr Duration shortest = std::chrono::milliseconds(20);
    const auto& trace = m_inputs.trace;
    const auto home = trace[arrival].node;
    const auto silent = each.silentPeer();
    for (auto& segment : partial.segments) {
        if (segment.kind != PathSegment::Kind::Unknown
            || (segment.length() < shortest && !silent)) {
            continue;
        }
        std::set<NodeId> asked;
        const auto last = std::min(EventId(arrival.value + near), m_inputs.requests.size());
        trace::forEach(trace, arrival, last, [&](EventId id, const trace::Event& event) {
            if (event.node != home || !event.peer || isClient(event.peer) || event.peer == home
                || event.at > segment.from + segment.length() / 2
                || !trace::belongsToRequest(trace, id, each.request.id)) {
                return;
            }
            if (event.kind == trace::Kind::Send) {
                asked.insert(event.peer);
            } else if (event.kind == trace::Kind::Deliver) {
                asked.erase(event.peer);
            }
        });
        if (silent) {
            asked = {silent};
        }
        PeerWait peerWait{{.node = home, .needed = 1, .peers = {asked.begin(), asked.end()}},
                          trace[arrival].at};
        for (const auto& member : trace.about().members) {
            if (asked.empty() && member.id != home && !member.spare) {
                peerWait.wait.peers.push_back(member.id);
            }
        }
        PartialPath part{segment.from, segment.to};
        attributePeerWait(part, peerWait);
        if (const auto cause = mainCauseOf(part.segments); hasRootCauses(cause)) {
            segment.kind = PathSegment::Kind::Silence;
            segment.cause = asked.empty() ? withoutWaits(cause) : cause;
        }
    }
}

/// Why a node said no. What only delayed a request is not why it failed, so that needs a ground.
CausePtr PathBuilder::whyRejected(const RequestAttempt& each, bool needsGround)
{
    const auto& trace = m_inputs.trace;
    const auto sent = each.answer ? sendOf(trace, each.answer) : EventId{};
    const auto step = sent && m_inputs.seesCauses ? trace[sent].cause : EventId{};
    const auto node = sent ? trace[sent].node : each.asked();
    const auto at = step ? trace[step].at
        : each.answer    ? trace[each.answer].at
                         : each.request.ended;
    // A real client hears at once that nobody listens.
    const auto absent = m_inputs.conditions.during(
        at, at, step ? FaultCondition::Kind::Rejoining : FaultCondition::Kind::Down, node);
    if (!absent.empty()) {
        return causeOf({step ? RootCause::Kind::Rejoining : RootCause::Kind::Down,
                        node,
                        {},
                        absent.back().fault,
                        absent.back().event});
    }
    if (!step) {
        return nullptr;
    }
    return needsGround ? whyFailed(each.topicOn(node), step).value_or(nullptr)
                       : findCause(each.topicOn(node), step, at);
}

} // namespace lightcone::analysis::requests
