#pragma once

#include "engine/real/cluster/module.h"
#include "views/common/theme/theme.h"

#include <QDialog>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <QTreeWidget>

namespace lightcone::dialogs::connect {

/// Shows a summary of a cluster's health, and a field for sending requests. The dialog deletes
/// itself when it is closed.
class HealthDialog final : public QDialog
{
    Q_OBJECT

public:
    /// A non-empty `notice` is shown at the top.
    HealthDialog(const common::theme::Theme& theme, const real::cluster::ConnectPlan& plan,
                 const QString& notice, QWidget* parent = nullptr);

private:
    void refresh();
    void showMembers(const real::cluster::ClusterHealth& health);

    const common::theme::Theme& m_theme;
    std::unique_ptr<real::cluster::ClusterMonitor> m_monitor;
    QLabel* m_verdict;
    QTreeWidget* m_members;
    QLabel* m_problems;
    QLineEdit* m_request;
    QPushButton* m_send;
    QLabel* m_response;
};

} // namespace lightcone::dialogs::connect
