#include "engine/explain/episodes/request/explanation_builder.h"

#include "engine/analysis/requests/request_activity.h"
#include "engine/render/drawing/label.h"
#include "engine/render/drawing/meaning.h"
#include "engine/trace/node_conditions.h"

namespace lightcone::explain::episodes {
namespace {

/// For a run without marks, adds the causes that the RequestTracker infers from roles and links to
/// the path and the failure.
void addUnmarkedCauses(RequestExplanation& story, analysis::requests::CriticalPath& path,
                       const RequestTracker& service, const trace::Trace& trace)
{
    const auto& request = story.request;
    for (auto& segment : path.segments) {
        if (story.isSlow && !analysis::requests::hasRootCauses(segment.cause)
            && segment.length() > story.latency / 8) {
            const auto cause = service.causeWithoutMarks(&request, segment.from, segment.to).cause;
            segment.cause = analysis::requests::hasRootCauses(cause) ? cause : segment.cause;
        }
    }
    const bool isRefused = request.outcome == analysis::requests::Outcome::Refused;
    if (!analysis::requests::hasRootCauses(story.failure)
        && (isRefused ? reasonOfRefusal(trace[request.end]).empty()
                      : request.outcome == analysis::requests::Outcome::Unknown)) {
        const auto cause = service
                               .causeWithoutMarks(isRefused ? nullptr : &request,
                                                  request.submittedAt, request.ended)
                               .cause;
        story.failure = analysis::requests::hasRootCauses(cause) ? cause : story.failure;
    }
}

/// Sets how often the waiting node sent its message, and whether the wait ended with a retry or
/// with giving up.
void addTries(SegmentGroup& group, Instant reportedUntil,
              const analysis::requests::RequestActivity& involved, const trace::Trace& trace)
{
    const auto& cause = group.main.cause;
    const auto* wait = cause && !cause->waits.empty() ? &cause->waits.back() : nullptr;
    const auto nearItsEnd = group.to - group.length() / 8;
    std::map<std::pair<NodeId, std::uint16_t>, std::uint64_t> asks;
    for (const auto id : involved.events) {
        const auto& event = trace[id];
        if (event.kind != trace::Kind::Send || event.at < group.from || event.at > group.to) {
            continue;
        }
        const bool isWaiter = wait != nullptr && wait->kind == node::MarkKind::Waits
            && event.node == wait->node && std::ranges::contains(wait->peers, event.peer);
        if (isWaiter && event.at < group.to && involved.isComplete) {
            group.sendCount = std::max(group.sendCount, ++asks[{event.peer, event.tag}]);
        }
        if (isClient(event.node) && event.at < group.to
            && group.kind != SegmentGroup::Kind::Routine) {
            addNode(group.route, event.peer);
        }
        const bool needsClient = isClient(group.main.node)
            || group.main.kind == analysis::requests::PathSegment::Kind::Stopped;
        if (event.at > nearItsEnd
            && (isClient(event.node)
                    ? needsClient
                    : isWaiter && event.cause && trace[event.cause].kind == trace::Kind::Timer)) {
            group.triedAgain = event.node;
        }
    }
    for (const auto step : involved.abandonedWaits) {
        if (trace[step].at <= reportedUntil && trace[step].at > nearItsEnd) {
            group.gaveUp = trace[step].node;
            group.triedAgain = {};
        }
    }
}

/// Returns the steps that were in the CPU's queue when the request's wait began.
std::vector<EventId> stepsAhead(const RequestQueueWait& stay, const trace::Trace& trace,
                                EventId last)
{
    const auto at = stay.overflow ? trace[stay.overflow].at : stay.from;
    std::vector<EventId> steps;
    for (EventId id(trace::eventAt(trace, at).value + 1); id <= last; ++id.value) {
        if (trace[id].node != stay.node || !trace::isStep(trace[id])) {
            continue;
        }
        const auto waits = trace::queueWaitsOf(trace, id);
        const bool isOwn = id == stay.event
            || (trace[id].kind == trace::Kind::Deliver && trace[id].cause == stay.event);
        if (isOwn || waits.empty() || waits.back().resource != trace::Resource::Cpu
            || waits.back().from > at) {
            break;
        }
        steps.push_back(id);
    }
    return steps;
}

/// Returns the Send events of the messages that were in the queue when the request's wait began.
std::vector<EventId> messagesAhead(const RequestQueueWait& stay, const trace::Trace& trace,
                                   EventId last)
{
    std::vector<EventId> ahead;
    EventId leaving; // the Send of the message that was being transmitted at that time
    for (EventId id(trace::eventAt(trace, stay.from).value + 1); id <= last; ++id.value) {
        const auto& event = trace[id];
        if (event.kind != trace::Kind::Deliver || event.peer != stay.node || event.node == stay.node
            || !event.cause || event.cause >= stay.event
            || (stay.resource == trace::Resource::Link && event.node != stay.peer)) {
            continue;
        }
        const auto waits = trace::queueWaitsOf(trace, id);
        if (!waits.empty() && waits.front().resource != trace::Resource::Cpu
            && waits.front().to > stay.from) {
            ahead.push_back(event.cause);
        } else {
            leaving = std::max(leaving, event.cause);
        }
    }
    if (leaving) {
        ahead.push_back(leaving);
    }
    return ahead;
}

void addAhead(RequestQueueWait& stay, const trace::Trace& trace, EventId last)
{
    const bool isCpu = stay.resource == trace::Resource::Cpu;
    const auto events = isCpu ? stepsAhead(stay, trace, last) : messagesAhead(stay, trace, last);
    std::map<std::string, std::uint64_t> counts;
    std::map<std::string, std::uint64_t> weights;
    for (const auto id : events) {
        const auto& payload = trace[id].payload;
        const std::string type(payload ? payload->name() : "");
        Bytes bytes;
        if (!isCpu && payload) {
            payload->encode(bytes);
        }
        ++counts[type];
        weights[type] += isCpu ? 1 : bytes.size();
    }
    for (const auto& [type, count] : counts) {
        stay.ahead.push_back({type, count});
    }
    std::ranges::stable_sort(stay.ahead, std::ranges::greater{},
                             [&](const auto& group) { return weights[group.type]; });
}

void nameFaults(RequestExplanation& story, const std::vector<Episode>& findings)
{
    std::map<EventId, Duration> weights;
    for (const auto& group : story.segmentGroups) {
        for (const auto fault : group.faults) {
            weights[fault] += group.length();
        }
    }
    for (const auto fault :
         story.failure ? story.failure->faults : analysis::requests::FaultIds{}) {
        weights[fault] += story.latency;
    }
    for (const auto& each : weights) {
        const auto found = std::ranges::find_if(findings, [&](const Episode& episode) {
            return isFaultOrRecovery(episode) && !episode.is(EpisodeType::Earlier)
                && (episode.id() == each.first || std::ranges::contains(episode.parts, each.first));
        });
        story.faults.emplace_back(each.first,
                                  found != findings.end() ? *found : Episode{.event = each.first});
    }
    std::ranges::stable_sort(story.faults, {},
                             [&](const auto& each) { return -weights[each.first]; });
}

void addEnding(RequestExplanation& story, const analysis::requests::RequestAnalysis& facts)
{
    const auto& trace = facts.trace();
    const auto& request = story.request;
    for (const auto& [fault, episode] : story.faults) {
        if (const auto end = facts.conditions().endOf(fault); end <= request.submittedAt) {
            story.pastFaults[fault] = end;
        }
    }
    if (!facts.hasMarks()) {
        return;
    }
    if (request.outcome == analysis::requests::Outcome::Unknown) {
        story.sequel = lateOutcomeOf(facts, request);
    } else if (request.outcome == analysis::requests::Outcome::Refused) {
        const auto answer = facts.requests().responseOf(request);
        const auto sent = answer ? analysis::requests::sendOf(trace, answer) : answer;
        story.refusal = sent ? trace[sent].cause : sent;
    }
}

void countAlike(RequestExplanation& story, const analysis::requests::RequestAnalysis& facts)
{
    const auto& own = story.request;
    const render::Vocabulary vocabulary;
    const auto endOf = [&](const analysis::requests::Request& request) {
        const auto harm = facts.impactOf(request, {});
        const auto& why = harm.failure;
        // Ignore digits, so that responses count as alike if they differ only in the number of a
        // saga or a transaction.
        auto reason = request.outcome == analysis::requests::Outcome::Failed
            ? render::labelOf(facts.trace(), request.end, vocabulary).text
            : "";
        std::erase_if(reason, [](char letter) { return letter >= '0' && letter <= '9'; });
        if (request.outcome == analysis::requests::Outcome::Refused) {
            reason = reasonOfRefusal(facts.trace()[request.end]);
        }
        return std::tuple(reason, request.failure, harm.isStale,
                          harm.isSlow() && !story.wentWrong(), why ? why->faults : harm.faults(),
                          why && !why->waits.empty() ? why->waits.back().row : 0);
    };
    const auto end = endOf(own);
    for (const auto& each : facts.requests().all()) {
        if (each.outcome == own.outcome && each.number != own.number && endOf(each) == end) {
            const bool isNext = story.nextSimilar < own.begin && each.begin > own.begin;
            story.nextSimilar =
                story.similarCount++ == 0 || isNext ? each.begin : story.nextSimilar;
        }
    }
}

/// Marks the client's redundant retries in the diagram, and removes the responses to them. While
/// the eventual responder is working on the request, further attempts mostly have no effect, and
/// their arrows would hide the important messages.
void setIdleTriesAside(render::SequenceEvents& diagram, const RequestExplanation& story,
                       const trace::Trace& trace)
{
    const auto questionOf = [&](EventId send) {
        const auto step = trace[send].cause;
        return step && trace[step].kind == trace::Kind::Deliver
            ? analysis::requests::sendOf(trace, step)
            : EventId{};
    };
    const auto holder = story.request.hasResponse() ? story.request.responder : NodeId{};
    std::set<EventId> idle;
    bool holds = false;
    for (const auto id : diagram.events) {
        const auto& event = trace[id];
        if (event.kind != trace::Kind::Send) {
            continue;
        }
        if (isClient(event.node) && holds) {
            idle.insert(id);
        } else if (!isClient(event.node) && (event.node == holder || !isClient(event.peer))) {
            idle.erase(questionOf(id));
            holds = event.node == holder ? !isClient(event.peer) : holds;
        }
    }
    // Keep an attempt that the explanation names as part of a cause.
    for (const auto& group : story.segmentGroups) {
        if (const auto& cause = group.main.cause; cause && !cause->waits.empty()) {
            idle.erase(cause->waits.front().step);
        }
    }
    diagram.idleTries.assign(idle.begin(), idle.end());
    std::erase_if(diagram.events, [&](EventId id) {
        return trace[id].kind == trace::Kind::Send && idle.contains(questionOf(id));
    });
}

/// Adds the messages that led to the response but took no time, as in a scripted run. The path of a
/// request consists of intervals, so it lacks these messages.
void addInstantHops(render::SequenceEvents& diagram, const RequestExplanation& story,
                    const trace::Trace& trace)
{
    auto& events = diagram.events;
    const auto response = std::find_if(events.rbegin(), events.rend(), [&](EventId id) {
        return trace[id].kind == trace::Kind::Send && !isClient(trace[id].node);
    });
    for (auto step = response != events.rend() ? trace[*response].cause : EventId{};
         step > story.request.begin && trace[step].kind == trace::Kind::Deliver;) {
        const auto send = analysis::requests::sendOf(trace, step);
        if (send > story.request.begin && trace[send].at == trace[step].at) {
            events.push_back(send);
        }
        step = send ? trace[send].cause : EventId{};
    }
    std::ranges::sort(events);
    events.erase(std::unique(events.begin(), events.end()), events.end());
}

/// Returns the events for the request's diagram: its messages, and the changes of the network,
/// disks and clocks that its explanation names.
render::SequenceEvents diagramEventsOfRequest(const RequestExplanation& story,
                                              const analysis::requests::RequestAnalysis& facts)
{
    using EventKind = trace::Kind;
    const auto& trace = facts.trace();
    render::SequenceEvents diagram{story.shown.events, facts.size()};
    std::erase_if(diagram.events, [&](EventId id) {
        return trace[id].kind == EventKind::Note || trace[id].kind == EventKind::Deliver;
    });
    addInstantHops(diagram, story, trace);
    setIdleTriesAside(diagram, story, trace);
    for (const auto& group : story.segmentGroups) {
        const auto& cause = group.main.cause;
        if (group.kind != SegmentGroup::Kind::Routine) {
            diagram.waits.push_back({group.from, group.to, colorOf(group)});
        }
        if (group.kind == SegmentGroup::Kind::Hindered) {
            for (const auto& rootCause : cause->rootCauses) {
                addNode(diagram.nodes, rootCause.peer ? NodeId{} : rootCause.node);
            }
        }
    }
    const auto addChangesAt = [&](Instant at) {
        if (at <= story.request.begun || at > story.request.submittedAt + story.latency) {
            return;
        }
        trace::forEach(trace, EventId(trace::eventAt(trace, at - Duration(1)).value + 1),
                       std::min(trace::eventAt(trace, at), facts.size()),
                       [&](EventId id, const trace::Event& event) {
                           if ((event.kind >= EventKind::Cut && event.kind <= EventKind::Link)
                               || trace::setsNodeCondition(event.kind)) {
                               diagram.events.push_back(id);
                           }
                       });
    };
    for (const auto& [fault, episode] : story.faults) {
        addChangesAt(trace[fault].at);
        addChangesAt(facts.conditions().endOf(fault));
    }
    std::ranges::sort(diagram.events);
    diagram.events.erase(std::unique(diagram.events.begin(), diagram.events.end()),
                         diagram.events.end());
    return diagram;
}

void addEventsOfRequest(RequestExplanation& story, analysis::requests::RequestActivity involved,
                        const trace::Trace& trace)
{
    auto& shown = story.shown;
    shown = {story.request.id, std::move(involved.events), std::move(involved.work)};
    for (const auto id : shown.events) {
        const auto& event = trace[id];
        if (event.kind == trace::Kind::Send && !isClient(event.peer)) {
            addNode(shown.nodes, event.peer);
        }
        if (event.kind != trace::Kind::Write) {
            story.stops.push_back(id);
        }
    }
    const auto& payload = trace[story.request.begin].payload;
    const auto body = payload ? payload->describe() : describe::Value();
    const auto* key = body.exists() ? render::findDeep(body, describe::Facet::Key) : nullptr;
    if (key != nullptr && key->held().exists()) {
        shown.key = key->held().kind() == describe::ShapeKind::Text ? key->held().asText()
                                                                    : describe::brief(*key, {});
    }
}

} // namespace

RequestExplanation buildExplanation(const analysis::requests::RequestAnalysis& facts,
                                    const RequestTracker& service,
                                    const analysis::requests::Request& request,
                                    const std::vector<Episode>& findings, Instant now)
{
    const auto& trace = facts.trace();
    const auto harm = facts.impactOf(request, now);
    auto path = facts.pathOf(request, now);
    RequestExplanation story{request,
                             request.latency(now),
                             harm.baseline > Duration::zero() ? harm.baseline
                                                              : facts.baselineLatency(),
                             harm.isSlow(),
                             harm.isStale,
                             harm.failure};
    story.failure = withStoppedPeer(story.failure, request.submittedAt, facts.conditions());
    addUnmarkedCauses(story, path, service, trace);
    auto involved = analysis::requests::activityOf(facts, request, path);
    if (trace::capabilitiesOf(trace.about()).seesTimes) {
        story.segmentGroups =
            groupSegments(path.segments, facts.conditions(),
                          std::max(story.baselineLatency,
                                   analysis::requests::OutageDetector::minOutageThreshold));
    }
    for (auto each = story.segmentGroups.begin(); each != story.segmentGroups.end(); ++each) {
        // The text of a routine group never says that a node gave up, so the preceding group
        // reports that.
        const bool routineFollows =
            each + 1 != story.segmentGroups.end() && each[1].kind == SegmentGroup::Kind::Routine;
        addTries(*each, each[routineFollows ? 1 : 0].to, involved, trace);
        if (each->queue.resource != trace::Resource::None) {
            addAhead(each->queue, trace, facts.size());
        }
    }
    nameFaults(story, findings);
    addEnding(story, facts);
    if (!request.isOpen() && (story.wentWrong() || story.isSlow)) {
        countAlike(story, facts);
    }
    story.isComplete = involved.isComplete;
    addEventsOfRequest(story, std::move(involved), trace);
    story.diagramEvents = diagramEventsOfRequest(story, facts);
    return story;
}

} // namespace lightcone::explain::episodes
