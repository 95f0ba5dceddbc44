/// Lays a strand out. Events keep their order, and stand as far apart as their words need.

#include "engine/render/drawing/fitting.h"
#include "engine/render/sequence_diagram/sequence_diagram.h"

#include <algorithm>
#include <cmath>
#include <map>
#include <optional>

namespace lightcone::render {
namespace {

class SequenceLayout
{
public:
    SequenceLayout(const SequenceDiagram& diagram, const SequenceDrawOptions& look,
                   const TextMeasure& measure)
        : m_diagram(diagram)
        , m_options(look)
        , m_measure(measure)
    {
        layOutLanes();
        orderEndpoints();
    }

    /// Tries the whole words in the given width, then short ones, and then ever more room.
    Drawing draw()
    {
        constexpr double narrowest = 16;
        constexpr double widest = 130;
        double unit = widest;
        while (layOutEndpoints(unit) > m_options.width && unit > narrowest) {
            unit *= 0.97;
        }
        chooseLabels(false);
        if (!layOutLabels()) {
            chooseLabels(true);
            while (!layOutLabels() && unit < 4 * widest) {
                layOutEndpoints(unit *= 1.25);
            }
        }
        drawWaits();
        drawLanes();
        drawArrows();
        drawLabels();
        return std::move(m_drawing);
    }

private:
    using Row = SequenceDiagram::Row;
    static constexpr double type = 11.5;
    static constexpr double line = 14;
    static constexpr double halfBar = 8;
    static constexpr double foot = 22; ///< for the lengths of the waits

    /// Where a row begins or ends.
    struct RowEndpoint
    {
        EventId event;
        std::size_t row;
        bool isEnd = false;
        double x = 0;
    };

    struct RowGeometry
    {
        Point from{};
        Point to{};
        std::string text{}; ///< empty: it needs none
        double width = 0;
        std::optional<Rect> box{};
    };

    void layOutLanes()
    {
        const auto& lanes = m_diagram.lanes;
        const auto gaps = static_cast<double>(std::max<std::size_t>(lanes.size(), 2) - 1);
        const double top = 2 * line;
        const double around = top + line + halfBar + foot;
        m_pitch = std::clamp(m_options.height > 0 ? (m_options.height - around) / gaps : 360 / gaps,
                             2 * halfBar + line + 1, m_options.height > 0 ? 110.0 : 76.0);
        m_drawing.height = std::max(m_options.height, std::round(around + gaps * m_pitch));
        for (std::size_t i = 0; i < lanes.size(); ++i) {
            m_y[lanes[i].node] = std::round(top + m_pitch * static_cast<double>(i));
            m_left = std::max(m_left, m_measure.width(lanes[i].name, Typeface::UiBold, 12.5) + 16);
        }
        m_left = std::min(m_left, 180.0);
    }

    void orderEndpoints()
    {
        const auto& rows = m_diagram.rows;
        m_geometry.resize(rows.size());
        for (std::size_t i = 0; i < rows.size(); ++i) {
            m_endpoints.push_back({rows[i].event, i});
            if (rows[i].kind != Row::Kind::Note
                && rows[i].outcome == Row::DeliveryOutcome::Arrived) {
                m_endpoints.push_back({std::max(rows[i].event, rows[i].end), i, true});
            }
        }
        std::ranges::stable_sort(m_endpoints, {}, [&](const RowEndpoint& knot) {
            return std::pair(knot.event, rows[knot.row].kind == Row::Kind::Wait);
        });
    }

    /// A message that does not arrive ends short of its receiver, between two lanes.
    [[nodiscard]] double headOf(const Row& row)
    {
        const double from = m_y[row.node];
        const double to = m_y[row.peer];
        return row.outcome == Row::DeliveryOutcome::Arrived || from == to
            ? to
            : to - std::copysign(halfBar + 5, to - from);
    }

    /// A bar that ends with the first row needs room for its words before it.
    [[nodiscard]] double leadIn() const
    {
        double room = 0;
        for (const auto& bar : m_diagram.bars) {
            if (bar.to && !m_endpoints.empty() && bar.to == m_endpoints.front().event) {
                room = std::max(room, m_measure.width(bar.text, Typeface::UiBold, 10.5));
            }
        }
        return std::min(room, 160.0) + 12;
    }

    /// The same message again, and not a part of one broadcast: its sends are adjacent, apart from
    /// their losses.
    [[nodiscard]] bool isRetry(const Row& before, const Row& row) const
    {
        return before.node == row.node && before.text == row.text
            && (isClient(row.node)
                || row.event.value > before.event.value + 2 * m_diagram.lanes.size());
    }

