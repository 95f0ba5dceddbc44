#include "engine/node/effects.h"
#include "engine/render/drawing/fitting.h"
#include "engine/render/timeline/steps_layout.h"
#include "engine/trace/capabilities.h"
#include "engine/trace/logged.h"

#include <algorithm>

/// What the axis "Steps" writes beside its events.
namespace lightcone::render {

using node::Voice;
using trace::Kind;

namespace {

constexpr double maxCaptionWidth = 230;
constexpr double widestReason = 380;

/// The lane change at that event, and the one before it.
std::pair<const trace::LaneChange*, const trace::LaneChange*> changeAt(const TimelineFrame& frame,
                                                                       EventId id)
{
    const auto lane = frame.index.lanes().find(frame.trace[id].node);
    if (lane == frame.index.lanes().end()) {
        return {};
    }
    const auto& changes = lane->second;
    const auto first = std::ranges::lower_bound(changes, id, {}, &trace::LaneChange::event);
    const auto end = std::ranges::upper_bound(changes, id, {}, &trace::LaneChange::event);
    if (first == end) {
        return {};
    }
    return {&*std::prev(end), first != changes.begin() ? &*std::prev(first) : nullptr};
}

bool cardHasLabelFor(const trace::RunInfo& about, const trace::Event& event)
{
    return event.payload
        && std::ranges::any_of(about.card.pictures.messages, [&](const auto& card) {
               return card.name == event.payload->name();
           });
}

/// What a log says of an event; empty if an earlier event tells of the same line. A history has no
/// sentences, so its operations stand for themselves.
std::string labelOfLogLine(const TimelineFrame& frame, EventId id)
{
    const auto& event = frame.trace[id];
    if (event.kind == Kind::Request || event.kind == Kind::Reply) {
        return labelOf(frame.trace, id, frame.options.vocabulary).text;
    }
    const auto logged = trace::logSourceOf(event);
    if (!logged || logged->inferred || cardHasLabelFor(frame.trace.about(), event)) {
        return {};
    }
    if (event.cause && frame.trace[event.cause].node == event.node) {
        const auto before = trace::logSourceOf(frame.trace[event.cause]);
        if (before && !before->inferred && before->line == logged->line
            && before->text == logged->text) {
            return {};
        }
    }
    return logged->text.substr(0, std::min<std::size_t>(logged->text.find('\n'), 400));
}

/// In an imported run each line has words: the new role, if it brings one, or else its own.
EventCaption captionOfLogLine(const TimelineFrame& frame, EventId id, double size)
{
    const auto& event = frame.trace[id];
    EventCaption caption{{},
                         ColorRole::Muted,
                         Typeface::Ui,
                         {HitTarget::Kind::Event, id, event.node, event.peer},
                         event.node};
    const auto [now, before] = changeAt(frame, id);
    if (now != nullptr && now->life == trace::Life::Up && now->role != 0
        && (before == nullptr || before->role != now->role || before->epoch != now->epoch)) {
        caption.text = roleLabel(frame.trace.about(), *now, frame.options.vocabulary);
        caption.color = roleColor(frame.about(), *now, frame.options.vocabulary);
        caption.face = Typeface::UiBold;
    } else {
        caption.text = labelOfLogLine(frame, id);
        caption.color = isClient(event.node) ? ColorRole::Text : ColorRole::Muted;
    }
    caption.text =
        elideText(frame.measure, caption.text, caption.face, size,
                  std::min(maxCaptionWidth * size / 11.5, frame.scale.plotWidth() * 0.7));
    return caption;
}

} // namespace

std::string CaptionBuilder::fitLabel(const MessageLabel& label, std::string_view type,
                                     double width) const
{
    const double maximum = std::min(width * m_size / 11.5, m_frame.scale.plotWidth() * 0.7);
    return labelWithinWidth(m_frame.measure, label, type, m_size, maximum);
}

EventCaption CaptionBuilder::messageCaption(EventId id, ArrowStyle& look)
{
    constexpr std::size_t remembered = 12;
    const auto& event = m_frame.trace[id];
    const auto label = labelOf(m_frame.trace, id, m_frame.options.vocabulary);
    const bool refuses = label.voice == Voice::Refusal;
    const bool routine = label.voice == Voice::Routine;
    const bool highlighted = std::ranges::count(m_frame.options.highlight.messages, id) > 0;
    // A refusal has the type of a consent, but is news unless it is repeated.
    const bool crowd = m_crowd.contains(id) && !highlighted
        && (!refuses || std::ranges::any_of(m_pastCaptions, [&](const PastCaption& pastCaption) {
                           return pastCaption.text == label.text
                               && event.at - pastCaption.at < std::chrono::milliseconds(50);
                       }));
    look = routine ? ArrowStyle{ColorRole::Faint, 1, 0.5}
        : crowd    ? ArrowStyle{label.color, 1, refuses ? 0.5 : 0.22}
                   : ArrowStyle{label.color, 1.5, 0.9};
    const bool answers = event.cause && m_frame.trace[event.cause].kind == Kind::Deliver
        && m_frame.trace[event.cause].peer == event.peer;
    if (crowd || (routine && answers && !highlighted) || event.kind == Kind::Duplicate) {
        return {};
    }
    // What a timer of a real system sends has no cause, and shares no step with other such
    // messages.
    const bool standsAlone =
        !event.cause && !routine && trace::capabilitiesOf(m_frame.trace.about()).proxiesLinks;
    std::size_t inStep = 0;
    bool repeats = false;
    bool continues = false; // the same node has just said the same
    for (auto i = m_pastCaptions.size() - std::min(m_pastCaptions.size(), remembered);
         i < m_pastCaptions.size(); ++i) {
        const auto& text = m_pastCaptions[i];
        const bool same = text.text == label.text;
        inStep += text.step != event.cause || standsAlone ? 0 : same ? remembered : 1;
        repeats = repeats || (same && event.at - text.at < std::chrono::milliseconds(100));
        if (text.node == event.node) {
            continues = same && event.at - text.at < std::chrono::milliseconds(10);
        }
    }
    m_pastCaptions.push_back({event.cause, event.node, label.text, event.at});
    if (inStep >= 3 || (repeats && routine) || (continues && !refuses && !highlighted)) {
        return {};
    }
    EventCaption caption{
        fitLabel(label, event.payload ? event.payload->name() : "",
                 refuses ? widestReason : maxCaptionWidth),
        routine ? ColorRole::Muted : label.color,
        routine ? Typeface::Ui : Typeface::UiBold,
        {HitTarget::Kind::Message, id, event.node, event.peer, 0, m_frame.endOf(id)},
        event.node};
    if (repeats && !refuses) {
        caption.text = shortForm(caption.text);
    }
    const auto note = [&](const trace::Event& sent) {
        const double way = m_frame.yOf(sent.peer).value_or(0) - m_frame.laneYOf(event.node);
        caption.up = caption.up || way < 0;
        caption.down = caption.down || way > 0;
    };
    note(event);
    for (auto next = EventId(id.value + 1); next <= m_frame.lastKnown && next.value < id.value + 16
         && m_frame.trace[next].cause == event.cause;
         next = EventId(next.value + 1)) {
        if (m_frame.trace[next].kind == Kind::Send) {
            note(m_frame.trace[next]);
        }
    }
    return caption;
}

EventCaption CaptionBuilder::roleCaption(EventId id) const
{
    const auto [now, before] = changeAt(m_frame, id);
    if (now == nullptr || now->life != trace::Life::Up || m_frame.groupLanes.contains(now->node)) {
        return {};
    }
    // A node that has only just started is not in trouble.
    if (m_frame.trace[id].kind == Kind::Start && now->tone == describe::Tone::Bad) {
        return {};
    }
    // Of plain roles only the end of a lead is news.
    const bool stepsDown = before != nullptr && before->life == trace::Life::Up
        && before->tone == describe::Tone::Strong && before->role != now->role && now->epoch > 0;
    if ((!isNotableRole(*now) && !stepsDown)
        || (m_crowd.contains(id) && now->epoch == (before != nullptr ? before->epoch : 0))) {
        return {};
    }
    const auto text = roleLabel(m_frame.trace.about(), *now, m_frame.options.vocabulary);
    // A card may have one name for several roles, or for all.
    const auto nameOf = [&](trace::LaneChange look) {
        look.epoch = 0;
        return roleLabel(m_frame.trace.about(), look, m_frame.options.vocabulary);
    };
    if (before != nullptr && before->life == trace::Life::Up && before->role != now->role
        && (nameOf(*before) == nameOf(*now)
            || (before->tone == describe::Tone::Bad && now->tone != describe::Tone::Strong))) {
        return {};
    }
    const bool isBrief =
        now->tone != describe::Tone::Strong && before != nullptr && before->epoch == now->epoch;
    return {fitLabel({isBrief ? shortForm(text) : text}, {}, maxCaptionWidth),
            roleColor(m_frame.about(), *now, m_frame.options.vocabulary),
            Typeface::UiBold,
            {HitTarget::Kind::Event, id, now->node},
            now->node,
            false,
            true};
}

/// A refusal that is sent has the reason on its arrow.
EventCaption CaptionBuilder::reasonCaption(EventId id)
{
    const auto reason = m_frame.trace.reasons().find(id);
    if (!reason || m_crowd.contains(id) || !m_frame.staging.shows("reasons")
        || !m_frame.shows(id)) {
        return {};
    }
    const auto effects = m_frame.index.index().effectsOf(id);
    if (std::ranges::any_of(effects, [&](EventId each) {
            return each <= m_frame.lastKnown && m_frame.trace[each].kind == Kind::Send
                && voiceOf(m_frame.trace, each) == Voice::Refusal;
        })) {
        return {};
    }
    const auto& event = m_frame.trace[id];
    const auto text = textOf(*reason, m_frame.options.vocabulary);
    const auto before = std::ranges::find(m_reasons, event.node, &PastCaption::node);
    const bool repeats = before != m_reasons.end() && before->text == text
        && event.at - before->at < std::chrono::milliseconds(10);
    (before != m_reasons.end() ? *before : m_reasons.emplace_back()) = {id, event.node, text,
                                                                        event.at};
    return {fitLabel({repeats ? shortForm(text) : text}, {}, widestReason),
            reason->kind == node::Reason::Kind::Refuses ? ColorRole::Bad : ColorRole::Muted,
            Typeface::Ui,
            {HitTarget::Kind::Event, id, event.node, event.peer},
            event.node};
}

EventCaption CaptionBuilder::landmarkCaption(EventId id) const
{
    const auto& event = m_frame.trace[id];
    const auto count = countSimultaneous(m_frame, id);
    if (count == 0) {
        return {};
    }
    const auto text = landmarkLabel(m_frame.about(), event, count, m_frame.options.vocabulary);
    return {fitLabel({text}, {}, widestReason),
            landmarkStyleOf(event).color,
            Typeface::UiBold,
            {HitTarget::Kind::Fault, id, event.node, event.peer},
            isOfOneNode(event) ? event.node : NodeId{}};
}

/// A note is written only if nothing else tells what its step did.
EventCaption CaptionBuilder::noteCaption(EventId id) const
{
    const auto& event = m_frame.trace[id];
    if (!event.node || trace::isPollNote(m_frame.trace.about(), event)
        || (m_crowd.isUnderLoad(id) && (isClient(event.node) || m_crowd.isCommon(id)))) {
        return {};
    }
    if (const auto step = event.cause; step && trace::isStep(m_frame.trace[step])) {
        const auto effects = m_frame.index.index().effectsOf(step);
        const bool reported = std::ranges::any_of(effects, [&](EventId each) {
            const auto kind = m_frame.trace[each].kind;
            return (kind == Kind::Note && each < id)
                || (kind == Kind::Send && each <= m_frame.lastKnown
                    && voiceOf(m_frame.trace, each) != Voice::Routine && !m_crowd.contains(each)
                    && m_frame.shows(each));
        });
        if (reported || m_frame.trace.reasons().find(step) || !roleCaption(step).text.empty()) {
            return {};
        }
    }
    return {
        fitLabel({m_frame.options.vocabulary.translate(trace::textOf(event))}, {}, maxCaptionWidth),
        ColorRole::Muted,
        Typeface::Ui,
        {HitTarget::Kind::Event, id, event.node, event.peer},
        event.node};
}

std::vector<EventCaption> CaptionBuilder::captionsFor(EventId id, ArrowStyle& look)
{
    const auto& event = m_frame.trace[id];
    std::vector<EventCaption> captions;
    if (!m_frame.shows(id) && !trace::isStep(event)) {
        return captions;
    }
    if (landmarkStyleOf(event).weight > 1 && !isNarration(event) && m_frame.shows(id)) {
        captions.push_back(landmarkCaption(id));
    }
    const bool sends = event.kind == Kind::Send || event.kind == Kind::Duplicate;
    if (!m_frame.yOf(event.node)) {
        std::erase_if(captions, [](const EventCaption& each) { return bool(each.node); });
    } else if (trace::capabilitiesOf(m_frame.trace.about()).readsLines && !sends) {
        const auto reason = reasonCaption(id);
        captions.push_back(reason);
        if (reason.text.empty() && landmarkStyleOf(event).weight <= 1) {
            captions.push_back(captionOfLogLine(m_frame, id, m_size));
        }
    } else if (trace::isStep(event)) {
        captions.push_back(roleCaption(id));
        captions.push_back(reasonCaption(id));
    } else if (sends) {
        const bool drawn = !m_frame.index.hides(event)
            && (m_frame.laneOf(event.node) != m_frame.laneOf(event.peer)
                || event.node == event.peer);
        captions.push_back(drawn ? messageCaption(id, look) : EventCaption{});
        if (drawn && trace::capabilitiesOf(m_frame.trace.about()).readsLines) {
            auto line = captionOfLogLine(m_frame, id, m_size);
            if (!line.text.empty() && !cardHasLabelFor(m_frame.trace.about(), event)) {
                captions.back() = std::move(line);
            }
        }
    } else if (event.kind == Kind::Note) {
        captions.push_back(noteCaption(id));
    } else if (event.kind == Kind::Reply && !m_crowd.contains(id)
               && static_cast<node::Answer>(event.detail) == node::Answer::Unknown) {
        const auto* words =
            isUnlabelledTimeout(m_frame.trace, id) ? "timed out" : "outcome unknown";
        captions.push_back(
            {m_frame.options.vocabulary.translate(words), ColorRole::Strong, Typeface::UiBold,
             HitTarget{HitTarget::Kind::Event, id, event.node, event.peer}, event.node});
    }
    std::erase_if(captions, [](const EventCaption& each) { return each.text.empty(); });
    return captions;
}

} // namespace lightcone::render
