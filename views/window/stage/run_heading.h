#pragma once

#include "views/common/run/run_view.h"
#include "views/window/commands/action_registry.h"

#include <QWidget>

class QLabel;

namespace lightcone::window {

/// The top of the column: the run's title, and the menu of its branches.
class RunHeading final : public QWidget
{
    Q_OBJECT

public:
    RunHeading(common::run::RunView& run, const ActionRegistry& actions, QWidget* parent);

private:
    void refresh();
    [[nodiscard]] QString title() const;

    common::run::RunView& m_run;
    QLabel* m_title;
};

} // namespace lightcone::window
