#pragma once

#include "views/common/run/run_view.h"

#include <QWidget>

class QLabel;
class QMenu;
class QToolButton;

namespace lightcone::window {

/// The top of the column: the run's title, and the menu of its branches.
class RunHeading final : public QWidget
{
    Q_OBJECT

public:
    /// `commands` are listed after the branches in the menu.
    RunHeading(common::run::RunView& run, QList<QAction*> commands, QWidget* parent);

private:
    void refresh();
    void fillBranches();
    [[nodiscard]] QString title() const;

    common::run::RunView& m_run;
    QList<QAction*> m_commands;
    QLabel* m_title;
    QToolButton* m_branch;
    QMenu* m_branches;
};

} // namespace lightcone::window
