#pragma once

#include "views/common/theme/theme.h"
#include "views/panels/editor/scenario_document.h"

#include <QWidget>

class QLabel;
class QListWidget;

namespace lightcone::panels::editor {

class ScenarioEdit;

/// Shows a Document: its text, its errors, and whether the run follows it. The widgets are made
/// when it is first shown.
class ScenarioPane final : public QWidget
{
    Q_OBJECT

public:
    ScenarioPane(const common::theme::Theme&, common::run::RunView&, QWidget* parent);

    [[nodiscard]] ScenarioDocument& document() const { return *m_document; }

    /// Shows the text of a drag in progress, with the line of its fault. An empty text ends that.
    void showPreview(const QString& text, int line);

protected:
    void showEvent(QShowEvent*) override;
    void hideEvent(QHideEvent*) override;

private:
    void build();
    void refresh();
    void showText(const QString&);
    [[nodiscard]] QString statusText() const;

    const common::theme::Theme& m_theme;
    common::run::RunView& m_run;
    ScenarioDocument* m_document;
    ScenarioEdit* m_edit = nullptr;
    QListWidget* m_errors = nullptr;
    QLabel* m_status = nullptr;
    QString m_shown; ///< what the field was given, or what was typed into it
    QString m_plain; ///< the same as the field has it
    QString m_preview;
    int m_previewLine = 0;
    bool m_isFilling = false;
};

} // namespace lightcone::panels::editor
