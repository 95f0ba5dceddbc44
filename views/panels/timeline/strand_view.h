#pragma once

#include "engine/render/strand/strand.h"
#include "views/common/run/of_trace.h"
#include "views/common/theme/theme.h"

#include <QAbstractScrollArea>

namespace lightcone::timeline {

/// The figure of the selection. It takes the canvas's place while that is shown alone.
class StrandView final : public QAbstractScrollArea
{
    Q_OBJECT

public:
    StrandView(const theme::Theme& theme, run::RunView& run, QWidget* parent);

    [[nodiscard]] const picture::Drawing& drawing() const { return *m_drawing; }

protected:
    bool viewportEvent(QEvent* event) override;
    void paintEvent(QPaintEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;
    void mouseMoveEvent(QMouseEvent* event) override;
    void mousePressEvent(QMouseEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;

private:
    void read();
    void layOut();
    void followCursor();
    [[nodiscard]] QPoint offset() const;
    [[nodiscard]] picture::Subject subjectAt(QPoint at) const;

    const theme::Theme& m_theme;
    run::RunView& m_run;
    theme::FontMeasure m_measure;
    run::OfTrace<picture::Strand> m_strand{m_run};
    run::OfTrace<picture::Drawing> m_drawing{m_run};
};

} // namespace lightcone::timeline
