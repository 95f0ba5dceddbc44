// The arrows of a message diagram, and the boxes that name messages and client operations.

#include "engine/node/effects.h"
#include "engine/render/diagram/diagram_builder_parts.h"
#include "engine/render/diagram/round_labels.h"
#include "engine/render/drawing/fitting.h"
#include "engine/render/drawing/meaning.h"
#include "engine/render/timeline/timeline_frame.h"
#include "engine/trace/guessed_causes.h"
#include "engine/trace/late_record.h"
#include "engine/trace/logged.h"

#include <algorithm>

namespace lightcone::render {

using node::Voice;
using trace::Kind;

StepText DiagramBuilder::textOfMessage(EventId id, std::string text) const
{
    const auto& event = m_trace[id];
    if (const auto count = m_selection.repeats.find(id); count != m_selection.repeats.end()) {
        text = shortForm(text) + " ×" + withThousandsSeparators(count->second);
    }
    return {.text = std::move(text),
            .hitTarget = {beginsMessage(event) ? HitTarget::Kind::Message : HitTarget::Kind::Event,
                          id, event.node, event.peer},
            .messageType = event.payload ? std::string(event.payload->name()) : std::string()};
}

void DiagramBuilder::addMessage(EventId id)
{
    const auto& event = m_trace[id];
    const auto from = laneOf(event.node);
    const auto to = laneOf(event.peer);
    if (!from || !to || (from == to && event.node != event.peer) || !shows(id)) {
        return;
    }
    const auto label = labelOf(m_trace, id, m_vocabulary);
    if (event.kind == Kind::Duplicate) {
        const auto original = m_arrowOf.find(event.cause);
        return addArrow(id,
                        original != m_arrowOf.end() ? m_diagram.arrows[original->second].source
                                                    : std::nullopt,
                        label);
    }
    auto source = sourceOf(id, label);
    auto stamp = stampOf(id);
    auto line = m_capabilities.readsLines ? labelOfLogLine(m_trace, id, m_vocabulary) : StepLabel{};
    auto name = line.texts.empty() ? nameOfMessage(id, label, source) : std::string();
    const bool hasOwnText = !stamp.empty() || !line.texts.empty();
    // Add a new box for the label unless the sender's box is the newest step. An earlier box cannot
    // grow, because later steps would have to move.
    if (!source || hasOwnText || (!name.empty() && !isNewest(source))) {
        const bool joinsNewest = isNewest(source) && m_diagram.steps.back().texts.empty();
        if (!joinsNewest) {
            addStep(id);
        }
        source = m_diagram.steps.size() - 1;
        if (m_trace[event.cause ? event.cause : id].node == event.node && !isClient(event.node)) {
            m_stepOf[event.cause] = *source;
        }
        m_diagram.steps.back().hitTarget = {HitTarget::Kind::Event, id, event.node, event.peer};
        addStamp(m_diagram.steps.back(), std::move(stamp));
        applyLabel(m_diagram.steps.back(), std::move(line));
    }
    auto& step = m_diagram.steps[*source];
    step.isInvisible = false;
    if (!name.empty()) {
        if (std::exchange(m_hasProvisionalText, false)) {
            step.texts.pop_back();
        }
        const bool isFirst = !hasLabel(step);
        step.texts.push_back(textOfMessage(id, std::move(name)));
        // A late reply matters after all if its step acts on it, as when a leader repairs a log.
        step.prominence = Prominence::Normal;
        if (const auto late = m_arrowOf.find(m_trace[step.event].cause);
            late != m_arrowOf.end() && m_diagram.arrows[late->second].target == source) {
            m_diagram.arrows[late->second].prominence = Prominence::Normal;
        }
        step.color = !isFirst               ? step.color
            : label.voice == Voice::Routine ? ColorRole::Faint
                                            : label.color;
    } else if (step.color == ColorRole::Muted && !isClient(event.node) && !shownRoundsOf(id).empty()
               && !m_hasProvisionalText
               && m_diagram.rounds[shownRoundsOf(id).front()].begin == step.event) {
        step.color = label.color;
    }
    addArrow(id, source, label);
    ++m_sentBy[*source];
}

/// Returns the step from which a message leaves; nullopt if the message needs its own step.
std::optional<std::size_t> DiagramBuilder::sourceOf(EventId id, const MessageLabel& label) const
{
    const auto& event = m_trace[id];
    if (event.cause && m_trace[event.cause].node == event.node) {
        const auto step = stepOf(event.cause);
        // A client's retry is caused by its request or by a refusal, but is sent after a timeout
        // or a back-off.
        const auto& cause = m_trace[event.cause];
        const bool isRetry = cause.kind == Kind::Request
            ? step && m_sentBy.contains(*step)
            : isClient(event.node) && cause.kind == Kind::Deliver && cause.at < event.at;
        return isRetry ? std::nullopt : step;
    }
    // In a real system's trace, the messages of a broadcast have no common cause. They are
    // recognised by their equal labels.
    if (m_diagram.steps.empty()) {
        return std::nullopt;
    }
    const auto& newest = m_diagram.steps.back();
    const bool continues = newest.lane == laneOf(event.node) && !newest.texts.empty()
        && m_trace[newest.event].kind == Kind::Send && newest.texts.back().text == label.text;
    return continues ? std::optional(m_diagram.steps.size() - 1) : std::nullopt;
}

/// Returns the message's label for the sender's box. The label is empty if the message is already
/// explained by a round's title, by the step's own label or by the client's box.
std::string DiagramBuilder::nameOfMessage(EventId id, const MessageLabel& label,
                                          std::optional<std::size_t> source) const
{
    const auto& event = m_trace[id];
    const auto* step = source ? &m_diagram.steps[*source] : nullptr;
    // A box that only shows a fault, such as "restarts", still needs the message's label.
    const bool hasOnlyFault =
        step != nullptr && step->icon && step->texts.size() == 1 && label.voice != Voice::Routine;
    const bool isNamed = !hasOnlyFault && step != nullptr && hasLabel(*step)
        && !(isNewest(source) && m_hasProvisionalText);
    if (isBackground(id) || (isClient(event.peer) && label.voice != Voice::Refusal)) {
        return {};
    }
    if (isClient(event.node)) {
        return isNamed ? std::string() : label.text;
    }
    const bool isReply = static_cast<bool>(analysis::rounds::requestOfReply(m_trace, id));
    const auto served = m_rounds.servedBy(id);
    if (!shownRoundsOf(id).empty() && m_rounds.rounds()[served.front()].node == event.node) {
        const bool isRetry = m_rounds.firstRequestOf(served.front()) != id && event.cause
            && m_trace[event.cause].kind == Kind::Timer
            && m_trace[m_rounds.firstRequestOf(served.front())].cause != event.cause;
        return isRetry && !isNamed ? m_vocabulary.translate("retries") : std::string();
    }
    if (label.voice == Voice::Routine && (isReply || isNamed || event.node == event.peer)) {
        return {};
    }
    if (!isNamed) {
        return label.text;
    }
    // In a lesson, a step's label has only a role or a reason, so add the message's label to it.
    constexpr std::size_t maxTexts = 2;
    const bool addsNews = stagingOf(m_vocabulary) != Staging{} && isNewest(source)
        && step->texts.size() < maxTexts
        && !(label.voice == Voice::Refusal && step->color == ColorRole::Bad)
        && step->texts.back().text != label.text;
    return addsNews ? label.text : std::string();
}

void DiagramBuilder::addArrow(EventId id, std::optional<std::size_t> source,
                              const MessageLabel& label)
{
    const auto& event = m_trace[id];
    const auto from = laneOf(event.node);
    const auto to = laneOf(event.peer);
    if (!from || !to) {
        return;
    }
    DiagramArrow arrow{.hitTarget = {HitTarget::Kind::Message, id, event.node, event.peer},
                       .fromLane = *from,
                       .toLane = *to,
                       .source = source,
                       .stroke = {label.color, 1.4, Dash::Solid, 0.9},
                       .rounds = shownRoundsOf(originalOf(id)),
                       .hasGuessedCause = trace::isCauseGuessed(m_trace, id)};
    if (label.voice == Voice::Routine && !arrow.rounds.empty()) {
        arrow.stroke.color = m_diagram.rounds[arrow.rounds.front()].color;
    } else if (label.voice == Voice::Routine) {
        arrow.stroke = {ColorRole::Faint, 1, Dash::Solid, 0.6};
    } else if (isBackground(id)) {
        arrow.stroke = {label.color, 1, Dash::Solid, label.voice == Voice::Refusal ? 0.5 : 0.22};
    } else {
        arrow.stroke.color = messageColorOf(event, label);
    }
    if (trace::isInferred(m_trace, id)) {
        arrow.stroke.dash = Dash::Dotted;
    }
    m_arrowOf[id] = m_diagram.arrows.size();
    m_diagram.arrows.push_back(std::move(arrow));
}

EventId DiagramBuilder::originalOf(EventId message) const
{
    while (m_trace[message].kind == Kind::Duplicate && m_trace[message].cause) {
        message = m_trace[message].cause;
    }
    return message;
}

void DiagramBuilder::setEnd(DiagramArrow& arrow, EventId id, const trace::Event& event)
{
    const bool isDown = event.detail == static_cast<std::uint8_t>(trace::DropReason::Down);
    arrow.hitTarget.last = id;
    arrow.end = event.kind != Kind::Drop ? ArrowEnd::Arrives
        : !trace::isLostMessage(event)   ? ArrowEnd::Unknown
        : isDown                         ? ArrowEnd::LostAtReceiver
                                         : ArrowEnd::Lost;
}

void DiagramBuilder::endArrow(EventId id)
{
    if (const auto arrow = m_arrowOf.find(m_trace[id].cause); arrow != m_arrowOf.end()) {
        setEnd(m_diagram.arrows[arrow->second], id, m_trace[id]);
    }
}

void DiagramBuilder::addArrival(EventId id)
{
    const auto& event = m_trace[id];
    const auto found = m_arrowOf.find(event.cause);
    if (found == m_arrowOf.end() || !laneOf(event.node)) {
        if (!isClient(event.node)) {
            addOwnStep(id);
        }
        return;
    }
    endArrow(id);
    auto& arrow = m_diagram.arrows[found->second];
    arrow.target = m_diagram.steps.size();
    auto& step = addStep(id);
    const bool isLate = m_rounds.isLateReply(originalOf(event.cause), id);
    step.color = arrow.stroke.color;
    if (step.color == ColorRole::Faint && step.density == StepDensity::Full) {
        step.density = StepDensity::Routine;
    }
    addStamp(step, stampOf(id));
    if (!isClient(event.node) || m_capabilities.readsLines) {
        applyLabel(step, changeOf(id, isLate));
    } else if (step.density != StepDensity::Background) {
        nameResponse(step, id);
    }
    if (isLate) {
        arrow.prominence = Prominence::Faint;
        step.prominence = hasLabel(step) ? Prominence::Normal : Prominence::Faint;
    }
}

/// Labels a client's step with the response. A delivered refusal is shortened, because the box of
/// the refusing step already shows the reason.
void DiagramBuilder::nameResponse(DiagramStep& step, EventId id)
{
    const auto label = labelOf(m_trace, id, m_vocabulary);
    if (!label.text.empty()) {
        const bool hasReasonElsewhere =
            m_trace[id].kind == Kind::Deliver && label.voice == Voice::Refusal;
        // The client's next arrow shows where a redirect leads.
        const bool isRedirect = !m_vocabulary.staging && m_trace[id].kind == Kind::Deliver
            && m_trace[id].payload && m_trace[id].payload->name() == "Redirect";
        step.texts.push_back(textOfMessage(id,
                                           isRedirect ? m_vocabulary.translate("redirected")
                                               : hasReasonElsewhere ? shortForm(label.text)
                                                                    : label.text));
        step.color = label.voice == Voice::Plain
            ? colorNamedBy(label.text).value_or(ColorRole::Muted)
            : label.color;
    }
}

void DiagramBuilder::addRequest(EventId id)
{
    const auto& event = m_trace[id];
    if (!laneOf(event.node) || !shows(id)) {
        return;
    }
    auto& step = addStep(id);
    const auto label = labelOf(m_trace, id, m_vocabulary);
    if (step.density != StepDensity::Background && !label.text.empty()) {
        step.texts.push_back(textOfMessage(id, label.text));
        step.color = colorNamedBy(label.text).value_or(ColorRole::Muted);
    }
    if (const auto to = laneOf(event.peer); to && m_selection.drawsOperationsAsArrows) {
        const auto source = m_diagram.steps.size() - 1;
        addDot(id, *to);
        connect(id, source);
    }
}

void DiagramBuilder::addResponse(EventId id)
{
    const auto& event = m_trace[id];
    if (!laneOf(event.node) || !shows(id)) {
        return;
    }
    const bool isUnknown = static_cast<node::Answer>(event.detail) == node::Answer::Unknown;
    const bool timesOut = isUnknown && isUnlabelledTimeout(m_trace, id);
    const auto* newest = m_diagram.steps.empty() ? nullptr : &m_diagram.steps.back();
    const bool followsArrival = newest != nullptr && newest->at == event.at
        && m_trace[newest->event].kind == Kind::Deliver
        && m_trace[newest->event].node == event.node;
    if (followsArrival && !isUnknown) {
        return;
    }
    const auto from =
        m_selection.drawsOperationsAsArrows && !timesOut ? laneOf(event.peer) : std::nullopt;
    if (from) {
        addDot(id, *from);
    }
    auto& step = addStep(id);
    if (step.density != StepDensity::Background && isUnknown) {
        step.texts.push_back(
            {m_vocabulary.translate(timesOut ? "timed out" : "outcome unknown"), step.hitTarget});
        step.color = ColorRole::Strong;
    } else if (step.density != StepDensity::Background) {
        nameResponse(step, id);
    }
    if (from) {
        connect(id, m_diagram.steps.size() - 2);
    }
}

/// Adds the dot on the node's lane for a client operation that is drawn as an arrow.
void DiagramBuilder::addDot(EventId id, std::size_t lane)
{
    const auto& event = m_trace[id];
    m_diagram.steps.push_back({.event = id,
                               .at = event.at,
                               .lane = lane,
                               .hitTarget = {HitTarget::Kind::Event, id, event.peer, event.node}});
}

/// Adds the arrow of an operation, from the step `source` to the newest step.
void DiagramBuilder::connect(EventId id, std::size_t source)
{
    const auto& from = m_diagram.steps[source];
    const auto& to = m_diagram.steps.back();
    m_diagram.arrows.push_back(
        {.hitTarget = {HitTarget::Kind::Message, id, from.hitTarget.node, to.hitTarget.node, 0, id},
         .fromLane = from.lane.value_or(0),
         .toLane = to.lane.value_or(0),
         .source = source,
         .target = m_diagram.steps.size() - 1,
         .end = ArrowEnd::Arrives,
         .stroke = {ColorRole::Muted, 1.4, Dash::Solid, 0.9}});
}

void DiagramBuilder::endOpenArrows()
{
    const bool isCompleteLog =
        m_capabilities.readsLines && m_selection.last.value == m_trace.size();
    for (auto& arrow : m_diagram.arrows) {
        if (arrow.end != ArrowEnd::InFlight) {
            continue;
        }
        if (const auto end = m_selection.laterEndOf ? m_selection.laterEndOf(arrow.hitTarget.event)
                                                    : EventId{}) {
            setEnd(arrow, end, m_trace[end]);
        } else if (isCompleteLog) {
            arrow.end = ArrowEnd::Unknown;
        }
    }
}

} // namespace lightcone::render
