#pragma once

#include "views/panels/timeline/canvas.h"

#include <QMenu>

namespace lightcone::panels::timeline {

/// The timeline's menu: how far it is zoomed, and which axis it uses.
class ViewMenu final : public QMenu
{
    Q_OBJECT

public:
    ViewMenu(Canvas& canvas, common::run::RunView& run, QWidget* parent);

private:
    void refresh();

    Canvas& m_canvas;
    common::run::RunView& m_run;
    QAction* m_steps = nullptr;
    QAction* m_time = nullptr;
};

} // namespace lightcone::panels::timeline
