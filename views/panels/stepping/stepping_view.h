#pragma once

#include "views/common/run/run_view.h"
#include "views/common/theme/theme.h"

#include <QWidget>

class QLabel;
class QToolButton;

namespace lightcone::panels::stepping {

class ChoiceListView;

/// The panel of manual stepping: the last step, and all that can happen next.
class SteppingView final : public QWidget
{
    Q_OBJECT

public:
    SteppingView(const common::theme::Theme& theme, common::run::RunView& run,
                 QWidget* parent = nullptr);

    /// Executes the command of a key. Returns false if the key has none.
    bool handleKey(const QKeyEvent& event);

    /// A presentation has the last step above all pictures instead.
    void showLastStep(bool shown);

signals:
    void ruleRequested(const QString& name);

protected:
    void keyPressEvent(QKeyEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;

private:
    void refresh();
    void refreshLastStep();

    const common::theme::Theme& m_theme;
    common::run::RunView& m_run;
    QLabel* m_count;
    QToolButton* m_deliverAll;
    QLabel* m_lastStep;
    ChoiceListView* m_list;
};

} // namespace lightcone::panels::stepping
