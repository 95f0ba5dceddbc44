#include "engine/render/drawing/icons.h"

namespace lightcone::render {

namespace {

/// Draws in a square from -1 to 1 around the symbol's centre.
class IconPainter
{
public:
    explicit IconPainter(const IconItem& mark)
        : m_centre(mark.centre)
        , m_color(mark.color)
        , m_unit(mark.size / 2)
    {
        stroke();
    }

    void stroke(double width = 1.5) { stroke(width, m_color); }
    void stroke(double width, ColorRole color) { m_stroke = {color, width}; }

    void badge()
    {
        m_shapes.push_back(EllipseItem{
            m_centre, m_unit, m_unit, {ColorRole::Background}, true, {m_color, 1.4}, true});
    }

    void line(double x1, double y1, double x2, double y2)
    {
        m_shapes.push_back(LineItem{at(x1, y1), at(x2, y2), m_stroke});
    }

    void circle(double x, double y, double r)
    {
        m_shapes.push_back(
            EllipseItem{at(x, y), r * m_unit, r * m_unit, {}, false, m_stroke, true});
    }

    void fill(std::initializer_list<Point> corners)
    {
        PathItem path;
        for (const auto& corner : corners) {
            path.points.push_back(at(corner.x, corner.y));
        }
        path.closed = true;
        path.fill = {m_color};
        path.filled = true;
        path.stroke = {m_color, 0};
        m_shapes.push_back(std::move(path));
    }

    void arc(double r, double from, double sweep)
    {
        m_shapes.push_back(ArcItem{m_centre, r * m_unit, from, sweep, m_stroke});
    }

    void box(double x, double y, double width, double height, double radius)
    {
        const auto corner = at(x, y);
        m_shapes.push_back(RectItem{{corner.x, corner.y, width * m_unit, height * m_unit},
                                    radius * m_unit,
                                    {},
                                    false,
                                    m_stroke,
                                    true});
    }

    void dot(double x, double y, double r) { dot(x, y, r, m_color); }
    void dot(double x, double y, double r, ColorRole color)
    {
        m_shapes.push_back(EllipseItem{at(x, y), r * m_unit, r * m_unit, {color}});
    }

    std::vector<Shape> take() { return std::move(m_shapes); }

private:
    [[nodiscard]] Point at(double x, double y) const
    {
        return {m_centre.x + x * m_unit, m_centre.y + y * m_unit};
    }

