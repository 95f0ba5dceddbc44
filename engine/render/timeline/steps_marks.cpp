#include "engine/render/algorithm/rule_template.h"
#include "engine/render/algorithm/step_rules.h"
#include "engine/render/drawing/fitting.h"
#include "engine/render/drawing/meaning.h"
#include "engine/render/timeline/steps_layout.h"

#include <algorithm>
#include <iterator>

/// Log entries, votes and decisions on the lanes of the axis "Steps".
namespace lightcone::render {

namespace {

constexpr double maxLaneMarkWidth = 150;

/// A follower learns of a commit from one of the next heartbeats, so later ones are not searched.
constexpr std::uint64_t maxSearchedRoutineEvents = 120;

EventCaption laneMarkAt(const TimelineFrame& frame, EventId step, const std::string& text,
                        ColorRole color)
{
    const auto node = frame.trace[step].node;
    return {.text = elideText(frame.measure, text, Typeface::Data, 11.5, maxLaneMarkWidth),
            .color = color,
            .face = Typeface::Data,
            .hitTarget = {HitTarget::Kind::Event, step, node},
            .node = node,
            .frame = Dash::Solid};
}

EventCaption laneMarkOf(const TimelineFrame& frame, EventId step, const LogChange& change)
{
    const auto content = valueDisplayText(change.entry, frame.about(), frame.options.vocabulary);
    const auto indexes = change.first == change.last
        ? std::to_string(change.last) + ": "
        : std::to_string(change.first) + "–" + std::to_string(change.last) + ": … ";
    const bool isOverwritten = change.kind == LogChange::Kind::Overwritten;
    auto mark = laneMarkAt(
        frame, step, (change.isCommitted ? "✓ " : "") + indexes + content,
        isOverwritten ? ColorRole::Bad
                      : colorNamedBy(content).value_or(termColor(entryEpoch(change.entry))));
    mark.frame = change.isCommitted ? Dash::Solid : Dash::Dashed;
    mark.isStruck = isOverwritten;
    return mark;
}

} // namespace

bool showsLaneMarks(const TimelineFrame& frame, const BackgroundTraffic& crowd, EventId id)
{
    const auto node = frame.trace[id].node;
    return frame.options.states && !frame.options.vocabulary.staging && frame.laneY.contains(node)
        && !frame.groupLanes.contains(node) && !crowd.isUnderLoad(id);
}

void addLogChanges(const TimelineFrame& frame, AxisEvents& chosen)
{
    const auto& shape = frame.trace.about().card.state;
    if (!frame.options.states || !shape || !shape->fieldWith(describe::Facet::Log)) {
        return;
    }
    const BackgroundTraffic crowd(frame);
    auto& events = chosen.events;
    std::ranges::sort(events);
    events.erase(std::unique(events.begin(), events.end()), events.end());
    const auto end = chosen.toEnd ? frame.lastKnown.value + 1 : events.back().value + 1;
    std::vector<EventId> notable;
    std::vector<EventId> routine;
    for (std::size_t i = 0; i < events.size(); ++i) {
        const auto next = i + 1 < events.size() ? events[i + 1].value : end;
        for (auto id = events[i];
             id.value < std::min(next, events[i].value + maxSearchedRoutineEvents); ++id.value) {
            if (trace::isStep(frame.trace[id]) && showsLaneMarks(frame, crowd, id)) {
                const bool hasEffects = id < frame.lastKnown
                    && frame.trace[EventId(id.value + 1)].kind == trace::Kind::Write;
                (id == events[i] || hasEffects || frame.trace[id].kind == trace::Kind::Timer
                     ? notable
                     : routine)
                    .push_back(id);
            }
        }
    }
    auto& cache = frame.index.logChanges();
    cache.read(frame.trace, *frame.options.states, notable);
    cache.readCommits(frame.trace, *frame.options.states, routine);
    for (const auto* steps : {&notable, &routine}) {
        std::ranges::copy_if(*steps, std::back_inserter(events),
                             [&](EventId id) { return !cache.changesOf(id).empty(); });
    }
    std::ranges::sort(events);
}

std::vector<EventCaption> laneMarksOf(const TimelineFrame& frame, EventId step)
{
    constexpr std::size_t maxMarks = 4;
    std::vector<EventCaption> marks;
    const auto& about = frame.trace.about();
    const auto& milestones = about.card.pictures.milestones;
    for (const auto& rule :
         milestones.empty() ? std::vector<StepRule>() : rulesOfStep(frame.trace, step)) {
        const auto* row = trace::CardEvaluator(about, &about.parameters)
                              .firstMatching(milestones, rule.row->name);
        if (row == nullptr) {
            continue;
        }
        const auto filled = fillRuleTemplate(row->words, frame.trace, step, rule.values, {},
                                             frame.options.vocabulary);
        auto mark = laneMarkAt(frame, step, filled.text,
                               row->voice == node::Voice::Consent       ? ColorRole::Good
                                   : row->voice == node::Voice::Refusal ? ColorRole::Bad
                                                                        : ColorRole::Strong);
        if (std::ranges::count(marks, mark.text, &EventCaption::text) == 0) {
            marks.push_back(std::move(mark));
        }
    }
    for (const auto& change : frame.index.logChanges().changesOf(step)) {
        marks.push_back(laneMarkOf(frame, step, change));
    }
    marks.resize(std::min(marks.size(), maxMarks));
    return marks;
}

void drawLaneMark(TimelineFrame& frame, const EventCaption& mark, double size, bool dimmed)
{
    const double width = frame.measure.width(mark.text, mark.face, size);
    const Rect text{mark.at.x, mark.at.y - size * 0.86, width, size * 1.14};
    if (text.x - 4 < frame.scale.gutter || text.x + width + 4 > frame.scale.width || text.y < 18
        || text.y + text.height > frame.scale.height || !frame.labels.tryReserve(text)) {
        return;
    }
    const Rect box{text.x - 4, text.y - 1, width + 8, text.height + 2};
    const auto dash = mark.frame.value_or(Dash::Solid);
    frame.drawing.add(RectItem{box, 4, {ColorRole::Background}});
    frame.drawing.add(RectItem{box,
                               4,
                               {mark.color, dash == Dash::Solid ? 0.24 : 0.07},
                               true,
                               {mark.color, 1, dash},
                               true},
                      mark.hitTarget, dimmed);
    frame.drawing.add(TextItem{mark.at, mark.text, ColorRole::Text, size, mark.face, Align::Left, 1,
                               mark.isStruck},
                      mark.hitTarget, dimmed);
}

} // namespace lightcone::render
