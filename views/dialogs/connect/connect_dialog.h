#pragma once

#include "engine/real/cluster/module.h"
#include "views/common/theme/theme.h"
#include "views/dialogs/connect/watch_form.h"

#include <QCheckBox>
#include <QComboBox>
#include <QDialog>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>

#include <map>
#include <vector>

namespace lightcone::dialogs::connect {

/// The connection settings that are remembered. They contain no secrets.
struct ConnectionSettings
{
    QString file{}; ///< a cluster.toml
    QString addresses{};
    QString caCertificate{};
    QString certificate{};
    QString key{};
    bool fromOldest = true;

    QString system{}; ///< "etcd"; empty for Lightcone's own nodes
    std::map<QString, WatchFormSettings> watches{}; ///< by system
};

/// Asks for the nodes' addresses and credentials: a cluster file, or addresses with certificates or
/// a token. For a real system, the dialog shows a WatchForm instead.
class ConnectDialog final : public QDialog
{
    Q_OBJECT

public:
    ConnectDialog(const common::theme::Theme& theme, const ConnectionSettings& last,
                  QWidget* parent = nullptr);

    [[nodiscard]] ConnectionSettings connectionSettings() const;

    /// Returns what is wrong with the input, or an empty string if the input is valid.
    [[nodiscard]] QString inputError() const;

signals:
    void connectRequested(const real::cluster::ConnectPlan& plan);

    /// The user wants to watch a real system. The dialog stays open until the receiver calls
    /// accept().
    void watchRequested(const real::systems::WatchPlan& plan);

private:
    void makeClusterForm(const ConnectionSettings& last);
    void makeWatchForms(const ConnectionSettings& last);
    void selectSystemByScheme(const QString& addresses);

    /// Returns the form of the selected system, or nullptr while Lightcone's own nodes are
    /// selected.
    [[nodiscard]] WatchForm* chosenWatch() const;
    [[nodiscard]] InputError firstError() const;
    void validateInput();
    void requestConnection();
    [[nodiscard]] real::cluster::ConnectPlan plan() const;

    QComboBox* m_system;
    QWidget* m_clusterForm;
    std::vector<WatchForm*> m_watches; ///< in the order of m_system, after its first item
    QLineEdit* m_file = nullptr;
    QLineEdit* m_addresses = nullptr;
    QLineEdit* m_caCertificate = nullptr;
    QLineEdit* m_certificate = nullptr;
    QLineEdit* m_key = nullptr;
    QLineEdit* m_token = nullptr;
    QCheckBox* m_oldest = nullptr;
    QLabel* m_error = nullptr;
    QPushButton* m_connectButton = nullptr;
};

} // namespace lightcone::dialogs::connect
