#include "engine/render/timeline/figure_content.h"

#include "engine/analysis/rounds/round.h"

#include <algorithm>
#include <set>

namespace lightcone::render {

using trace::Kind;

namespace {

bool isChosenByUser(const trace::Trace& trace, EventId step)
{
    const auto kind = trace[step].kind;
    return (kind == Kind::Deliver || kind == Kind::Timer) && step.value > 1
        && trace[EventId(step.value - 1)].kind == Kind::Act;
}

std::set<EventId> annotatedEventsOf(const TimelineFrame& frame)
{
    std::set<EventId> events;
    for (const auto& each : frame.trace.annotations().upTo(frame.lastKnown)) {
        events.insert({each.event, each.to});
    }
    return events;
}

/// Returns the first event that does not follow from a node's start alone. In a run without
/// requests, the start-up may be all that happens, so the result is the first event.
EventId firstAfterStartUp(const TimelineFrame& frame)
{
    const auto& requests = frame.index.requests();
    const auto capabilities = trace::capabilitiesOf(frame.trace.about());
    if (requests.empty() || requests.front() > frame.lastKnown.value || !capabilities.seesCauses
        || !capabilities.seesStart) {
        return EventId(1);
    }
    const auto annotated = annotatedEventsOf(frame);
    const auto isOfStartUp = [&](EventId id) {
        while (id && frame.trace[id].kind != Kind::Start && frame.trace[id].kind != Kind::Timer) {
            id = frame.trace[id].cause;
        }
        return id && frame.trace[id].kind == Kind::Start;
    };
    const EventId request(requests.front());
    auto id = frame.index.notableAfter({}, request);
    while (id && id < request && (isNarration(frame.trace[id]) || isOfStartUp(id))) {
        id = frame.index.notableAfter(id, request);
    }
    id = id ? id : request;
    // A message or a note is drawn with its step.
    while ((frame.trace[id].kind == Kind::Send || frame.trace[id].kind == Kind::Note)
           && frame.trace[id].cause) {
        id = frame.trace[id].cause;
    }
    const auto note = annotated.upper_bound({});
    return note != annotated.end() ? std::min(id, *note) : id;
}

/// Removes the lanes of the clients that have none of the events. Many clients share one lane.
void keepActiveClients(std::vector<NodeId>& lanes, const trace::Trace& trace,
                       std::span<const EventId> events)
{
    constexpr std::size_t maxClientLanes = 6;
    std::set<NodeId> active;
    for (const auto id : events) {
        if (isClient(trace[id].node) && trace[id].kind != Kind::Start) {
            active.insert(trace[id].node);
        }
    }
    const bool sharesLane = std::ranges::contains(lanes, clientsLane) && !active.empty()
        && (active.size() > maxClientLanes || std::ranges::none_of(lanes, isClient));
    std::erase_if(lanes, [&](NodeId lane) {
        return lane == clientsLane ? !sharesLane
                                   : isClient(lane) && (sharesLane || !active.contains(lane));
    });
}

/// Removes the arrows that say nothing about the range: those of earlier messages that change
/// nothing, and undelivered heartbeats. If the run goes on after the range, also removes the
/// requests of a round that begins only with the range's last step.
void removeIrrelevantArrows(MessageDiagram& diagram, const TimelineFrame& frame)
{
    auto& steps = diagram.steps;
    std::set<std::size_t> senders;
    for (auto& arrow : diagram.arrows) {
        senders.insert(arrow.source.value_or(steps.size()));
        // A round that was decided before the range gets no bracket for its stragglers.
        std::erase_if(arrow.rounds, [&](std::size_t index) {
            const auto& round = diagram.rounds[index];
            return round.isMarked && round.end && !steps.empty()
                && round.begin < steps.front().event && round.end <= steps.front().event;
        });
        if (!arrow.target && arrow.end == ArrowEnd::Arrives) {
            arrow.end = ArrowEnd::InFlight;
        }
        // A response that was sent before the range belongs to an earlier request.
        if (!arrow.source && arrow.target && isClient(arrow.hitTarget.peer)) {
            steps[*arrow.target].texts.clear();
        }
    }
    std::erase_if(diagram.arrows, [&](const DiagramArrow& arrow) {
        if (!arrow.source) {
            return !arrow.target
                || (arrow.rounds.empty() && steps[*arrow.target].texts.empty()
                    && !senders.contains(*arrow.target));
        }
        const bool isOfNextRound =
            frame.lastKnown.value < frame.index.size() && *arrow.source + 1 == steps.size()
            && std::ranges::any_of(
                arrow.rounds,
                [&](std::size_t round) { return diagram.rounds[round].step == arrow.source; });
        return arrow.end == ArrowEnd::InFlight
            && (arrow.stroke.color == ColorRole::Faint || isOfNextRound);
    });
}

/// Marks as lost the messages to a crashed node that are dropped only after the figure's range.
void markMessagesToCrashedNodes(MessageDiagram& diagram, const TimelineFrame& frame)
{
    for (auto& arrow : diagram.arrows) {
        const auto lane = frame.index.lanes().find(arrow.hitTarget.peer);
        const auto end = frame.index.index().endOf(arrow.hitTarget.event);
        if (arrow.end != ArrowEnd::InFlight || !end || frame.trace[end].kind != Kind::Drop
            || lane == frame.index.lanes().end()) {
            continue;
        }
        const auto next =
            std::ranges::upper_bound(lane->second, frame.lastKnown, {}, &trace::LaneChange::event);
        if (next != lane->second.begin() && std::prev(next)->life == trace::Life::Crashed) {
            arrow.end = ArrowEnd::LostAtReceiver;
            arrow.hitTarget.last = frame.lastKnown;
        }
    }
}

/// Keeps the elements whose flag is set. Returns the new index of each element that is kept.
template <class Element>
std::vector<std::optional<std::size_t>> keepFlagged(std::vector<Element>& elements,
                                                    const std::vector<bool>& flags)
{
    std::vector<std::optional<std::size_t>> indices(elements.size());
    std::vector<Element> kept;
    for (std::size_t i = 0; i < elements.size(); ++i) {
        if (flags[i]) {
            indices[i] = kept.size();
            kept.push_back(std::move(elements[i]));
        }
    }
    elements = std::move(kept);
    return indices;
}

/// Removes the exchanges of routine messages that change nothing, unless the figure has no others.
/// Returns true if it has removed any.
bool removeIdleExchanges(MessageDiagram& diagram, const TimelineFrame& frame)
{
    auto& steps = diagram.steps;
    const auto isIdle = [&](const DiagramStep& step) {
        const auto reason = frame.trace.reasons().find(step.event);
        return (reason && reason->kind == node::Reason::Kind::Ignores)
            || std::ranges::all_of(step.texts, [](const StepText& text) {
                   return text.hitTarget.kind == HitTarget::Kind::Message;
               });
    };
    // An arrow is listed before the arrows that it causes, so one backward pass follows each chain.
    std::vector<bool> keepsArrow(diagram.arrows.size());
    std::vector<bool> sendsKeptArrow(steps.size());
    for (auto i = diagram.arrows.size(); i-- > 0;) {
        const auto& arrow = diagram.arrows[i];
        keepsArrow[i] = voiceOf(frame.trace, arrow.hitTarget.event) != node::Voice::Routine
            || !arrow.rounds.empty()
            || (arrow.target && (sendsKeptArrow[*arrow.target] || !isIdle(steps[*arrow.target])));
        if (keepsArrow[i] && arrow.source) {
            sendsKeptArrow[*arrow.source] = true;
        }
    }
    if (!std::ranges::contains(keepsArrow, true) || !std::ranges::contains(keepsArrow, false)) {
        return false;
    }
    for (std::size_t i = 0; i < keepsArrow.size(); ++i) {
        for (const auto step : {diagram.arrows[i].source, diagram.arrows[i].target}) {
            if (!keepsArrow[i] && step && !sendsKeptArrow[*step] && !steps[*step].icon
                && isIdle(steps[*step])) {
                steps[*step].texts.clear();
            }
        }
    }
    keepFlagged(diagram.arrows, keepsArrow);
    return true;
}

/// Names the timers that send messages without a label. In a run with requests, takes the labels
/// off the starts that send nothing, because the lanes name the initial roles.
void relabelOwnSteps(MessageDiagram& diagram, const TimelineFrame& frame)
{
    std::vector<bool> sends(diagram.steps.size());
    for (const auto& arrow : diagram.arrows) {
        if (arrow.source) {
            sends[*arrow.source] = true;
        }
    }
    const auto& timers = frame.trace.about().card.timers;
    const auto start = frame.trace[EventId(1)].at;
    for (std::size_t i = 0; i < sends.size(); ++i) {
        auto& step = diagram.steps[i];
        const auto& event = frame.trace[step.event];
        if (event.kind == Kind::Start && event.at == start && !sends[i]
            && !frame.index.requests().empty()) {
            step.texts.clear();
        } else if (step.isTimer && step.texts.empty() && sends[i]
                   && step.density == StepDensity::Full && event.tag < timers.size()
                   && !frame.options.vocabulary.staging) {
            step.texts.push_back(
                {frame.options.vocabulary.displayName(timers[event.tag]), step.hitTarget});
        }
    }
}

/// Removes the rounds without arrows, and the steps that have neither a label nor an arrow.
void removeEmptyParts(MessageDiagram& diagram, const TimelineFrame& frame)
{
    const auto annotated = annotatedEventsOf(frame);
    std::vector<bool> keepsStep;
    for (const auto& step : diagram.steps) {
        const bool hasLabel = !step.texts.empty() && step.color != ColorRole::Faint;
        keepsStep.push_back(hasLabel || step.icon || frame.showsHistory()
                            || annotated.contains(step.event));
    }
    std::vector<bool> keepsRound(diagram.rounds.size());
    for (const auto& arrow : diagram.arrows) {
        for (const auto step : {arrow.source, arrow.target}) {
            if (step) {
                keepsStep[*step] = true;
            }
        }
        for (const auto round : arrow.rounds) {
            keepsRound[round] = true;
            if (const auto step = diagram.rounds[round].step) {
                keepsStep[*step] = true;
            }
        }
    }
    const auto steps = keepFlagged(diagram.steps, keepsStep);
    const auto rounds = keepFlagged(diagram.rounds, keepsRound);
    const auto renumber = [&](std::optional<std::size_t>& step) {
        step = step ? steps[*step] : std::nullopt;
    };
    for (auto& arrow : diagram.arrows) {
        renumber(arrow.source);
        renumber(arrow.target);
        for (auto& round : arrow.rounds) {
            round = rounds[round].value_or(0);
        }
    }
    for (auto& round : diagram.rounds) {
        renumber(round.step);
        // Only the window has a cursor, whose colour marks what is still going on.
        round.resultColor =
            round.resultColor == ColorRole::Cursor ? ColorRole::Muted : round.resultColor;
    }
}

/// Adds the idle time between the steps, unless a user's choice has ended that time.
void addIdleTime(FigureContent& content, const TimelineFrame& frame, bool isManual)
{
    auto& intervals = content.diagram.intervals;
    addFolds(content.diagram, frame, {}, {});
    for (auto& interval : intervals) {
        content.omitsRoutineMessages |= std::exchange(interval.foldedMessages, 0) > 0 && !isManual;
    }
    std::erase_if(intervals, [&](const DiagramInterval& interval) {
        return isManual || !interval.isShaded
            || isChosenByUser(frame.trace, EventId(interval.hitTarget.last.value + 1));
    });
}

/// With `needsAllEvents`, returns nullopt if the range has more events than the figure allows.
std::optional<FigureContent> contentOfFirstEvents(const TimelineIndex& index,
                                                  const StepFigure& figure, TimelineOptions options,
                                                  const TextMeasure& measure, bool needsAllEvents)
{
    options.steps = true;
    options.showCursor = false;
    const TimeScale scale{.width = figure.width};
    const TimelineFrame allLanes(index, scale, options, measure, figure.last);
    const auto first = figure.first ? figure.first : firstAfterStartUp(allLanes);
    const auto chosen = chooseAxisEvents(
        allLanes, {.last = figure.last, .anchor = first, .showsLastHeartbeats = false}, 0,
        figure.maxEvents);
    if (!chosen.toEnd && needsAllEvents) {
        return std::nullopt;
    }
    FigureContent content{options};
    keepActiveClients(content.options.lanes, index.trace(), chosen.events);
    constexpr double ampleHeight = 1e6;
    const auto rows = roundRowsFor(index.trace().about(), content.options, ampleHeight);
    content.options.roundRows = RoundRows{rows.count > 0 ? RoundRows::maxCount + 1 : 0, true};

    const TimelineFrame frame(index, scale, content.options, measure, figure.last);
    content.diagram = diagramOfEvents(frame, chosen.events, rows.count > 0);
    removeIrrelevantArrows(content.diagram, frame);
    markMessagesToCrashedNodes(content.diagram, frame);
    const bool isManual = isSteppedManually(frame.trace, first, chosen.events.back());
    // A user who steps, a filter and a lesson may each be about just these messages.
    if (!isManual && !frame.isDimmingActive() && !frame.options.vocabulary.staging) {
        content.omitsRoutineMessages = removeIdleExchanges(content.diagram, frame);
    }
    summarizeNetworkFaults(content.diagram, frame);
    relabelOwnSteps(content.diagram, frame);
    removeEmptyParts(content.diagram, frame);
    addEarlierCuts(content.diagram, frame);
    content.showsTimes = !isManual && trace::capabilitiesOf(frame.trace.about()).seesTimes
        && frame.staging.shows("timers");
    addIdleTime(content, frame, isManual);
    return content;
}

/// Returns the client's request that directly caused the step, or else the step.
EventId withRequestOf(const trace::Trace& trace, EventId step)
{
    const auto send = trace[step].kind == Kind::Deliver ? trace[step].cause : EventId{};
    const auto request = send ? trace[send].cause : EventId{};
    return request && trace[request].kind == Kind::Request ? request : step;
}

/// Returns the last of the events that belong to the same step as `id`.
EventId withEffectsOf(const trace::Trace& trace, EventId id, EventId last)
{
    for (; id < last; ++id.value) {
        const auto& next = trace[EventId(id.value + 1)];
        if (next.at != trace[id].at
            || (next.kind != Kind::Send && next.kind != Kind::Write && next.kind != Kind::Note)) {
            break;
        }
    }
    return id;
}

} // namespace

bool isSteppedManually(const trace::Trace& trace, EventId first, EventId last)
{
    std::uint64_t steps = 0;
    std::uint64_t chosen = 0;
    trace::forEach(trace, first, last, [&](EventId id, const trace::Event& event) {
        if (event.kind == Kind::Deliver || event.kind == Kind::Timer) {
            ++steps;
            chosen += isChosenByUser(trace, id) ? 1 : 0;
        }
    });
    return 2 * chosen > steps;
}

std::optional<FigureContent> figureContentOf(const TimelineIndex& index, const StepFigure& figure,
                                             const TimelineOptions& options,
                                             const TextMeasure& measure)
{
    return contentOfFirstEvents(index, figure, options, measure, true);
}

std::vector<FigurePart> roundsOfFigure(const TimelineIndex& index, const StepFigure& figure,
                                       const TimelineOptions& options, const TextMeasure& measure)
{
    const auto content = contentOfFirstEvents(index, figure, options, measure, false);
    if (!content || content->diagram.rounds.empty()) {
        return {};
    }
    const auto& trace = index.trace();
    const auto& diagram = content->diagram;
    std::vector<FigurePart> parts;
    for (const auto& round : diagram.rounds) {
        parts.push_back(
            {std::max(withRequestOf(trace, round.begin), figure.first), round.begin, round.title});
    }
    for (const auto& arrow : diagram.arrows) {
        for (const auto round : arrow.rounds) {
            parts[round].last =
                std::max({parts[round].last, arrow.hitTarget.event, arrow.hitTarget.last});
        }
    }
    std::set<std::pair<EventId, EventId>> won;
    for (const auto& round : analysis::rounds::markedRoundsBetween(
             trace, diagram.rounds.front().begin, diagram.steps.back().event)) {
        if (round.outcome == analysis::rounds::RoundOutcome::Won) {
            won.emplace(round.begin, round.end);
        }
    }
    for (std::size_t i = 0; i < parts.size(); ++i) {
        const auto& round = diagram.rounds[i];
        const auto last = won.contains({round.begin, round.end}) ? round.end : parts[i].last;
        parts[i].last = withEffectsOf(trace, last, std::min(figure.last, EventId(index.size())));
    }
    return parts;
}

} // namespace lightcone::render
