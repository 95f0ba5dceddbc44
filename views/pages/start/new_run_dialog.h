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
struct Setting
{
    QString name;
    QString meaning;
    QString value; ///< the default
    QString allowed; ///< "1 to 50"; empty: anything
    QStringList choices{}; ///< all its values, if it has few
    bool isMain = false; ///< it is shown before the others are unfolded
};

/// A known mistake that a protocol can be run with.
struct Mistake
{
    QString name;
    QString meaning;
};

/// A protocol that can be run, from its card.
struct Protocol
{
    QString id;
    QString title;
    std::vector<Setting> settings;
    std::vector<Mistake> mistakes;
};

/// Without the settings that only bring back the steps of earlier releases.
Protocol protocolOfCard(const node::Card& card,
                        std::string (*valuesText)(const node::ParameterCard&));

/// What a person chose for earlier runs.
struct Remembered
{
    QStringList clusters{}; ///< the newest cluster line of each protocol, the last one first
    int rate = 0; ///< of the traffic; 0: none
};

/// Asks for a cluster, and describes it as a scenario.
class NewRunDialog final : public QDialog
{
    Q_OBJECT

public:
    explicit NewRunDialog(std::vector<Protocol> protocols, QWidget* parent = nullptr);

    /// "cluster raft seed=7 nodes=3": what the person has typed, and what the mistake needs and the
    /// card proposes. Lines for the regions and the traffic follow.
    [[nodiscard]] QString scenario() const;
    [[nodiscard]] bool hasTraffic() const;

    void choose(const QString& protocol);
    void showAllSettings(bool all);
    void recall(const Remembered& remembered);
    /// What was recalled, with the choices of now.
    [[nodiscard]] Remembered remembered() const;
    [[nodiscard]] QTableWidget& settings() { return *m_settings; }
    [[nodiscard]] QComboBox& mistakes() { return *m_mistake; }
    [[nodiscard]] QSpinBox& seed() { return *m_seed; }
    [[nodiscard]] QLineEdit& latency() { return *m_latency; }

signals:
    /// The dialog stays open until the run has started.
    void runRequested(const QString& scenario);

private:
    QLayout* makeForm();
    void makeFolded();
    void makeMainFields(const Protocol& protocol);
    void refreshMainFields();
    QLayout* makeTraffic();
    void makeSettings();
    void showProtocol();
    void fillIn(const QString& cluster);
    void propose();
    /// Shows the first invalid setting at its field. Returns false if no field has an error.
    bool showFirstError();
    /// Returns false if the dialog has no field for the setting.
    bool showError(const QString& name, const QString& message);
    void clearErrors();
    /// The settings that the user has typed, such as "nodes=3".
    [[nodiscard]] QStringList typedSettings() const;
    /// What the person has chosen, as a cluster line.
    [[nodiscard]] QString written(bool withRegions = true) const;

    std::vector<Protocol> m_protocols;
    QComboBox* m_protocol;
    QSpinBox* m_seed;
    QLineEdit* m_latency;
    QComboBox* m_mistake;
    QCheckBox* m_traffic;
    QSpinBox* m_rate;
    QTableWidget* m_settings;
    QLabel* m_needs;
    QSet<int> m_typed; ///< the rows whose values the person has typed
    QStringList m_earlier; ///< see Remembered::clusters
    QComboBox* m_regions;
    QLineEdit* m_timeout;
    QLineEdit* m_clientDeadline;
    QLabel* m_doings; ///< of the clients
    QFormLayout* m_form = nullptr;
    std::map<int, QWidget*> m_mainFields; ///< by their row in m_settings
    QToolButton* m_unfold = nullptr;
    QWidget* m_folded = nullptr;
    QWidget* m_wrongField = nullptr;
    bool m_hasOwnRate = false;
    QString m_added; ///< the settings that the mistake brings
};

} // namespace lightcone::pages::start
