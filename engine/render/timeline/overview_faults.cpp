// The overview's rows of faults.
#include "engine/render/drawing/fitting.h"
#include "engine/render/drawing/sentence.h"
#include "engine/render/timeline/overview_frame.h"
#include "engine/trace/event_text.h"
#include "engine/trace/silence.h"

#include <algorithm>

namespace lightcone::render {

using trace::Kind;

namespace {

constexpr double faultPitch = 22;
constexpr double faultHeight = 19;

struct FaultSpanBar
{
    const FaultTarget* target = nullptr;
    const TimeSpans* spans = nullptr;
    SpanBar spanBar{};
    std::vector<NodeId> nodes{}; ///< that crashed or paused together
    std::size_t others = 0; ///< the faults that found no row, and are drawn as part of it
    double end = 0; ///< with them
    std::size_t row = 0;
    std::vector<FaultSpanBar> joined{}; ///< the bars of `others`
};

using FaultTexts = std::vector<std::string>; ///< the longest first

FaultTexts textsOfCuts(const OverviewFrame& frame, const CutLinks& cuts, EventId begun)
{
    const auto& words = frame.vocabulary;
    // A connection is lost whichever direction drops its packets.
    if (cuts.sides.empty() && cuts.count == 1 && frame.index.trace()[begun].kind == Kind::Note) {
        const auto link = frame.about.nameOf(cuts.from) + "–" + frame.about.nameOf(cuts.to);
        return {fillPlaceholders(words.translate("the connection {} is lost"), {link}), link};
    }
    if (cuts.sides.empty()) {
        const auto link = frame.about.nameOf(cuts.from) + (cuts.isOneWay ? "→" : "–")
            + frame.about.nameOf(cuts.to);
        return {cuts.count == 1 ? fillPlaceholders(words.translate("the link {} is cut"), {link})
                                : fillPlaceholders(words.translate("{} links are cut"),
                                                   {withThousandsSeparators(cuts.count)}),
                words.translate("links cut")};
    }
    const auto smallest = std::ranges::min_element(cuts.sides, {}, &std::vector<NodeId>::size);
    if (cuts.sides.size() == 2 && smallest->size() == 1) {
        return {fillPlaceholders(words.translate("{} is cut off"),
                                 {namesInRow(frame.about, *smallest)}),
                words.translate("partition")};
    }
    FaultTexts texts;
    for (const std::size_t maxNamed : {std::size_t{6}, smallest->size(), std::size_t{0}}) {
        auto& text = texts.emplace_back();
        for (const auto& side : cuts.sides) {
            text += text.empty() ? "" : " | ";
            text += side.size() <= std::clamp<std::size_t>(maxNamed, 1, 6)
                ? namesInRow(frame.about, side)
                : fillPlaceholders(words.translate("{} nodes"),
                                   {withThousandsSeparators(side.size())});
        }
    }
    texts.push_back(words.translate("partition"));
    return texts;
}

/// That is a state of the observer, and no fault. The node's lane shows it.
bool isLossOfContact(const OverviewFrame& frame, const TimeSpans& spans, const SpanBar& place)
{
    for (auto i = place.first; i < place.first + place.count; ++i) {
        const auto begin = spans[i].event;
        if (!begin || !trace::contactOf(frame.about, frame.index.trace()[begin])) {
            return false;
        }
    }
    return true;
}

FaultTexts textsOfNodes(const OverviewFrame& frame, const FaultSpanBar& bar)
{
    const bool one = bar.nodes.size() == 1;
    const bool isSilent =
        trace::isSilence(frame.index.trace(), (*bar.spans)[bar.spanBar.first].event);
    const auto* singular = bar.target->kind == Kind::Pause ? "{} is paused"
        : isSilent                                         ? "{} is unresponsive"
                                                           : "{} is down";
    const auto* plural = bar.target->kind == Kind::Pause ? "{} are paused"
        : isSilent                                       ? "{} are unresponsive"
                                                         : "{} are down";
    const auto pattern = frame.vocabulary.translate(one ? singular : plural);
    const auto names = namesInRow(frame.about, bar.nodes);
    const auto count = fillPlaceholders(frame.vocabulary.translate("{} nodes"),
                                        {withThousandsSeparators(bar.nodes.size())});
    return {fillPlaceholders(pattern, {names}), one ? names : fillPlaceholders(pattern, {count})};
}

FaultTexts textsOfFault(const OverviewFrame& frame, const FaultSpanBar& bar)
{
    const auto& target = *bar.target;
    if (target.kind == Kind::Reply) {
        return {target.rule};
    }
    if (target.kind == Kind::Cut) {
        return bar.spanBar.count == 1 ? textsOfCuts(frame, frame.index.cutsOf(bar.spanBar.first),
                                                    (*bar.spans)[bar.spanBar.first].event)
                                      : FaultTexts{frame.vocabulary.translate("links cut")};
    }
    if (target.kind == Kind::Crash || target.kind == Kind::Pause) {
        return textsOfNodes(frame, bar);
    }
    const auto& event = frame.index.trace()[(*bar.spans)[bar.spanBar.first].event];
    auto text = landmarkLabel(frame.about, event, 1, frame.vocabulary);
    if (target.kind == Kind::Link && target.node) {
        const bool isOneWay = event.detail == static_cast<std::uint8_t>(trace::Direction::OneWay);
        text = frame.about.nameOf(target.node) + (isOneWay ? "→" : "–")
            + frame.about.nameOf(target.peer) + ": " + conditionText(event);
    } else if (target.kind == Kind::Disk || target.kind == Kind::Clock
               || target.kind == Kind::Cpu) {
        text = frame.about.nameOf(target.node) + " · " + text;
    }
    // Faults that are drawn as one need not have the same settings.
    return {bar.spanBar.count == 1 ? text : shortForm(text), shortForm(text)};
}

FaultTexts textsOfBar(const OverviewFrame& frame, const FaultSpanBar& bar)
{
    if (bar.others > 0) {
        const auto count = bar.others + bar.spanBar.count * bar.nodes.size();
        return {fillPlaceholders(frame.vocabulary.translate("{} faults"),
                                 {withThousandsSeparators(count)})};
    }
    auto texts = textsOfFault(frame, bar);
    for (auto& text : texts) {
        text += bar.spanBar.count > 1 ? " "
                + fillPlaceholders(frame.vocabulary.times,
                                   {withThousandsSeparators(bar.spanBar.count)})
                                      : "";
    }
    return texts;
}

/// None outside of the strip, and for a fault that no act began.
EventId actOfBar(const OverviewFrame& frame, const FaultSpanBar& bar)
{
    const auto kind = bar.target->kind;
    // A span of cuts is a state of the network, which several acts may have made.
    if (frame.stripIndex == nullptr || kind == Kind::Cut || kind == Kind::Violation) {
        return {};
    }
    const auto fault =
        frame.stripIndex->conditions().faultOf((*bar.spans)[bar.spanBar.first].event);
    return frame.index.trace()[fault].kind == Kind::Act ? fault : EventId{};
}

/// The cuts of each act as a fault of their own.
void addCutsOfActs(const OverviewFrame& frame, std::map<FaultTarget, TimeSpans>& faults)
{
    const auto& trace = frame.index.trace();
    const auto& states = frame.index.faultsOf(Kind::Cut);
    const auto cutActs = frame.stripIndex->cutActs();
    auto healedAt = Instant::min();
    for (std::size_t i = 0; i < cutActs.size(); ++i) {
        const auto id = cutActs[i];
        const TimeSpan span{trace[id].at, frame.stripIndex->endOfCut(id), id};
        const auto& act = frame.index.model().actAt(id);
        const auto state = std::ranges::lower_bound(states, span.from, {}, &TimeSpan::from);
        const bool isAlone = healedAt <= span.from && state != states.end()
            && state->from == span.from
            && (i + 1 == cutActs.size() || trace[cutActs[i + 1]].at > span.from);
        FaultTarget target{Kind::Reply, {}, {}, trace::textOf(trace[id])};
        if (act.verb == faults::actions::Verb::Isolate && act.nodes.size() == 1) {
            target.rule = fillPlaceholders(frame.vocabulary.translate("{} is cut off"),
                                           {namesInRow(frame.about, act.nodes)});
        } else if (isAlone) {
            const auto& cuts = frame.index.cutsOf(static_cast<std::size_t>(state - states.begin()));
            target.rule = textsOfCuts(frame, cuts, id).front();
            if (!cuts.sides.empty()) {
                target.node = std::ranges::min(cuts.sides, {}, &std::vector<NodeId>::size).front();
            }
        }
        while (faults.contains(target) && faults[target].back().to > span.from) {
            ++target.peer.value; // the spans of one target must not overlap
        }
        faults[target].push_back(span);
        healedAt = std::max(healedAt, span.to);
    }
}

/// One for each fault that is drawn as part of `drawn`.
void addActBars(OverviewFrame& frame, const FaultSpanBar& bar, const Rect& drawn, HitTarget target,
                bool isShared)
{
    for (auto i = bar.spanBar.first; i < bar.spanBar.first + bar.spanBar.count; ++i) {
        const auto& span = (*bar.spans)[i];
        const FaultSpanBar own{
            bar.target, bar.spans, {frame.x(span.from), frame.x(span.to), i}, bar.nodes};
        const auto act = actOfBar(frame, own);
        if (!act) {
            continue;
        }
        const auto& named = frame.index.model().actAt(act).nodes;
        const bool isNamed = named.empty() || std::ranges::count(named, bar.target->node) > 0;
        const Rect part{own.spanBar.from, drawn.y,
                        std::max(own.spanBar.to - own.spanBar.from, OverviewFrame::shortestBar),
                        drawn.height};
        target.event = span.event;
        frame.actBars.push_back(
            {act, isNamed ? bar.target->node : named.front(), frame.index.trace()[act].at,
             span.isOpen() ? std::nullopt : std::optional(span.to),
             textsOfFault(frame, own).front(), isShared ? part : drawn, target});
    }
    for (const auto& each : bar.joined) {
        addActBars(frame, each, drawn, target, true);
    }
}

/// In the order of their beginnings.
std::vector<FaultSpanBar> faultsInView(const OverviewFrame& frame,
                                       const std::map<FaultTarget, TimeSpans>& reported)
{
    std::vector<FaultSpanBar> all;
    for (const auto* faults : {&frame.index.faults(), &reported}) {
        for (const auto& [target, spans] : *faults) {
            if (target.kind == Kind::Cut && frame.stripIndex != nullptr
                && !frame.stripIndex->cutActs().empty()) {
                continue;
            }
            for (const auto& place : frame.barsOf(spans)) {
                if (!isLossOfContact(frame, spans, place)) {
                    all.push_back({&target, &spans, place, {target.node}, 0, place.to});
                }
            }
        }
    }
    const auto timesOf = [&frame](const FaultSpanBar& bar) {
        const auto& span = (*bar.spans)[bar.spanBar.first];
        return std::tuple(span.from, span.to, bar.target->kind, bar.spanBar.count,
                          trace::isSilence(frame.index.trace(), span.event), actOfBar(frame, bar));
    };
    std::ranges::stable_sort(all, {}, timesOf);
    std::vector<FaultSpanBar> bars;
    for (auto& bar : all) {
        const bool ofNode = bar.target->kind == Kind::Crash || bar.target->kind == Kind::Pause;
        if (ofNode && bar.spanBar.count == 1 && !bars.empty()
            && timesOf(bars.back()) == timesOf(bar)) {
            bars.back().nodes.push_back(bar.target->node);
        } else {
            bars.push_back(std::move(bar));
        }
    }
    return bars;
}

/// Each bar takes the first row that is free. If none is, it joins the last bar of the last row.
std::vector<FaultSpanBar> faultsInRows(std::vector<FaultSpanBar> bars, std::size_t maxRows)
{
    std::vector<FaultSpanBar> placed;
    std::vector<std::size_t> lastOfRow;
    for (auto& bar : bars) {
        const auto free = std::ranges::find_if(
            lastOfRow, [&](std::size_t last) { return placed[last].end <= bar.spanBar.from; });
        bar.row = static_cast<std::size_t>(free - lastOfRow.begin());
        if (bar.row == maxRows) {
            auto& crowd = placed[lastOfRow.back()];
            crowd.others += bar.spanBar.count * bar.nodes.size();
            crowd.end = std::max(crowd.end, bar.end);
            crowd.joined.push_back(std::move(bar));
            continue;
        }
        lastOfRow.resize(std::max(lastOfRow.size(), bar.row + 1));
        lastOfRow[bar.row] = placed.size();
        placed.push_back(std::move(bar));
    }
    return placed;
}

} // namespace

double drawFaultRows(OverviewFrame& frame, double top, std::size_t maxRows)
{
    frame.drawRowTitle(top + faultHeight / 2, frame.vocabulary.translate("faults"),
                       ColorRole::Muted, Typeface::Ui);
    std::vector<std::tuple<Rect, FaultTexts, HitTarget>> unlabelled;
    std::size_t rows = 1;
    std::map<FaultTarget, TimeSpans> reported;
    for (const auto& fault : frame.options.faults) {
        if (fault.span.event <= frame.index.size()) {
            reported[{Kind::Reply, fault.node, {}, fault.text}].push_back(fault.span);
        }
    }
    if (frame.stripIndex != nullptr) {
        addCutsOfActs(frame, reported);
    }
    for (const auto& bar : faultsInRows(faultsInView(frame, reported), maxRows)) {
        rows = std::max(rows, bar.row + 1);
        const double width = bar.end - bar.spanBar.from;
        const Rect rect{bar.spanBar.from, top + faultPitch * static_cast<double>(bar.row),
                        width > 6 ? width - 1 : width, faultHeight};
        auto texts = textsOfBar(frame, bar);
        const auto time = bar.others > 0 ? "" : "\n" + frame.timeRangeText(*bar.spans, bar.spanBar);
        const auto subject =
            frame.hitTargetOf(HitTarget::Kind::Fault, (*bar.spans)[bar.spanBar.first].event,
                              bar.target->node, texts.front() + time);
        if (frame.stripIndex != nullptr) {
            addActBars(frame, bar, rect, subject, bar.others > 0 || bar.spanBar.count > 1);
        }
        const double opacity = bar.target->kind == Kind::Violation ? 0.9 : 0.45;
        frame.drawing.add(width > 12 ? RectItem{rect, 4, {ColorRole::Bad, 0.15}}
                                     : RectItem{rect, 0, {ColorRole::Bad, opacity}},
                          subject);
        frame.labels.reserve(rect);
        // All of a fault's name beside its bar says more than a part of it within.
        if (!frame.labelInside(rect, {texts.front()}, ColorRole::Bad, subject)) {
            unlabelled.emplace_back(rect, std::move(texts), subject);
        }
    }
    constexpr std::size_t maxLabelled = 60;
    std::ranges::stable_sort(unlabelled, std::ranges::greater{},
                             [](const auto& each) { return std::get<Rect>(each).width; });
    unlabelled.resize(std::min(unlabelled.size(), maxLabelled));
    for (const auto& [rect, texts, subject] : unlabelled) {
        if (!frame.labelBeside(rect, {texts.front()}, ColorRole::Bad, subject)
            && !frame.labelInside(rect, texts, ColorRole::Bad, subject)) {
            frame.labelBeside(rect, texts, ColorRole::Bad, subject);
        }
    }
    return top + faultPitch * static_cast<double>(rows);
}

} // namespace lightcone::render
