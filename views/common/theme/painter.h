#pragma once

#include "engine/render/drawing/drawing.h"
#include "engine/render/drawing/palette.h"
#include "views/common/theme/theme.h"

#include <QColor>
#include <QFont>
#include <QImage>
#include <QRegion>

#include <array>
#include <map>
#include <tuple>

class QPainter;
class QWidget;

namespace lightcone::common::theme {

/// Paints drawings with the colours and fonts that the theme had when the painter was constructed.
/// Only one thread may use a painter at a time.
class Painter
{
public:
    explicit Painter(const Theme& theme);

    /// Replaces the theme's colours, for a picture that is not shown in the window. Call this
    /// before painting anything.
    void setPalette(const render::Palette& palette);

    /// Paints the drawing at its own size.
    void paint(QPainter& painter, const render::Drawing& drawing);

    /// Paints only the items that touch `region`. The caller must clip to the region.
    void paint(QPainter& painter, const render::Drawing& drawing, const QRegion& region);

    /// Renders the drawing on the background colour, with `pixelRatio` pixels per unit.
    [[nodiscard]] QImage renderImage(const render::Drawing& drawing, double pixelRatio);

    /// Renders the next frame of an animation: updates `frame`, which shows `before`, so that it
    /// shows `drawing`. `frame` must be null or come from this function.
    void repaint(QImage& frame, const render::Drawing& before, const render::Drawing& drawing,
                 double pixelRatio);

    [[nodiscard]] QColor colorOf(render::ColorRole color, double opacity = 1) const;

private:
    /// Lines with the same style are drawn in one call.
    using LineStyleKey = std::tuple<render::ColorRole, double, render::Dash, double>;
    /// The key of a cached disc: fill, opacity, radius, stroke, stroke width, scale.
    using DiscCacheKey = std::tuple<int, double, double, int, double, double>;

    void paintLines(QPainter& painter, const render::Drawing& drawing, std::size_t from,
                    std::size_t to, const QRegion* region);
    void paintItems(QPainter& painter, const render::Drawing& drawing, const QRegion* region);
    void paint(QPainter& painter, const render::LineItem& line, double opacity);
    void paint(QPainter& painter, const render::PathItem& path, double opacity);
    void paint(QPainter& painter, const render::RectItem& rect, double opacity);
    void paint(QPainter& painter, const render::EllipseItem& ellipse, double opacity);
    void paint(QPainter& painter, const render::ArcItem& arc, double opacity);
    void paint(QPainter& painter, const render::TextItem& text, double opacity);
    void paint(QPainter& painter, const render::IconItem& mark, double opacity);
    void paintOutline(QPainter& painter, const render::RectItem& rect, double opacity) const;
    bool paintInSlices(QPainter& painter, const render::RectItem& rect, double opacity);
    [[nodiscard]] QPen pen(const render::Stroke& stroke, double opacity) const;
    [[nodiscard]] const QFont& font(render::Typeface face, double size);

    std::array<QColor, render::colorRoleCount> m_colors;
    std::array<QFont, 3> m_faces;
    double m_pointsPerPixel = 0.75;
    std::map<std::pair<render::Typeface, double>, QFont> m_fonts;
    /// The key of a cached icon: kind, colour role, size, opacity, scale.
    using SymbolCacheKey = std::tuple<render::IconKind, render::ColorRole, double, double, double>;
    /// The key of a cached rounded box: the colours of fill and stroke, width, radius, scale.
    using BoxCacheKey = std::tuple<QRgb, QRgb, double, double, double>;
    std::map<BoxCacheKey, QImage> m_boxes;
    std::map<DiscCacheKey, QImage> m_discs;
    std::map<SymbolCacheKey, QImage> m_marks;
};

/// Paints a frame around a widget that has the focus. The frame is faint until the user presses Tab
/// in the widget's window.
void paintFocusFrame(QPainter& painter, const QWidget& widget, const Theme& theme);

} // namespace lightcone::common::theme
