#pragma once

#include "views/common/run/run_view.h"
#include "views/common/theme/theme.h"

#include <QWidget>

#include <vector>

class QCheckBox;
class QLabel;
class QScrollArea;
class QToolButton;
class QVBoxLayout;

namespace lightcone::panels::stepping {

class ChoiceDetails;
class ChoiceRow;

/// The list of manual stepping: the last step, and all that can happen next.
class SteppingView final : public QWidget
{
    Q_OBJECT

public:
    SteppingView(const common::theme::Theme& theme, common::run::RunView& run,
                 QWidget* parent = nullptr);

    /// Executes the command of a key. Returns false if the key has none.
    bool handleKey(const QKeyEvent& event);

signals:
    void ruleRequested(const QString& name);

protected:
    void keyPressEvent(QKeyEvent* event) override;

private:
    [[nodiscard]] QLayout* makeHeading();
    [[nodiscard]] QLayout* makeFooter();
    [[nodiscard]] ChoiceRow* makeRow();
    [[nodiscard]] bool& isUnfolded(std::size_t group);
    [[nodiscard]] std::vector<std::size_t> listedEntries();
    void refresh();
    void refreshLastStep();
    void refreshRows();
    void moveSelection(int by);

    const common::theme::Theme& m_theme;
    common::run::RunView& m_run;
    QLabel* m_lastStep;
    QLabel* m_nextTitle;
    QToolButton* m_deliverAll;
    QScrollArea* m_scroll;
    QVBoxLayout* m_rowLayout = nullptr;
    QToolButton* m_more = nullptr;
    QLabel* m_nothing = nullptr;
    QToolButton* m_requests;
    QCheckBox* m_syncs;
    ChoiceDetails* m_details;
    std::vector<ChoiceRow*> m_rows;
    std::size_t m_maxRows;
    bool m_showsHeartbeats = false;
    bool m_showsLost = false;
};

} // namespace lightcone::panels::stepping
