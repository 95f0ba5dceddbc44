#pragma once

#include "engine/render/drawing/gauge.h"
#include "views/common/run/run_view.h"
#include "views/common/theme/painter.h"
#include "views/window/stage/stage.h"

#include <QCoreApplication>
#include <QWidget>

#include <memory>
#include <vector>

class QToolButton;

namespace lightcone::window {

/// The row below the pictures of a lesson with `stage` lines: the lesson's gauges, and "Show
/// everything". The footer also tells the Stage which pictures the lesson shows, and fades when
/// they change.
class StageFooter final : public QWidget
{
    Q_DECLARE_TR_FUNCTIONS(lightcone::window::StageFooter)

public:
    StageFooter(const common::theme::Theme& theme, common::run::RunView& run, Stage& stage);

protected:
    void paintEvent(QPaintEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;

private:
    void applyTheme();
    void arrange();
    void readGauges();
    void fadeOut();
    [[nodiscard]] double gaugeScale() const;

    const common::theme::Theme& m_theme;
    common::run::RunView& m_run;
    Stage& m_stage;
    QToolButton* m_everything;
    std::unique_ptr<common::theme::Painter> m_painter;
    std::unique_ptr<common::theme::FontMeasure> m_measure;
    std::vector<render::Gauge> m_gauges;
};

} // namespace lightcone::window
