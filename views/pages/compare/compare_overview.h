#pragma once

#include "engine/analysis/metrics/plot.h"
#include "engine/render/timeline/overview.h"
#include "views/common/theme/theme.h"
#include "views/pages/compare/compared_runs.h"

#include <QImage>
#include <QWidget>

#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace lightcone::pages::compare {

/// The overview of one of the two compared runs. Two overviews with the same size and span have the
/// same axis.
class CompareOverview final : public QWidget
{
    Q_OBJECT

public:
    CompareOverview(const common::theme::Theme& theme, const ComparedRuns& compared,
                    std::size_t which, QWidget* parent);

    void setSpan(Instant from, Instant to);
    void setMoment(Instant moment);

    [[nodiscard]] render::TimeScale scale() const;
    [[nodiscard]] const render::Drawing& drawing();

    [[nodiscard]] QSize minimumSizeHint() const override { return {320, 120}; }

signals:
    void momentPicked(lightcone::Instant moment);

    /// The user wants to see the messages at the picked moment.
    void messagesRequested();

    /// The user has zoomed or scrolled.
    void spanRequested(lightcone::Instant from, lightcone::Instant to);

protected:
    bool event(QEvent* event) override;
    void paintEvent(QPaintEvent* event) override;
    void resizeEvent(QResizeEvent* /*event*/) override { invalidate(); }
    void wheelEvent(QWheelEvent* event) override;
    void mousePressEvent(QMouseEvent* event) override;
    void mouseMoveEvent(QMouseEvent* event) override { mousePressEvent(event); }
    void mouseDoubleClickEvent(QMouseEvent* /*event*/) override { emit messagesRequested(); }

private:
    void invalidate();

    const common::theme::Theme& m_theme;
    common::theme::FontMeasure m_measure;
    std::shared_ptr<const render::OverviewIndex> m_index;
    std::shared_ptr<const render::OverviewIndex> m_peer;
    trace::TracePtr m_widest; ///< the run whose node names need more space
    render::OverviewOptions m_options;
    analysis::metrics::TimeWindow m_whole;
    analysis::metrics::TimeWindow m_span;
    Instant m_moment{};
    std::optional<render::Drawing> m_drawing; ///< nullopt if it must be rebuilt
    std::vector<std::string> m_tips;
    QImage m_image; ///< caches m_drawing, so that moving the cursor is cheap
};

} // namespace lightcone::pages::compare
