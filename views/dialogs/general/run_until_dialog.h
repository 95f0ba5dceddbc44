#pragma once

#include "views/common/run/run_view.h"
#include "views/common/run/trace_scoped.h"
#include "views/common/theme/cursor.h"
#include "views/common/theme/theme.h"

#include <QComboBox>
#include <QDialog>
#include <QLabel>

#include <optional>

namespace lightcone::dialogs::general {

/// Asks for a condition, and either runs until the condition holds or finds where it began to hold
/// in the recorded events. An error in the query is marked at its column.
class RunUntilDialog final : public QDialog
{
    Q_OBJECT

public:
    RunUntilDialog(const common::theme::Theme& theme, common::theme::Cursor& cursor,
                   common::run::RunView& run, const QStringList& history, const QString& question,
                   QWidget* parent);

    void done(int result) override;

signals:
    /// The run continues until this condition holds.
    void started(const QString& question);
    /// The user wants to see this recorded event, at which the condition began to hold.
    void eventChosen(const QString& question, lightcone::EventId event);
    /// The user wants this condition as a row below the timeline.
    void watchRequested(const QString& question);

private:
    enum class SearchDirection : std::uint8_t { First, Previous, Next };

    QLayout* makeSearchRow();
    void start();
    void requestWatch();
    void search(SearchDirection which);
    [[nodiscard]] Result<std::optional<EventId>> findOccurrence(SearchDirection which,
                                                                EventId from);
    void showError(const std::optional<Error>& error);

    common::theme::Cursor& m_cursor;
    common::run::RunView& m_run;
    QComboBox* m_field;
    QLabel* m_error;
    QLabel* m_answer;
    /// The event that the last search found; the next search begins there.
    common::run::TraceScoped<EventId> m_found{m_run};
    bool m_searching = false;
};

} // namespace lightcone::dialogs::general
