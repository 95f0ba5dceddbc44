#pragma once

#include "views/common/run/run_view.h"
#include "views/window/commands/action_registry.h"

#include <QToolButton>

namespace lightcone::window {

/// Names the current branch once the run has several. Its menu switches between the branches, and
/// has their commands.
class BranchButton final : public QToolButton
{
    Q_OBJECT

public:
    BranchButton(common::run::RunView& run, const ActionRegistry& actions, QWidget* parent);

private:
    void refresh();
    void fillMenu();

    common::run::RunView& m_run;
    const ActionRegistry& m_actions;
};

} // namespace lightcone::window
