// The overview's row of stalls shows the intervals in which the protocol could not make progress.
#include "engine/render/timeline/overview_frame.h"

#include <algorithm>

namespace lightcone::render {

double drawStallRow(OverviewFrame& frame, double top)
{
    constexpr double barHeight = 18;
    constexpr double rowHeight = 22;
    const auto& stalls = frame.options.stalls;
    // In a low pane, a lane for each node matters more than this row.
    const double spare = frame.scale.height - top
        - minFilledSpacing * static_cast<double>(frame.index.members().size());
    if (frame.options.fillsHeight && spare >= 0 && spare < rowHeight) {
        return top;
    }
    if (stalls.empty()) {
        // A pane keeps the row free, so that the first stall moves no lane.
        const bool mayStall = !frame.about.card.pictures.stalls.empty();
        return frame.options.fillsHeight && mayStall ? top + rowHeight : top;
    }
    frame.drawRowTitle(top + barHeight / 2, frame.vocabulary.translate("stalls"), ColorRole::Muted,
                       Typeface::Ui);
    TimeSpans spans;
    std::ranges::transform(stalls, std::back_inserter(spans), &LabelledSpan::span);
    std::vector<std::tuple<Rect, const std::string*, HitTarget>> unlabelled;
    for (const auto& bar : frame.barsOf(spans)) {
        const auto& text = stalls[bar.first].text;
        const auto merged = std::span(stalls).subspan(bar.first, bar.count);
        const bool hasOneReason =
            std::ranges::all_of(merged, [&](const auto& each) { return each.text == text; });
        const Rect rect{bar.from, top, bar.to - bar.from, barHeight};
        const auto target =
            frame.hitTargetOf(HitTarget::Kind::Operation, frame.eventAt(spans[bar.first].from), {},
                              (hasOneReason ? text : frame.vocabulary.translate("stalls")) + "\n"
                                  + frame.timeRangeText(spans, bar));
        frame.drawing.add(rect.width > 12 ? RectItem{rect, 4, {ColorRole::Bad, 0.24}}
                                          : RectItem{rect, 0, {ColorRole::Bad, 0.5}},
                          target);
        // A short bar is widened, and may then overlap the edge of its neighbour.
        if (!frame.labels.tryReserve(rect) && rect.width > 12) {
            frame.labels.tryReserve({rect.x + 6, rect.y, rect.width - 12, rect.height});
        }
        if (hasOneReason && !frame.labelInside(rect, {text}, ColorRole::Bad, target)) {
            unlabelled.emplace_back(rect, &text, target);
        }
    }
    for (const auto& [rect, text, target] : unlabelled) {
        frame.labelBeside(rect, {*text}, ColorRole::Bad, target);
    }
    return top + rowHeight;
}

} // namespace lightcone::render
