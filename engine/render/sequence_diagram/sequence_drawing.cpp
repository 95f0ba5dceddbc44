#include "engine/render/diagram/diagram_painter.h"
#include "engine/render/drawing/fitting.h"
#include "engine/render/sequence_diagram/sequence_diagram.h"

#include <algorithm>
#include <utility>

/// Paints the picture of a sequence diagram, with its lanes and bars.
namespace lightcone::render {
namespace {

class SequenceDrawer
{
public:
    /// `height` is 0 if the height is unlimited. `wrapWidth` is 0 for a single row.
    SequenceDrawer(const SequenceDiagram& diagram, double height, double wrapWidth,
                   const TextMeasure& measure)
        : m_diagram(diagram)
        , m_measure(measure)
    {
        for (const auto& lane : diagram.lanes) {
            m_left = std::max(m_left, measure.width(lane.name, Typeface::UiBold, nameSize) + 16);
        }
        m_left = std::min(m_left, 150.0);
        const auto lanes = diagram.lanes.size();
        RoundRows rows{RoundRows::maxCount,
                       height <= 0 || roundRowsWithin(lanes, height).hasTwoLines};
        layOut(rows, height, wrapWidth);
        rows.count = usedRoundRows(m_layout);
        layOut(rows, height, wrapWidth);
        // Move the lanes of a wrapped figure closer together until all rows fit on one page, below
        // the page's text.
        constexpr double pageHeight = 900;
        constexpr double minSpacing = 27;
        while (wrapWidth > 0 && m_spacing > minSpacing
               && static_cast<double>(m_layout.rows.size()) * m_geometry.height > pageHeight) {
            m_spacing -= 7;
            layOut(rows, height, wrapWidth);
        }
        // If the figure still exceeds a page, first break rows within arrows, and then move the
        // lanes closer together.
        constexpr double rowGap = 18;
        constexpr double minPackedSpacing = 20;
        while (wrapWidth > 0 && m_layout.rows.size() > 1 && m_spacing > minPackedSpacing
               && static_cast<double>(m_layout.rows.size()) * (m_geometry.height + rowGap)
                   > pageHeight) {
            if (std::exchange(m_packsRows, true)) {
                m_spacing = std::max(minPackedSpacing, m_spacing - 3.5);
            }
            layOut(rows, height, wrapWidth);
        }
    }

    [[nodiscard]] double neededWidth() const { return m_left + m_layout.extent + 4; }

    /// Draws the rows of a wrapped diagram, scaled down if the widest row exceeds the width.
    [[nodiscard]] std::vector<Drawing> drawRows(double width) const
    {
        double widest = width;
        for (const auto& row : m_layout.rows) {
            widest = std::max(widest, m_left + row.right - row.left + PlacedRow::letterWidth);
        }
        std::vector<Drawing> drawings;
        for (const auto& row : m_layout.rows) {
            auto& drawing =
                drawings.emplace_back(draw(row.left, m_left + row.right - row.left, {}));
            drawing.enlarge(width / widest, {});
            drawing.height *= width / widest;
            drawing.width = width;
        }
        return drawings;
    }

    /// Draws the part of the layout that begins at x = `from`.
    [[nodiscard]] Drawing draw(double from, double width, EventId cursor) const
    {
        Drawing drawing{width, m_geometry.height, {}};
        const DiagramViewport view{m_left - from, m_left, width};
        const DiagramPainter painter(m_diagram.picture, m_layout, m_geometry, view, m_measure);
        painter.paintBackground(drawing);
        drawLanes(drawing, view);
        painter.paintForeground(drawing);
        if (cursor) {
            drawCursor(drawing, view, cursor);
        }
        return drawing;
    }

private:
    static constexpr double nameSize = 12.5;

    void layOut(RoundRows rows, double height, double wrapWidth)
    {
        const auto lanes = static_cast<double>(std::max<std::size_t>(m_diagram.lanes.size(), 1));
        const double margins = laneMargins + rows.height();
        const double spacing =
            height > 0 ? std::clamp((height - margins) / lanes, 24.0, 66.0) : m_spacing;
        m_geometry = diagramGeometryFor(m_diagram.lanes.size(),
                                        margins - DiagramGeometry::footerHeight + spacing / 2,
                                        spacing, std::max(height, margins + spacing * lanes), rows);
        m_geometry.fontSize = std::min(m_geometry.fontSize, 11.5);
        m_geometry.spacingFactor = height > 0 ? 1 : m_spacing / 48; // The arrows keep their slope.
        m_geometry.rowWidth = wrapWidth > 0 ? wrapWidth - m_left - PlacedRow::letterWidth : 0;
        if (m_packsRows) {
            m_geometry.packsRows = true;
            m_geometry.overlongRowFactor = 1.06;
            m_geometry.lanes.boxHeight = std::max(m_geometry.lanes.boxHeight, 15.0);
        }
        m_layout = layOutDiagram(m_diagram.picture, m_geometry, m_measure);
    }

