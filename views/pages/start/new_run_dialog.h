#pragma once

#include "engine/core/time.h"
#include "views/common/theme/theme.h"

#include <QCheckBox>
#include <QComboBox>
#include <QDialog>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <QRadioButton>
#include <QSet>
#include <QSpinBox>
#include <QStringList>
#include <QTableWidget>

#include <map>
#include <optional>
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
    QString allowed; ///< "1 to 50"; empty if any value is allowed
    QStringList choices{}; ///< all allowed values, if there are few
    QString label{};
};

/// One entry of a list in the main form, such as "Single-value Paxos".
struct MainOption
{
    QString label;
    /// The values by setting. A setting that only another entry of the list names has its default.
    std::map<QString, QString> values{};
    std::optional<QString> firstRequest{}; ///< overrides ProtocolInfo::firstRequest
    /// Further values that the entry needs to show its point. The user can change them.
    std::map<QString, QString> proposes{};
    QStringList afterFirstRequest{}; ///< scenario lines that follow the first request
};

/// A field of the main form, which is shown while the other settings are collapsed.
struct MainField
{
    QString setting; ///< the setting whose errors the field shows
    QString label{}; ///< empty for the beginning of the setting's meaning
    std::vector<MainOption> options{}; ///< empty if the field edits the setting itself
};

/// A bug that can be injected into a protocol with `mistake=`.
struct InjectedBug
{
    QString name;
    QString meaning;
};

/// A protocol that can be run, as described by its card.
struct ProtocolInfo
{
    QString id;
    QString title;
    std::vector<ProtocolSetting> settings;
    std::vector<InjectedBug> injectedBugs;
    std::vector<MainField> mainFields{};
    /// The request with which a run for single messages begins. Empty if the nodes send messages
    /// worth watching by themselves, as in an election.
    QString firstRequest{};
    QStringList onlyUnderLoad{}; ///< the settings whose proposed values only suit a run under load
    std::map<QString, QString> forSingleMessages{}; ///< proposed unless the run has a load
    Duration startUp{}; ///< how long a run goes before manual stepping begins
};

/// Converts a card. The main form comes from `scenarios`/PROTOCOL/new_run.json, or else from the
/// card.
ProtocolInfo protocolOfCard(const node::Card& card,
                            std::string (*valuesText)(const node::ParameterCard&),
                            const QString& scenarios);

/// Translates the labels of the main form, and gives each setting with choices its list.
void prepareMainFields(ProtocolInfo&);

/// The user's choices for earlier runs.
struct NewRunSettings
{
    QStringList clusters{}; ///< the newest cluster line of each protocol, most recent first
    int rate = 0; ///< the request rate of the traffic; 0 for watching single messages
    bool sendsRequest = true;
    bool startsManually = false;
};

/// Asks for a cluster, and describes it as a scenario.
class NewRunDialog final : public QDialog
{
    Q_OBJECT

public:
    explicit NewRunDialog(std::vector<ProtocolInfo> protocols, QWidget* parent = nullptr);

    /// Returns the scenario. Its cluster line, such as "cluster raft seed=7 nodes=3", has the typed
    /// settings, those that the injected bug needs, and those that the card proposes. Lines for the
    /// regions and for the load or the first request follow.
    [[nodiscard]] QString scenario() const;
    /// Returns true for a run under load, and false for a run in which to watch single messages.
    [[nodiscard]] bool hasTraffic() const;
    [[nodiscard]] bool startsManually() const;
    [[nodiscard]] Duration startUp() const { return currentProtocol().startUp; }

    void selectProtocol(const QString& protocol);
    void selectTraffic() { m_traffic->setChecked(true); }
    void showAllSettings(bool all);
    void restoreSettings(const NewRunSettings& remembered);
    /// Returns the restored settings, updated with the current choices.
    [[nodiscard]] NewRunSettings savedSettings() const;
    [[nodiscard]] QTableWidget& settingsTable() { return *m_settings; }
    [[nodiscard]] QComboBox& bugComboBox() { return *m_injectedBug; }
    [[nodiscard]] QSpinBox& seed() { return *m_seed; }
    [[nodiscard]] QLineEdit& latency() { return *m_latency; }

signals:
    /// The user wants to start this scenario. The dialog stays open until the run has started.
    void runRequested(const QString& scenario);

private:
    QLayout* makeForm();
    void makeAdvancedFields();
    void makeMainFields(const ProtocolInfo& protocol);
    void refreshMainFields();
    void chooseOption(const MainField&, const MainOption&);
    /// Returns the value that a setting has under an entry of a list.
    [[nodiscard]] QString valueUnder(const MainOption&, const QString& setting) const;
    /// Returns the entry that has the current values, or nullptr if none has them.
    [[nodiscard]] const MainOption* currentOption(const MainField&) const;
    [[nodiscard]] QString firstRequest() const;
    /// Returns the setting's row in the table, or -1 if the protocol has no such setting.
    [[nodiscard]] int rowOf(const QString& setting) const;
    [[nodiscard]] const ProtocolInfo& currentProtocol() const;
    QLayout* makeStartOptions();
    void makeSettings();
    void showProtocol();
    void loadClusterLine(const QString& cluster);
    void proposeDefaults();
    /// Returns the settings that the main form proposes, as words of a cluster line.
    [[nodiscard]] QString proposalOfForm() const;
    /// Shows the first invalid setting at its field. Returns false if no field has an error.
    bool showFirstError();
    /// Shows the message at the setting's field. Returns false if the dialog has no such field.
    bool showError(const QString& name, const QString& message);
    void clearErrors();
    /// The settings that the user has typed, such as "nodes=3".
    [[nodiscard]] QStringList typedSettings() const;
    /// Returns the user's choices as a cluster line.
    [[nodiscard]] QString clusterLine(bool withRegions = true) const;

    std::vector<ProtocolInfo> m_protocols;
    QComboBox* m_protocol;
    QSpinBox* m_seed;
    QLineEdit* m_latency;
    QComboBox* m_injectedBug;
    QRadioButton* m_singleMessages;
    QCheckBox* m_sendsRequest;
    QCheckBox* m_manual;
    QRadioButton* m_traffic;
    QSpinBox* m_rate;
    QTableWidget* m_settings;
    QLabel* m_needs;
    QSet<int> m_typed; ///< the rows whose values the user has typed
    QStringList m_earlier; ///< see NewRunSettings::clusters
    QComboBox* m_regions;
    QLineEdit* m_timeout;
    QLineEdit* m_clientDeadline;
    QLabel* m_workloadLabel; ///< describes the clients' workload
    QFormLayout* m_form = nullptr;
    std::vector<QWidget*> m_mainFields; ///< in the order of ProtocolInfo::mainFields
    QToolButton* m_unfold = nullptr;
    QWidget* m_folded = nullptr;
    QWidget* m_wrongField = nullptr;
    bool m_hasOwnRate = false;
    QString m_added; ///< the settings that the injected bug adds
    QString m_proposed; ///< see proposalOfForm()
};

} // namespace lightcone::pages::start
