#include "engine/real/programs/follow/value_tree.h"

#include <algorithm>
#include <cmath>

namespace lightcone::real::programs {

namespace {

/// Lays out a value tree from left to right, or from top to bottom if that gives larger boxes.
class ValueTreePainter
{
public:
    ValueTreePainter(const ValueTree& tree, const ValueTreeStyle& look,
                     const render::TextMeasure& measure)
        : m_tree(&tree)
        , m_style(&look)
        , m_measure(&measure)
        , m_across(tree.steps.size())
    {
        layOutAcross();
        for (const auto& step : tree.steps) {
            m_levels = std::max(m_levels, static_cast<double>(step.depth + 1));
            m_labelWidth = std::max(m_labelWidth, widthOf(step, 1));
        }
        const auto scaleOf = [&](bool downwards) {
            const auto [columns, rows] = gridOf(downwards);
            return std::min((look.width - 2 * margin) / columns / minCell(downwards).x,
                            (look.height - legendHeight - margin) / rows / minCell(downwards).y);
        };
        m_downwards = scaleOf(false) < largest && scaleOf(true) > scaleOf(false);
        m_scale = std::clamp(scaleOf(m_downwards), smallest, largest);
        const auto [columns, rows] = gridOf(m_downwards);
        const auto minimum = minCell(m_downwards);
        m_drawing.width =
            std::max(look.width, std::floor(columns * minimum.x * m_scale + 2 * margin));
        m_drawing.height =
            std::max(look.height, std::floor(rows * minimum.y * m_scale + legendHeight + margin));
        const Point room{m_drawing.width - 2 * margin, m_drawing.height - legendHeight - margin};
        m_cell = {std::min(room.x / columns, minimum.x * m_scale + 110),
                  std::min(room.y / rows, minimum.y * m_scale + 44)};
        m_corner = {margin + (room.x - columns * m_cell.x) / 2,
                    margin + (room.y - rows * m_cell.y) / 2};
    }

    render::Drawing draw()
    {
        for (std::size_t i = 1; i < m_tree->steps.size(); ++i) {
            drawEdge(i);
        }
        for (std::size_t i = 0; i < m_tree->steps.size(); ++i) {
            drawBox(i);
        }
        drawLegend();
        return std::move(m_drawing);
    }

private:
    using ColorRole = render::ColorRole;
    using Point = render::Point;
    using Status = ValueStep::Status;
    using Delivery = ValueStep::Delivery;

    static constexpr double margin = 8;
    static constexpr double legendHeight = 28;
    static constexpr double type = 11;
    static constexpr double boxHeight = 18;
    static constexpr double smallest = 0.85;
    static constexpr double largest = 1.5;

    /// Places the leaves side by side, and centres every other step over its children.
    void layOutAcross()
    {
        const auto& steps = m_tree->steps;
        std::vector<std::pair<double, double>> spans(steps.size(), {1e9, -1});
        for (std::size_t i = 0; i < steps.size(); ++i) {
            if (i + 1 == steps.size() || steps[i + 1].parent != i) {
                spans[i] = {m_leaves, m_leaves};
                ++m_leaves;
            }
        }
        for (auto i = steps.size(); i-- > 0;) {
            m_across[i] = (spans[i].first + spans[i].second) / 2;
            auto& above = spans[steps[i].parent];
            above = {std::min(above.first, m_across[i]), std::max(above.second, m_across[i])};
        }
    }

    [[nodiscard]] std::pair<double, double> gridOf(bool downwards) const
    {
        return downwards ? std::pair(m_leaves, m_levels) : std::pair(m_levels, m_leaves);
    }

    [[nodiscard]] Point minCell(bool downwards) const
    {
        // The root is alone in its row, so its width does not matter in the top-down layout.
        const double others = m_tree->steps.size() > 1 ? widestBelowRoot() : m_labelWidth;
        return downwards ? Point{others + 3, boxHeight + 20}
                         : Point{m_labelWidth + 24, boxHeight + 4};
    }

