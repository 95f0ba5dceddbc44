#include "engine/render/algorithm/rule_template.h"
#include "engine/render/drawing/fitting.h"
#include "engine/render/timeline/steps_parts.h"
#include "engine/trace/duration_text.h"
#include "engine/trace/logged.h"

#include <algorithm>

/// The content of a timeline's message diagram: what is selected, folded and pending.
namespace lightcone::render {

using trace::Kind;

namespace {

/// Up to this many events between two steps are scanned individually to count folded messages.
constexpr std::uint64_t maxScannedEvents = 160;

std::vector<EventId> messagesBefore(const TimelineFrame& frame, EventId first)
{
    constexpr std::size_t maximum = 60;
    auto messages = frame.index.inFlightAt(first);
    std::erase_if(messages, [&](EventId id) {
        const auto& event = frame.trace[id];
        return !beginsMessage(event) || frame.hides(id)
            || frame.laneOf(event.node) == frame.laneOf(event.peer);
    });
    messages.erase(messages.begin(),
                   messages.end()
                       - static_cast<std::ptrdiff_t>(std::min(messages.size(), maximum)));
    return messages;
}

/// Loads the log changes of the steps, for their labels. The steps of a load are skipped, because
/// replaying their states is too slow. Lessons are skipped, because their boxes show no log
/// entries.
void readLogChanges(const TimelineFrame& frame, const BackgroundTraffic& background,
                    std::span<const EventId> events)
{
    if (!frame.options.states || frame.staging != Staging{}) {
        return;
    }
    std::vector<EventId> steps;
    std::ranges::copy_if(events, std::back_inserter(steps), [&](EventId id) {
        return trace::isStep(frame.trace[id])
            && (!background.isUnderLoad(id) || background.isForUsersRequest(id));
    });
    frame.index.logChanges().read(frame.trace, *frame.options.states, steps);
}

void applyHighlights(MessageDiagram& diagram, const TimelineFrame& frame)
{
    for (auto& arrow : diagram.arrows) {
        const auto emphasis = emphasisOf(frame, arrow.hitTarget.event);
        if (emphasis.isDimmed) {
            arrow.prominence = Prominence::Dimmed;
        } else if (emphasis.isSelected || emphasis.isSpokenOf || frame.isDimmingActive()) {
            arrow.prominence = Prominence::Normal;
            arrow.stroke.width = emphasis.isSelected ? 2.2 : 1.9;
            arrow.stroke.opacity = 1;
            if (arrow.stroke.color == ColorRole::Faint) {
                arrow.stroke.color = ColorRole::Muted;
            }
        }
        arrow.stroke.dash = emphasis.isGuessed ? Dash::Dotted : arrow.stroke.dash;
        arrow.hasHalo = emphasis.isSpokenOf;
        arrow.isExpanded = emphasis.isSelected || emphasis.isSpokenOf;
    }
    if (!frame.isDimmingActive()) {
        return;
    }
    for (auto& step : diagram.steps) {
        const bool isHighlighted = frame.isHighlighted(step.event)
            || std::ranges::any_of(step.texts, [&](const StepText& text) {
                                       return frame.isHighlighted(text.hitTarget.event);
                                   });
        step.prominence = isHighlighted ? Prominence::Normal : Prominence::Dimmed;
    }
    for (auto& round : diagram.rounds) {
        round.prominence = Prominence::Dimmed;
    }
    for (const auto& arrow : diagram.arrows) {
        for (const auto index : arrow.rounds) {
            auto& prominence = diagram.rounds[index].prominence;
            prominence = std::min(prominence, arrow.prominence);
        }
    }
}

/// Replaces the boxes of requests and replies with invisible spacers. A lesson that shows only
/// clients puts the labels on the operations' bars instead.
void reserveRoomForBars(MessageDiagram& diagram, const TimelineFrame& frame)
{
    for (auto& step : diagram.steps) {
        const auto kind = frame.trace[step.event].kind;
        if (kind == Kind::Request || kind == Kind::Reply) {
            step.isInvisible = true;
            step.texts.clear();
        }
        // The Stamp kind is measured in the same typeface as the bar's label.
        if (kind == Kind::Request) {
            step.texts.push_back({operationLabel(frame, step.event), {}, StepText::Kind::Stamp});
        }
    }
}

void markImpossibleResponses(MessageDiagram& diagram, const TimelineFrame& frame)
{
    const auto& known = frame.options.linearization;
    if (!known || !(frame.staging.shows("violations") || frame.staging.shows("order"))) {
        return;
    }
    for (auto& step : diagram.steps) {
        const auto& event = frame.trace[step.event];
        // For a delivered response, the Reply event that ends the operation comes directly after
        // it.
        const EventId end(step.event.value + (event.kind == Kind::Deliver ? 1 : 0));
        if (!isClient(event.node) || end > frame.lastKnown
            || frame.trace[end].kind != Kind::Reply) {
            continue;
        }
        if (const auto request = frame.trace[end].cause;
            known->impossibleIn(request, request) != nullptr) {
            step.icon = IconKind::Violation;
            step.color = ColorRole::Bad;
        }
    }
}

/// Finds the folds between consecutive steps.
class FoldFinder
{
public:
    FoldFinder(const MessageDiagram& diagram, const TimelineFrame& frame)
        : m_frame(frame)
        , m_background(frame)
    {
        for (const auto& arrow : diagram.arrows) {
            m_drawn.push_back(static_cast<std::uint32_t>(arrow.hitTarget.event.value));
        }
    }