    /// `unit` is the width of an arrow. Returns the width of all.
    double layOutEndpoints(double unit)
    {
        double x = m_left + leadIn();
        double reach = x; // of the messages that do not arrive
        EventId lost; // where the last of them was lost
        const Row* before = nullptr; // if it has just begun
        for (auto& knot : m_endpoints) {
            const auto& row = m_diagram.rows[knot.row];
            auto& place = m_geometry[knot.row];
            if (row.followsGap && knot.isEnd == (row.kind == Row::Kind::Wait)) {
                x += row.kind == Row::Kind::Note ? std::max(unit, 48.0) : 0.8 * unit;
            }
            if (row.kind == Row::Kind::Wait) {
                const double minimum = m_measure.width(row.text, Typeface::UiBold, type) + 10;
                x = knot.isEnd
                    ? std::max({x + 2, reach + 8, place.from.x + std::max(minimum, unit)})
                    : x + 2;
            } else if (knot.isEnd) {
                x = std::max(x + 1, place.from.x + unit);
            } else {
                x += before == nullptr                                     ? 3
                    : isRetry(*before, row)                                ? unit
                    : before->node == row.node && before->text == row.text ? 2
                                                                           : 0.7 * unit;
                x = row.kind == Row::Kind::Note && row.event > lost ? std::max(x, reach + 6) : x;
                lost = row.outcome == Row::DeliveryOutcome::Lost ? row.end : lost;
                place.from.y = row.node ? m_y[row.node] : 0;
                place.to = {x + 0.8 * unit, row.peer ? headOf(row) : place.from.y};
                reach = row.outcome != Row::DeliveryOutcome::Arrived ? place.to.x : reach;
            }
            before = knot.isEnd || row.kind == Row::Kind::Wait ? nullptr : &row;
            (knot.isEnd ? place.to.x : place.from.x) = knot.x = x;
        }
        const double width = std::ceil(std::max(x, reach) + 28);
        m_drawing.width = std::max(width, m_options.width);
        return width;
    }

    /// Of equal messages that fan out or in, one has the words. A bar says what its ends are.
    [[nodiscard]] bool needsLabel(std::size_t i) const
    {
        const auto& rows = m_diagram.rows;
        const auto& row = rows[i];
        if (row.kind != Row::Kind::Message) {
            return row.kind == Row::Kind::Note
                && std::ranges::none_of(m_diagram.bars, [&](const SequenceDiagram::StateBar& bar) {
                       return !bar.text.empty() && bar.node == row.node
                           && (bar.from == row.event || bar.to == row.event);
                   });
        }
        return i == 0 || textOf(rows[i - 1]) != textOf(row) || isRetry(rows[i - 1], row)
            || (rows[i - 1].node != row.node && rows[i - 1].peer != row.peer);
    }

    void chooseLabels(bool isShort)
    {
        for (std::size_t i = 0; i < m_geometry.size(); ++i) {
            auto row = m_diagram.rows[i];
            const double longest = row.kind == Row::Kind::Note ? 480 : 260;
            const auto text =
                isShort && row.kind == Row::Kind::Message ? shortForm(row.text) : row.text;
            row.text =
                fitText(m_measure, {{}, text, row.color, type, Typeface::UiBold}, longest, type)
                    .text;
            m_geometry[i].text = needsLabel(i) ? textOf(row) : "";
            m_geometry[i].width = m_measure.width(m_geometry[i].text, Typeface::UiBold, type);
        }
    }

    static double xAt(const RowGeometry& arrow, double y)
    {
        const double rise = arrow.to.y - arrow.from.y;
        return std::lerp(arrow.from.x, arrow.to.x,
                         rise == 0 ? 0 : std::clamp((y - arrow.from.y) / rise, 0.0, 1.0));
    }