    [[nodiscard]] double widestBelowRoot() const
    {
        double widest = 0;
        for (std::size_t i = 1; i < m_tree->steps.size(); ++i) {
            widest = std::max(widest, widthOf(m_tree->steps[i], 1));
        }
        return widest;
    }

    [[nodiscard]] double widthOf(const ValueStep& step, double scale) const
    {
        return scale
            * (m_measure->width(m_style->translate(step.label), render::Typeface::UiBold, type)
               + 12);
    }

    [[nodiscard]] render::Rect boxOf(std::size_t place) const
    {
        const auto& step = m_tree->steps[place];
        const auto depth = static_cast<double>(step.depth);
        const Point at =
            m_downwards ? Point{m_across[place], depth} : Point{depth, m_across[place]};
        const auto width = widthOf(step, m_scale);
        const auto height = boxHeight * m_scale;
        return {m_corner.x + (at.x + 0.5) * m_cell.x - width / 2,
                m_corner.y + (at.y + 0.5) * m_cell.y - height / 2, width, height};
    }

    [[nodiscard]] render::HitTarget subjectOf(std::size_t place) const
    {
        const auto& step = m_tree->steps[place];
        return {render::HitTarget::Kind::Event, step.event, step.node, {}, place};
    }

    static ColorRole colorOf(Status is)
    {
        return is == Status::Good ? ColorRole::Good
            : is == Status::Bad   ? ColorRole::Bad
            : is == Status::Late  ? ColorRole::Cursor
                                  : ColorRole::Muted;
    }

    static render::Stroke strokeOf(Delivery delivery, bool guess)
    {
        using render::Dash;
        const auto dash = guess ? Dash::Dashed : Dash::Solid;
        return delivery == Delivery::Never ? render::Stroke{ColorRole::Muted, 1.2, Dash::Dotted}
            : delivery == Delivery::Lost   ? render::Stroke{ColorRole::Bad, 1.6, dash}
                                           : render::Stroke{ColorRole::Calm, 1.6, dash};
    }

    /// Draws the right-angled edge from a step's parent. The last segment shows the delivery
    /// outcome.
    void drawEdge(std::size_t place)
    {
        const auto& step = m_tree->steps[place];
        const auto above = boxOf(step.parent);
        const auto box = boxOf(place);
        const Point from = m_downwards ? Point{above.centre().x, above.y + above.height}
                                       : Point{above.x + above.width, above.centre().y};
        const Point to = m_downwards ? Point{box.centre().x, box.y} : Point{box.x, box.centre().y};
        const Point fork = m_downwards ? Point{from.x, from.y + (to.y - from.y) * 0.25}
                                       : Point{from.x + (to.x - from.x) * 0.25, from.y};
        const Point turn = m_downwards ? Point{to.x, fork.y} : Point{fork.x, to.y};
        const auto stroke = strokeOf(step.delivery, step.guess);
        // Siblings share these first segments, so they show only whether a message was sent.
        m_drawing.add(render::PathItem{
            {from, fork, turn},
            step.delivery == Delivery::Never ? stroke : strokeOf(Delivery::Delivered, step.guess)});
        m_drawing.add(render::LineItem{turn, to, stroke, step.delivery == Delivery::Delivered},
                      subjectOf(place));
        const Point middle{(turn.x + to.x) / 2, (turn.y + to.y) / 2};
        if (step.delivery == Delivery::Lost) {
            m_drawing.add(render::IconItem{render::IconKind::MessageLost, middle, 12 * m_scale,
                                           ColorRole::Bad},
                          subjectOf(place));
        }
        if (step.guess) {
            m_drawing.add(render::TextItem{{middle.x + 4, middle.y + (m_downwards ? 4 : -4)},
                                           "?",
                                           ColorRole::Cursor,
                                           type,
                                           render::Typeface::UiBold});
        }
    }

