#pragma once

#include "views/common/theme/theme.h"
#include "views/panels/charts/measurer.h"

#include <QChartView>
#include <QLineSeries>
#include <QLogValueAxis>
#include <QValueAxis>

#include <cstddef>
#include <map>
#include <optional>
#include <string>
#include <vector>

namespace lightcone::explain::episodes {
struct RequestSelector;
}

namespace lightcone::panels::charts {

/// The percentile axis ends at 99.999 %, five nines.
constexpr double percentileNines = 5;

/// The height above a plot for the names of faults, in pixels.
constexpr int faultLabelHeight = 14;

/// Lines over time, or latencies by percentile. The left run's lines are solid, the right one's
/// dashed. Dragging selects a range, clicking selects a moment, and hovering shows values.
class PlotView final : public QChartView
{
    Q_OBJECT

public:
    PlotView(const common::theme::Theme& theme, ChartTopic topic, QWidget* parent = nullptr);

    /// Shows the measurements of one run, or of two compared runs. `right` may be nullptr.
    void setMeasurements(const MeasurementsPtr& left, const MeasurementsPtr& right);

    void setLogScale(bool log);
    [[nodiscard]] bool isLogScale() const { return m_log; }

    /// Marks the cursor's moment.
    void setMoment(Instant moment);

    /// Highlights the range that the timeline shows. nullopt removes the highlight.
    void setHighlightedRange(std::optional<analysis::metrics::TimeWindow> band);

    /// The unit of the vertical axis: "ms".
    [[nodiscard]] QString unit() const { return m_unit.name; }

    /// The lines' names in their colours, as rich text.
    [[nodiscard]] QString legend() const;

    /// Returns why the chart is empty, in one sentence, or an empty string if the chart has data.
    [[nodiscard]] QString emptyReason() const;

    /// Returns the value of each line at x. Empty if x is outside the plot.
    [[nodiscard]] QStringList readout(double x) const;

    [[nodiscard]] double xOf(Instant instant) const;
    [[nodiscard]] Instant instantAt(double x) const;

    /// Returns the request that a click at `moment` selects, or nullopt if the chart does not show
    /// requests.
    [[nodiscard]] std::optional<explain::episodes::RequestSelector> requestAt(Instant moment) const;

    [[nodiscard]] QSize sizeHint() const override { return {360, 170}; }
    [[nodiscard]] QSize minimumSizeHint() const override { return {180, 120}; }

signals:
    void rangeSelected(Instant first, Instant last);
    void momentPicked(Instant moment);

protected:
    void drawForeground(QPainter* painter, const QRectF& rect) override;
    void mousePressEvent(QMouseEvent* event) override;
    void mouseMoveEvent(QMouseEvent* event) override;
    void mouseReleaseEvent(QMouseEvent* event) override;
    void leaveEvent(QEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;

private:
    /// A line in the axes' units.
    struct PlotLine
    {
        QString name;
        render::ColorRole color = render::ColorRole::Calm;
        bool dashed = false;
        std::vector<QList<QPointF>> parts{};
    };

    /// A fault or another action, and its position.
    struct FaultMarker
    {
        double x = 0;
        QString text;
        bool left = true; ///< true if it belongs to the left run
        int weight = 0;
    };

    void applyTheme();
    void rebuild();
    /// If `whole` is true, the labels are whole numbers.
    void layOutAxes(double maximum, double minimum, bool whole);
    void layOutPercentileAxis();
    void collectLines(const Measurements& survey, const ChartData& figure, bool dashed);
    void collectDistribution(const ChartData& figure, bool dashed);
    void updateSeries();
    [[nodiscard]] std::vector<FaultMarker> faultMarkersIn(const QRectF& area) const;
    void paintEmptyReason(QPainter& painter, const QRectF& area) const;
    void paintIntervals(QPainter& painter, const QRectF& area) const;
    void paintFaultMarkers(QPainter& painter, const QRectF& area) const;
    void paintTimes(QPainter& painter, const QRectF& area) const;
    void paintPercents(QPainter& painter, const QRectF& area) const;
    void paintReadout(QPainter& painter, const QRectF& area) const;
    [[nodiscard]] render::ColorRole colorRoleOf(const std::string& line);
    [[nodiscard]] bool hasTimeAxis() const
    {
        return m_topic.kind != ChartTopic::Kind::Distribution;
    }
    [[nodiscard]] QStringList valuesAt(const Measurements& survey, std::size_t bucket,
                                       const QString& side) const;

    const common::theme::Theme& m_theme;
    ChartTopic m_topic;
    MeasurementsPtr m_left;
    MeasurementsPtr m_right;
    bool m_log = false;
    ChartFormatter::AxisUnit m_unit;
    Duration m_timeStep{1}; ///< the distance between two time labels
    std::optional<Instant> m_moment;
    std::optional<analysis::metrics::TimeWindow> m_band;
    QValueAxis* m_x;
    QValueAxis* m_y;
    QLogValueAxis* m_logY;
    std::vector<QLineSeries*> m_series;
    std::vector<PlotLine> m_plotLines;
    bool m_drawn = false; ///< whether any line has a point
    /// Each line's index in the list of colours.
    std::map<std::string, std::size_t> m_colorIndexes{};
    std::optional<double> m_hover;
    std::optional<double> m_pressed;
};

} // namespace lightcone::panels::charts
