/// The path of a request through the tries of its client.

#include "engine/analysis/involvement.h"
#include "engine/analysis/walk.h"
#include "engine/trace/request_index.h"

namespace lightcone::analysis {

namespace {

/// A fault that comes while a request is stuck adds nothing to it, for as long as the first
/// obstacle remains. `stuck` is that of the try before, and becomes that of this one.
void keepFirstObstacle(Way& way, CausePtr& stuck, const Evidence& evidence, Instant since)
{
    for (auto leg = way.legs.rbegin(); leg != way.legs.rend(); ++leg) {
        if (!hasObstacles(leg->cause) || leg->cause->faults.empty()
            || (leg->kind != Leg::Kind::Silence && leg->kind != Leg::Kind::Stopped)) {
            continue;
        }
        const auto remains = [&](const Obstacle& each) {
            const bool isHard = each.kind == Obstacle::Kind::Down
                || each.kind == Obstacle::Kind::Paused || each.kind == Obstacle::Kind::Cut;
            return isHard && evidence.conditions.lastsAt(each.fault, leg->from + leg->length() / 2);
        };
        const auto isSameWait = [&](const Wait& wait) {
            const auto& later = leg->cause->waits;
            return later.empty()
                || (later.back().node == wait.node && later.back().peers == wait.peers);
        };
        if (stuck && !stuck->waits.empty() && evidence.trace[leg->cause->faults.front()].at > since
            && std::ranges::all_of(stuck->obstacles, remains) && isSameWait(stuck->waits.back())) {
            leg->cause = stuck;
        }
        stuck = leg->cause;
    }
}

/// These tries would have failed anyway. They keep the obstacles that they met, but cost nothing.
void chargeDetours(std::span<Leg> legs, const CausePtr& cause)
{
    auto met = cause;
    for (auto& leg : legs) {
        if (cause && leg.cause && !std::ranges::includes(cause->faults, leg.cause->faults)) {
            auto both = *leg.cause;
            both.faults = cause->faults;
            met = std::make_shared<const Cause>(std::move(both));
        } else if (leg.kind != Leg::Kind::Retry) {
            met = cause;
        }
        leg.cause = met;
    }
}

/// Whether the node still served clients under the earlier faults, right up to its own.
bool servedDespite(const Cause& earlier, NodeId node, const Cause& own, const Evidence& evidence)
{
    constexpr Duration settled = std::chrono::milliseconds(300);
    constexpr int mostRead = 8;
    if (earlier.faults.empty() || own.faults.empty()) {
        return false;
    }
    const auto since = evidence.trace[earlier.faults.back()].at + settled;
    const auto& all = evidence.requests.all();
    auto each = std::ranges::lower_bound(all, own.faults.front(), {}, &Request::first);
    for (int read = 0; read < mostRead && each != all.begin(); ++read) {
        --each;
        if (each->outcome == Outcome::Succeeded && each->by == node && each->begun > since
            && each->end < own.faults.front()) {
            return true;
        }
    }
    return false;
}

/// No try has succeeded. The wait that has met most of the faults tells that best, if possible a
/// node's.
CausePtr whyUnanswered(std::span<const Leg> legs, const Conditions& conditions)
{
    auto cause = mainCauseOf(legs);
    for (const bool ofClient : {true, false}) {
        std::vector<Share> wider;
        for (const auto& leg : legs) {
            if (hasObstacles(cause) && hasObstacles(leg.cause) && !leg.cause->waits.empty()
                && isClient(leg.cause->waits.front().node) == ofClient
                && std::ranges::includes(leg.cause->faults, cause->faults)) {
                addShare(wider, leg.share());
            }
        }
        for (const auto& share : wider) {
            if (share.time > (legs.back().to - legs.front().from) / 8
                && share.cause->faults.size() >= cause->faults.size() + (ofClient ? 1 : 0)) {
                cause = share.cause;
            }
        }
    }
    // Tries that met different faults have used up the client's patience together.
    for (const auto& share : sharesOf(legs)) {
        if (hasObstacles(cause) && share.time > (legs.back().to - legs.front().from) / 4
            && !std::ranges::includes(cause->faults, share.cause->faults)) {
            cause = joined(cause, share.cause);
        }
    }
    if (!hasObstacles(cause) || cause->waits.empty() || isGround(cause->waits.front().kind)) {
        return cause;
    }
    // A node that stops while it waits in vain cannot even report the failure.
    const auto end = legs.back().to;
    const auto& wait = cause->waits.front();
    for (const auto& crash :
         conditions.during(legs.front().from, end, Condition::Kind::Down, wait.node)) {
        if (crash.event > wait.step && end - crash.from > (end - legs.front().from) / 3) {
            return joined(cause,
                          causeOf({Obstacle::Kind::Down, wait.node, {}, crash.fault, crash.event}));
        }
    }
    const auto stop = stopOf(wait.node, end - (end - legs.front().from) / 3, conditions);
    return stop && conditions.lastsAt(stop->obstacles.front().fault, end) ? joined(cause, stop)
                                                                          : cause;
}

/// Without marks, a refusal has the cause of the wait that it ends, if that cause still lasts.
CausePtr whyTimedOut(std::span<const Leg> legs, const Conditions& conditions)
{
    const auto last = std::find_if(legs.rbegin(), legs.rend(),
                                   [](const Leg& leg) { return leg.kind != Leg::Kind::Travel; });
    const auto lasts = [&](EventId fault) { return conditions.lastsAt(fault, legs.back().to); };
    return last != legs.rend() && hasObstacles(last->cause)
            && std::ranges::all_of(last->cause->faults, lasts)
        ? last->cause
        : nullptr;
}

} // namespace

struct Walk::Try
{
    const trace::Trace& trace;
    const Request& request;
    std::span<const EventId> exchange; ///< of the whole request, from shortly before this try
    EventId sent{}; ///< the Request event, if the source shows no messages
    EventId next{}; ///< the first event after it
    EventId answer{}; ///< the Deliver that ended it

