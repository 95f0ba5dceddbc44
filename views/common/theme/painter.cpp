#include "views/common/theme/painter.h"

#include "engine/render/drawing/icons.h"
#include "views/common/theme/damage.h"

#include <QFontMetricsF>
#include <QPaintEngine>
#include <QPainter>
#include <QSemaphore>
#include <QThread>
#include <QThreadPool>
#include <QWidget>

#include <algorithm>
#include <cmath>
#include <functional>

namespace lightcone::common::theme {

using namespace render;

namespace {

/// The opacity of dimmed items.
constexpr double dim = 0.22;

Qt::PenStyle styleOf(Dash dash)
{
    switch (dash) {
    case Dash::Dashed:
        return Qt::CustomDashLine;
    case Dash::Dotted:
        return Qt::DotLine;
    case Dash::Solid:
        break;
    }
    return Qt::SolidLine;
}

QRectF toQt(const Rect& rect)
{
    return {rect.x, rect.y, rect.width, rect.height};
}

QPointF toQt(Point point)
{
    return {point.x, point.y};
}

/// Returns true for raster output, where cached images may replace shapes.
bool onPixels(const QPainter& painter)
{
    return painter.paintEngine()->type() == QPaintEngine::Raster;
}

/// Adds the arrowhead's triangle. Returns the end of the shaft.
QPointF addHead(QVector<QPointF>& heads, const LineItem& line)
{
    const double dx = line.to.x - line.from.x;
    const double dy = line.to.y - line.from.y;
    const double length = std::hypot(dx, dy);
    if (length < 2) {
        return toQt(line.to);
    }
    const double reach = std::min(8.0 + line.stroke.width, length);
    const double half = 2.4 + line.stroke.width / 2;
    const double ux = dx / length;
    const double uy = dy / length;
    const QPointF tip = toQt(line.to);
    const QPointF base(tip.x() - ux * reach, tip.y() - uy * reach);
    heads << tip << QPointF(base.x() - uy * half, base.y() + ux * half)
          << QPointF(base.x() + uy * half, base.y() - ux * half);
    return base;
}

bool coversAll(const QRegion& region, const Drawing& drawing)
{
    return (QRegion(QRectF(0, 0, drawing.width, drawing.height).toAlignedRect()) - region)
        .isEmpty();
}

bool liesIn(const QRegion* region, const DrawingItem& item)
{
    return region == nullptr || region->intersects(boundsOf(item.shape));
}

/// Runs `work` on a thread of Qt's global pool, and waits for it. On any other thread, Qt would
/// split each large translucent or antialiased shape across that pool. Splitting takes several
/// times as long as filling the shape directly.
void onPool(const std::function<void()>& work)
{
    auto& pool = *QThreadPool::globalInstance();
    if (pool.contains(QThread::currentThread())) {
        work();
        return;
    }
    QSemaphore done;
    pool.start([&] {
        work();
        done.release();
    });
    done.acquire();
}

} // namespace

Painter::Painter(const Theme& theme)
{
    for (std::size_t i = 0; i < render::colorRoleCount; ++i) {
        m_colors[i] = theme.colorOf(static_cast<ColorRole>(i));
    }
    for (const auto face : {Typeface::Ui, Typeface::UiBold, Typeface::Data}) {
        m_faces[static_cast<std::size_t>(face)] = theme.font(face, FontSize::body);
    }
    m_pointsPerPixel = m_faces[0].pointSizeF() / FontSize::body;
}

void Painter::setPalette(const render::Palette& palette)
{
    std::ranges::transform(palette.colors, m_colors.begin(),
                           [](const Rgb& rgb) { return QColor(rgb.red, rgb.green, rgb.blue); });
}

QColor Painter::colorOf(ColorRole color, double opacity) const
{
    auto colour = m_colors[static_cast<std::size_t>(color)];
    colour.setAlphaF(static_cast<float>(colour.alphaF() * opacity));
    return colour;
}

QPen Painter::pen(const Stroke& stroke, double opacity) const
{
    QPen pen(colorOf(stroke.color, stroke.opacity * opacity), stroke.width, styleOf(stroke.dash),
             Qt::FlatCap);
    if (stroke.dash == Dash::Dashed) {
        pen.setDashPattern({4 / stroke.width, 4 / stroke.width});
    }
    return pen;
}

const QFont& Painter::font(Typeface face, double size)
{
    const auto known = m_fonts.find({face, size});
    if (known != m_fonts.end()) {
        return known->second;
    }
    auto font = m_faces[static_cast<std::size_t>(face)];
    // Qt supports fractional sizes only in points.
    font.setPointSizeF(size * m_pointsPerPixel);
    return m_fonts.emplace(std::pair{face, size}, font).first->second;
}

QImage Painter::renderImage(const Drawing& drawing, double pixelRatio)
{
    const QSize size(std::max(1, static_cast<int>(std::ceil(drawing.width * pixelRatio))),
                     std::max(1, static_cast<int>(std::ceil(drawing.height * pixelRatio))));
    QImage image(size, QImage::Format_ARGB32_Premultiplied);
    image.setDevicePixelRatio(pixelRatio);
    image.fill(colorOf(ColorRole::Background));
    onPool([&] {
        QPainter painter(&image);
        paint(painter, drawing);
    });
    return image;
}

void Painter::repaint(QImage& frame, const Drawing& before, const Drawing& drawing,
                      double pixelRatio)
{
    const auto damage = damageBetween(before, drawing);
    if (frame.isNull() || frame.devicePixelRatio() != pixelRatio || coversAll(damage, drawing)) {
        frame = renderImage(drawing, pixelRatio);
    } else if (!damage.isEmpty()) {
        frame.reinterpretAsFormat(QImage::Format_ARGB32_Premultiplied);
        onPool([&] {
            QPainter painter(&frame);
            painter.setClipRegion(damage);
            painter.fillRect(damage.boundingRect().adjusted(-1, -1, 1, 1),
                             colorOf(ColorRole::Background));
            paint(painter, drawing, damage);
        });
    }
    frame.reinterpretAsFormat(QImage::Format_RGB32); // so that Qt copies it without blending
}

void Painter::paint(QPainter& painter, const Drawing& drawing)
{
    paintItems(painter, drawing, nullptr);
}

void Painter::paint(QPainter& painter, const Drawing& drawing, const QRegion& region)
{
    paintItems(painter, drawing, coversAll(region, drawing) ? nullptr : &region);
}

void Painter::paintItems(QPainter& painter, const Drawing& drawing, const QRegion* region)
{
    painter.setRenderHint(QPainter::Antialiasing);
    const auto& items = drawing.items;
    for (std::size_t i = 0; i < items.size();) {
        if (std::holds_alternative<LineItem>(items[i].shape)) {
            auto end = i + 1;
            while (end < items.size() && std::holds_alternative<LineItem>(items[end].shape)) {
                ++end;
            }
            paintLines(painter, drawing, i, end, region);
            i = end;
            continue;
        }
        const double opacity = items[i].dimmed ? dim : 1;
        if (liesIn(region, items[i])) {
            std::visit([&](const auto& shape) { paint(painter, shape, opacity); }, items[i].shape);
        }
        ++i;
    }
}

void Painter::paintLines(QPainter& painter, const Drawing& drawing, std::size_t from,
                         std::size_t to, const QRegion* region)
{
    struct Batch
    {
        QVector<QLineF> lines;
        QVector<QPointF> heads; ///< three corners per arrowhead
    };
    std::map<LineStyleKey, Batch> batches;
    for (auto i = from; i < to; ++i) {
        if (!liesIn(region, drawing.items[i])) {
            continue;
        }
        const auto& line = std::get<LineItem>(drawing.items[i].shape);
        const double opacity = line.stroke.opacity * (drawing.items[i].dimmed ? dim : 1);
        auto& batch = batches[{line.stroke.color, line.stroke.width, line.stroke.dash, opacity}];
        const auto end = line.arrow ? addHead(batch.heads, line) : toQt(line.to);
        batch.lines.append(QLineF(toQt(line.from), end));
    }
    for (const auto& [look, batch] : batches) {
        const auto& [color, width, dash, opacity] = look;
        painter.setPen(pen({color, width, dash, opacity}, 1));
        painter.drawLines(batch.lines);
        painter.setPen(Qt::NoPen);
        painter.setBrush(colorOf(color, std::min(1.0, opacity + 0.1)));
        for (qsizetype i = 0; i + 2 < batch.heads.size(); i += 3) {
            painter.drawConvexPolygon(batch.heads.constData() + i, 3);
        }
    }
}

void Painter::paint(QPainter& painter, const PathItem& path, double opacity)
{
    QPolygonF points;
    for (const auto& point : path.points) {
        points.append(toQt(point));
    }
    painter.setPen(path.stroke.width > 0 ? pen(path.stroke, opacity) : QPen(Qt::NoPen));
    painter.setBrush(path.filled ? QBrush(colorOf(path.fill.color, path.fill.opacity * opacity))
                                 : QBrush(Qt::NoBrush));
    if (path.closed) {
        painter.drawPolygon(points);
    } else {
        painter.drawPolyline(points);
    }
}

void Painter::paint(QPainter& painter, const RectItem& rect, double opacity)
{
    if (rect.filled && !rect.stroked && rect.radius == 0) {
        painter.setRenderHint(QPainter::Antialiasing, false);
        painter.fillRect(toQt(rect.rect), colorOf(rect.fill.color, rect.fill.opacity * opacity));
        painter.setRenderHint(QPainter::Antialiasing, true);
    } else if (!paintInSlices(painter, rect, opacity)) {
        paintOutline(painter, rect, opacity);
    }
}

/// Paints a rounded box as a nine-slice image, because antialiasing a large rounded box is slow.
/// The smallest box with the same corners is drawn once, and its middle row and column are
/// stretched. Returns false if the box cannot be painted this way.
bool Painter::paintInSlices(QPainter& painter, const RectItem& rect, double opacity)
{
    constexpr std::size_t maxBoxes = 512;
    const double ratio = painter.device()->devicePixelRatioF();
    const double width = rect.stroked ? rect.stroke.width : 0;
    const double margin = std::ceil(width / 2) + 1;
    const double corner = margin + std::ceil(std::max(rect.radius, width / 2)) + 1;
    const auto& place = rect.rect;
    const QRectF outer(std::round(place.x) - margin, std::round(place.y) - margin,
                       std::round(place.width) + 2 * margin, std::round(place.height) + 2 * margin);
    const auto& moved = painter.transform();
    const auto isWhole = [](double value) { return value == std::round(value); };
    const bool suits = onPixels(painter) && moved.type() <= QTransform::TxTranslate
        && isWhole(moved.dx()) && isWhole(moved.dy()) && isWhole(ratio) && corner <= 32
        && (!rect.stroked || rect.stroke.dash == Dash::Solid) && outer.width() > 2 * corner
        && outer.height() > 2 * corner;
    if (!suits) {
        return false;
    }
    const auto fill = colorOf(rect.fill.color, rect.filled ? rect.fill.opacity * opacity : 0);
    if (m_boxes.size() > maxBoxes) {
        // A fading box adds a cache entry for each opacity, so the cache must be bounded.
        m_boxes.clear();
    }
    auto& box =
        m_boxes[{fill.rgba(), colorOf(rect.stroke.color, rect.stroke.opacity * opacity).rgba(),
                 width, rect.radius, ratio}];
    if (box.isNull()) {
        const double side = 2 * corner + 1;
        const int pixels = static_cast<int>(side * ratio);
        box = QImage(pixels, pixels, QImage::Format_ARGB32_Premultiplied);
        box.setDevicePixelRatio(ratio);
        box.fill(Qt::transparent);
        QPainter on(&box);
        on.setRenderHint(QPainter::Antialiasing);
        auto smallest = rect;
        smallest.rect = {margin, margin, side - 2 * margin, side - 2 * margin};
        paintOutline(on, smallest, opacity);
    }
    const std::array xs{outer.left(), outer.left() + corner, outer.right() - corner, outer.right()};
    const std::array ys{outer.top(), outer.top() + corner, outer.bottom() - corner, outer.bottom()};
    const std::array cuts{0.0, corner * ratio, (corner + 1) * ratio, (2 * corner + 1) * ratio};
    painter.setRenderHint(QPainter::Antialiasing, false);
    for (std::size_t row = 0; row < 3; ++row) {
        for (std::size_t column = 0; column < 3; ++column) {
            const auto slice = [&](const auto& across, const auto& down) {
                return QRectF(QPointF(across[column], down[row]),
                              QPointF(across[column + 1], down[row + 1]));
            };
            if (row == 1 && column == 1) {
                painter.fillRect(slice(xs, ys), fill);
            } else {
                painter.drawImage(slice(xs, ys), box, slice(cuts, cuts));
            }
        }
    }
    painter.setRenderHint(QPainter::Antialiasing, true);
    return true;
}

void Painter::paintOutline(QPainter& painter, const RectItem& rect, double opacity) const
{
    painter.setPen(rect.stroked ? pen(rect.stroke, opacity) : QPen(Qt::NoPen));
    painter.setBrush(rect.filled ? QBrush(colorOf(rect.fill.color, rect.fill.opacity * opacity))
                                 : QBrush(Qt::NoBrush));
    painter.drawRoundedRect(toQt(rect.rect), rect.radius, rect.radius);
}

void Painter::paint(QPainter& painter, const EllipseItem& ellipse, double opacity)
{
    const auto draw = [&](QPainter& on, QPointF centre) {
        on.setPen(ellipse.stroked ? pen(ellipse.stroke, opacity) : QPen(Qt::NoPen));
        on.setBrush(ellipse.filled
                        ? QBrush(colorOf(ellipse.fill.color, ellipse.fill.opacity * opacity))
                        : QBrush(Qt::NoBrush));
        on.drawEllipse(centre, ellipse.rx, ellipse.ry);
    };
    if (ellipse.rx != ellipse.ry || ellipse.rx > 8 || !onPixels(painter)) {
        draw(painter, toQt(ellipse.centre));
        return;
    }
    // There can be thousands of small discs, so each distinct one is drawn once and cached.
    const double ratio = painter.device()->devicePixelRatioF();
    const double extent = std::ceil(ellipse.rx + ellipse.stroke.width + 1);
    auto& disc = m_discs[{ellipse.filled ? static_cast<int>(ellipse.fill.color) : -1,
                          ellipse.fill.opacity * opacity, ellipse.rx,
                          ellipse.stroked ? static_cast<int>(ellipse.stroke.color) : -1,
                          ellipse.stroke.width * 16 + ellipse.stroke.opacity * opacity, ratio}];
    if (disc.isNull()) {
        const int side = static_cast<int>(std::ceil(2 * extent * ratio));
        disc = QImage(side, side, QImage::Format_ARGB32_Premultiplied);
        disc.setDevicePixelRatio(ratio);
        disc.fill(Qt::transparent);
        QPainter on(&disc);
        on.setRenderHint(QPainter::Antialiasing);
        draw(on, {extent, extent});
    }
    // Qt copies an image at a whole-pixel position, but resamples it at a fractional position,
    // which is much slower.
    const auto whole = [&](double place) { return std::round(place * ratio) / ratio; };
    painter.drawImage(QPointF(whole(ellipse.centre.x - extent), whole(ellipse.centre.y - extent)),
                      disc);
}

void Painter::paint(QPainter& painter, const ArcItem& arc, double opacity)
{
    auto used = pen(arc.stroke, opacity);
    used.setCapStyle(Qt::RoundCap);
    painter.setPen(used);
    painter.setBrush(Qt::NoBrush);
    const QRectF box(arc.centre.x - arc.radius, arc.centre.y - arc.radius, 2 * arc.radius,
                     2 * arc.radius);
    // Qt measures in sixteenths of a degree, counterclockwise from three o'clock.
    painter.drawArc(box, static_cast<int>(std::lround((90 - arc.from) * 16)),
                    static_cast<int>(std::lround(-arc.sweep * 16)));
}

void Painter::paint(QPainter& painter, const TextItem& text, double opacity)
{
    auto& used = font(text.face, text.size);
    painter.setPen(colorOf(text.color, text.opacity * opacity));
    painter.setFont(used);
    const auto string = QString::fromStdString(text.text);
    QPointF at = toQt(text.at);
    const bool placed = text.align != Align::Left || text.struck;
    const double width = placed ? QFontMetricsF(used).horizontalAdvance(string) : 0;
    if (text.align != Align::Left) {
        at.rx() -= text.align == Align::Centre ? width / 2 : width;
    }
    painter.drawText(at, string);
    if (text.struck) {
        const double y = at.y() - text.size * 0.32;
        painter.drawLine(QPointF(at.x(), y), QPointF(at.x() + width, y));
    }
}

void Painter::paint(QPainter& painter, const LineItem& line, double opacity)
{
    auto used = pen(line.stroke, opacity);
    used.setCapStyle(Qt::RoundCap);
    painter.setPen(used);
    painter.drawLine(toQt(line.from), toQt(line.to));
}

void Painter::paint(QPainter& painter, const IconItem& mark, double opacity)
{
    if (!onPixels(painter)) {
        for (const auto& shape : shapesOf(mark)) {
            std::visit([&](const auto& part) { paint(painter, part, opacity); }, shape);
        }
        return;
    }
    const double ratio = painter.device()->devicePixelRatioF();
    const double extent = std::ceil(mark.size / 2 + 2);
    auto& image = m_marks[{mark.icon, mark.color, mark.size, opacity, ratio}];
    if (image.isNull()) {
        const int side = static_cast<int>(std::ceil(2 * extent * ratio));
        image = QImage(side, side, QImage::Format_ARGB32_Premultiplied);
        image.setDevicePixelRatio(ratio);
        image.fill(Qt::transparent);
        QPainter on(&image);
        on.setRenderHint(QPainter::Antialiasing);
        auto centred = mark;
        centred.centre = {extent, extent};
        for (const auto& shape : shapesOf(centred)) {
            std::visit([&](const auto& part) { paint(on, part, opacity); }, shape);
        }
    }
    const auto whole = [&](double place) { return std::round(place * ratio) / ratio; };
    painter.drawImage(QPointF(whole(mark.centre.x - extent), whole(mark.centre.y - extent)), image);
}

void paintFocusFrame(QPainter& painter, const QWidget& widget, const Theme& theme)
{
    if (!widget.hasFocus()) {
        return;
    }
    const bool usesTab = widget.window()->testAttribute(Qt::WA_KeyboardFocusChange);
    painter.setPen(QPen(theme.colorOf(usesTab ? ColorRole::Calm : ColorRole::Selected), 1));
    painter.setBrush(Qt::NoBrush);
    painter.drawRect(QRectF(widget.rect()).adjusted(0.5, 0.5, -0.5, -0.5));
}

} // namespace lightcone::common::theme
