#include "views/pages/experiment/results_chart.h"

#include "views/common/theme/painter.h"

#include <QAreaSeries>
#include <QKeyEvent>
#include <QLineSeries>
#include <QValueAxis>

namespace lightcone::pages::experiment {

using render::ColorRole;

ResultsChart::ResultsChart(const ExperimentContext& context)
    : QChartView(new QChart)
    , m_context(context)
    , m_measure(context.theme)
{
    setRenderHint(QPainter::Antialiasing);
    setFrameShape(QFrame::NoFrame);
    setMouseTracking(true);
    setFocusPolicy(Qt::StrongFocus);
    setViewportUpdateMode(QGraphicsView::FullViewportUpdate);
    chart()->legend()->hide();
    chart()->setBackgroundVisible(false);
    for (const auto side : {Qt::AlignBottom, Qt::AlignLeft}) {
        auto* axis = new QValueAxis(this);
        axis->setRange(-0.01, 1.01); // the margin keeps lines on the edge from being clipped
        axis->hide();
        chart()->addAxis(axis, side);
    }
    connect(&context.theme, &common::theme::Theme::changed, this, &ResultsChart::rebuild);
}

void ResultsChart::setResults(ResultsPtr study, search::experiment::ChartKind kind)
{
    m_results = std::move(study);
    m_chart = m_results ? m_context.engine.chartOf(*m_results, kind, m_context.language)
                        : search::experiment::Chart();
    setAccessibleName(q(m_chart.title));
    rebuild();
}

void ResultsChart::setSelected(std::optional<std::size_t> run)
{
    m_selected = run;
    viewport()->update();
}

void ResultsChart::rebuild()
{
    const auto& look = m_context.theme;
    setBackgroundBrush(look.colorOf(ColorRole::Panel));
    m_plot = m_context.engine.plotRectOf(m_chart, width(), height(), m_measure);
    chart()->removeAllSeries();
    chart()->setPlotArea({m_plot.x - m_plot.width / 100, m_plot.y - m_plot.height / 100,
                          m_plot.width * 1.02, m_plot.height * 1.02});
    const auto lineOf = [](const std::vector<render::Point>& points, QObject* owner = nullptr) {
        auto* line = new QLineSeries(owner);
        for (const auto& point : points) {
            line->append(point.x, point.y);
        }
        return line;
    };
    const auto add = [this](auto* series, const QPen& pen) {
        chart()->addSeries(series);
        series->setPen(pen);
        for (auto* axis : chart()->axes()) {
            series->attachAxis(axis);
        }
    };
    for (const auto& tick : m_chart.yTicks) {
        add(lineOf({{0, tick.at}, {1, tick.at}}), QPen(look.colorOf(ColorRole::Line)));
    }
    for (const auto& series : m_chart.series) {
        if (!series.low.empty()) {
            auto* band = new QAreaSeries;
            band->setUpperSeries(lineOf(series.high, band));
            band->setLowerSeries(lineOf(series.low, band));
            add(band, QPen(Qt::NoPen));
            band->setBrush(look.colorOf(series.color, 0.12));
        }
        add(lineOf(series.line), QPen(look.colorOf(series.color), 2));
    }
    viewport()->update();
}

QPointF ResultsChart::positionOf(const search::experiment::Chart::Dot& dot) const
{
    const auto at = search::experiment::toPlotPixels(m_plot, dot.at);
    return {at.x, at.y};
}

/// Paints the dots directly. A scatter series would create a graphics item for each of thousands of
/// dots.
void ResultsChart::drawForeground(QPainter* painter, const QRectF& /*rect*/)
{
    auto drawing = m_context.engine.dotsAndLabels(m_chart, m_plot, m_measure);
    drawing.width = width();
    drawing.height = height();
    for (const auto& dot : m_chart.dots) {
        if (dot.run == m_selected) {
            const auto at = search::experiment::toPlotPixels(m_plot, dot.at);
            drawing.add(render::EllipseItem{
                at, 7, 7, {ColorRole::Panel}, true, {ColorRole::Text, 2}, true});
            drawing.add(render::EllipseItem{at, 3, 3, {dot.color}});
        }
    }
    common::theme::Painter(m_context.theme).paint(*painter, drawing);
}

void ResultsChart::resizeEvent(QResizeEvent* event)
{
    QChartView::resizeEvent(event);
    rebuild();
}

std::optional<std::size_t> ResultsChart::runAt(QPointF point) const
{
    std::optional<std::size_t> run;
    double nearest = 12;
    for (const auto& dot : m_chart.dots) {
        if (const auto distance = QLineF(point, positionOf(dot)).length(); distance < nearest) {
            nearest = distance;
            run = dot.run;
        }
    }
    return run;
}

void ResultsChart::mousePressEvent(QMouseEvent* event)
{
    if (const auto run = runAt(event->position())) {
        emit runPicked(*run);
    }
}

void ResultsChart::mouseMoveEvent(QMouseEvent* event)
{
    const auto run = runAt(event->position());
    viewport()->setCursor(run ? Qt::PointingHandCursor : Qt::ArrowCursor);
    setToolTip(run ? plainTooltip(q(m_context.engine.runText(*m_results, *run, m_context.language)))
                   : QString());
}

void ResultsChart::mouseDoubleClickEvent(QMouseEvent* event)
{
    if (runAt(event->position())) {
        emit openRequested();
    }
}

/// Up and Down move through the runs of one case, ordered by metric value. Left and Right move
/// through the cases.
void ResultsChart::keyPressEvent(QKeyEvent* event)
{
    const auto key = event->key();
    const auto& dots = m_chart.dots;
    if (key == Qt::Key_Return || key == Qt::Key_Enter) {
        emit openRequested();
        return;
    }
    if (dots.empty() || key < Qt::Key_Left || key > Qt::Key_Down) {
        event->ignore();
        return;
    }
    const auto here =
        std::ranges::find(dots, m_selected.value_or(0), &search::experiment::Chart::Dot::run)
        - dots.begin();
    const auto cases = std::ranges::count_if(m_results->outcome.cases,
                                             [](const auto& each) { return !each.ranked.empty(); });
    const auto step = key == Qt::Key_Up || key == Qt::Key_Down ? 1 : std::ssize(dots) / cases;
    const auto next = here + (key == Qt::Key_Up || key == Qt::Key_Right ? step : -step);
    emit runPicked(dots.begin()[std::clamp<std::ptrdiff_t>(next, 0, std::ssize(dots) - 1)].run);
}

} // namespace lightcone::pages::experiment
