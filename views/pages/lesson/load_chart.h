#pragma once

#include "engine/analysis/metrics/metrics_collector.h"
#include "engine/analysis/metrics/plot.h"
#include "views/pages/lesson/lesson_player.h"

#include <QElapsedTimer>
#include <QWidget>

#include <memory>
#include <vector>

namespace lightcone::pages::lesson {

/// Plots latency and requests per second since the lesson's last text. The chart is shown only when
/// there are many requests, because single requests can be followed in the picture.
class LoadChart final : public QWidget
{
    Q_OBJECT

public:
    LoadChart(const common::theme::Theme& theme, common::run::RunView& run, LessonPlayer& player,
              QWidget* parent = nullptr);

    [[nodiscard]] QSize sizeHint() const override { return {210, 112}; }
    [[nodiscard]] QSize minimumSizeHint() const override { return {150, 112}; }

protected:
    void paintEvent(QPaintEvent* event) override;

private:
    /// One curve, and the label above it.
    struct Curve
    {
        QString label;
        std::vector<double> values{};
        render::ColorRole color = render::ColorRole::Calm;
    };

    void refresh();
    [[nodiscard]] analysis::metrics::TimeWindow timeWindow() const;
    void drawCurve(QPainter& painter, const Curve& curve, const QRectF& place) const;

    const common::theme::Theme& m_theme;
    common::run::RunView& m_run;
    LessonPlayer& m_player;
    std::unique_ptr<analysis::metrics::MetricsCollector> m_meter;
    std::vector<Curve> m_curves;
    QString m_span; ///< names the interval over which the labels' values are measured
    QElapsedTimer m_drawn;
};

} // namespace lightcone::pages::lesson
