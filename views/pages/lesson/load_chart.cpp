#include "views/pages/lesson/load_chart.h"

#include "views/common/run/event_formatter.h"

#include <QPainter>
#include <QPainterPath>

#include <algorithm>
#include <chrono>
#include <cmath>

namespace lightcone::pages::lesson {

using common::run::EventFormatter;
using common::theme::FontSize;
using render::ColorRole;
using render::Typeface;

namespace {

constexpr int refreshInterval = 100; ///< milliseconds
constexpr Duration captionSpan = std::chrono::seconds(1);
constexpr std::size_t buckets = 48;
constexpr std::ptrdiff_t manyRequests = 100; ///< the chart is hidden if its time window has fewer

const analysis::metrics::PlotSeries* lineOf(const analysis::metrics::Plot& plot, const char* name)
{
    const auto found = std::ranges::find(plot.lines, name, &analysis::metrics::PlotSeries::name);
    return found == plot.lines.end() ? nullptr : &*found;
}

} // namespace

LoadChart::LoadChart(const common::theme::Theme& theme, common::run::RunView& run,
                     LessonPlayer& player, QWidget* parent)
    : QWidget(parent)
    , m_theme(theme)
    , m_run(run)
    , m_player(player)
{
    setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Fixed);
    connect(&player, &LessonPlayer::changed, this, &LoadChart::refresh);
    connect(&player, &LessonPlayer::ticked, this, [this] {
        if (m_player.phase() == LessonPlayer::Phase::Moving
            && m_drawn.elapsed() >= refreshInterval) {
            refresh();
        }
    });
    connect(&theme, &common::theme::Theme::changed, this, qOverload<>(&QWidget::update));
    m_drawn.start();
    refresh();
}

/// Returns the time range from the lesson's previous text to the displayed time.
analysis::metrics::TimeWindow LoadChart::timeWindow() const
{
    const auto& stops = m_player.outline().stops();
    const bool moves = m_player.phase() == LessonPlayer::Phase::Moving;
    const auto now =
        m_player.stopIndex() < stops.size() ? m_player.stopIndex() + (moves ? 1 : 0) : 0;
    const auto from = now > 0 ? m_run.timeOf(stops[now - 1].at) : Instant{};
    const auto to = !moves && now < stops.size() ? m_run.timeOf(stops[now].at) : m_run.now();
    return {from, std::max(from, to)};
}

void LoadChart::refresh()
{
    m_drawn.start();
    m_curves.clear();
    if (!m_player.isOnLessonPath() || m_player.isReturning() || m_player.hasEnded()
        || !m_run.trace() || m_run.eventCount() == 0) {
        hide();
        return;
    }
    if (!m_meter || m_meter->trace() != m_run.trace()) {
        m_meter = std::make_unique<analysis::metrics::MetricsCollector>(m_run.trace());
    }
    if (m_meter->size().value < m_run.eventCount()) {
        m_meter->readEvents(EventId(m_run.eventCount()));
    }
    const auto seen = timeWindow();
    const auto end = seen.to + Duration(1);
    if (std::ssize(m_meter->model().endedIn(seen.from, end)) < manyRequests) {
        hide();
        return;
    }
    // One bucket of the curve has too few requests for a reliable value, so the caption is measured
    // over a longer span.
    const auto span = std::min(captionSpan, seen.to - seen.from);
    const auto answers = analysis::metrics::latencyIn(*m_meter, {end - span, end});
    m_span =
        tr("Measured over the last %1").arg(EventFormatter::durationText(roundedToTwoDigits(span)));
    const auto cut = analysis::metrics::TimeBuckets::covering(seen, buckets);
    const auto latency =
        analysis::metrics::plotOf(*m_meter, analysis::metrics::Chart::Latency, cut);
    if (const auto* slowest = lineOf(latency, "p99"); slowest != nullptr && answers.count() > 0) {
        m_curves.push_back(
            {tr("p99 latency: %1")
                 .arg(EventFormatter::durationText(roundedToTwoDigits(answers.quantile(0.99)))),
             slowest->values, ColorRole::Cursor});
    }
    const auto throughput =
        analysis::metrics::plotOf(*m_meter, analysis::metrics::Chart::Throughput, cut);
    if (const auto* done = lineOf(throughput, "done"); done != nullptr && span > Duration{}) {
        const auto rate =
            static_cast<double>(answers.count()) / std::chrono::duration<double>(span).count();
        m_curves.push_back(
            {tr("Responses per second: %1")
                 .arg(EventFormatter::countText(static_cast<std::uint64_t>(std::llround(rate)))),
             done->values, ColorRole::Calm});
    }
    QStringList words;
    for (const auto& curve : m_curves) {
        words << curve.label;
    }
    words << m_span;
    setAccessibleName(words.join(QStringLiteral(", ")));
    show();
    update();
}

void LoadChart::paintEvent(QPaintEvent*)
{
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setFont(m_theme.font(Typeface::Ui, FontSize::small));
    painter.setPen(m_theme.colorOf(ColorRole::Muted));
    painter.drawText(rect(), Qt::AlignLeft | Qt::AlignBottom, m_span);
    const double part = (height() - painter.fontMetrics().height())
        / static_cast<double>(std::max<std::size_t>(m_curves.size(), 1));
    for (std::size_t i = 0; i < m_curves.size(); ++i) {
        drawCurve(painter, m_curves[i],
                  QRectF(0, part * static_cast<double>(i), width(), part).adjusted(0, 0, 0, -6));
    }
}

void LoadChart::drawCurve(QPainter& painter, const Curve& curve, const QRectF& place) const
{
    painter.setFont(m_theme.font(Typeface::Ui, FontSize::small));
    painter.setPen(m_theme.colorOf(ColorRole::Muted));
    const double words = painter.fontMetrics().height();
    painter.drawText(place, Qt::AlignLeft | Qt::AlignTop, curve.label);
    const auto room = place.adjusted(1, words + 3, -1, -1);
    double maximum = 0;
    for (const double value : curve.values) {
        maximum = std::isfinite(value) ? std::max(maximum, value) : maximum;
    }
    if (maximum <= 0 || curve.values.size() < 2) {
        return;
    }
    QPainterPath path;
    bool begun = false;
    for (std::size_t i = 0; i < curve.values.size(); ++i) {
        if (!std::isfinite(curve.values[i])) {
            continue;
        }
        const double x = room.left()
            + room.width() * static_cast<double>(i) / static_cast<double>(curve.values.size() - 1);
        const QPointF point(x, room.bottom() - room.height() * curve.values[i] / maximum);
        begun ? path.lineTo(point) : path.moveTo(point);
        begun = true;
    }
    painter.setPen(QPen(m_theme.colorOf(ColorRole::Line), 1));
    painter.drawLine(room.bottomLeft(), room.bottomRight());
    painter.setBrush(Qt::NoBrush);
    painter.setPen(QPen(m_theme.colorOf(curve.color), 1.6));
    painter.drawPath(path);
}

} // namespace lightcone::pages::lesson
