#pragma once

#include "views/common/theme/cursor.h"
#include "views/panels/inspector/check_model.h"

#include <QLabel>
#include <QTreeView>
#include <QWidget>

namespace lightcone::panels::inspector {

/// The list of checks. A click on a violated check moves the cursor to the event that violated it.
class ChecksView final : public QWidget
{
    Q_OBJECT

public:
    ChecksView(const common::theme::Theme& theme, common::theme::Cursor& cursor,
               common::run::RunView& run, QWidget* parent = nullptr);

    [[nodiscard]] const CheckModel& model() const { return m_model; }

signals:
    void countsChanged();
    void findingChosen(EventId violation);

private:
    void refresh();
    void showExplanation();
    void goToCheck(const QModelIndex& index);

    common::theme::Cursor& m_cursor;
    common::run::RunView& m_run;
    CheckModel m_model;
    QTreeView* m_list;
    QLabel* m_about;
};

} // namespace lightcone::panels::inspector
