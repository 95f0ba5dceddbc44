#pragma once

#include "views/common/run/stepping/manual_stepper.h"
#include "views/common/theme/theme.h"

#include <QWidget>

#include <functional>
#include <vector>

class QHBoxLayout;
class QLabel;
class QToolButton;

namespace lightcone::panels::stepping {

/// The buttons and the preview of the selected choice. The buttons come first, so that they stay
/// under the mouse from one step to the next.
class ChoiceDetails final : public QWidget
{
    Q_OBJECT

public:
    ChoiceDetails(const common::theme::Theme& theme, common::run::RunView& run, QWidget* parent);

    /// Shows the stepper's selected entry, which must exist.
    void refresh();

protected:
    void paintEvent(QPaintEvent* event) override;

private:
    struct Command
    {
        QString text;
        QString hint;
        std::function<void(QToolButton&)> run;
        bool isEnabled = true;
    };

    [[nodiscard]] std::vector<Command> commandsOf(const session::ChoiceEntry& entry);
    void addMessageCommands(std::vector<Command>& commands, const session::Choice& choice);
    void addPuzzleCommands(std::vector<Command>& commands);
    void addReceivers(std::vector<Command>& commands, const std::string& request);
    [[nodiscard]] QString htmlOf(const session::PreviewSummary& preview) const;

    const common::theme::Theme& m_theme;
    common::run::RunView& m_run;
    QHBoxLayout* m_buttonRow;
    QLabel* m_preview;
    std::vector<QToolButton*> m_buttons;
    std::vector<Command> m_commands;
};

} // namespace lightcone::panels::stepping
