#pragma once

#include "views/common/theme/theme.h"

#include <QCheckBox>
#include <QComboBox>
#include <QDialog>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <QSet>
#include <QSpinBox>
#include <QStringList>
#include <QTableWidget>

#include <map>
#include <string>
#include <vector>

class QFormLayout;
class QToolButton;

namespace lightcone::node {
struct Card;
struct ParameterCard;
} // namespace lightcone::node

namespace lightcone::pages::start {

/// A setting of a protocol's cluster.
struct ProtocolSetting
{
    QString name;
    QString meaning;
    QString value; ///< the default
    QString allowed; ///< "1 to 50"; empty: anything
    QStringList choices{}; ///< all its values, if it has few
    bool isMain = false; ///< it is shown before the others are unfolded
};

/// A known mistake that a protocol can be run with.
struct InjectedBug
{
    QString name;
    QString meaning;
};

/// A protocol that can be run, from its card.
struct ProtocolInfo
{
    QString id;
    QString title;
    std::vector<ProtocolSetting> settings;
    std::vector<InjectedBug> injectedBugs;
};

/// Without the settings that only bring back the steps of earlier releases.
ProtocolInfo protocolOfCard(const node::Card& card,
                            std::string (*valuesText)(const node::ParameterCard&));

/// What a person chose for earlier runs.
struct NewRunSettings
{
    QStringList clusters{}; ///< the newest cluster line of each protocol, the last one first
    int rate = 0; ///< of the traffic; 0: none
};

/// Asks for a cluster, and describes it as a scenario.
class NewRunDialog final : public QDialog
{
    Q_OBJECT

public:
    explicit NewRunDialog(std::vector<ProtocolInfo> protocols, QWidget* parent = nullptr);

    /// "cluster raft seed=7 nodes=3": what the person has typed, and what the mistake needs and the
    /// card proposes. Lines for the regions and the traffic follow.
    [[nodiscard]] QString scenario() const;
    [[nodiscard]] bool hasTraffic() const;

    void selectProtocol(const QString& protocol);
    void showAllSettings(bool all);
    void restoreSettings(const NewRunSettings& remembered);
    /// What was recalled, with the choices of now.
    [[nodiscard]] NewRunSettings savedSettings() const;
    [[nodiscard]] QTableWidget& settingsTable() { return *m_settings; }
    [[nodiscard]] QComboBox& bugComboBox() { return *m_injectedBug; }
    [[nodiscard]] QSpinBox& seed() { return *m_seed; }
    [[nodiscard]] QLineEdit& latency() { return *m_latency; }

signals:
    /// The dialog stays open until the run has started.
    void runRequested(const QString& scenario);

private:
    QLayout* makeForm();
    void makeAdvancedFields();
    void makeMainFields(const ProtocolInfo& protocol);
    void refreshMainFields();
    QLayout* makeTraffic();
    void makeSettings();
    void showProtocol();
    void loadClusterLine(const QString& cluster);
    void proposeDefaults();
    /// Shows the first invalid setting at its field. Returns false if no field has an error.
    bool showFirstError();
    /// Returns false if the dialog has no field for the setting.
    bool showError(const QString& name, const QString& message);
    void clearErrors();
    /// The settings that the user has typed, such as "nodes=3".
    [[nodiscard]] QStringList typedSettings() const;
    /// What the person has chosen, as a cluster line.
    [[nodiscard]] QString clusterLine(bool withRegions = true) const;

    std::vector<ProtocolInfo> m_protocols;
    QComboBox* m_protocol;
    QSpinBox* m_seed;
    QLineEdit* m_latency;
    QComboBox* m_injectedBug;
    QCheckBox* m_traffic;
    QSpinBox* m_rate;
    QTableWidget* m_settings;
    QLabel* m_needs;
    QSet<int> m_typed; ///< the rows whose values the person has typed
    QStringList m_earlier; ///< see Remembered::clusters
    QComboBox* m_regions;
    QLineEdit* m_timeout;
    QLineEdit* m_clientDeadline;
    QLabel* m_workloadLabel; ///< of the clients
    QFormLayout* m_form = nullptr;
    std::map<int, QWidget*> m_mainFields; ///< by their row in m_settings
    QToolButton* m_unfold = nullptr;
    QWidget* m_folded = nullptr;
    QWidget* m_wrongField = nullptr;
    bool m_hasOwnRate = false;
    QString m_added; ///< the settings that the mistake brings
};

} // namespace lightcone::pages::start
