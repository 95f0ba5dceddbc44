#pragma once

#include "views/common/run/run_view.h"
#include "views/common/theme/theme.h"
#include "views/panels/editor/scenario_diagnostics.h"

#include <QCompleter>
#include <QPlainTextEdit>
#include <QStringListModel>

#include <map>

namespace lightcone::panels::editor {

/// A text field for the scenario language, with line numbers, colours and completion.
class ScenarioEdit final : public QPlainTextEdit
{
public:
    ScenarioEdit(const common::theme::Theme&, const common::run::RunView&, QWidget* parent);

    /// Marks the lines with errors or warnings, and tints the line `tinted` unless it is 0.
    void markLines(const std::vector<Diagnostic>&, int tinted);

    /// Replaces the whole text as one step of the field's own Undo history.
    void replaceText(const QString&);

    /// Returns a text cursor at a line and a column, both counted from 1.
    [[nodiscard]] QTextCursor cursorAt(std::size_t line, std::size_t column) const;

protected:
    bool event(QEvent*) override;
    bool eventFilter(QObject* watched, QEvent*) override;
    void keyPressEvent(QKeyEvent*) override;
    void resizeEvent(QResizeEvent*) override;

private:
    void layOutLineNumbers();
    void paintLineNumbers();
    void complete(bool isAsked);
    void insertCompletion(const QString& word);

    const common::theme::Theme& m_theme;
    const common::run::RunView& m_run;
    QWidget* m_numbers;
    QStringListModel* m_completions;
    QCompleter* m_completer;
    std::map<std::size_t, render::ColorRole> m_markedLines;
};

} // namespace lightcone::panels::editor
