#pragma once

#include "views/window/commands/action_registry.h"
#include "views/window/window_context.h"

#include <QWidget>

class QMenu;
class QPushButton;
class QToolButton;

namespace lightcone::window {

/// The left end of the bar: Play, the two steps, the speed, and the switch for manual stepping.
class RunControls final : public QWidget
{
    Q_OBJECT

public:
    RunControls(const WindowContext& shared, const ActionRegistry& actions, QWidget* parent);

private:
    void fillSpeeds(QMenu& menu);
    [[nodiscard]] QString shortSpeedText() const;
    void refresh();
    void refreshPlay();

    WindowContext m_shared;
    const ActionRegistry& m_actions;
    QPushButton* m_play;
    QToolButton* m_speed = nullptr;
};

} // namespace lightcone::window
