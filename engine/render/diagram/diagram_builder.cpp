#include "engine/render/diagram/diagram_builder.h"

#include "engine/render/algorithm/step_rules.h"
#include "engine/render/diagram/diagram_builder_parts.h"
#include "engine/render/diagram/diagram_emphasis.h"
#include "engine/render/diagram/round_labels.h"
#include "engine/render/drawing/meaning.h"
#include "engine/render/drawing/sentence.h"
#include "engine/render/timeline/timeline_frame.h"
#include "engine/trace/late_record.h"
#include "engine/trace/logged.h"

#include <algorithm>

namespace lightcone::render {

using analysis::rounds::RoundOutcome;
using node::Voice;
using trace::Kind;

DiagramBuilder::DiagramBuilder(const trace::Trace& trace, const DiagramSelection& selection,
                               const Vocabulary& vocabulary)
    : m_trace(trace)
    , m_selection(selection)
    , m_vocabulary(vocabulary)
    , m_capabilities(trace::capabilitiesOf(trace.about()))
    , m_renamed(withDisplayNames(trace.about(), vocabulary))
    , m_rounds(trace, selection.events, selection.last,
               [this](EventId send) { return mayFormRound(send); })
{
}

MessageDiagram DiagramBuilder::build()
{
    m_diagram.oneFoldedRound = m_vocabulary.translate(m_diagram.oneFoldedRound);
    m_diagram.foldedRounds = m_vocabulary.translate(m_diagram.foldedRounds);
    chooseRounds();
    for (const auto id : m_selection.earlierMessages) {
        addArrow(id, std::nullopt, labelOf(m_trace, id, m_vocabulary));
    }
    auto extra = m_selection.extraSteps.begin();
    for (const auto id : m_selection.events) {
        bool isReplaced = false;
        for (; extra != m_selection.extraSteps.end() && extra->event <= id; ++extra) {
            isReplaced =
                isReplaced || (extra->event == id && extra->lane == laneOf(m_trace[id].node));
            addExtraStep(*extra);
        }
        if (isReplaced) {
            m_stepOf[id] = m_diagram.steps.size() - 1;
        } else {
            addEvent(id);
        }
        if (m_trace[id].kind == Kind::Crash) {
            markLostWrites(id);
        }
    }
    std::for_each(extra, m_selection.extraSteps.end(),
                  [this](const DiagramStep& step) { addExtraStep(step); });
    endOpenArrows();
    addRounds();
    emphasizeConsequentialMessages(m_diagram);
    fadeAfterCursor();
    return std::move(m_diagram);
}

std::optional<std::size_t> DiagramBuilder::laneOf(NodeId node) const
{
    return node ? m_selection.laneOf(node) : std::nullopt;
}

bool DiagramBuilder::shows(EventId id) const
{
    return !m_selection.shows || m_selection.shows(id);
}

bool DiagramBuilder::isBackground(EventId id) const
{
    return m_selection.isBackground && m_selection.isBackground(id);
}

bool DiagramBuilder::mayFormRound(EventId send) const
{
    return m_selection.hasRoundRows && m_capabilities.seesCauses && shows(send)
        && !isBackground(send) && voiceOf(m_trace, send) != Voice::Routine;
}

/// Selects the rounds to draw. A round is drawn if its request is visible and is not background
/// traffic.
void DiagramBuilder::chooseRounds()
{
    const auto& rounds = m_rounds.rounds();
    const auto& staging = stagingOf(m_vocabulary);
    m_shownRounds.resize(rounds.size());
    for (std::size_t i = 0; i < rounds.size() && m_selection.hasRoundRows; ++i) {
        const auto& round = rounds[i];
        const auto request = m_rounds.firstRequestOf(i);
        // If a node crashed before it sent the round's first request, the round is not drawn.
        const bool endsInCrash = round.end && m_trace[round.end].kind == Kind::Crash;
        const bool isVisible = request ? !isBackground(request) && showsAnyRequestLike(request)
                                       : !endsInCrash && !isBackground(round.begin)
                && staging.messages.isVisible(round.card->request);
        auto title = isVisible && laneOf(round.node)
            ? roundTitleOf(m_trace, round, request, m_vocabulary)
            : std::string();
        if (title.empty()) {
            continue;
        }
        m_shownRounds[i] = m_diagram.rounds.size();
        m_roundSteps.insert({round.begin, round.end});
        m_diagram.rounds.push_back(
            {.begin = round.begin,
             .end = round.end,
             .isMarked = round.card != nullptr,
             .title = std::move(title),
             .color = round.card != nullptr
                 ? colorOfMessageType(m_trace.about(), round.card->request)
                 : labelOf(m_trace, request, m_vocabulary).color,
             .hitTarget = {HitTarget::Kind::Event, round.begin, round.node}});
        if (round.card != nullptr && request && m_vocabulary.staging
            && voiceOf(m_trace, request) != Voice::Routine) {
            m_diagram.rounds.back().color = labelOf(m_trace, request, m_vocabulary).color;
        }
    }
}

/// Returns true if the request's step sent any visible message of the same type. A lesson may hide
/// the first receiver of a broadcast and show the others.
bool DiagramBuilder::showsAnyRequestLike(EventId request) const
{
    const auto step = m_trace[request].cause;
    for (auto id = request; id <= m_selection.last && m_trace[id].cause == step; ++id.value) {
        if (m_trace[id].kind == Kind::Send && m_trace[id].tag == m_trace[request].tag
            && shows(id)) {
            return true;
        }
    }
    return false;
}

std::vector<std::size_t> DiagramBuilder::shownRoundsOf(EventId send) const
{
    std::vector<std::size_t> shown;
    for (const auto index : m_rounds.servedBy(send)) {
        if (const auto& position = m_shownRounds[index]) {
            shown.push_back(*position);
        }
    }
    return shown;
}

void DiagramBuilder::addExtraStep(const DiagramStep& step)
{
    if (m_trace[step.event].kind == Kind::Crash) {
        markLostWrites(step.event);
    }
    m_diagram.steps.push_back(step);
}

void DiagramBuilder::addEvent(EventId id)
{
    const auto& event = m_trace[id];
    switch (event.kind) {
    case Kind::Send:
    case Kind::Duplicate:
        return addMessage(id);
    case Kind::Deliver:
        return addArrival(id);
    case Kind::Drop:
        return endArrow(id);
    case Kind::Start:
    case Kind::Timer:
        return addOwnStep(id);
    case Kind::Request:
        return addRequest(id);
    case Kind::Reply:
        return addResponse(id);
    case Kind::Note:
        return addNote(id);
    case Kind::Write:
    case Kind::Sync:
        return;
    default:
        if (!isNarration(event)) {
            addLandmark(id);
        }
    }
}

/// Adds a step without a label, which is drawn as a dot. The event's node must have a lane.
DiagramStep& DiagramBuilder::addStep(EventId id)
{
    const auto& event = m_trace[id];
    m_stepOf[id] = m_diagram.steps.size();
    m_hasProvisionalText = false;
    return m_diagram.steps.emplace_back(
        DiagramStep{.event = id,
                    .at = event.at,
                    .lane = laneOf(event.node),
                    .hitTarget = {HitTarget::Kind::Event, id, event.node, event.peer},
                    .density = isBackground(id) ? StepDensity::Background : StepDensity::Full});
}

std::optional<std::size_t> DiagramBuilder::stepOf(EventId id) const
{
    const auto found = m_stepOf.find(id);
    return found != m_stepOf.end() ? std::optional(found->second) : std::nullopt;
}

bool DiagramBuilder::isNewest(std::optional<std::size_t> step) const
{
    return step && *step + 1 == m_diagram.steps.size();
}

bool DiagramBuilder::hasLabel(const DiagramStep& step)
{
    return std::ranges::any_of(
        step.texts, [](const StepText& text) { return text.kind != StepText::Kind::Stamp; });
}

void DiagramBuilder::applyLabel(DiagramStep& step, StepLabel label)
{
    if (label.texts.empty()) {
        return;
    }
    std::ranges::move(label.texts, std::back_inserter(step.texts));
    step.color = label.color.value_or(step.color);
    step.outline = label.outline;
    step.density = StepDensity::Full;
}

std::string DiagramBuilder::stampOf(EventId id) const
{
    return m_selection.stampOf ? m_selection.stampOf(id) : std::string();
}

void DiagramBuilder::addStamp(DiagramStep& step, std::string stamp)
{
    if (!stamp.empty()) {
        step.texts.push_back({std::move(stamp), step.hitTarget, StepText::Kind::Stamp});
        step.density = StepDensity::Full;
    }
}

StepLabel DiagramBuilder::changeOf(EventId id, bool isLateReply) const
{
    if (m_capabilities.readsLines) {
        return labelOfLogLine(m_trace, id, m_vocabulary);
    }
    return labelOfStep(m_trace, id,
                       {.isBackground = isBackground(id),
                        .isLateReply = isLateReply || !shows(id),
                        .isAtRound = m_roundSteps.contains(id),
                        .changes = m_selection.logChanges},
                       m_vocabulary);
}

/// Adds a step that no visible message has triggered.
void DiagramBuilder::addOwnStep(EventId id)
{
    if (!laneOf(m_trace[id].node)) {
        return;
    }
    auto label = changeOf(id);
    if (label.texts.empty() && !shows(id) && !m_diagram.steps.empty()) {
        // If this step sends a visible message, addMessage() adds a step for that message.
        return;
    }
    auto& step = addStep(id);
    step.isTimer = m_trace[id].kind == Kind::Timer && shows(id) && m_capabilities.seesRequests
        && !m_capabilities.readsLines;
    step.isInvisible = label.texts.empty() && !shows(id);
    applyLabel(step, std::move(label));
}

/// Uses a note as the label of its step, unless the step already has a label. The label of a
/// message that the step sends later replaces the note.
void DiagramBuilder::addNote(EventId id)
{
    const auto& event = m_trace[id];
    if (!laneOf(event.node) || !shows(id) || isBackground(id)
        || trace::isPollNote(m_trace.about(), event)) {
        return;
    }
    if (m_capabilities.readsLines) {
        if (auto line = labelOfLogLine(m_trace, id, m_vocabulary); !line.texts.empty()) {
            applyLabel(addStep(id), std::move(line));
        }
        return;
    }
    const bool isOfStep = event.cause && m_trace[event.cause].node == event.node
        && trace::isStep(m_trace[event.cause]);
    const auto own = isOfStep ? stepOf(event.cause) : std::nullopt;
    if (own
        && (!isNewest(own) || hasLabel(m_diagram.steps[*own])
            || m_roundSteps.contains(event.cause))) {
        return;
    }
    auto& step = own ? m_diagram.steps[*own] : addStep(id);
    if (isOfStep) {
        m_stepOf[event.cause] = m_diagram.steps.size() - 1;
    }
    step.isInvisible = false;
    applyLabel(step,
               {{{m_vocabulary.translate(trace::textOf(event)),
                  {HitTarget::Kind::Event, id, event.node, event.peer}}},
                ColorRole::Muted});
    m_hasProvisionalText = true;
}

/// Adds a step for a fault or another landmark event. The simultaneous link cuts of a partition
/// share one step.
void DiagramBuilder::addLandmark(EventId id)
{
    const auto& event = m_trace[id];
    const bool isOnLane = isOfOneNode(event);
    if (isOnLane && !laneOf(event.node)) {
        return;
    }
    if (!shows(id)) {
        if (event.kind == Kind::Restart) {
            addOwnStep(id);
        }
        return;
    }
    const auto* newest = m_diagram.steps.empty() ? nullptr : &m_diagram.steps.back();
    const bool continues = !isOnLane && event.kind != Kind::Violation && newest != nullptr
        && !newest->lane && m_trace[newest->event].kind == event.kind && newest->at == event.at;
    m_simultaneous = continues ? m_simultaneous + 1 : 1;
    auto& step = continues ? m_diagram.steps.back() : addStep(id);
    const auto style = landmarkStyleOf(event);
    const auto& first = m_trace[step.event];
    step.hitTarget.kind = HitTarget::Kind::Fault;
    step.icon = style.icon;
    step.color = style.color;
    step.texts = {{landmarkLabel(m_renamed ? *m_renamed : m_trace.about(), first, m_simultaneous,
                                 m_vocabulary),
                   step.hitTarget}};
    if (event.kind == Kind::Restart && !m_vocabulary.staging && !m_capabilities.readsLines) {
        // A restart is also a step, in which the node may act on what its disk holds.
        auto found = changeOf(id).texts;
        step.texts.front().text += found.empty() ? "" : ":";
        std::ranges::move(found, std::back_inserter(step.texts));
    }
    if (!isOnLane) {
        const auto from = laneOf(event.node);
        const auto to = laneOf(event.peer);
        step.lane.reset();
        step.link = !continues && from && to ? std::optional(std::pair(*from, *to)) : std::nullopt;
    }
}

/// Marks the steps whose unsynced writes were lost in a simulated crash. Nothing is marked for a
/// real process, because the operating system may still write the data to disk.
void DiagramBuilder::markLostWrites(EventId crash)
{
    if (!m_capabilities.seesStart || !m_capabilities.seesCauses || m_diagram.steps.empty()) {
        return;
    }
    const auto node = m_trace[crash].node;
    const auto first = m_diagram.steps.front().event;
    constexpr std::uint64_t maxSearchedEvents = 100'000;
    EventId durable;
    for (EventId id(crash.value - 1);
         id > std::max(first, durable) && id.value + maxSearchedEvents > crash.value; --id.value) {
        const auto& event = m_trace[id];
        if (event.node != node) {
            continue;
        }
        if (event.kind == Kind::Crash) {
            break;
        }
        if (event.kind == Kind::Sync && !durable) {
            durable = event.cause ? event.cause : id;
        } else if (const auto step =
                       event.kind == Kind::Write ? stepOf(event.cause) : std::nullopt) {
            m_diagram.steps[*step].hasLostWrite = true;
        }
    }
}

void DiagramBuilder::addRounds()
{
    const auto at =
        m_selection.cursor ? std::min(m_selection.cursor, m_selection.last) : m_selection.last;
    for (std::size_t i = 0; i < m_shownRounds.size(); ++i) {
        const auto position = m_shownRounds[i];
        if (!position) {
            continue;
        }
        const auto& round = m_rounds.rounds()[i];
        auto& shown = m_diagram.rounds[*position];
        const auto until = round.begin > at ? m_selection.last : at;
        const auto outcome = round.outcomeAt(until);
        shown.step = stepOf(round.begin);
        shown.result = roundResultOf(m_trace, round, until, m_vocabulary);
        shown.shortResult = shortRoundResultOf(m_trace.about(), round, until, m_vocabulary);
        shown.resultColor = outcome == RoundOutcome::Refused         ? ColorRole::Bad
            : outcome == RoundOutcome::Open && round.card != nullptr ? ColorRole::Cursor
                                                                     : ColorRole::Muted;
        shown.prominence = round.begin > at ? Prominence::Faint : Prominence::Normal;
    }
    if (!m_vocabulary.staging) {
        captionByEffects(at);
    }
    for (auto& arrow : m_diagram.arrows) {
        for (const auto index : arrow.rounds) {
            auto& round = m_diagram.rounds[index];
            if (!round.isMarked) {
                round.end = std::max({round.end, round.begin, arrow.hitTarget.last});
            }
            // A hidden step has no box, so the round begins where its first arrow does.
            if (!round.step && round.begin >= m_selection.events.front()) {
                round.step = arrow.source;
            }
        }
    }
}

/// A round without marks has no quorum to report. If one of its messages has caused an unusual
/// decision up to `last`, such as the repair of a log, that decision becomes the caption.
void DiagramBuilder::captionByEffects(EventId last)
{
    std::map<std::size_t, node::Decision> named; // by round
    for (const auto& arrow : m_diagram.arrows) {
        const auto* step = arrow.target ? &m_diagram.steps[*arrow.target] : nullptr;
        if (step == nullptr || step->event > last || !hasLabel(*step) || arrow.rounds.empty()
            || m_diagram.rounds[arrow.rounds.front()].isMarked) {
            continue;
        }
        const auto& text = *std::ranges::find_if(
            step->texts, [](const StepText& each) { return each.kind != StepText::Kind::Stamp; });
        auto& highest =
            named.try_emplace(arrow.rounds.front(), node::Decision::Usual).first->second;
        for (const auto& rule : rulesOfStep(m_trace, step->event)) {
            if (rule.decision > highest) {
                highest = rule.decision;
                m_diagram.rounds[arrow.rounds.front()].result = noteWithNodeName(
                    m_renamed ? *m_renamed : m_trace.about(), m_trace[step->event].node, text.text);
            }
        }
    }
}

void DiagramBuilder::fadeAfterCursor()
{
    if (!m_selection.cursor) {
        return;
    }
    for (auto& step : m_diagram.steps) {
        step.prominence = step.event > m_selection.cursor ? Prominence::Faint : step.prominence;
    }
    for (auto& arrow : m_diagram.arrows) {
        if (arrow.source && m_diagram.steps[*arrow.source].event > m_selection.cursor) {
            arrow.prominence = Prominence::Faint;
        }
    }
}

MessageDiagram buildDiagram(const trace::Trace& trace, const DiagramSelection& selection,
                            const Vocabulary& vocabulary)
{
    return DiagramBuilder(trace, selection, vocabulary).build();
}

} // namespace lightcone::render