    /// Beside an arrow or on it, between any two lanes that it passes. The best come first.
    [[nodiscard]] std::vector<Rect> boxesFor(const RowGeometry& place) const
    {
        std::vector<Rect> boxes;
        const auto addAt = [&](double y) {
            const double one = xAt(place, y - line / 3);
            const double other = xAt(place, y + line / 3);
            for (const double x : {std::max(one, other) + 4, std::min(one, other) - 4 - place.width,
                                   (one + other - place.width) / 2}) {
                boxes.push_back({std::max(m_left, std::min(x, m_drawing.width - place.width - 2)),
                                 y - line / 2, place.width, line});
            }
        };
        const double rise = place.to.y - place.from.y;
        const int tiers = std::max(1, static_cast<int>((m_pitch - 2 * halfBar) / line));
        for (int gap = 0; gap < std::min(4.0, (std::abs(rise) - 2) / m_pitch); ++gap) {
            for (int tier = 0; tier < tiers; ++tier) {
                const double off = (tier + (tiers - 1) / 2) % tiers - (tiers - 1) / 2.0;
                addAt(place.from.y + std::copysign((gap + 0.5) * m_pitch + off * line, rise));
            }
        }
        if (rise == 0) {
            addAt(std::max(place.from.y - halfBar, line) - line / 2);
            addAt(place.from.y > 0 ? place.from.y + halfBar + line / 2
                                   : m_drawing.height - foot - line / 2 + 1);
        }
        return boxes;
    }

    /// Counts the arrows that the words would seem to belong to, and twice those that they would
    /// cover. Nothing if they would cover other words or a cross.
    [[nodiscard]] std::optional<int> costOf(const Rect& box) const
    {
        const Rect wide{box.x - 5, box.y + 0.6, box.width + 10, box.height - 1.2};
        const double y = box.centre().y;
        int cost = 0;
        for (std::size_t i = 0; i < m_geometry.size(); ++i) {
            const auto& other = m_geometry[i];
            const auto& row = m_diagram.rows[i];
            if ((other.box && other.box->overlaps(wide))
                || (row.outcome == Row::DeliveryOutcome::Lost && box.grown(3).contains(other.to))) {
                return std::nullopt;
            }
            if (row.kind == Row::Kind::Message && (other.from.y < y) != (other.to.y < y)) {
                const double away = std::abs(xAt(other, y) - box.centre().x) - box.width / 2;
                cost += away < 0 ? 2 : away < 24 ? 1 : 0;
            }
        }
        return cost;
    }

    /// Returns whether all have found a place. Short arrows have the fewest, and choose first.
    bool layOutLabels()
    {
        std::vector<RowGeometry*> order;
        for (auto& place : m_geometry) {
            place.box.reset();
            if (!place.text.empty()) {
                order.push_back(&place);
            }
        }
        std::ranges::stable_sort(order, {}, [&](const RowGeometry* place) {
            return std::lround(std::abs(place->to.y - place->from.y) / m_pitch);
        });
        for (auto* place : order) {
            std::optional<std::pair<int, Rect>> best;
            for (const auto& box : boxesFor(*place)) {
                const auto cost = best && best->first <= 1 ? std::nullopt : costOf(box);
                best = cost && (!best || *cost < best->first) ? std::pair(*cost, box) : best;
            }
            place->box = best ? std::optional(best->second) : std::nullopt;
        }
        return std::ranges::all_of(order,
                                   [](const RowGeometry* each) { return each->box.has_value(); });
    }

    /// An event without a knot stands between its neighbours.
    [[nodiscard]] double xOf(EventId event) const
    {
        const auto next = std::ranges::lower_bound(m_endpoints, event, {}, &RowEndpoint::event);
        if (next == m_endpoints.end()) {
            return m_endpoints.empty() ? m_left : m_endpoints.back().x + 4;
        }
        if (next->event == event || next == m_endpoints.begin()) {
            return next->event == event ? next->x : m_left;
        }
        const auto& last = *std::prev(next);
        return std::lerp(last.x, next->x,
                         static_cast<double>(event.value - last.event.value)
                             / static_cast<double>(next->event.value - last.event.value));
    }

    static HitTarget hitTargetOf(const Row& row)
    {
        const bool isMessage = row.kind == Row::Kind::Message;
        return {isMessage ? HitTarget::Kind::Message : HitTarget::Kind::Event,
                row.event,
                row.node,
                row.peer,
                row.count,
                row.end};
    }

    void drawWaits()
    {
        for (std::size_t i = 0; i < m_geometry.size(); ++i) {
            const auto& row = m_diagram.rows[i];
            const Rect band{m_geometry[i].from.x, 2, m_geometry[i].to.x - m_geometry[i].from.x,
                            m_drawing.height - foot};
            if (row.kind == Row::Kind::Wait) {
                m_drawing.add(RectItem{band, 5, {row.color, 0.08}});
                m_drawing.add(TextItem{{band.centre().x, m_drawing.height - 6},
                                       row.text,
                                       row.color,
                                       type,
                                       Typeface::UiBold,
                                       Align::Centre});
            }
        }
    }

