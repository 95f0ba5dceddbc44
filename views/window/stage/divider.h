#pragma once

#include "views/common/theme/theme.h"

#include <QWidget>

#include <optional>

namespace lightcone::window {

/// The handle in the gap between two panes. It is invisible until the mouse is over it.
class Divider final : public QWidget
{
    Q_OBJECT

public:
    /// `direction` is the direction in which the handle moves.
    Divider(const common::theme::Theme& theme, Qt::Orientation direction, QWidget* parent);

signals:
    /// The user has dragged the handle's left or top edge to this coordinate of the parent.
    void dragged(int position);
    /// The user has double-clicked the handle.
    void resetRequested();

protected:
    void paintEvent(QPaintEvent* event) override;
    void mousePressEvent(QMouseEvent* event) override;
    void mouseMoveEvent(QMouseEvent* event) override;
    void mouseReleaseEvent(QMouseEvent* event) override;
    void mouseDoubleClickEvent(QMouseEvent* event) override;

private:
    [[nodiscard]] int along(QPoint point) const;

    const common::theme::Theme& m_theme;
    Qt::Orientation m_direction;
    std::optional<int> m_grip; ///< from the handle's edge to where the drag began
};

} // namespace lightcone::window
