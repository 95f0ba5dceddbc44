#pragma once

#include "views/theme/theme.h"

#include <QDockWidget>
#include <QLabel>
#include <QToolButton>

namespace lightcone::window {

/// A panel that can be resized and closed, but not dragged or undocked. Its title bar is slim, and
/// a tabbed panel has only its tab.
class Dock final : public QDockWidget
{
    Q_OBJECT

public:
    Dock(const theme::Theme& theme, const QString& id, const QString& title, QWidget* content,
         QWidget* parent);

    /// Replaces the slim title bar.
    void setHead(QWidget* head);

    /// A bare panel has no title bar.
    void setBare(bool bare);

    /// Updates the title bar when the panel becomes or stops being a tab.
    void settle();

    /// Qt makes new tab bars whenever panels move, and those would shorten their names.
    static void dressTabs(const QWidget& window);

private:
    QWidget* makeTitle();
    void paintTitle();

    const theme::Theme& m_theme;
    QWidget* m_title = nullptr;
    QWidget* m_none;
    QWidget* m_head = nullptr;
    bool m_bare = false;
    QLabel* m_label = nullptr;
    QToolButton* m_close = nullptr;
};

} // namespace lightcone::window
