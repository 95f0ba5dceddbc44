#pragma once

#include "views/common/run/run_view.h"

#include <QComboBox>
#include <QDialog>
#include <QLabel>
#include <QLineEdit>
#include <QListWidget>
#include <QPushButton>
#include <QSpinBox>

namespace lightcone::dialogs::general {

/// Asks for a fault rule for one message type, or for an existing rule to end.
class MessageRuleDialog final : public QDialog
{
    Q_OBJECT

public:
    MessageRuleDialog(const common::run::RunView& run, QWidget* parent);

    /// Returns the user's choice as a scenario line.
    [[nodiscard]] QString scenarioLine() const;

private:
    enum RuleEffect : std::uint8_t { Lose, Delay, Duplicate, Reorder, HoldOne, HoldAll };

    QLayout* makeForm();
    void listRules();
    void refresh();

    const common::run::RunView& m_run;
    QComboBox* m_type;
    QComboBox* m_from;
    QComboBox* m_to;
    QComboBox* m_effect;
    QLineEdit* m_delay;
    QSpinBox* m_share;
    QLabel* m_preview;
    QPushButton* m_add = nullptr;
    int m_ended = 0; ///< the number of the rule to end
};

} // namespace lightcone::dialogs::general
