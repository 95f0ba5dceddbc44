#pragma once

#include "views/common/theme/theme.h"

#include <QWidget>

namespace lightcone::panels::strip {

/// A card that floats over a window and points down at a part of it. Unlike a popup, it does not
/// take the mouse, so a press beside it still reaches the widget there.
class Popover : public QWidget
{
    Q_OBJECT

public:
    Popover(const common::theme::Theme& theme, QWidget& window);

    /// Shows the card above `anchor`, which is in the window's coordinates. The card extends to the
    /// side, so that it covers little of what is above the anchor.
    void showAbove(const QRect& anchor);

signals:
    void pressedOutside();

protected:
    bool event(QEvent* event) override;
    bool eventFilter(QObject* watched, QEvent* event) override;
    void paintEvent(QPaintEvent* event) override;
    /// Keeps the keyboard focus within the card.
    bool focusNextPrevChild(bool next) override;

private:
    void place();

    const common::theme::Theme& m_theme;
    QRect m_anchor;
    int m_tailX = 0;
};

} // namespace lightcone::panels::strip
