#pragma once

#include "views/common/run/run_view.h"
#include "views/panels/operations/operation_model.h"

#include <QComboBox>
#include <QLabel>
#include <QTableView>
#include <QTimer>
#include <QWidget>

namespace lightcone::panels::operations {

/// The table of the clients' operations, with its filters. It computes nothing while it is hidden.
class OperationsView final : public QWidget
{
    Q_OBJECT

public:
    OperationsView(const common::theme::Theme& theme, common::run::RunView& run,
                   QWidget* parent = nullptr);

    [[nodiscard]] OperationModel& model() { return m_model; }

    /// Shows the operations at or above a latency percentile of the charts: 50, 90, 99 or 99.9.
    void showSlowest(double percentile);

    /// Lists only operations with an event that matches the query.
    void filterBy(const QString& query);

protected:
    void paintEvent(QPaintEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;

private:
    void makeTable();
    void requestRows();
    void showRows();
    void fitColumns();
    void markSelected();
    void showError(const QString& sentence);
    void selectOperation(const QModelIndex& index);

    common::run::RunView& m_run;
    OperationModel m_model;
    QComboBox* m_which;
    QLabel* m_count;
    QLabel* m_error;
    QTableView* m_table;
    QTimer m_throttleTimer; ///< limits how often a growing run is read
    QString m_query; ///< the filter as it was last confirmed
    bool m_outdated = true;
};

} // namespace lightcone::panels::operations