    void drawBox(std::size_t place)
    {
        const auto& step = m_tree->steps[place];
        const auto box = boxOf(place);
        const auto color = colorOf(step.status);
        const bool behind = step.delivery == Delivery::Never && !step.isFailurePoint;
        if (m_style->chosen == place) {
            m_drawing.add(
                render::RectItem{box.grown(3), 8, {}, false, {ColorRole::Cursor, 2}, true});
        }
        m_drawing.add(render::RectItem{box,
                                       5,
                                       {color, behind ? 0.05 : 0.2},
                                       true,
                                       {color, 1.3, render::Dash::Solid, behind ? 0.5 : 1},
                                       true},
                      subjectOf(place));
        const auto size = type * m_scale;
        m_drawing.add(render::TextItem{{box.centre().x, box.centre().y + size * 0.36},
                                       m_style->translate(step.label),
                                       behind ? ColorRole::Muted : ColorRole::Text,
                                       size,
                                       render::Typeface::UiBold,
                                       render::Align::Centre},
                      subjectOf(place));
        const auto asideWidth = m_measure->width(step.annotation, render::Typeface::Ui, type);
        if (!m_downwards && m_cell.y >= box.height + 18 && m_cell.x >= asideWidth + 8) {
            m_drawing.add(render::TextItem{{box.centre().x, box.y + box.height + 14},
                                           step.annotation,
                                           ColorRole::Muted,
                                           type,
                                           render::Typeface::Ui,
                                           render::Align::Centre});
        }
    }

    /// Draws the legend, with entries only for the symbols that occur in the tree.
    void drawLegend()
    {
        Point at{margin, m_drawing.height - legendHeight / 2};
        const auto entry = [&](const auto& test, const std::string& text, const auto& sample) {
            if (std::ranges::none_of(m_tree->steps, test)) {
                return;
            }
            sample();
            const auto words = m_style->translate(text);
            m_drawing.add(render::TextItem{{at.x + 26, at.y + 4}, words, ColorRole::Muted, type});
            at.x += 42 + m_measure->width(words, render::Typeface::Ui, type);
        };
        const auto box = [&](Status is, const std::string& text) {
            entry([is](const ValueStep& step) { return step.status == is; }, text,
                  [&] {
                      m_drawing.add(render::RectItem{{at.x + 4, at.y - 5, 16, 10},
                                                     3,
                                                     {colorOf(is), 0.2},
                                                     true,
                                                     {colorOf(is)},
                                                     true});
                  });
        };
        const auto line = [&](Delivery delivery, bool guess, const std::string& text) {
            entry(
                [=](const ValueStep& step) {
                    return guess ? step.guess : step.delivery == delivery;
                },
                text,
                [&] {
                    m_drawing.add(
                        render::LineItem{at, {at.x + 20, at.y}, strokeOf(delivery, guess)});
                    if (delivery == Delivery::Lost) {
                        m_drawing.add(
                            render::IconItem{render::IconKind::MessageLost, {at.x + 10, at.y}});
                    }
                });
        };
        if (!m_tree->ofCounter) {
            box(Status::Good, "has value");
            box(Status::Late, "too late");
            box(Status::Bad, "missing");
        }
        line(Delivery::Lost, false, "message lost");
        line(Delivery::Never, false, "no message");
        line(Delivery::Delivered, true, "inferred");
    }

    const ValueTree* m_tree;
    const ValueTreeStyle* m_style;
    const render::TextMeasure* m_measure;
    std::vector<double> m_across; ///< each step's position across the tree, in leaf widths
    double m_leaves = 0;
    double m_levels = 1;
    double m_labelWidth = 0;
    bool m_downwards = false;
    double m_scale = 1;
    Point m_cell{};
    Point m_corner{};
    render::Drawing m_drawing;
};

} // namespace

render::Drawing drawValueTree(const ValueTree& tree, const ValueTreeStyle& look,
                              const render::TextMeasure& measure)
{
    return tree.steps.empty() ? render::Drawing{look.width, look.height, {}}
                              : ValueTreePainter(tree, look, measure).draw();
}

} // namespace lightcone::real::programs
