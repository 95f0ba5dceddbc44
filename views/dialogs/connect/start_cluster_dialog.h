#pragma once

#include "views/common/theme/theme.h"
#include "views/dialogs/connect/system_form.h"

#include <QComboBox>
#include <QDialog>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <QSpinBox>

#include <vector>

namespace lightcone::dialogs::connect {

/// A protocol that can run as a real cluster.
struct ClusterProtocol
{
    QString id; ///< "raft"
    QString title; ///< "Raft"
    bool hasNodeCount = true; ///< true if the protocol has the parameter `nodes`
};

/// A cluster to start on this machine.
struct StartPlan
{
    QString protocol{};
    int nodes = 3; ///< 0: the protocol's default
    QString directory{};
    QString system{}; ///< the cluster line of a real system to start instead
};

/// Asks which cluster to start on this machine. A directory stays with the cluster that it
/// contains: choosing such a directory selects its cluster, and choosing a different cluster
/// selects a sibling directory. A real system has a SystemForm, and no directory.
class StartClusterDialog final : public QDialog
{
    Q_OBJECT

public:
    StartClusterDialog(const common::theme::Theme& theme, std::vector<ClusterProtocol> offers,
                       const StartPlan& last, QWidget* parent = nullptr,
                       const std::vector<real::systems::SupportedSystem>& systems = {});

    [[nodiscard]] StartPlan plan() const;

signals:
    void clusterRequested(const StartPlan& plan);
    void systemRequested(const real::systems::SystemPlan& plan, const QString& line);

private:
    void makeClusterForm(const StartPlan& last);
    void makeSystemForms(const std::vector<real::systems::SupportedSystem>&, const QString& last);
    void start();

    /// Returns the form of the selected real system, or nullptr while a protocol is selected.
    [[nodiscard]] SystemForm* chosenSystem() const;
    void followChoice();
    void followDirectory();
    void validateInput();

    std::vector<ClusterProtocol> m_protocols;
    QString m_home; ///< the last directory that the user has named
    QComboBox* m_protocol;
    QLabel* m_what;
    QWidget* m_clusterForm;
    std::vector<SystemForm*> m_systems;
    QSpinBox* m_nodes;
    QLineEdit* m_directory;
    QLabel* m_note;
    QPushButton* m_startButton;
};

} // namespace lightcone::dialogs::connect
