#include "engine/render/drawing/fitting.h"
#include "engine/render/timeline/steps_layout.h"

#include <algorithm>
#include <map>

/// The possible next events of manual stepping, to the right of the cursor.
namespace lightcone::render {

namespace {

constexpr double pendingGap = 6;
constexpr double pendingPadding = 8;
constexpr double minPendingWidth = 64;
constexpr double pendingFontSize = 11;

struct PlacedPendingMark
{
    const PendingMark* mark = nullptr;
    Rect box{};
    TextItem label{};
};

/// Places a lane's marks from left to right. If they do not fit, the longest labels shrink. If that
/// is not enough, the last marks are only counted.
void placePendingMarks(TimelineFrame& frame, const std::vector<const PendingMark*>& marks,
                       Point start, std::vector<PlacedPendingMark>& placed)
{
    constexpr double countWidth = 26;
    double room = frame.scale.width - 6 - start.x;
    const auto fitting = [&room] {
        return static_cast<std::size_t>(std::max(room / (minPendingWidth + pendingGap), 0.0));
    };
    room -= marks.size() > fitting() ? countWidth : 0;
    const auto count = std::min(marks.size(), fitting());
    const double height = std::clamp(frame.laneLayout.spacing - 4, 12.0, 21.0);
    const auto widthOf = [&](const std::string& text) {
        return frame.measure.width(text, Typeface::UiBold, pendingFontSize) + 2 * pendingPadding;
    };
    std::vector<double> widths;
    widths.reserve(count);
    for (std::size_t i = 0; i < count; ++i) {
        widths.push_back(widthOf(marks[i]->label));
    }
    std::ranges::sort(widths);
    double limit = room;
    for (std::size_t i = 0; i < count; ++i) {
        limit = room / static_cast<double>(count - i) - pendingGap;
        if (widths[i] > limit) {
            break;
        }
        room -= widths[i] + pendingGap;
    }
    for (std::size_t i = 0; i < count; ++i) {
        auto label = fitText(frame.measure,
                             {{start.x + pendingPadding, start.y + 0.36 * pendingFontSize},
                              marks[i]->label,
                              marks[i]->isSelected ? ColorRole::Background : marks[i]->color,
                              pendingFontSize,
                              Typeface::UiBold},
                             limit - 2 * pendingPadding);
        const double width = textBounds(frame.measure, label).width + 2 * pendingPadding;
        placed.push_back(
            {marks[i], {start.x, start.y - height / 2, width, height}, std::move(label)});
        start.x += width + pendingGap;
    }
    if (count < marks.size()) {
        frame.drawing.add(
            TextItem{{start.x, start.y + 0.36 * pendingFontSize},
                     fillPlaceholders(frame.options.vocabulary.more,
                                      {withThousandsSeparators(marks.size() - count)}),
                     ColorRole::Muted,
                     pendingFontSize});
    }
}

HitTarget hitTargetOfPending(const PendingMark& mark)
{
    return {HitTarget::Kind::Choice, mark.message, mark.node, {}, mark.index};
}

void drawPendingArrow(TimelineFrame& frame, const PlacedPendingMark& placed)
{
    const auto& mark = *placed.mark;
    if (!mark.message || mark.message > frame.lastKnown) {
        return;
    }
    const auto& sent = frame.trace[mark.message];
    const auto from = frame.yOf(sent.node);
    if (!from) {
        return;
    }
    const auto& box = placed.box;
    const double y = std::clamp(*from, box.y, box.y + box.height);
    const Stroke stroke{mark.color, mark.isSelected ? 2.2 : 1.2, Dash::Dashed,
                        mark.isSelected    ? 1
                            : mark.isFaint ? 0.3
                                           : 0.7};
    frame.drawClippedLine({frame.xOf(mark.message), *from},
                          {box.x + (y == *from ? 0 : pendingPadding + 4), y}, stroke, false,
                          {HitTarget::Kind::Message, mark.message, sent.node, sent.peer}, false);
}

} // namespace

bool StepAxisView::isPending(EventId message) const
{
    return pending && std::ranges::find(*pending, message, &PendingMark::message) != pending->end();
}

double pendingWidthOf(const TimeScale& scale)
{
    return std::clamp(0.36 * scale.plotWidth(), 150.0, 460.0);
}

void drawPendingArea(TimelineFrame& frame)
{
    const auto& scale = frame.scale;
    const double left = std::max(scale.steps->positions.back().x, scale.gutter);
    if (left >= scale.width) {
        return;
    }
    frame.drawing.add(
        RectItem{{left, 20, scale.width - left, scale.height - 21}, 6, {ColorRole::Faint, 0.13}});
    for (const auto& [lane, y] : frame.laneY) {
        frame.drawClippedLine({left, y}, {scale.width - 4, y}, {ColorRole::Line, 1, Dash::Dashed},
                              false, {}, false);
    }
    frame.drawing.add(fitText(frame.measure,
                              {{scale.width - 8, 32},
                               frame.options.vocabulary.translate("pending: click to choose"),
                               ColorRole::Muted,
                               10.5,
                               Typeface::Ui,
                               Align::Right},
                              std::max(scale.width - left - 16, 0.0)));
}

void drawPendingMarks(TimelineFrame& frame, const std::vector<PendingMark>& marks, double left)
{
    std::map<NodeId, std::vector<const PendingMark*>> byLane;
    for (const auto& mark : marks) {
        if (frame.yOf(mark.node)) {
            byLane[frame.laneOf(mark.node)].push_back(&mark);
        }
    }
    std::vector<PlacedPendingMark> placed;
    for (const auto& [lane, own] : byLane) {
        placePendingMarks(frame, own, {left, frame.laneYOf(lane)}, placed);
    }
    for (const auto& each : placed) {
        drawPendingArrow(frame, each);
    }
    for (const auto& [mark, box, label] : placed) {
        const Stroke outline{mark->color, 1.1, mark->isSelected ? Dash::Solid : Dash::Dashed,
                             mark->isFaint ? 0.5 : 1};
        frame.drawing.add(RectItem{box,
                                   box.height / 2,
                                   {mark->isSelected ? mark->color : ColorRole::Panel},
                                   true,
                                   outline,
                                   true},
                          hitTargetOfPending(*mark));
        frame.drawing.add(label, hitTargetOfPending(*mark));
    }
}

} // namespace lightcone::render
