#include "views/panels/charts/fault_labels.h"
#include "views/panels/charts/plot_view.h"

#include <QChart>
#include <QPainter>

#include <algorithm>
#include <array>
#include <cmath>
#include <cstdint>
#include <string>
#include <utility>
#include <vector>

// Paints the labels, markers and readout on top of a plot's lines.
namespace lightcone::panels::charts {

using common::theme::FontSize;
using render::ColorRole;
using render::Typeface;

/// Paints the percentile labels (0 %, 90 %, 99 %, …) that fit. The last label is always painted.
void PlotView::paintPercents(QPainter& painter, const QRectF& area) const
{
    static const std::array<QLatin1String, 6> percents{
        QLatin1String("0 %"),    QLatin1String("90 %"),    QLatin1String("99 %"),
        QLatin1String("99.9 %"), QLatin1String("99.99 %"), QLatin1String("99.999 %")};
    painter.setFont(m_theme.font(Typeface::Data, FontSize::tiny));
    painter.setPen(m_theme.colorOf(ColorRole::Muted));
    constexpr double gap = 6;
    const auto widthOf = [&](QLatin1String text) {
        return QFontMetricsF(painter.font()).horizontalAdvance(text);
    };
    const auto last = percents.size() - 1;
    const double end = area.right() - widthOf(percents[last]) - gap;
    double free = area.left();
    for (std::size_t i = 0; i < percents.size(); ++i) {
        const double width = widthOf(percents.at(i));
        const double tick = area.left() + static_cast<double>(i) / percentileNines * area.width();
        const double left = i == 0 ? tick : i == last ? area.right() - width : tick - width / 2;
        if (left < free || (i < last && left + width > end)) {
            continue;
        }
        painter.drawText(QRectF(left, area.bottom() + 3, width + 1, 16),
                         Qt::AlignLeft | Qt::AlignTop, percents.at(i));
        free = left + width + gap;
    }
}

/// Paints the same time labels as the timeline's ruler. If two adjacent labels would be equal, the
/// second shows its offset from the first.
void PlotView::paintTimes(QPainter& painter, const QRectF& area) const
{
    painter.setFont(m_theme.font(Typeface::Data, FontSize::tiny));
    painter.setPen(m_theme.colorOf(ColorRole::Muted));
    const auto step = m_timeStep.count();
    const auto first = std::llround(std::ceil(m_x->min() / static_cast<double>(step))) * step;
    std::string before;
    double free = 0;
    for (auto at = first; static_cast<double>(at) <= m_x->max(); at += step) {
        auto text = toText(Duration(at));
        if (text == before) {
            text = "+" + toText(m_timeStep);
        } else {
            before = text;
        }
        const auto words = QString::fromStdString(text);
        const double width = QFontMetricsF(painter.font()).horizontalAdvance(words);
        const double maximum = viewport()->width() - width;
        const double left = std::min(xOf(Instant(Duration(at))) - width / 2, maximum);
        if (left >= free) {
            const QPointF tick(xOf(Instant(Duration(at))), area.bottom());
            painter.drawLine(tick, tick + QPointF(0, 3));
            painter.drawText(QRectF(left, area.bottom() + 3, width + 1, 16),
                             Qt::AlignLeft | Qt::AlignTop, words);
            free = left + width + 6;
        }
    }
}

void PlotView::drawForeground(QPainter* painter, const QRectF& rect)
{
    QChartView::drawForeground(painter, rect);
    const auto area = chart()->plotArea();
    painter->save();
    painter->setRenderHint(QPainter::Antialiasing);
    if (!m_drawn) {
        paintEmptyReason(*painter, area);
    }
    if (hasTimeAxis()) {
        paintTimes(*painter, area);
        paintIntervals(*painter, area);
        paintFaultMarkers(*painter, area);
    } else {
        paintPercents(*painter, area);
    }
    if (m_hover) {
        paintReadout(*painter, area);
    }
    painter->restore();
}

/// Paints a text that explains why the plot is empty.
void PlotView::paintEmptyReason(QPainter& painter, const QRectF& area) const
{
    painter.setFont(m_theme.font(Typeface::Ui, FontSize::tiny));
    painter.setPen(m_theme.colorOf(ColorRole::Muted));
    painter.drawText(area.adjusted(8, 16, -8, -8), Qt::AlignCenter | Qt::TextWordWrap,
                     emptyReason());
}

/// Shades the range that the timeline shows, and the range that the user is selecting.
void PlotView::paintIntervals(QPainter& painter, const QRectF& area) const
{
    if (m_band) {
        const auto from = std::clamp(xOf(m_band->from), area.left(), area.right());
        const auto to = std::clamp(xOf(m_band->to), area.left(), area.right());
        const bool whole = from <= area.left() + 1 && to >= area.right() - 1;
        if (!whole && to - from >= 0) {
            painter.fillRect(QRectF(from, area.top(), std::max(to - from, 2.0), area.height()),
                             m_theme.colorOf(ColorRole::Cursor, 0.12));
        }
    }
    if (m_pressed && m_hover) {
        painter.fillRect(QRectF(std::min(*m_pressed, *m_hover), area.top(),
                                std::abs(*m_hover - *m_pressed), area.height()),
                         m_theme.colorOf(ColorRole::Calm, 0.2));
    }
}

/// Returns the visible fault markers from left to right. A marker that both runs have appears once.
std::vector<PlotView::FaultMarker> PlotView::faultMarkersIn(const QRectF& area) const
{
    std::vector<FaultMarker> shown;
    for (const auto& survey : {m_left, m_right}) {
        for (std::size_t i = 0; survey && i < survey->marks.size(); ++i) {
            const auto& mark = survey->marks[i];
            const auto x = xOf(mark.at);
            const auto same = [&](const analysis::metrics::ChartMarker& other) {
                return other.at == mark.at && other.text == mark.text;
            };
            const bool known =
                survey == m_right && m_left && std::ranges::any_of(m_left->marks, same);
            if (x >= area.left() - 0.5 && x <= area.right() + 0.5 && !known) {
                shown.push_back(
                    {x, QString::fromStdString(mark.text), survey == m_left, mark.weight});
            }
        }
    }
    std::ranges::stable_sort(shown, {}, &FaultMarker::x);
    return shown;
}

/// Paints the fault markers. Their labels go above the plot, where they cover no lines.
void PlotView::paintFaultMarkers(QPainter& painter, const QRectF& area) const
{
    painter.setFont(m_theme.font(Typeface::Ui, FontSize::tiny));
    const auto metrics = painter.fontMetrics();
    auto marks = faultMarkersIn(area);
    std::vector<FaultLabel> labels;
    std::size_t kept = 0;
    // Of the markers that share a pixel, keep only the most severe.
    for (auto& mark : marks) {
        if (kept == 0 || mark.x - marks[kept - 1].x >= 1) {
            std::swap(marks[kept++], mark);
        } else if (mark.weight > marks[kept - 1].weight) {
            std::swap(marks[kept - 1], mark);
        }
    }
    marks.resize(kept);
    for (auto& mark : marks) {
        mark.text = metrics.elidedText(mark.text, Qt::ElideRight, 120);
        labels.push_back({mark.x, metrics.horizontalAdvance(mark.text) + 1.0, mark.weight});
    }
    const auto places = placeLabels(labels, area.left(), area.right());
    const double top = area.top() - faultLabelHeight;
    for (std::size_t i = 0; i < marks.size(); ++i) {
        const auto& mark = marks[i];
        painter.setPen(
            QPen(m_theme.colorOf(ColorRole::Bad, mark.left ? 0.8 : 0.4), 1, Qt::DashLine));
        painter.drawLine(QPointF(mark.x, places[i] ? top : area.top()),
                         QPointF(mark.x, area.bottom()));
        if (const auto left = places[i]) {
            painter.setPen(m_theme.colorOf(ColorRole::Bad));
            painter.drawText(QRectF(*left, top, labels[i].width, faultLabelHeight),
                             Qt::AlignLeft | Qt::AlignVCenter, mark.text);
        }
    }
    if (m_moment && xOf(*m_moment) >= area.left() - 0.5 && xOf(*m_moment) <= area.right() + 0.5) {
        painter.setPen(QPen(m_theme.colorOf(ColorRole::Cursor), 1.5));
        const auto x = xOf(*m_moment);
        painter.drawLine(QPointF(x, area.top()), QPointF(x, area.bottom()));
    }
}

void PlotView::paintReadout(QPainter& painter, const QRectF& area) const
{
    const auto lines = readout(*m_hover);
    if (lines.isEmpty()) {
        return;
    }
    painter.setPen(QPen(m_theme.colorOf(ColorRole::Muted), 1));
    painter.drawLine(QPointF(*m_hover, area.top()), QPointF(*m_hover, area.bottom()));
    painter.setFont(m_theme.font(Typeface::Data, FontSize::tiny));
    // Uses several columns if there are too many lines for the height.
    const double height = viewport()->height();
    const auto fit = std::max(1, static_cast<int>((height - 10) / painter.fontMetrics().height()));
    QRectF box(*m_hover + 8, area.top() + 4, 0, 0);
    std::vector<std::pair<QString, double>> columns; ///< each column's text and width
    for (qsizetype i = 0; i < lines.size(); i += fit) {
        const auto words = lines.mid(i, fit).join(QLatin1Char('\n'));
        const auto size =
            painter.boundingRect(QRectF(), Qt::AlignLeft | Qt::AlignTop, words).size();
        columns.emplace_back(words, size.width() + 12);
        box.setWidth(box.width() + columns.back().second);
        box.setHeight(std::max(box.height(), size.height() + 8));
    }
    if (box.right() > viewport()->width()) {
        box.moveRight(*m_hover - 8);
    }
    box.moveLeft(std::max(box.left(), 0.0));
    box.moveTop(std::clamp(height - 1 - box.height(), 0.0, box.top()));
    painter.setPen(m_theme.colorOf(ColorRole::Line));
    painter.setBrush(m_theme.colorOf(ColorRole::Raised, 0.95));
    painter.drawRoundedRect(box, 4, 4);
    painter.setPen(m_theme.colorOf(ColorRole::Text));
    QPointF at = box.topLeft() + QPointF(6, 4);
    for (const auto& [words, width] : columns) {
        painter.drawText(QRectF(at, box.size()), Qt::AlignLeft | Qt::AlignTop, words);
        at.rx() += width;
    }
}

} // namespace lightcone::panels::charts
