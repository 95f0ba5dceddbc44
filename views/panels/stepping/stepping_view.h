#pragma once

#include "views/common/run/run_view.h"
#include "views/common/theme/theme.h"

#include <QWidget>

class QCheckBox;
class QLabel;
class QToolButton;

namespace lightcone::panels::stepping {

class ChoiceListView;
class FixedText;

/// The panel of manual stepping: the last step, all that can happen next, and a preview.
class SteppingView final : public QWidget
{
    Q_OBJECT

public:
    SteppingView(const common::theme::Theme& theme, common::run::RunView& run,
                 QWidget* parent = nullptr);

    /// Executes the command of a key. Returns false if the key has none.
    bool handleKey(const QKeyEvent& event);

    /// A presentation has the last step above all pictures instead, and previews of one line.
    void setPresented(bool presented);

signals:
    void ruleRequested(const QString& name);

protected:
    void keyPressEvent(QKeyEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;

private:
    void refresh();
    void refreshLastStep();
    void refreshPreview();
    void refreshKeys();
    void fitTextsToHeight();

    const common::theme::Theme& m_theme;
    common::run::RunView& m_run;
    QWidget* m_heading;
    QLabel* m_count;
    QToolButton* m_deliverAll;
    FixedText* m_lastStep;
    ChoiceListView* m_list;
    FixedText* m_preview;
    QLabel* m_keys;
    QCheckBox* m_hideFuture;
    int m_titleLines = 2;
    bool m_isPresented = false;
};

} // namespace lightcone::panels::stepping
