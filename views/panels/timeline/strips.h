#pragma once

#include "engine/render/timeline/minimap.h"
#include "views/common/run/run_view.h"
#include "views/common/theme/cursor.h"
#include "views/common/theme/painter.h"
#include "views/common/theme/theme.h"
#include "views/panels/timeline/canvas.h"

#include <QWidget>

#include <memory>

namespace lightcone::panels::timeline {

/// The whole run on one line. Dragging scrolls the canvas.
class Minimap final : public QWidget
{
    Q_OBJECT

public:
    Minimap(Canvas& canvas, QWidget* parent = nullptr);

protected:
    void paintEvent(QPaintEvent* event) override;
    void mousePressEvent(QMouseEvent* event) override;
    void mouseMoveEvent(QMouseEvent* event) override;
    void wheelEvent(QWheelEvent* event) override;

private:
    void moveTo(double x);
    [[nodiscard]] double scaleFactor() const;

    Canvas& m_canvas;
    double m_grip = 0; ///< the distance from the centre of the visible range to where the drag
                       ///< began
};

/// The branches of the run; a click selects one. Hidden if there is only one.
class BranchBar final : public QWidget
{
    Q_OBJECT

public:
    BranchBar(const common::theme::Theme& theme, common::theme::Cursor& cursor,
              common::run::RunView& run, QWidget* parent = nullptr);

    [[nodiscard]] render::Drawing drawing() const;
    void setAllowed(bool requested);

protected:
    bool event(QEvent* event) override;
    void paintEvent(QPaintEvent* event) override;
    void mousePressEvent(QMouseEvent* event) override;
    void contextMenuEvent(QContextMenuEvent* event) override;

private:
    void refresh();
    [[nodiscard]] session::BranchId branchAt(QPointF point) const;

    const common::theme::Theme& m_theme;
    common::theme::Cursor& m_cursor;
    common::run::RunView& m_run;
    std::unique_ptr<common::theme::Painter> m_painter;
    std::unique_ptr<common::theme::FontMeasure> m_measure;
    bool m_isAllowed = true;
};

} // namespace lightcone::panels::timeline
