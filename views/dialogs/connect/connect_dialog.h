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
struct Remembered
{
    QString file{}; ///< a cluster.toml
    QString addresses{};
    QString authority{};
    QString certificate{};
    QString key{};
    bool fromOldest = true;

    QString system{}; ///< "etcd"; empty: Lightcone's own nodes
    std::map<QString, RememberedWatch> watches{}; ///< by system
};

/// Asks for the nodes' addresses and credentials: a cluster file, or addresses with certificates or
/// a token. For a real system it asks with a WatchForm.
class ConnectDialog final : public QDialog
{
    Q_OBJECT

public:
    ConnectDialog(const common::theme::Theme& theme, const Remembered& last,
                  QWidget* parent = nullptr);

    [[nodiscard]] Remembered remembered() const;

    /// What is wrong with the input; empty if it can be used.
    [[nodiscard]] QString wrong() const;

signals:
    void connectRequested(const real::cluster::ConnectPlan& plan);

    /// The form stays open until the receiver accepts it.
    void watchRequested(const real::systems::WatchPlan& plan);

private:
    void makeOwnForm(const Remembered& last);
    void makeWatchForms(const Remembered& last);
    void followScheme(const QString& addresses);

    /// nullptr while Lightcone's own nodes are chosen.
    [[nodiscard]] WatchForm* chosenWatch() const;
    void check();
    void tryIt();
    [[nodiscard]] real::cluster::ConnectPlan plan() const;

    QComboBox* m_system;
    QWidget* m_own;
    std::vector<WatchForm*> m_watches; ///< in the order of m_system, after its first item
    QLineEdit* m_file = nullptr;
    QLineEdit* m_addresses = nullptr;
    QLineEdit* m_authority = nullptr;
    QLineEdit* m_certificate = nullptr;
    QLineEdit* m_key = nullptr;
    QLineEdit* m_token = nullptr;
    QCheckBox* m_oldest = nullptr;
    QLabel* m_error = nullptr;
    QPushButton* m_go = nullptr;
};

} // namespace lightcone::dialogs::connect
