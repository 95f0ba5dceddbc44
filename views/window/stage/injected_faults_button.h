#pragma once

#include "views/common/run/run_view.h"

#include <QToolButton>

namespace lightcone::window {

/// A button that counts the faults that are active on real nodes, whoever injected them. Its menu
/// ends the faults.
class InjectedFaultsButton final : public QToolButton
{
    Q_OBJECT

public:
    InjectedFaultsButton(common::run::RunView& run, QWidget* parent);

    /// Offers to end the faults that would outlive the run. Returns false if the user keeps the run
    /// open.
    [[nodiscard]] static bool confirmLeave(common::run::RunView& run, QWidget& window);

private:
    void refresh();
    void fillMenu();

    /// Ends the faults, or shows an error message if that fails.
    static bool endFaults(common::run::RunView& run, const std::vector<session::InjectedFault>&,
                          QWidget& window);

    common::run::RunView& m_run;
};

} // namespace lightcone::window
