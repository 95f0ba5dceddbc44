#pragma once

#include "engine/real/systems/module.h"
#include "views/dialogs/connect/form_fields.h"

#include <QCheckBox>
#include <QLineEdit>
#include <QWidget>

namespace lightcone::dialogs::connect {

/// What is remembered of a watched system. It contains no secrets.
struct WatchFormSettings
{
    QString addresses{};
    QString user{};
    QString caCertificate{};
    QString certificate{};
    QString key{};
    QString serverName{};
    QString group{};
    bool findsMembers = true;
};

/// Asks where a cluster of a real system is. What the environment says comes before what was
/// remembered.
class WatchForm final : public QWidget
{
    Q_OBJECT

public:
    WatchForm(real::systems::WatchableSystem system, const WatchFormSettings& last,
              QWidget* parent);

    [[nodiscard]] QString system() const;
    [[nodiscard]] real::systems::WatchPlan plan() const;
    [[nodiscard]] WatchFormSettings watchSettings() const;

    /// What is wrong with the input; empty if it can be used.
    [[nodiscard]] InputError inputError() const;

    /// Goes on with addresses that were typed elsewhere, if they have a scheme of this system.
    bool adoptAddresses(const QString& addresses);

signals:
    void changed();

private:
    void loadSettings(const WatchFormSettings& last);

    real::systems::WatchableSystem m_system;
    QLineEdit* m_addresses = nullptr;
    QLineEdit* m_user = nullptr;
    QLineEdit* m_password = nullptr;
    QLineEdit* m_otherPassword = nullptr;
    QLineEdit* m_group = nullptr;
    QLineEdit* m_caCertificate = nullptr;
    QLineEdit* m_certificate = nullptr;
    QLineEdit* m_key = nullptr;
    QLineEdit* m_serverName = nullptr;
    QCheckBox* m_finds = nullptr;
};

} // namespace lightcone::dialogs::connect
