#pragma once

#include "views/common/run/run_view.h"
#include "views/common/theme/cursor.h"
#include "views/common/theme/theme.h"
#include "views/panels/events/event_list.h"
#include "views/panels/events/event_model.h"

#include <QCompleter>
#include <QLabel>
#include <QProgressBar>
#include <QWidget>

namespace lightcone::panels::events {

/// The list of events. It follows the cursor and can move it.
class EventsView final : public QWidget
{
    Q_OBJECT

public:
    EventsView(const common::theme::Theme& theme, common::theme::Cursor& cursor,
               common::run::RunView& run, QWidget* parent = nullptr);

    [[nodiscard]] EventModel& model() { return m_model; }

    /// Shows only the events that match the query. An invalid query changes nothing.
    void filterBy(const QString& question);

signals:
    /// The user has chosen a filter from the context menu. An empty query removes the filter.
    void filterRequested(const QString& question);

private:
    void followCursor();

    void showProgress();
    void showMenu(const QModelIndex& index, const QPoint& at);

    common::theme::Cursor& m_cursor;
    common::run::RunView& m_run;
    EventModel m_model;

    QLabel* m_error;
    QLabel* m_count;
    QProgressBar* m_progress;
    EventList* m_list;
};

} // namespace lightcone::panels::events
