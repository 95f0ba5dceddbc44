#pragma once

#include "views/common/theme/theme.h"
#include "views/panels/editor/scenario_document.h"

#include <QWidget>

class QLabel;
class QListWidget;
class QToolButton;

namespace lightcone::panels::editor {

class ScenarioEdit;

/// Shows a ScenarioDocument: its text, its errors, and whether the run matches the text. The
/// widgets are created when the pane is first shown.
class ScenarioPane final : public QWidget
{
    Q_OBJECT

public:
    ScenarioPane(const common::theme::Theme&, common::run::RunView&, QWidget* parent);

    [[nodiscard]] ScenarioDocument& document() const { return *m_document; }

    /// Shows the text that a drag in progress would produce; `line` has the dragged fault. An empty
    /// text ends the preview. Text that has not run stays visible instead.
    void showPreview(const QString& text, int line);

protected:
    void showEvent(QShowEvent*) override;
    void hideEvent(QHideEvent*) override;

private:
    void build();
    QToolButton* addButton(const char* name, const QString& text);
    void refresh();
    void refreshButtons();
    /// Returns the selected line if it can move into time order, or else the first such line, or 0.
    [[nodiscard]] std::size_t lineToMove() const;
    void moveLine();
    void showText(const QString&);
    [[nodiscard]] QString statusText() const;

    const common::theme::Theme& m_theme;
    common::run::RunView& m_run;
    ScenarioDocument* m_document;
    ScenarioEdit* m_edit = nullptr;
    QListWidget* m_errors = nullptr;
    QLabel* m_status = nullptr;
    QToolButton* m_move = nullptr;
    QToolButton* m_resume = nullptr;
    QToolButton* m_discard = nullptr;
    QString m_shown; ///< the text that was set in the editor, or typed into it
    QString m_plain; ///< m_shown as the editor stores it
    QString m_preview;
    int m_previewLine = 0;
    bool m_isFilling = false;
    /// True until the run's text replaces discarded edits, which the field's Undo can restore.
    bool m_isDiscarding = false;
};

} // namespace lightcone::panels::editor
