#include "engine/render/timeline/overview_marks.h"

#include "engine/render/drawing/fitting.h"

#include <algorithm>
#include <cmath>

namespace lightcone::render {
namespace {

/// The labels of meters reserve no space, so the drawn texts are checked themselves.
bool meetsOtherText(const OverviewFrame& frame, Point at, const std::string& label)
{
    const auto bounds =
        textBounds(frame.measure,
                   TextItem{at, label, ColorRole::Text, OverviewFrame::fontSize, Typeface::UiBold});
    return std::ranges::any_of(frame.drawing.items, [&](const DrawingItem& item) {
        const auto* text = std::get_if<TextItem>(&item.shape);
        return text != nullptr && std::abs(text->at.y - at.y) < 2 * OverviewFrame::fontSize
            && textBounds(frame.measure, *text).overlaps(bounds);
    });
}

} // namespace

void drawDecisionMarks(OverviewFrame& frame, const std::vector<NodeId>& nodes, double y,
                       double pitch)
{
    constexpr double size = 7;
    std::vector<const DecisionMark*> marks;
    for (const auto& mark : frame.options.decisions) {
        // A band that begins with the step, such as that of a new leader, already shows the step.
        const auto beginsBand = [&] {
            return mark.decision != node::Decision::Loss
                && std::ranges::any_of(frame.index.rolesOf(mark.node), [&](const TimeSpan& span) {
                       return span.event == mark.event && span.tone == describe::Tone::Strong;
                   });
        };
        if (std::ranges::contains(nodes, mark.node) && mark.event <= frame.index.size()
            && mark.at >= frame.scale.first && mark.at <= frame.scale.last() && !beginsBand()) {
            marks.push_back(&mark);
        }
    }
    // Where marks would overlap, the gravest decision stays.
    std::ranges::stable_sort(marks, std::ranges::greater{}, &DecisionMark::decision);
    const double top = y - std::min(10.0, (pitch - 3) / 2);
    std::vector<double> taken;
    for (const auto* mark : marks) {
        const double x = frame.x(mark->at);
        if (std::ranges::any_of(taken, [x](double other) { return std::abs(other - x) < size; })) {
            continue;
        }
        taken.push_back(x);
        const auto color = mark->decision == node::Decision::Loss ? ColorRole::Bad
            : mark->decision == node::Decision::Unusual           ? ColorRole::Cursor
                                                                  : ColorRole::Good;
        const auto target =
            frame.hitTargetOf(HitTarget::Kind::Event, mark->event, mark->node, mark->tip);
        // The mark sits on the band's upper edge, so that it hides no letter of the band's label.
        frame.drawing.add(RectItem{{x - size / 2, top - size / 2, size, size}, size / 2, {color}},
                          target);
        for (const double baseline : {top - 3, top + 5}) {
            const Point at{x + size, baseline};
            if (!mark->label.empty() && !meetsOtherText(frame, at, mark->label)
                && frame.tryDrawLabel(at, mark->label, color, target)) {
                // The plate keeps a partition's wall from striking the label through.
                auto& items = frame.drawing.items;
                const auto box = textBounds(frame.measure, std::get<TextItem>(items.back().shape));
                items.insert(std::prev(items.end()),
                             DrawingItem{RectItem{box, 3, {ColorRole::Panel}}, target});
                break;
            }
        }
    }
}

} // namespace lightcone::render