    /// Returns the folded interval between a step and the event `next`, or nullopt if there is
    /// nothing to fold. `isWaiting` is true if a message is in flight until `next`.
    [[nodiscard]] std::optional<DiagramInterval> between(const DiagramStep& step, EventId next,
                                                         Instant at, bool isWaiting) const
    {
        if (next <= step.event) {
            return std::nullopt;
        }
        const EventId last(next.value - 1);
        const auto folded = foldedCount(step.event, last);
        const bool isIdle = isIdleUntil(step, next, at, isWaiting, folded);
        // Lessons show no count of folded messages, because they have not explained it.
        const auto counted = m_frame.options.vocabulary.staging ? 0 : folded;
        if (!isIdle && counted == 0) {
            return std::nullopt;
        }
        const bool hasTime = isIdle && trace::capabilitiesOf(m_frame.trace.about()).seesTimes;
        return DiagramInterval{
            .after = step.event,
            .last = step.event,
            .duration = hasTime ? trace::durationText(at - step.at) : std::string(),
            .foldedMessages = counted,
            .isShaded = isIdle,
            .hitTarget = {HitTarget::Kind::Fold, step.event, {}, {}, folded > 0 ? 1U : 0U, last}};
    }

private:
    /// Returns the number of messages in [first, last] that are neither drawn nor hidden.
    [[nodiscard]] std::uint64_t foldedCount(EventId first, EventId last) const
    {
        const auto countIn = [&](const std::vector<std::uint32_t>& sorted) {
            const auto [low, high] = TimelineIndex::indexRangeOf(sorted, first, last);
            return high - low;
        };
        std::uint64_t count = 0;
        if (last.value - first.value <= maxScannedEvents || m_frame.options.vocabulary.staging) {
            const EventId end(std::min(last.value, first.value + maxScannedEvents));
            trace::forEach(m_frame.trace, first, end, [&](EventId id, const trace::Event& event) {
                count += beginsMessage(event) && !std::ranges::binary_search(m_drawn, id.value)
                        && !m_frame.hides(id)
                    ? 1
                    : 0;
            });
            return count;
        }
        for (const auto& [route, messages] : m_frame.index.routes()) {
            count += countIn(messages);
        }
        return count - std::min<std::uint64_t>(count, countIn(m_drawn));
    }

    /// Returns true if an import has corrected the event's time.
    [[nodiscard]] bool isMoved(EventId id) const
    {
        const auto logged = trace::logSourceOf(m_frame.trace[id]);
        return logged && (logged->inferred || logged->moved != Duration{});
    }

    [[nodiscard]] bool isIdleUntil(const DiagramStep& step, EventId next, Instant at,
                                   bool isWaiting, std::uint64_t folded) const
    {
        using namespace std::chrono_literals;
        constexpr std::uint64_t manyMessages = 40;
        if ((!m_frame.staging.shows("timers") || !m_frame.options.showsTimes) && folded == 0) {
            // A lesson that hides timers is about order, so it shows no idle time.
            return false;
        }
        if (folded > manyMessages) {
            return true;
        }
        const bool isLog = trace::capabilitiesOf(m_frame.trace.about()).readsLines;
        if (isLog && at - step.at < 1s && next <= m_frame.lastKnown
            && (isMoved(next) || isMoved(step.event))) {
            // The importer has estimated these times, so the gap may not be real.
            return false;
        }
        const bool isBusy = isWaiting || isLog || m_background.isUnderLoad(step.event);
        return at - step.at >= (isBusy ? 250ms : folded > 1 ? 10ms : 40ms);
    }