    [[nodiscard]] NodeId asked() const { return trace[sent].peer; }
    [[nodiscard]] Topic topicOn(NodeId node) const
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

    [[nodiscard]] EventId fateOf(EventId send, trace::Kind kind) const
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

Path Walk::pathOf(const Request& request, Instant now)
{
    constexpr std::size_t near = 48; // events of the exchange that can concern one try
    const auto& trace = m_in.trace;
    const auto exchange = m_in.requests.exchangeOf(request);
    std::vector<Try> tries;
    for (std::size_t i = 0; i < exchange.size(); ++i) {
        if (trace[exchange[i]].kind == trace::Kind::Send && isClient(trace[exchange[i]].node)) {
            const auto around = std::span(exchange).first(std::min(i + near, exchange.size()));
            tries.push_back({trace, request, around.subspan(i - std::min(i, near)), exchange[i]});
        }
    }
    if (tries.empty()) {
        tries.push_back({trace, request, exchange, request.begin});
    }
    Path path;
    CausePtr stuck;
    NodeId holder; // has taken an earlier try, and has not answered it
    CausePtr cause; // of the newest try that has one
    std::optional<std::size_t> detours; // their first leg
    const auto endDetours = [&](bool wereInVain) {
        if (detours && wereInVain) {
            chargeDetours(std::span(path.legs).subspan(*detours), cause);
        }
        detours.reset();
    };
    const auto end = request.isOpen() ? std::max(now, request.triedAt) : request.ended;
    for (std::size_t i = 0; i < tries.size(); ++i) {
        auto& each = tries[i];
        const bool isLast = i + 1 == tries.size();
        const bool isFinal = isLast && request.isAnswered();
        each.next = isLast ? EventId(trace::Trace::mostEvents) : tries[i + 1].sent;
        const auto endsIt = [&](EventId id, const trace::Event& event) {
            return id < each.next && isClient(event.node) && event.peer == each.asked();
        };
        const auto timeOut = isFinal ? EventId{} : each.first(trace::Kind::Note, endsIt);
        each.answer = isFinal ? m_in.requests.answerOf(request)
            : timeOut         ? EventId{}
                              : each.first(trace::Kind::Deliver, endsIt);
        const auto until = isLast ? end : trace[each.next].at;
        const auto over = isFinal ? EventId{} : std::max(timeOut, each.answer);
        Way way{i == 0 ? request.begun : trace[each.sent].at, over ? trace[over].at : until};
        const auto paused = way.reached;
        m_work = mostWork;
        followTry(way, each, path);
        stuck = i > 0 && tries[i - 1].asked() == each.asked() ? stuck : nullptr;
        keepFirstObstacle(way, stuck, m_in, request.begun);
        bool isDetour = false;
        if (!each.answer && !isFinal) {
            isDetour = followDetour(way, each, holder, cause);
            const bool holds =
                waitAfter(m_in.marks.before(each.topicOn(each.asked()), paused)) != nullptr;
            holder = holds ? each.asked() : holder;
        } else if (!isFinal) { // A paused node answers in the end.
            followDetour(way, each, holder, nullptr);
        }
        for (auto& leg : way.legs) {
            if (hasObstacles(leg.cause) && leg.cause->waits.empty()) {
                leg.cause = within({.node = request.id.client,
                                    .needed = 1,
                                    .peers = {each.asked()},
                                    .step = each.sent},
                                   leg.cause);
            }
        }
        detours = isDetour ? detours.value_or(path.legs.size()) : detours;
        if (over && !isDetour) {
            const auto own = each.answer ? whyAnswered(each, false) : mainCauseOf(way.legs);
            if (hasObstacles(own)) {
                endDetours(cause && own->faults == cause->faults);
            }
            cause = hasObstacles(own) || !hasObstacles(cause) ? own : cause;
            for (auto& leg : way.legs) { // The way to a node that says no is wasted.
                leg.cause =
                    each.answer && hasObstacles(own) && !hasObstacles(leg.cause) ? own : leg.cause;
            }
        }
        if (paused < until) {
            way.legs.insert(way.legs.begin(),
                            {Leg::Kind::Retry, request.id.client, {}, over, cause, paused, until});
        }
        for (auto leg = way.legs.rbegin(); leg != way.legs.rend(); ++leg) {
            leg->isOfFailedTry = !isLast || over || request.outcome == Outcome::Unknown;
            path.legs.push_back(std::move(*leg));
        }
    }
    endDetours(!request.isAnswered());
    m_work = mostWork;
    if (request.outcome == Outcome::Unknown) {
        path.failure = whyUnanswered(path.legs, m_in.conditions);
    }
    if (!request.isOpen() && request.outcome != Outcome::Succeeded && !path.failure) {
        path.failure = whyAnswered(tries.back(), true);
        if (!m_in.hasMarks && !hasObstacles(path.failure) && request.outcome == Outcome::Refused) {
            path.failure = whyTimedOut(path.legs, m_in.conditions);
        }
    }
    return path;
}

void Walk::followTry(Way& way, const Try& each, Path& path)
{
    using trace::Kind;
    const auto& trace = m_in.trace;
    const auto client = each.request.id.client;
    const auto silence = [&](EventId send, EventId drop) {
        way.add(trace[send].at,
                {Leg::Kind::Silence, client, each.asked(), send,
                 causeOf(m_in.mishaps.whyDropped(drop))});
    };
    const auto arrival = each.fateOf(each.sent, Kind::Deliver);
    const auto sent = each.answer ? sendOf(trace, each.answer)
        : !arrival                ? EventId{}
                   : each.first(Kind::Send, [&](EventId id, const trace::Event& event) {
                         const auto step = m_in.seesCauses ? event.cause : id;
                         return !isClient(event.node) && step >= arrival && step < each.next
                             && trace[step].at <= way.reached;
                     });
    path.home = each.asked();
    if (sent) {
        if (const auto drop = each.answer ? EventId{} : each.fateOf(sent, Kind::Drop)) {
            silence(sent, drop);
        }
        followAnswer(way, each, sent, path);
    } else if (arrival) {
        followRequest(way, each, arrival, {}, path);
    } else if (const auto drop = each.fateOf(each.sent, Kind::Drop);
               drop && trace[drop].at <= way.reached) {
        silence(each.sent, drop);
    } else if (m_in.seesCauses && trace[each.sent].kind == Kind::Send) {
        travel(way, each.sent);
    } else {
        spend(way, each.topicOn(each.asked()), {});
    }
    way.add(way.floor, {Leg::Kind::Unknown, client});
}

/// A try at a node that is gone costs nothing of its own while the first obstacle remains.
/// Returns whether it has joined the two, and only a later try can tell if that was right.
bool Walk::followDetour(Way& way, const Try& each, NodeId holder, const CausePtr& earlier)
{
    const auto own = mainCauseOf(way.legs);
    if (!hasObstacles(own) || !own->waits.empty()) {
        return false;
    }
    const auto& trace = m_in.trace;
    const auto end = way.legs.front().to;
    const auto step = each.first(trace::Kind::Send,
                                 [&](EventId, const auto& event) { return event.node == holder; });
    const bool hasAnswered = std::ranges::any_of(each.exchange, [&](EventId id) {
        return id < each.sent && trace[id].kind == trace::Kind::Send && trace[id].node == holder
            && id > each.arrivalBefore(each.sent, holder);
    });
    const auto until = step ? std::clamp(trace[step].at, way.floor, end) : end;
    Way there{way.floor, until};
    if (holder && holder != each.asked() && !hasAnswered) {
        spend(there, each.topicOn(holder), {});
    }
    const auto theirs = mainCauseOf(there.legs);
    const bool isHeld = hasObstacles(theirs) && !theirs->waits.empty();
    const auto lasts = [&](EventId fault) { return m_in.conditions.lastsAt(fault, way.floor); };
    const bool awaitsTry = !step || each.arrivalBefore(step, holder) > each.sent;
    if (isHeld && awaitsTry && !theirs->faults.empty()
        && std::ranges::none_of(theirs->faults, lasts)) {
        // The first obstacle has gone, so a try at a healthy node would have succeeded.
        std::ranges::for_each(way.legs, [&](Leg& leg) { leg.cause = joined(own, theirs); });
    } else if (isHeld) {
        Way both{way.floor, end};
        for (const auto& leg : way.legs) {
            both.add(std::max(leg.from, until), leg);
        }
        both.add(std::move(there));
        way = std::move(both);
    } else if (hasObstacles(earlier) && !earlier->waits.empty()
               && !isClient(earlier->waits.front().node)
               && std::ranges::all_of(earlier->faults, lasts)) {
        std::ranges::for_each(way.legs, [&](Leg& leg) { leg.cause = joined(own, earlier); });
        return !servedDespite(*earlier, each.asked(), *own, m_in);
    }
    return false;
}

void Walk::followAnswer(Way& way, const Try& each, EventId sent, Path& path)
{
    const auto& send = m_in.trace[sent];
    travel(way, sent);
    const auto step = m_in.seesCauses ? send.cause : EventId{};
    if (step) {
        waitForDisk(way, sent);
    }
    if (const auto arrival = each.arrivalBefore(step ? step : sent, send.node)) {
        followRequest(way, each, arrival, step, path);
    }
}

void Walk::followRequest(Way& way, const Try& each, EventId arrival, EventId closing, Path& path)
{
    const auto& event = m_in.trace[arrival];
    path.home = event.node;
    auto part = way.backTo(event.at);
    spend(part, each.topicOn(event.node), closing);
    if (!m_in.hasMarks && !m_in.conditions.empty()) {
        followUnmarked(part, each, arrival);
    }
    way.add(std::move(part));
    if (const auto send = sendOf(m_in.trace, arrival)) {
        travel(way, send);
    }
}

/// Without marks, nobody knows which peers a node needs. So a time has a cause only if something
/// held up all that it had asked for this request and not heard from, or else all members.
void Walk::followUnmarked(Way& way, const Try& each, EventId arrival)
{
    constexpr std::uint64_t near = 256; // events
    constexpr Duration shortest = std::chrono::milliseconds(20);
    const auto& trace = m_in.trace;
    const auto home = trace[arrival].node;
    const auto silent = each.silentPeer();
    for (auto& leg : way.legs) {
        if (leg.kind != Leg::Kind::Unknown || (leg.length() < shortest && !silent)) {
            continue;
        }
        std::set<NodeId> asked;
        const auto last = std::min(EventId(arrival.value + near), m_in.requests.size());
        trace::forEach(trace, arrival, last, [&](EventId id, const trace::Event& event) {
            if (event.node != home || !event.peer || isClient(event.peer) || event.peer == home
                || event.at > leg.from + leg.length() / 2
                || !trace::wasMadeFor(trace, id, each.request.id)) {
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
        Stall stall{{.node = home, .needed = 1, .peers = {asked.begin(), asked.end()}},
                    trace[arrival].at};
        for (const auto& member : trace.about().members) {
            if (asked.empty() && member.id != home && !member.spare) {
                stall.wait.peers.push_back(member.id);
            }
        }
        Way part{leg.from, leg.to};
        explain(part, stall);
        if (const auto cause = mainCauseOf(part.legs); hasObstacles(cause)) {
            leg.kind = Leg::Kind::Silence;
            leg.cause = asked.empty() ? withoutWaits(cause) : cause;
        }
    }
}

/// Why a node said no. What only delayed a request is not why it failed, so that needs a ground.
CausePtr Walk::whyAnswered(const Try& each, bool needsGround)
{
    const auto& trace = m_in.trace;
    const auto sent = each.answer ? sendOf(trace, each.answer) : EventId{};
    const auto step = sent && m_in.seesCauses ? trace[sent].cause : EventId{};
    const auto node = sent ? trace[sent].node : each.asked();
    const auto at = step ? trace[step].at
        : each.answer    ? trace[each.answer].at
                         : each.request.ended;
    // A real client hears at once that nobody listens.
    const auto absent = m_in.conditions.during(
        at, at, step ? Condition::Kind::Rejoining : Condition::Kind::Down, node);
    if (!absent.empty()) {
        return causeOf({step ? Obstacle::Kind::Rejoining : Obstacle::Kind::Down,
                        node,
                        {},
                        absent.back().fault,
                        absent.back().event});
    }
    if (!step) {
        return nullptr;
    }
    return needsGround ? whyFailed(each.topicOn(node), step).value_or(nullptr)
                       : why(each.topicOn(node), step, at);
}

} // namespace lightcone::analysis