    Point m_centre;
    ColorRole m_color;
    double m_unit;
    Stroke m_stroke{};
    std::vector<Shape> m_shapes;
};

void cross(IconPainter& sign, double reach)
{
    sign.line(-reach, -reach, reach, reach);
    sign.line(-reach, reach, reach, -reach);
}

void scissors(IconPainter& sign)
{
    sign.badge();
    sign.stroke(1.1);
    sign.line(-0.25, 0.15, 0.42, -0.55);
    sign.line(0.25, 0.15, -0.42, -0.55);
    sign.circle(-0.3, 0.38, 0.2);
    sign.circle(0.3, 0.38, 0.2);
}

void turningArrow(IconPainter& sign)
{
    sign.badge();
    sign.stroke(1.4);
    sign.arc(0.5, 30, 270);
    sign.fill({{0.02, -0.78}, {0.5, -0.48}, {0.05, -0.16}});
}

void chain(IconPainter& sign)
{
    sign.badge();
    sign.stroke(1.3);
    sign.box(-0.66, -0.22, 0.74, 0.44, 0.22);
    sign.box(-0.08, -0.22, 0.74, 0.44, 0.22);
}

void bars(IconPainter& sign)
{
    sign.badge();
    sign.stroke(1.7);
    sign.line(-0.22, -0.38, -0.22, 0.38);
    sign.line(0.22, -0.38, 0.22, 0.38);
}

void waves(IconPainter& sign)
{
    sign.badge();
    sign.stroke(1.2);
    for (const double y : {-0.28, 0.05, 0.38}) {
        sign.line(-0.5, y, -0.17, y - 0.18);
        sign.line(-0.17, y - 0.18, 0.17, y);
        sign.line(0.17, y, 0.5, y - 0.18);
    }
}

void face(IconPainter& sign)
{
    sign.badge();
    sign.stroke(1.2);
    sign.line(0, 0, 0, -0.55);
    sign.line(0, 0, 0.4, 0.15);
}

void barrel(IconPainter& sign)
{
    sign.badge();
    sign.stroke(1.1);
    sign.box(-0.42, -0.5, 0.84, 1.0, 0.18);
    sign.line(-0.42, -0.15, 0.42, -0.15);
    sign.line(-0.42, 0.18, 0.42, 0.18);
}

void speech(IconPainter& sign, bool question)
{
    sign.stroke(1.2);
    sign.box(-0.85, -0.75, 1.7, 1.15, 0.3);
    sign.fill({{-0.45, 0.38}, {-0.45, 0.9}, {0.05, 0.38}});
    if (question) {
        sign.stroke(1.2);
        sign.line(-0.18, -0.4, 0.18, -0.4);
        sign.line(0.18, -0.4, 0.0, -0.12);
        sign.dot(0, 0.16, 0.11);
    } else {
        sign.stroke(1.0);
        sign.line(-0.45, -0.35, 0.45, -0.35);
        sign.line(-0.45, 0.0, 0.2, 0.0);
    }
}

void hand(IconPainter& sign)
{
    sign.badge();
    sign.stroke(1.5);
    sign.line(-0.45, 0, 0.45, 0);
    sign.line(0.45, -0.35, 0.45, 0.35);
}

} // namespace

std::vector<Shape> shapesOf(const IconItem& mark)
{
    IconPainter sign(mark);
    switch (mark.icon) {
    case IconKind::Crash:
        sign.badge();
        sign.stroke(1.6);
        cross(sign, 0.36);
        return sign.take();
    case IconKind::MessageLost:
        sign.stroke(1.7);
        cross(sign, 0.75);
        return sign.take();
    case IconKind::Restart:
        turningArrow(sign);
        return sign.take();
    case IconKind::Pause:
        bars(sign);
        return sign.take();
    case IconKind::Resume:
        sign.badge();
        sign.fill({{-0.28, -0.45}, {0.5, 0}, {-0.28, 0.45}});
        return sign.take();
    case IconKind::Cut:
        scissors(sign);
        return sign.take();
    case IconKind::Heal:
        chain(sign);
        return sign.take();
    case IconKind::Rule:
        hand(sign);
        return sign.take();
    case IconKind::Link:
        waves(sign);
        return sign.take();
    case IconKind::Clock:
        face(sign);
        return sign.take();
    case IconKind::Disk:
        barrel(sign);
        return sign.take();
    case IconKind::Say:
        speech(sign, false);
        return sign.take();
    case IconKind::Ask:
        speech(sign, true);
        return sign.take();
    case IconKind::Held:
        sign.stroke(1.8);
        sign.line(-0.6, 0.05, -0.15, 0.5);
        sign.line(-0.15, 0.5, 0.65, -0.5);
        return sign.take();
    case IconKind::Failed:
        sign.badge();
        sign.stroke(1.6);
        cross(sign, 0.36);
        return sign.take();
    case IconKind::Violation:
        sign.fill({{0, -0.95}, {1.0, 0.85}, {-1.0, 0.85}});
        sign.stroke(1.6, ColorRole::Background);
        sign.line(0, -0.3, 0, 0.2);
        sign.dot(0, 0.55, 0.13, ColorRole::Background);
        return sign.take();
    case IconKind::Act:
        sign.fill({{-0.4, -0.7}, {0.6, 0.25}, {0.1, 0.3}, {-0.05, 0.75}});
        return sign.take();
    case IconKind::Gap:
        sign.badge();
        sign.dot(-0.42, 0, 0.14);
        sign.dot(0, 0, 0.14);
        sign.dot(0.42, 0, 0.14);
        return sign.take();
    case IconKind::Pointer:
        sign.fill({{-1, -1}, {1, -1}, {0, 0.7}});
        return sign.take();
    case IconKind::Star:
        sign.fill({{0, -0.8}, {0.8, 0}, {0, 0.8}, {-0.8, 0}});
        return sign.take();
    }
    return sign.take();
}

} // namespace lightcone::render
