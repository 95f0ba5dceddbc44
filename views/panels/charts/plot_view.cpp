#include "views/panels/charts/plot_view.h"

#include "engine/explain/episodes/request/request_explanation.h"

#include <QChart>
#include <QGraphicsLayout>
#include <QKeyEvent>
#include <QMouseEvent>
#include <QRegularExpression>

#include <algorithm>
#include <array>
#include <cmath>
#include <cstdint>

namespace lightcone::panels::charts {

using common::theme::FontSize;
using render::ColorRole;
using render::Typeface;

namespace {

/// The longest mouse movement, in pixels, that still counts as a click.
constexpr double clickReach = 4;
constexpr std::size_t maxLineParts = 80;

double countOf(Instant at)
{
    return static_cast<double>(at.time_since_epoch().count());
}

/// The x position of a percentile: 0 for 0 %, 1 for 90 %, 2 for 99 %.
double ninesOf(double share)
{
    return share >= 1 ? percentileNines : std::min(-std::log10(1 - share), percentileNines);
}

/// Returns a round tick step (1, 2, 2.5 or 5 times a power of ten), such that at most four steps
/// cover the range.
double stepFor(double maximum, bool whole = false)
{
    if (whole && maximum <= 4) {
        return 1;
    }
    const auto rough = maximum / 4;
    const auto power = std::pow(10.0, std::floor(std::log10(rough)));
    for (const auto factor : {1.0, 2.0, 2.5, 5.0}) {
        if (factor * power >= rough * 0.999) {
            return factor * power;
        }
    }
    return 10 * power;
}

} // namespace

PlotView::PlotView(const common::theme::Theme& theme, ChartTopic topic, QWidget* parent)
    : QChartView(new QChart, parent)
    , m_theme(theme)
    , m_topic(std::move(topic))
    , m_x(new QValueAxis(this))
    , m_y(new QValueAxis(this))
    , m_logY(new QLogValueAxis(this))
{
    setRenderHint(QPainter::Antialiasing);
    setFrameShape(QFrame::NoFrame);
    setMouseTracking(true);
    setFocusPolicy(Qt::StrongFocus);
    setViewportUpdateMode(QGraphicsView::FullViewportUpdate);
    setAccessibleName(ChartFormatter::title(m_topic));
    auto* drawn = chart();
    drawn->legend()->hide();
    // Reserves room for the painted labels, which Qt does not know about.
    drawn->setMargins(QMargins(0, hasTimeAxis() ? faultLabelHeight : 0, 0, 18));
    drawn->layout()->setContentsMargins(0, 0, 0, 0);
    drawn->setBackgroundRoundness(0);
    drawn->setAnimationOptions(QChart::NoAnimation);
    drawn->addAxis(m_x, Qt::AlignBottom);
    drawn->addAxis(m_y, Qt::AlignLeft);
    drawn->addAxis(m_logY, Qt::AlignLeft);
    m_logY->setBase(10);
    m_logY->setLabelFormat(QStringLiteral("%g"));
    m_y->setLabelFormat(QStringLiteral("%g"));
    m_logY->hide();
    // This class paints the labels itself. Qt's labels would be evenly spaced six-digit values.
    m_x->setLabelsVisible(false);
    applyTheme();
    connect(&theme, &common::theme::Theme::changed, this, [this] {
        applyTheme();
        rebuild();
    });
}

void PlotView::applyTheme()
{
    setBackgroundBrush(m_theme.colorOf(ColorRole::Panel));
    chart()->setBackgroundVisible(false);
    for (auto* axis : std::initializer_list<QAbstractAxis*>{m_x, m_y, m_logY}) {
        axis->setLabelsFont(m_theme.font(Typeface::Data, FontSize::tiny));
        axis->setLabelsColor(m_theme.colorOf(ColorRole::Muted));
        axis->setLinePen(QPen(m_theme.colorOf(ColorRole::Line)));
        axis->setGridLinePen(QPen(m_theme.colorOf(ColorRole::Line, 0.7)));
        axis->setTitleVisible(false);
    }
    m_x->setGridLineVisible(false);
}

void PlotView::setMeasurements(const MeasurementsPtr& left, const MeasurementsPtr& right)
{
    m_left = left;
    m_right = right;
    rebuild();
}

void PlotView::setLogScale(bool log)
{
    m_log = log;
    rebuild();
}

void PlotView::setMoment(Instant moment)
{
    m_moment = moment;
    viewport()->update();
}

void PlotView::setHighlightedRange(std::optional<analysis::metrics::TimeWindow> band)
{
    m_band = band;
    viewport()->update();
}

render::ColorRole PlotView::colorRoleOf(const std::string& line)
{
    if (m_topic.kind == ChartTopic::Kind::Plot) {
        static const std::map<std::string, ColorRole> known{
            {"p50", ColorRole::Busy},
            {"p90", ColorRole::Strong},
            {"p99", ColorRole::Calm},
            {"p99.9", ColorRole::Bad},
            {"most", ColorRole::Faint},
            {"done", ColorRole::Good},
            {analysis::metrics::succeededRequests, ColorRole::Good},
            {"refused", ColorRole::Strong},
            {"unknown", ColorRole::Bad},
            {analysis::metrics::runningOperations, ColorRole::Calm},
            {analysis::metrics::queuedOperations, ColorRole::Bad}};
        const auto found = known.find(line);
        const bool own = m_topic.chart == analysis::metrics::Chart::Latency
            || m_topic.chart == analysis::metrics::Chart::Throughput
            || m_topic.chart == analysis::metrics::Chart::Waiting;
        if (own && found != known.end()) {
            return found->second;
        }
    }
    if (line == analysis::metrics::otherKinds) {
        return ColorRole::Faint;
    }
    // A line keeps its colour when its rank changes. Red is reserved for faults.
    static constexpr std::array colors{
        ColorRole::Calm,  ColorRole::Strong, ColorRole::Good, ColorRole::Owner3, ColorRole::Owner4,
        ColorRole::Muted, ColorRole::Owner5, ColorRole::Busy, ColorRole::Owner6, ColorRole::Text};
    const auto place = m_colorIndexes.emplace(line, m_colorIndexes.size()).first->second;
    if (m_topic.kind == ChartTopic::Kind::Plot
        && m_topic.chart == analysis::metrics::Chart::Throughput) {
        // The lines of the throughput chart alternate between two colours.
        return place % 2 == 0 ? ColorRole::Cursor : ColorRole::Calm;
    }
    return colors.at(place % colors.size());
}

void PlotView::collectLines(const Measurements& survey, const ChartData& figure, bool dashed)
{
    const auto isZero = [](const analysis::metrics::PlotSeries& line) {
        return std::ranges::none_of(line.values, [](double each) { return each > 0; });
    };
    const bool anything = !std::ranges::all_of(figure.lines, isZero);
    // If "done" is split into "succeeded" and failure lines, draw those lines instead of "done".
    const bool hasParts = m_topic.kind == ChartTopic::Kind::Plot
        && m_topic.chart == analysis::metrics::Chart::Throughput
        && std::ranges::contains(figure.lines, std::string(analysis::metrics::succeededRequests),
                                 &analysis::metrics::PlotSeries::name);
    for (std::size_t place = hasParts ? 1 : 0; place < figure.lines.size(); ++place) {
        const auto& line = figure.lines[place];
        PlotLine stroke{ChartFormatter::lineName(m_topic, line.name, survey.protocol),
                        colorRoleOf(line.name), dashed};
        QList<QPointF> part;
        const auto isDrawn = [&](std::size_t i) {
            return i < line.values.size() && std::isfinite(line.values[i])
                && (!m_log || line.values[i] > 0);
        };
        for (std::size_t i = 0; i < line.values.size(); ++i) {
            if (isDrawn(i)) {
                part.append({countOf(survey.cut.middle(i)), line.values[i]});
            } else if (!part.isEmpty() && !isDrawn(i + 1)) {
                // A single empty bucket is not a gap: no operation happened to end in it.
                stroke.parts.push_back(std::exchange(part, {}));
            }
        }
        if (!part.isEmpty()) {
            stroke.parts.push_back(std::move(part));
        }
        if (stroke.parts.size() > maxLineParts) {
            // Many short pieces are noise, so join them.
            for (std::size_t i = 1; i < stroke.parts.size(); ++i) {
                stroke.parts.front() += stroke.parts[i];
            }
            stroke.parts.resize(1);
        }
        // Hide a line whose values are all zero. The exceptions are the main line of a plot, and
        // any other chart in which all lines are zero.
        const bool isMain =
            hasParts ? line.name == analysis::metrics::succeededRequests : place == 0;
        const bool needed = m_topic.kind == ChartTopic::Kind::Plot ? isMain : !anything;
        if (needed || !isZero(line)) {
            m_plotLines.push_back(std::move(stroke));
        }
    }
}

void PlotView::collectDistribution(const ChartData& figure, bool dashed)
{
    PlotLine stroke{tr("latency"), ColorRole::Calm, dashed};
    QList<QPointF> part;
    std::uint64_t seen = 0;
    const auto all = static_cast<double>(figure.latency.count());
    for (const auto& bucket : figure.latency.buckets()) {
        const auto value =
            static_cast<double>(std::min(bucket.upTo, figure.latency.most()).count());
        part.append({ninesOf(static_cast<double>(seen) / all), value});
        seen += bucket.count;
        part.append({ninesOf(static_cast<double>(seen) / all), value});
    }
    if (!part.isEmpty()) {
        stroke.parts.push_back(std::move(part));
    }
    m_plotLines.push_back(std::move(stroke));
}

void PlotView::rebuild()
{
    m_plotLines.clear();
    for (const auto& survey : {m_left, m_right}) {
        const auto* figure = survey ? survey->chartFor(m_topic) : nullptr;
        if (figure == nullptr) {
            continue;
        }
        const bool dashed = survey == m_right && m_left != m_right;
        if (hasTimeAxis()) {
            collectLines(*survey, *figure, dashed);
        } else {
            collectDistribution(*figure, dashed);
        }
    }
    double maximum = 0;
    double minimum = std::numeric_limits<double>::infinity();
    bool whole = ChartFormatter::valueUnit(m_topic) == ValueUnit::Count;
    for (const auto& stroke : m_plotLines) {
        for (const auto& part : stroke.parts) {
            for (const auto& point : part) {
                maximum = std::max(maximum, point.y());
                minimum = point.y() > 0 ? std::min(minimum, point.y()) : minimum;
                whole = whole && point.y() == std::floor(point.y());
            }
        }
    }
    m_drawn = std::ranges::any_of(m_plotLines,
                                  [](const PlotLine& stroke) { return !stroke.parts.empty(); });
    layOutAxes(maximum, minimum, whole);
    updateSeries();
    viewport()->update();
}

void PlotView::layOutAxes(double maximum, double minimum, bool whole)
{
    m_unit = ChartFormatter::axisUnit(ChartFormatter::valueUnit(m_topic), maximum);
    const auto top = maximum > 0 ? maximum / m_unit.size : 1;
    const auto step = stepFor(top, whole);
    m_y->setRange(0, step * std::ceil(top / step - 1e-9));
    m_y->setTickCount(static_cast<int>(std::ceil(top / step - 1e-9)) + 1);
    const auto bottom = std::isfinite(minimum) ? minimum / m_unit.size : top / 10;
    const auto low = std::pow(10.0, std::floor(std::log10(bottom)));
    m_logY->setRange(low, std::max(std::pow(10.0, std::ceil(std::log10(top) - 1e-9)), low * 10));
    m_y->setVisible(!m_log && m_drawn);
    m_logY->setVisible(m_log && m_drawn);
    if (!hasTimeAxis()) {
        layOutPercentileAxis();
        return;
    }
    const auto window =
        m_left ? m_left->window : analysis::metrics::TimeWindow{{}, Instant(Duration(1'000'000))};
    const auto from = countOf(window.from);
    const auto to = std::max(countOf(window.to), from + 1);
    m_x->setRange(from, to);
    m_x->setTickCount(2);
    m_timeStep = Duration(std::max<std::int64_t>(std::llround(stepFor(to - from)), 1));
}

void PlotView::layOutPercentileAxis()
{
    m_x->setRange(0, percentileNines);
    m_x->setTickCount(static_cast<int>(percentileNines) + 1);
}

void PlotView::updateSeries()
{
    std::size_t used = 0;
    auto* y = m_log ? static_cast<QAbstractAxis*>(m_logY) : m_y;
    // Draw in reverse legend order, so that the legend's first line is on top. Dashed lines are
    // drawn last, so that both compared runs stay visible where they overlap.
    std::vector<const PlotLine*> order;
    for (auto stroke = m_plotLines.rbegin(); stroke != m_plotLines.rend(); ++stroke) {
        order.push_back(&*stroke);
    }
    std::ranges::stable_sort(order, {}, &PlotLine::dashed);
    for (const auto* each : order) {
        const auto& stroke = *each;
        QPen pen(m_theme.colorOf(stroke.color), 1.6);
        if (stroke.dashed) {
            pen.setDashPattern({4, 3});
        }
        for (const auto& part : stroke.parts) {
            if (used == m_series.size()) {
                m_series.push_back(new QLineSeries(this));
                chart()->addSeries(m_series.back());
                m_series.back()->attachAxis(m_x);
            }
            auto* series = m_series[used++];
            QList<QPointF> points = part;
            for (auto& point : points) {
                point.setY(point.y() / m_unit.size);
            }
            // Detach the other axis first: a logarithmic axis cannot show zero.
            const auto attached = series->attachedAxes();
            auto* other = m_log ? static_cast<QAbstractAxis*>(m_y) : m_logY;
            if (attached.contains(other)) {
                series->clear();
                series->detachAxis(other);
            }
            if (!attached.contains(y)) {
                series->attachAxis(y);
            }
            // A single point needs a marker to be visible.
            series->setPointsVisible(points.size() == 1);
            series->setPen(pen);
            series->replace(points);
            series->show();
        }
    }
    for (; used < m_series.size(); ++used) {
        m_series[used]->clear();
        m_series[used]->hide();
    }
}

QString PlotView::legend() const
{
    QStringList words;
    for (const auto& stroke : m_plotLines) {
        if (!stroke.dashed && !stroke.parts.empty()) {
            static const QRegularExpression percentile(QStringLiteral("^p[0-9.]+$"));
            auto name = stroke.name.toHtmlEscaped();
            if (!m_right && m_topic.kind == ChartTopic::Kind::Plot
                && m_topic.chart == analysis::metrics::Chart::Latency
                && name.contains(percentile)) {
                name = QStringLiteral(R"(<a href="%1" style="color:%2">p%1</a>)")
                           .arg(name.mid(1), m_theme.colorOf(ColorRole::Text).name());
            }
            words << QStringLiteral("<span style=\"color:%1\">●</span>&nbsp;%2")
                         .arg(m_theme.colorOf(stroke.color).name(), name);
        }
    }
    return words.join(QStringLiteral("&nbsp;&nbsp; "));
}

double PlotView::xOf(Instant instant) const
{
    const auto area = chart()->plotArea();
    const auto range = m_x->max() - m_x->min();
    return area.left() + (countOf(instant) - m_x->min()) / range * area.width();
}

Instant PlotView::instantAt(double x) const
{
    const auto area = chart()->plotArea();
    const auto share = std::clamp((x - area.left()) / std::max(area.width(), 1.0), 0.0, 1.0);
    const auto at = m_x->min() + share * (m_x->max() - m_x->min());
    return Instant(Duration(std::llround(at)));
}

QString PlotView::emptyReason() const
{
    if (m_drawn || !m_left) {
        return {};
    }
    const auto* figure = m_left->chartFor(m_topic);
    const bool zeros =
        m_log && figure != nullptr
        && std::ranges::any_of(figure->lines, [](const analysis::metrics::PlotSeries& line) {
               return std::ranges::any_of(line.values, [](double each) { return each == 0; });
           });
    if (zeros) {
        return tr("A logarithmic scale cannot show zero.");
    }
    const bool latency = !hasTimeAxis()
        || (m_topic.kind == ChartTopic::Kind::Plot
            && m_topic.chart == analysis::metrics::Chart::Latency);
    return latency ? tr("No responses in this range.") : tr("No data in this range.");
}

QStringList PlotView::valuesAt(const Measurements& survey, std::size_t bucket,
                               const QString& side) const
{
    QStringList lines;
    const auto* figure = survey.chartFor(m_topic);
    if (figure == nullptr) {
        return lines;
    }
    for (const auto& line : figure->lines) {
        if (bucket < line.values.size() && std::isfinite(line.values[bucket])) {
            lines << QStringLiteral("%1%2  %3")
                         .arg(ChartFormatter::lineName(m_topic, line.name, survey.protocol), side,
                              ChartFormatter::value(ChartFormatter::valueUnit(m_topic),
                                                    line.values[bucket]));
        }
    }
    return lines;
}

QStringList PlotView::readout(double x) const
{
    if (!m_left || !chart()->plotArea().contains(x, chart()->plotArea().center().y())) {
        return {};
    }
    if (!hasTimeAxis()) {
        const auto area = chart()->plotArea();
        const auto share = 1 - std::pow(10.0, -(x - area.left()) / area.width() * percentileNines);
        QStringList lines{QStringLiteral("%1 %").arg(100 * share, 0, 'g', 5)};
        for (const auto& survey : {m_left, m_right}) {
            if (const auto* figure = survey ? survey->chartFor(m_topic) : nullptr) {
                lines << ChartFormatter::value(
                    ValueUnit::Time, static_cast<double>(figure->latency.quantile(share).count()));
            }
        }
        return lines;
    }
    const auto at = instantAt(x);
    QStringList lines{QString::fromStdString(toText(at))};
    // The readout also lists nearby faults, because not every fault has room for a label.
    constexpr qsizetype maxLines = 5;
    for (const auto& mark : faultMarkersIn(chart()->plotArea())) {
        if (std::abs(mark.x - x) <= 4 && lines.size() < maxLines) {
            lines << mark.text.left(40);
        }
    }
    for (const auto& survey : {m_left, m_right}) {
        if (!survey || survey->cut.count == 0) {
            continue;
        }
        const auto bucket =
            (at.time_since_epoch().count() >> survey->cut.log2Width) - survey->cut.first;
        if (bucket >= 0) {
            const auto side = !m_right ? QString() : survey == m_left ? tr(" left") : tr(" right");
            lines += valuesAt(*survey, static_cast<std::size_t>(bucket), side);
        }
    }
    return lines;
}

std::optional<explain::episodes::RequestSelector> PlotView::requestAt(Instant moment) const
{
    using analysis::metrics::Chart;
    const auto chart = m_topic.chart;
    if (!m_left || m_topic.kind != ChartTopic::Kind::Plot
        || (chart != Chart::Latency && chart != Chart::Throughput && chart != Chart::Waiting)) {
        return std::nullopt;
    }
    const auto reach = std::max(m_left->cut.width(), instantAt(xOf(moment) + clickReach) - moment);
    return explain::episodes::RequestSelector{
        .from = moment - reach, .to = moment + reach, .prefersFailed = chart != Chart::Latency};
}

void PlotView::mousePressEvent(QMouseEvent* event)
{
    if (event->button() == Qt::LeftButton && hasTimeAxis()) {
        setFocus(Qt::MouseFocusReason);
        m_pressed = event->position().x();
        m_hover = m_pressed;
        event->accept();
        return;
    }
    QChartView::mousePressEvent(event);
}

void PlotView::mouseMoveEvent(QMouseEvent* event)
{
    m_hover = event->position().x();
    viewport()->update();
}

void PlotView::mouseReleaseEvent(QMouseEvent* event)
{
    if (event->button() != Qt::LeftButton || !m_pressed) {
        return;
    }
    const auto from = std::min(*m_pressed, event->position().x());
    const auto to = std::max(*m_pressed, event->position().x());
    m_pressed.reset();
    viewport()->update();
    if (to - from <= clickReach) {
        emit momentPicked(instantAt(event->position().x()));
    } else {
        emit rangeSelected(instantAt(from), instantAt(to));
    }
}

void PlotView::leaveEvent(QEvent* event)
{
    m_hover.reset();
    viewport()->update();
    QChartView::leaveEvent(event);
}

void PlotView::keyPressEvent(QKeyEvent* event)
{
    const auto area = chart()->plotArea();
    const bool moves = event->key() == Qt::Key_Left || event->key() == Qt::Key_Right;
    if (!moves && event->key() != Qt::Key_Return && (event->key() != Qt::Key_Escape || !m_hover)) {
        QWidget::keyPressEvent(event);
        return;
    }
    if (moves) {
        // Move by a twentieth of the plot with Ctrl, and otherwise by two pixels.
        const auto step = event->modifiers().testFlag(Qt::ControlModifier) ? area.width() / 20 : 2;
        const auto start =
            m_hover.value_or(m_moment && hasTimeAxis() ? xOf(*m_moment) : area.center().x());
        const auto by = event->key() == Qt::Key_Left ? -step : step;
        m_hover = std::clamp(start + by, area.left(), area.right());
    } else if (event->key() == Qt::Key_Escape) {
        m_hover.reset();
    } else if (m_hover && hasTimeAxis()) {
        emit momentPicked(instantAt(*m_hover));
    }
    viewport()->update();
}

} // namespace lightcone::panels::charts
