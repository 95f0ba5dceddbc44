#pragma once

#include "views/pages/experiment/experiment_context.h"

#include <QChartView>

namespace lightcone::pages::experiment {

/// Shows an experiment's results as a curve or a distribution. Each dot is a run, which the user
/// can select with the mouse or the arrow keys.
class ResultsChart final : public QChartView
{
    Q_OBJECT

public:
    explicit ResultsChart(const ExperimentContext& context);

    void setResults(ResultsPtr study, search::experiment::ChartKind kind);
    void setSelected(std::optional<std::size_t> run);

    [[nodiscard]] const search::experiment::Chart& chartData() const { return m_chart; }
    [[nodiscard]] QPointF positionOf(const search::experiment::Chart::Dot& dot) const;

signals:
    void runPicked(std::size_t run);
    void openRequested();

protected:
    void drawForeground(QPainter* painter, const QRectF& rect) override;
    void resizeEvent(QResizeEvent* event) override;
    void mousePressEvent(QMouseEvent* event) override;
    void mouseMoveEvent(QMouseEvent* event) override;
    void mouseDoubleClickEvent(QMouseEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;

private:
    void rebuild();
    [[nodiscard]] std::optional<std::size_t> runAt(QPointF point) const;

    const ExperimentContext& m_context;
    common::theme::FontMeasure m_measure;
    ResultsPtr m_results;
    search::experiment::Chart m_chart;
    render::Rect m_plot;
    std::optional<std::size_t> m_selected;
};

} // namespace lightcone::pages::experiment