    /// Returns the index of the last step up to and including the event; nullopt if there is none.
    [[nodiscard]] std::optional<std::size_t> stepAt(EventId event) const
    {
        const auto& steps = m_diagram.picture.steps;
        const auto next = std::ranges::upper_bound(steps, event, {}, &DiagramStep::event);
        return next != steps.begin() ? std::optional<std::size_t>(next - steps.begin() - 1)
                                     : std::nullopt;
    }

    [[nodiscard]] double xOf(EventId event) const
    {
        const auto step = stepAt(event);
        return step ? m_layout.steps[*step].rect.x : 0;
    }

    void drawLanes(Drawing& drawing, DiagramViewport view) const
    {
        for (std::size_t i = 0; i < m_diagram.lanes.size(); ++i) {
            const auto& lane = m_diagram.lanes[i];
            const double y = m_geometry.lanes.y(i);
            drawing.add(LineItem{{view.left, y}, {view.right, y}, {ColorRole::Line, 1.3}});
            drawing.add(
                fitText(m_measure,
                        {{4, y + 4}, lane.name, ColorRole::Text, nameSize, Typeface::UiBold},
                        m_left - 8),
                {HitTarget::Kind::Lane, {}, lane.node});
            for (const auto& bar : m_diagram.bars) {
                const double left = std::max(xOf(bar.from) + view.offset, view.left);
                const double right =
                    bar.to ? std::min(xOf(bar.to) + view.offset, view.right) : view.right;
                if (bar.node == lane.node && left < right) {
                    drawing.add(RectItem{{left, y - 3.5, right - left, 7}, 3, {bar.color, 0.25}},
                                {HitTarget::Kind::Event, bar.from, bar.node});
                }
            }
        }
    }

    /// Outlines the step that contains the cursor's event, or that sent the event's message.
    void drawCursor(Drawing& drawing, DiagramViewport view, EventId cursor) const
    {
        const auto& arrows = m_diagram.picture.arrows;
        const auto arrow = std::ranges::find_if(arrows, [&](const DiagramArrow& each) {
            return each.hitTarget.event == cursor
                || (each.hitTarget.last == cursor && !each.target);
        });
        const auto step = arrow != arrows.end() && arrow->source ? arrow->source : stepAt(cursor);
        auto rect = step ? m_layout.steps[*step].rect : Rect{};
        rect.x += view.offset;
        if (step && m_diagram.picture.steps[*step].lane) {
            drawing.add(RectItem{rect.grown(2.5), 7, {}, false, {ColorRole::Cursor, 1.6}, true});
        }
        const double top = m_geometry.headerHeight();
        drawing.add(LineItem{{rect.x, top},
                             {rect.x, top + DiagramGeometry::foldCountHeight},
                             {ColorRole::Cursor, 1.4},
                             true},
                    {HitTarget::Kind::Cursor});
    }

    const SequenceDiagram& m_diagram;
    const TextMeasure& m_measure;
    double m_left = 40; ///< where the lanes begin
    /// The lane spacing if no height is given.
    double m_spacing = m_diagram.lanes.size() > 8 ? 34 : 48;
    bool m_packsRows = false;
    DiagramGeometry m_geometry;
    DiagramLayout m_layout;
};

} // namespace

Drawing drawSequenceDiagram(const SequenceDiagram& diagram, const SequenceDrawOptions& options,
                            const TextMeasure& measure)
{
    if (diagram.lanes.empty()) {
        return {options.width, options.height, {}};
    }
    const SequenceDrawer drawer(diagram, options.height, 0, measure);
    return drawer.draw(-4, std::max(options.width, drawer.neededWidth() + 4), options.cursor);
}

std::vector<Drawing> drawSequenceRows(const SequenceDiagram& diagram, double width,
                                      const TextMeasure& measure)
{
    if (diagram.picture.steps.empty() || diagram.lanes.empty()) {
        return {};
    }
    // Slightly smaller text reads better than a second row with only the last steps.
    constexpr double minScale = 0.92;
    auto rows = SequenceDrawer(diagram, 0, width / minScale, measure).drawRows(width);
    return rows.size() == 1 ? rows : SequenceDrawer(diagram, 0, width, measure).drawRows(width);
}

} // namespace lightcone::render
