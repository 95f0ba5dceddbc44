#pragma once

#include "views/window/window_context.h"

#include <QWidget>

class QLabel;
class QToolButton;

namespace lightcone::window {

/// The status lines below the playback controls: what the run is doing, where the cursor is, and
/// whether faults affect anything real.
class RunStatus final : public QWidget
{
    Q_OBJECT

public:
    RunStatus(const WindowContext& shared, QWidget* parent);

    void setOpening(bool opening);

    /// Shows how many modules are not built yet.
    void showModules();

private:
    void refresh();
    void showActivity();
    [[nodiscard]] QString originText() const;

    WindowContext m_shared;
    QLabel* m_activity;
    QToolButton* m_toEnd;
    QLabel* m_position;
    QLabel* m_origin;
    QLabel* m_missing;
    bool m_opening = false;
};

} // namespace lightcone::window