    void drawLanes()
    {
        const double right = m_drawing.width - 4;
        for (const auto& lane : m_diagram.lanes) {
            const double y = m_y[lane.node];
            m_drawing.add(LineItem{{m_left, y}, {right, y}, {ColorRole::Line, 1.3}});
            m_drawing.add(fitText(m_measure,
                                  {{4, y + 4}, lane.name, ColorRole::Text, 12.5, Typeface::UiBold},
                                  m_left - 8),
                          {HitTarget::Kind::Lane, {}, lane.node});
        }
        for (const auto& bar : m_diagram.bars) {
            const double x = xOf(bar.from);
            const double half = bar.text.empty() ? halfBar / 2 : halfBar;
            const Rect rect{x, m_y[bar.node] - half,
                            std::max((bar.to ? xOf(bar.to) : right) - x, 3.0), 2 * half};
            const HitTarget target{HitTarget::Kind::Event, bar.from, bar.node};
            m_drawing.add(RectItem{rect, 4, {ColorRole::Background}}, target);
            m_drawing.add(RectItem{rect,
                                   4,
                                   {bar.color, bar.text.empty() ? 0.3 : 0.12},
                                   true,
                                   {bar.color, 1, Dash::Dashed},
                                   !bar.text.empty()},
                          target);
            for (const auto& text : {bar.text, bar.brief}) {
                if (!text.empty()
                    && m_measure.width(text, Typeface::UiBold, 10.5) + 8 <= rect.width) {
                    m_drawing.add(
                        TextItem{{x + 4, rect.y + 11.5}, text, bar.color, 10.5, Typeface::UiBold},
                        target);
                    break;
                }
            }
        }
        if (m_options.cursor) {
            const double x = xOf(m_options.cursor);
            m_drawing.add(LineItem{{x, 2}, {x, m_drawing.height - foot}, {ColorRole::Cursor, 1.4}},
                          {HitTarget::Kind::Cursor});
        }
    }

    void drawArrows()
    {
        for (std::size_t i = 0; i < m_geometry.size(); ++i) {
            const auto& row = m_diagram.rows[i];
            const auto& place = m_geometry[i];
            const bool isLost = row.outcome == Row::DeliveryOutcome::Lost;
            const bool isAtCursor =
                m_options.cursor && (m_options.cursor == row.event || m_options.cursor == row.end);
            const auto dash = row.isGuess                       ? Dash::Dotted
                : row.outcome == Row::DeliveryOutcome::InFlight ? Dash::Dashed
                                                                : Dash::Solid;
            if (row.kind == Row::Kind::Message) {
                m_drawing.add(
                    LineItem{
                        place.from, place.to, {row.color, isAtCursor ? 2.6 : 1.4, dash}, !isLost},
                    hitTargetOf(row));
            } else if (row.kind == Row::Kind::Note && !row.node) {
                m_drawing.add(LineItem{{place.from.x, 2},
                                       {place.from.x, m_drawing.height - foot},
                                       {row.color, 1, Dash::Dashed}},
                              hitTargetOf(row));
            } else if (!place.text.empty()) {
                m_drawing.add(EllipseItem{place.from, 3, 3, {row.color}}, hitTargetOf(row));
            }
            if (isLost) {
                m_drawing.add(IconItem{IconKind::MessageLost, place.to, 9, ColorRole::Bad},
                              hitTargetOf(row));
            }
        }
    }

    void drawLabels()
    {
        for (std::size_t i = 0; i < m_geometry.size(); ++i) {
            const auto& row = m_diagram.rows[i];
            if (const auto& box = m_geometry[i].box) {
                m_drawing.add(RectItem{{box->x - 1, box->y, box->width + 2, line},
                                       3,
                                       {ColorRole::Background, 0.8}},
                              hitTargetOf(row));
                m_drawing.add(TextItem{{box->x, box->y + 11},
                                       m_geometry[i].text,
                                       row.color,
                                       type,
                                       Typeface::UiBold},
                              hitTargetOf(row));
            }
        }
    }

    const SequenceDiagram& m_diagram;
    const SequenceDrawOptions& m_options;
    const TextMeasure& m_measure;
    std::map<NodeId, double> m_y{};
    double m_pitch = 0;
    double m_left = 40;
    std::vector<RowEndpoint> m_endpoints{}; ///< in the order of their events
    std::vector<RowGeometry> m_geometry{}; ///< by row
    Drawing m_drawing{};
};

} // namespace

Drawing drawSequenceDiagram(const SequenceDiagram& diagram, const SequenceDrawOptions& look,
                            const TextMeasure& measure)
{
    return SequenceLayout(diagram, look, measure).draw();
}

} // namespace lightcone::render
