#pragma once

#include "views/common/theme/cursor.h"
#include "views/panels/inspector/pending_event_model.h"

#include <QLabel>
#include <QPushButton>
#include <QTreeView>
#include <QWidget>

namespace lightcone::panels::inspector {

/// The list of possible next events with commands for each.
class PendingEventsView final : public QWidget
{
    Q_OBJECT

public:
    PendingEventsView(const common::theme::Theme& theme, common::theme::Cursor& cursor,
                      common::run::RunView& run, QWidget* parent = nullptr);

    [[nodiscard]] const PendingEventModel& model() const { return m_model; }

    /// Executes the selected event next, during manual stepping.
    void pickSelected();

signals:
    /// The number of messages in flight has changed.
    void messageCountChanged(int messages);

private:
    void refresh();
    void fillMenu(const QPoint& at);
    void askDelay();
    void act(const std::string& line);
    [[nodiscard]] int selectedRow() const;
    [[nodiscard]] std::string messageLine(const char* verb) const;

    common::theme::Cursor& m_cursor;
    common::run::RunView& m_run;
    PendingEventModel m_model;
    QTreeView* m_list;
    QLabel* m_hint;
    QPushButton* m_now;
    QPushButton* m_drop;
    QPushButton* m_duplicate;
    QPushButton* m_delay;
};

} // namespace lightcone::panels::inspector
