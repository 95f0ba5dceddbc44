#include "engine/render/diagram/diagram_painter.h"

#include "engine/render/diagram/figure_spans.h"
#include "engine/render/drawing/fitting.h"
#include "engine/render/drawing/vocabulary.h"
#include "engine/render/timeline/guesses.h"

#include <algorithm>
#include <cmath>
#include <map>
#include <set>

namespace lightcone::render {
namespace {

constexpr double countSize = 10.5;

double opacityOf(Prominence prominence)
{
    return prominence == Prominence::Faint ? 0.38 : 1;
}

/// Adds the part of a line that lies within the viewport.
void addClippedLine(Drawing& drawing, LineItem line, DiagramViewport view, const HitTarget& target,
                    bool isDimmed)
{
    const Point from{line.from.x + view.offset, line.from.y};
    const Point to{line.to.x + view.offset, line.to.y};
    if (to.x < view.left || from.x > view.right) {
        return;
    }
    const auto pointAt = [&](double x) {
        return Point{x, from.y + (to.y - from.y) * (x - from.x) / (to.x - from.x)};
    };
    line.from = from.x < view.left ? pointAt(view.left) : from;
    line.to = to.x > view.right ? pointAt(view.right) : to;
    line.arrow = line.arrow && to.x <= view.right;
    drawing.add(line, target, isDimmed);
}

void paintDot(Drawing& drawing, const DiagramStep& step, const Rect& rect)
{
    const double radius = rect.width / 2;
    const double opacity =
        opacityOf(step.prominence) * (step.density == StepDensity::Full ? 1 : 0.6);
    const auto color = step.hasLostWrite ? ColorRole::Bad : ColorRole::Muted;
    const bool isRing = step.isTimer && step.density != StepDensity::Background;
    drawing.add(EllipseItem{rect.centre(),
                            radius - (isRing ? 0.6 : 0),
                            radius - (isRing ? 0.6 : 0),
                            isRing ? Fill{ColorRole::Background} : Fill{color, opacity},
                            true,
                            {color, 1.4, Dash::Solid, opacity},
                            isRing},
                step.hitTarget, step.prominence == Prominence::Dimmed);
}

/// A count of folded items. Counts whose labels would overlap are merged into their sum.
struct MergedCount
{
    double x = 0;
    std::uint64_t count = 0;
    HitTarget hitTarget{};
};

void addMerging(std::vector<MergedCount>& counts, const MergedCount& next, double minDistance)
{
    if (counts.empty() || next.x - counts.back().x >= minDistance) {
        counts.push_back(next);
    } else {
        counts.back().count += next.count;
        counts.back().hitTarget.last = next.hitTarget.last;
    }
}

} // namespace

void paintStep(Drawing& drawing, const DiagramStep& step, const PlacedStep& placed,
               DiagramViewport view, const TextMeasure& measure)
{
    auto rect = placed.rect;
    rect.x += view.offset;
    const double left = std::max(rect.x, view.left);
    const double right = std::min(rect.x + rect.width, view.right);
    const bool isWhole = left == rect.x && right == rect.x + rect.width;
    if (step.isInvisible || left >= right || (placed.isDot && !isWhole)) {
        return;
    }
    if (placed.isDot) {
        return paintDot(drawing, step, rect);
    }
    constexpr double cutPadding = 4;
    TextItem cutText;
    if (!isWhole) {
        if (!placed.texts.empty()) {
            cutText = fitText(measure, placed.texts.front().item, right - left - 2 * cutPadding);
        }
        if (placed.texts.empty() || cutText.text != placed.texts.front().item.text) {
            // The dot is at the visible end of the box, where the step's arrows are attached.
            constexpr double size = 6;
            const double x = left == rect.x ? left : right - size;
            if (right - left >= size) {
                paintDot(drawing, step, {x, rect.centre().y - size / 2, size, size});
            }
            return;
        }
    }
    const bool isDimmed = step.prominence == Prominence::Dimmed;
    const double opacity = opacityOf(step.prominence);
    const auto color = step.hasLostWrite ? ColorRole::Bad : step.color;
    const auto dash = step.hasLostWrite ? Dash::Dashed : step.outline;
    const Rect box{left, rect.y, right - left, rect.height};
    drawing.add(RectItem{box, 5, {ColorRole::Background}});
    drawing.add(RectItem{box,
                         5,
                         {color, (dash == Dash::Solid ? 0.16 : 0.04) * opacity},
                         true,
                         {color, 1.1, dash, opacity},
                         true},
                step.hitTarget, isDimmed);
    const double middle = rect.y + rect.height / 2;
    const auto addText = [&](TextItem text, double x, const HitTarget& target) {
        text.at = {x, middle + text.at.y};
        text.opacity = step.prominence == Prominence::Faint ? 0.45 : 1;
        text.struck = text.struck || (step.hasLostWrite && text.face != Typeface::Data);
        drawing.add(std::move(text), target, isDimmed);
    };
    if (!isWhole) {
        return addText(std::move(cutText), box.x + cutPadding, placed.texts.front().hitTarget);
    }
    if (step.icon || step.isTimer) {
        const auto iconColor = step.prominence == Prominence::Faint ? ColorRole::Faint
            : step.icon                                             ? step.color
                                                                    : ColorRole::Muted;
        drawing.add(IconItem{step.icon.value_or(IconKind::Clock),
                             {rect.x + 12, middle},
                             std::min(13.0, rect.height - 2),
                             iconColor},
                    step.hitTarget, isDimmed);
    }
    for (const auto& [relative, target] : placed.texts) {
        addText(relative, rect.x + relative.at.x, target);
    }
}

DiagramPainter::DiagramPainter(const MessageDiagram& diagram, const DiagramLayout& layout,
                               const DiagramGeometry& geometry, DiagramViewport view,
                               const TextMeasure& measure)
    : m_diagram(diagram)
    , m_layout(layout)
    , m_geometry(geometry)
    , m_view(view)
    , m_measure(measure)
{
}

bool DiagramPainter::isInside(double left, double right) const
{
    return left >= m_view.left && right <= m_view.right;
}

/// Returns false if the lane is scrolled out of the picture.
bool DiagramPainter::showsLane(std::size_t lane) const
{
    const double y = m_geometry.lanes.y(lane);
    const double half = m_geometry.lanes.boxHeight / 2;
    return y - half >= m_geometry.headerHeight() && y + half <= m_geometry.height;
}

void DiagramPainter::paintBackground(Drawing& drawing) const
{
    const double top = m_geometry.headerHeight();
    const double bottom = m_geometry.height;
    const bool coversLastLane =
        m_geometry.lanes.y(m_geometry.lanes.count - 1) + m_geometry.lanes.boxHeight / 2
        > bottom - 12;
    for (std::size_t i = 0; i < m_diagram.intervals.size(); ++i) {
        const auto& interval = m_diagram.intervals[i];
        const double left = std::max(m_layout.intervals[i].left + m_view.offset, m_view.left);
        const double right = std::min(m_layout.intervals[i].right + m_view.offset, m_view.right);
        if (!interval.isShaded || left >= right) {
            continue;
        }
        drawing.add(RectItem{{left, top, right - left, bottom - top - 1}, 5, interval.fill},
                    interval.hitTarget);
        const bool isEmpty =
            interval.after == interval.last || interval.hitTarget.kind == HitTarget::Kind::Fold;
        if (!interval.duration.empty() && (isEmpty || !coversLastLane)
            && m_measure.width(interval.duration, Typeface::Ui, countSize) <= right - left) {
            drawing.add(TextItem{{(left + right) / 2, bottom - 4},
                                 interval.duration,
                                 interval.textColor,
                                 countSize,
                                 Typeface::Ui,
                                 Align::Centre},
                        interval.hitTarget);
        }
    }
}

void DiagramPainter::paintArrows(Drawing& drawing) const
{
    // Of the arrows that pass a whole row of a figure on one line, only one would be visible.
    std::set<double> passingHeights;
    const auto isHidden = [&](const ArrowPath& path) {
        const auto next =
            std::ranges::lower_bound(path, m_view.left - m_view.offset, {}, &Point::x);
        return m_geometry.isFigure() && next != path.begin() && next != path.end()
            && next->x + m_view.offset > m_view.right && !passingHeights.insert(next->y).second;
    };
    for (const bool isProminent : {false, true}) {
        for (std::size_t i = 0; i < m_diagram.arrows.size(); ++i) {
            const auto& arrow = m_diagram.arrows[i];
            if ((arrow.prominence == Prominence::Normal && arrow.stroke.width > 1) == isProminent
                && !isHidden(m_layout.arrows[i])) {
                paintArrow(drawing, arrow, m_layout.arrows[i]);
            }
        }
    }
}

void DiagramPainter::paintForeground(Drawing& drawing) const
{
    paintArrows(drawing);
    for (std::size_t i = 0; i < m_diagram.steps.size(); ++i) {
        if (const auto& step = m_diagram.steps[i]; step.lane && showsLane(*step.lane)) {
            paintStep(drawing, step, m_layout.steps[i], m_view, m_measure);
        }
    }
    paintChoices(drawing);
    // Cover the arrows of scrolled-out lanes, which would reach into the header.
    if (m_geometry.lanes.count > 0 && !showsLane(0)) {
        drawing.add(
            RectItem{{m_view.left, 0, m_view.right - m_view.left, m_geometry.headerHeight()},
                     0,
                     {ColorRole::Background}});
    } else {
        paintFoldedMessages(drawing);
    }
    for (std::size_t i = 0; i < m_diagram.steps.size(); ++i) {
        if (!m_diagram.steps[i].lane) {
            paintNetworkFault(drawing, m_diagram.steps[i], m_layout.steps[i]);
        }
    }
    for (std::size_t i = 0; i < m_diagram.rounds.size(); ++i) {
        paintRound(drawing, m_diagram.rounds[i], m_layout.rounds[i]);
    }
    paintFoldedRounds(drawing);
    paintCutArrowLetters(drawing);
}

void DiagramPainter::paintArrow(Drawing& drawing, const DiagramArrow& arrow,
                                const ArrowPath& path) const
{
    if (path.empty() || path.back().x + m_view.offset < m_view.left
        || path.front().x + m_view.offset > m_view.right) {
        return;
    }
    const bool isDimmed = arrow.prominence == Prominence::Dimmed;
    const bool hasCross = isLost(arrow.end);
    auto stroke = arrow.stroke;
    stroke.opacity =
        std::min(stroke.opacity, opacityOf(arrow.prominence) * 0.9 + (stroke.width > 2 ? 0.1 : 0));
    if ((arrow.end == ArrowEnd::InFlight || arrow.end == ArrowEnd::Unknown)
        && stroke.dash == Dash::Solid) {
        stroke.dash = Dash::Dashed;
    }
    for (std::size_t i = 1; i < path.size() && arrow.hasHalo; ++i) {
        addClippedLine(drawing, {path[i - 1], path[i], {ColorRole::Cursor, 7, Dash::Solid, 0.25}},
                       m_view, arrow.hitTarget, isDimmed);
    }
    for (std::size_t i = 1; i < path.size(); ++i) {
        const bool hasHead = i + 1 == path.size() && !hasCross && arrow.end != ArrowEnd::Unknown;
        addClippedLine(drawing, {path[i - 1], path[i], stroke, hasHead}, m_view, arrow.hitTarget,
                       isDimmed);
    }
    const Point tail{path.front().x + m_view.offset, path.front().y};
    const Point head{path.back().x + m_view.offset, path.back().y};
    if (hasCross && isInside(head.x, head.x)) {
        drawing.add(
            IconItem{IconKind::MessageLost, head, m_geometry.isFigure() ? 12. : 9., ColorRole::Bad},
            arrow.hitTarget, arrow.prominence != Prominence::Normal);
    }
    if (arrow.hasGuessedCause && isInside(tail.x, tail.x)) {
        drawing.add(guessedCauseMarker({tail.x + 3, tail.y}, stroke.color), arrow.hitTarget,
                    isDimmed);
    }
}

void DiagramPainter::paintNetworkFault(Drawing& drawing, const DiagramStep& step,
                                       const PlacedStep& placed) const
{
    const auto& lanes = m_geometry.lanes;
    const double left = placed.rect.x + m_view.offset;
    const double x = left + 12;
    const double middle = m_geometry.top + placed.rect.centre().y;
    if (!isInside(x - 7, x + 7)) {
        return;
    }
    const double opacity = opacityOf(step.prominence);
    const bool isDimmed = step.prominence == Prominence::Dimmed;
    const double top = m_geometry.headerHeight() + DiagramGeometry::foldCountHeight + 3;
    const double bottom = m_geometry.height - DiagramGeometry::footerHeight;
    const auto yOf = [&](std::size_t lane) {
        return std::clamp(lanes.y(lane), std::min(top, bottom), bottom);
    };
    drawing.add(LineItem{{x, step.link ? yOf(step.link->first) : top},
                         {x, step.link ? yOf(step.link->second) : bottom},
                         {step.color, 1.4, Dash::Dashed, 0.8 * opacity}},
                step.hitTarget, isDimmed);
    drawing.add(IconItem{step.icon.value_or(IconKind::Star), {x, middle}, 14, step.color},
                step.hitTarget, isDimmed);
    for (const auto& [relative, target] : placed.texts) {
        auto text = relative;
        text.at = {left + text.at.x, middle + text.at.y};
        text.opacity = opacity;
        if (isInside(left, left + placed.rect.width)) {
            drawing.add(std::move(text), target, isDimmed);
        }
    }
}

void DiagramPainter::paintChoices(Drawing& drawing) const
{
    std::map<std::size_t, std::pair<double, std::uint64_t>> overflow; ///< x and count by lane
    for (std::size_t i = 0; i < m_diagram.choices.size(); ++i) {
        const auto& choice = m_diagram.choices[i];
        const auto& chip = m_layout.choices[i];
        auto& [next, count] = overflow.try_emplace(choice.lane, m_layout.end + 16, 0).first->second;
        if (!chip) {
            ++count;
            continue;
        }
        next = chip->right() + 6;
        auto rect = chip->rect;
        rect.x += m_view.offset;
        if (!showsLane(choice.lane) || !isInside(rect.x, rect.x + rect.width)) {
            continue;
        }
        const bool isFilled = choice.isSelected && !choice.icon;
        const auto textColor = isFilled ? ColorRole::Background : choice.color;
        drawing.add(RectItem{choice.isSelected && choice.icon ? rect.grown(2) : rect,
                             rect.height / 2 + 2,
                             {choice.isSelected ? choice.color : ColorRole::Panel},
                             true,
                             {choice.color, 1.1, Dash::Solid, choice.isFaint ? 0.45 : 1},
                             !choice.icon},
                    choice.hitTarget);
        if (choice.icon) {
            drawing.add(IconItem{*choice.icon, rect.centre(), rect.height - 4, textColor},
                        choice.hitTarget);
        }
        for (const auto& [relative, target] : chip->texts) {
            auto text = relative;
            text.at = {rect.x + text.at.x, rect.centre().y + text.at.y};
            text.color = textColor;
            drawing.add(std::move(text), target);
        }
    }
    for (const auto& [lane, rest] : overflow) {
        const double x = rest.first + m_view.offset;
        if (rest.second > 0 && showsLane(lane) && isInside(x, x + 20)) {
            drawing.add(TextItem{{x, m_geometry.lanes.y(lane) + 4},
                                 "+" + withThousandsSeparators(rest.second),
                                 ColorRole::Muted,
                                 countSize});
        }
    }
}

void DiagramPainter::paintRound(Drawing& drawing, const DiagramRound& round,
                                const PlacedRound& placed) const
{
    const auto& rows = m_geometry.roundRows;
    const double left = placed.left + m_view.offset;
    const double right = placed.right + m_view.offset;
    if (!placed.row || left > m_view.right || right < m_view.left + 8) {
        return;
    }
    const bool isDimmed = round.prominence == Prominence::Dimmed;
    const double opacity = opacityOf(round.prominence);
    const double y =
        m_geometry.headerHeight() - rows.rowHeight() * static_cast<double>(*placed.row) - 5;
    const bool isOpen = !round.end || placed.isCutOff;
    const Stroke solid{round.color, 1.6, Dash::Solid, opacity};
    const Stroke line{round.color, 1.6, isOpen ? Dash::Dashed : Dash::Solid, opacity};
    addClippedLine(drawing, {{placed.left, y}, {placed.right, y}, line}, m_view, round.hitTarget,
                   isDimmed);
    addClippedLine(drawing, {{placed.left, y}, {placed.left, y + 4}, solid}, m_view,
                   round.hitTarget, isDimmed);
    if (!isOpen) {
        addClippedLine(drawing, {{placed.right, y}, {placed.right, y + 4}, solid}, m_view,
                       round.hitTarget, isDimmed);
    }
    paintRoundLabel(drawing, round, placed, y);
}

/// `y` is the height of the round's bracket.
void DiagramPainter::paintRoundLabel(Drawing& drawing, const DiagramRound& round,
                                     const PlacedRound& placed, double y) const
{
    const auto& rows = m_geometry.roundRows;
    const double left = placed.left + m_view.offset;
    const double x = std::max(left, m_view.left + (m_geometry.isFigure() ? 0 : 4));
    // The edge of the picture shortens no text, so a label that crosses the edge is left out.
    const double room =
        std::min(placed.labelLimit - placed.left - 6, m_geometry.maxRoundLabelWidth());
    const double limit = std::min(placed.labelLimit + m_view.offset, m_view.right + 0.5);
    const auto tryAdd = [&](TextItem text) {
        text.opacity = std::max(opacityOf(round.prominence), 0.45);
        const double width = textBounds(m_measure, text).width;
        const bool fits = !text.text.empty() && text.at.x + width <= limit;
        if (fits) {
            drawing.add(std::move(text), round.hitTarget, round.prominence == Prominence::Dimmed);
        }
        return fits ? width : 0;
    };
    // In the window, a caption may still appear, and must not move the title.
    const bool hasLineBelow = rows.hasTwoLines && !(m_geometry.isFigure() && round.result.empty());
    const double titleWidth = tryAdd(fitText(m_measure,
                                             {{x, y - (hasLineBelow ? 19 : 5)},
                                              round.title,
                                              round.color,
                                              m_geometry.roundTitleSize(),
                                              Typeface::UiBold},
                                             room));
    if (titleWidth == 0) {
        return;
    }
    const double indent = rows.hasTwoLines ? 0 : titleWidth + 8;
    const double size = m_geometry.roundResultSize();
    const double smaller = std::max(size - 1, 9.5);
    // A page may scale a figure down, so its captions shrink less than the window's.
    const double smallest = m_geometry.isFigure() ? smaller : 9.5;
    // A caption that loses words could state something false, so only whole forms are tried.
    for (const auto& form : {round.result, round.shortResult, shortForm(round.result)}) {
        for (const double formSize : {size, smaller, smallest}) {
            if (m_measure.width(form, Typeface::Ui, formSize) <= room - indent
                && tryAdd({{x + indent, y - 5}, form, round.resultColor, formSize}) > 0) {
                return;
            }
        }
    }
}

/// Marks the arrows that leave or enter a row of a figure, with the same letter on both sides.
void DiagramPainter::paintCutArrowLetters(Drawing& drawing) const
{
    const auto& rows = m_layout.rows;
    const auto row =
        std::ranges::lower_bound(rows, m_view.left - m_view.offset - 1, {}, &PlacedRow::left);
    if (row == rows.end()) {
        return;
    }
    constexpr double radius = 6.5;
    const auto paint = [&](const PlacedRow& cutRow, double x) {
        for (const auto& [index, y, letter] : cutRow.cutArrows) {
            const auto color = m_diagram.arrows[index].stroke.color;
            if (letter != 0) {
                drawing.add(EllipseItem{
                    {x, y}, radius, radius, {ColorRole::Background}, true, {color, 1}, true});
                drawing.add(TextItem{{x, y + 3.3},
                                     std::string(1, letter),
                                     color,
                                     11.5,
                                     Typeface::UiBold,
                                     Align::Centre});
            }
        }
    };
    paint(*row, m_view.right + radius);
    if (row != rows.begin()) {
        paint(*std::prev(row), m_view.left - radius);
    }
}

/// Draws the counts of folded rounds in the top row. A count moves right to avoid a fault's label.
void DiagramPainter::paintFoldedRounds(Drawing& drawing) const
{
    constexpr double width = 76;
    std::vector<const PlacedStep*> faults;
    for (std::size_t i = 0; i < m_diagram.steps.size(); ++i) {
        if (!m_diagram.steps[i].lane) {
            faults.push_back(&m_layout.steps[i]);
        }
    }
    std::vector<MergedCount> counts;
    for (std::size_t i = 0; i < m_diagram.rounds.size() && m_geometry.roundRows.count > 0; ++i) {
        double x = m_layout.rounds[i].left;
        if (m_layout.rounds[i].row || !isInside(x + m_view.offset, x + m_view.offset)) {
            continue;
        }
        for (const auto* fault : faults) {
            x = x < fault->right() && x + width > fault->rect.x ? fault->right() + 4 : x;
        }
        addMerging(counts, {x + m_view.offset, 1, m_diagram.rounds[i].hitTarget}, width);
    }
    for (const auto& [x, count, target] : counts) {
        auto text = fillPlaceholders(count == 1 ? m_diagram.oneFoldedRound : m_diagram.foldedRounds,
                                     {withThousandsSeparators(count)});
        if (isInside(x, x + m_measure.width(text, Typeface::Ui, countSize))) {
            drawing.add(
                TextItem{{x, m_geometry.top + 14}, std::move(text), ColorRole::Muted, countSize},
                target);
        }
    }
}

void DiagramPainter::paintFoldedMessages(Drawing& drawing) const
{
    constexpr double width = 46;
    std::vector<MergedCount> counts;
    for (std::size_t i = 0; i < m_diagram.intervals.size(); ++i) {
        const auto& interval = m_diagram.intervals[i];
        const double x =
            (m_layout.intervals[i].left + m_layout.intervals[i].right) / 2 + m_view.offset;
        if (interval.foldedMessages > 0 && isInside(x, x)) {
            addMerging(counts,
                       {std::clamp(x, m_view.left + width / 2,
                                   std::max(m_view.left + width / 2, m_view.right - width / 2)),
                        interval.foldedMessages, interval.hitTarget},
                       width);
        }
    }
    for (const auto& [x, count, target] : counts) {
        drawing.add(fitText(m_measure,
                            {{x, m_geometry.headerHeight() + DiagramGeometry::foldCountHeight},
                             "+" + withThousandsSeparators(count),
                             ColorRole::Muted,
                             countSize,
                             Typeface::Ui,
                             Align::Centre},
                            2 * width),
                    target);
    }
}

} // namespace lightcone::render
