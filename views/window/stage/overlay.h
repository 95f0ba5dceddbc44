#pragma once

#include "views/common/theme/theme.h"

#include <QWidget>

class QBoxLayout;

namespace lightcone::window {

/// Rows that float over the empty middle of the window's menu bar, where they neither move nor
/// cover anything. Without a menu bar, they float over the bottom edge of `anchor`.
class Overlay final : public QWidget
{
public:
    Overlay(const common::theme::Theme& theme, QWidget& anchor);

    [[nodiscard]] QBoxLayout& rows() const { return *m_rows; }

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;
    void paintEvent(QPaintEvent* event) override;

private:
    void place();

    const common::theme::Theme& m_theme;
    QWidget& m_anchor;
    QBoxLayout* m_rows;
};

} // namespace lightcone::window
