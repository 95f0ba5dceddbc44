#pragma once

#include "views/common/run/run_view.h"

#include <QToolButton>

namespace lightcone::window {

/// Counts the injected faults that act on real nodes, whoever injected them. Its menu ends them.
class InjectedFaultsButton final : public QToolButton
{
    Q_OBJECT

public:
    InjectedFaultsButton(common::run::RunView& run, QWidget* parent);

    /// Offers to end the faults that would outlive the run. False if the user stays.
    [[nodiscard]] static bool confirmLeave(common::run::RunView& run, QWidget& window);

private:
    void refresh();
    void fillMenu();

    /// Says why if it fails.
    static bool endFaults(common::run::RunView& run, const std::vector<session::InjectedFault>&,
                          QWidget& window);

    common::run::RunView& m_run;
};

} // namespace lightcone::window
