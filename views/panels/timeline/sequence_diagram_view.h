#pragma once

#include "engine/render/sequence_diagram/sequence_diagram.h"
#include "views/common/run/trace_scoped.h"
#include "views/common/theme/theme.h"

#include <QAbstractScrollArea>

namespace lightcone::panels::timeline {

/// Shows the selected request or episode as a sequence diagram. It replaces the canvas while the
/// selection is isolated.
class SequenceDiagramView final : public QAbstractScrollArea
{
    Q_OBJECT

public:
    SequenceDiagramView(const common::theme::Theme& theme, common::run::RunView& run,
                        QWidget* parent);

    [[nodiscard]] const render::Drawing& drawing() const { return *m_drawing; }

protected:
    bool viewportEvent(QEvent* event) override;
    void paintEvent(QPaintEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;
    void mouseMoveEvent(QMouseEvent* event) override;
    void mousePressEvent(QMouseEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;

private:
    void readSelection();
    void layOut();
    void followCursor();
    [[nodiscard]] QPoint offset() const;
    [[nodiscard]] render::HitTarget subjectAt(QPoint at) const;

    const common::theme::Theme& m_theme;
    common::run::RunView& m_run;
    common::theme::FontMeasure m_measure;
    common::run::TraceScoped<render::SequenceDiagram> m_diagram{m_run};
    common::run::TraceScoped<render::Drawing> m_drawing{m_run};
};

} // namespace lightcone::panels::timeline