    const TimelineFrame& m_frame;
    BackgroundTraffic m_background;
    std::vector<std::uint32_t> m_drawn; ///< the drawn messages, sorted by event number
};

DiagramChoice choiceOf(const PendingMark& mark, std::size_t lane, const TimelineFrame& frame)
{
    DiagramChoice choice{
        .lane = lane,
        .label = mark.label,
        .shortLabel = shortForm(mark.label),
        .icon = mark.icon,
        .color = mark.color == ColorRole::Faint ? ColorRole::Muted : mark.color,
        .isFaint = mark.isFaint,
        .isSelected = mark.isSelected,
        .hitTarget = {HitTarget::Kind::Choice, mark.message, mark.node, {}, mark.index}};
    if (mark.message && mark.message <= frame.lastKnown) {
        const auto& words = frame.options.vocabulary;
        const auto sender = frame.about().nameOf(frame.trace[mark.message].node);
        choice.label = fillNumbered(words.translate("{2} from {1}"), {sender, choice.shortLabel});
        choice.shortLabel = fillNumbered(words.translate("from {1}"), {sender});
        choice.numberLabel = mark.number > 0 ? std::to_string(mark.number) : sender;
        if (mark.number > 0) {
            for (auto* text : {&choice.label, &choice.shortLabel}) {
                text->insert(0, std::to_string(mark.number) + " · ");
            }
        }
    }
    return choice;
}

} // namespace

MessageDiagram diagramOfEvents(const TimelineFrame& frame, std::span<const EventId> events,
                               bool hasRoundRows)
{
    if (events.empty()) {
        return {};
    }
    const BackgroundTraffic background(frame);
    ClockLabeller clocks(frame);
    readLogChanges(frame, background, events);
    const auto earlier = messagesBefore(frame, events.front());
    const auto& options = frame.options;
    auto diagram =
        buildDiagram(frame.trace,
                     {.events = events,
                      .earlierMessages = earlier,
                      .last = frame.lastKnown,
                      .cursor = options.fadesAfterCursor && !frame.isDimmingActive()
                          ? std::max(options.selected, EventId(1))
                          : EventId{},
                      .laneOf = [&](NodeId node) { return frame.laneIndexOf(node); },
                      .laterEndOf = [&](EventId message) { return frame.endOf(message); },
                      .shows = [&](EventId id) { return !frame.hides(id); },
                      .isBackground = [&](EventId id) { return background.contains(id); },
                      .stampOf = [&](EventId id) { return clocks.next(id); },
                      .logChanges = options.states ? &frame.index.logChanges() : nullptr,
                      .hasRoundRows = hasRoundRows},
                     options.vocabulary);
    applyHighlights(diagram, frame);
    if (frame.showsHistory()) {
        reserveRoomForBars(diagram, frame);
    } else {
        markImpossibleResponses(diagram, frame);
    }
    return diagram;
}

void addFolds(MessageDiagram& diagram, const TimelineFrame& frame, const AxisEvents& chosen,
              Instant now)
{
    const FoldFinder finder(diagram, frame);
    const auto& steps = diagram.steps;
    const EventId beyond(frame.lastKnown.value + 1);
    for (std::size_t i = 0; i < steps.size(); ++i) {
        std::optional<DiagramInterval> fold;
        if (i + 1 < steps.size()) {
            const auto& next = steps[i + 1];
            fold = finder.between(steps[i], next.event, next.at,
                                  frame.trace[next.event].kind == Kind::Deliver);
        } else if (chosen.toEnd) {
            fold = finder.between(steps[i], beyond, now,
                                  chosen.lastHeartbeats || !frame.index.inFlightAt(beyond).empty());
        }
        if (fold) {
            diagram.intervals.push_back(std::move(*fold));
        }
    }
}

void addChoices(MessageDiagram& diagram, const TimelineFrame& frame, const StepAxisView& view)
{
    auto& arrows = diagram.arrows;
    for (const auto& mark : view.pending ? *view.pending : std::vector<PendingMark>()) {
        const auto lane = frame.laneIndexOf(mark.node);
        if (!lane) {
            continue;
        }
        auto& choice = diagram.choices.emplace_back(choiceOf(mark, *lane, frame));
        const auto arrow = std::ranges::find(
            arrows, mark.message, [](const DiagramArrow& each) { return each.hitTarget.event; });
        if (arrow == arrows.end()) {
            continue;
        }
        choice.arrow = static_cast<std::size_t>(arrow - arrows.begin());
        arrow->isExpanded = true;
        if (mark.isSelected) {
            arrow->stroke.width = 2.2;
        }
    }
    for (auto& arrow : arrows) {
        const bool isOfNewestStep = arrow.source && *arrow.source + 1 == diagram.steps.size();
        arrow.isExpanded = arrow.isExpanded || (isOfNewestStep && !view.pending)
            || std::ranges::contains(arrow.rounds, diagram.rounds.size() - 1);
    }
}

} // namespace lightcone::render
