#pragma once

#include "engine/real/systems/module.h"
#include "views/dialogs/connect/form_fields.h"

#include <QCheckBox>
#include <QLineEdit>
#include <QWidget>

namespace lightcone::dialogs::connect {

/// The remembered settings for watching a real system. They contain no secrets.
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

/// Asks for the addresses of a real system's cluster. Environment variables take precedence over
/// the remembered settings.
class WatchForm final : public QWidget
{
    Q_OBJECT

public:
    WatchForm(real::systems::WatchableSystem system, const WatchFormSettings& last,
              QWidget* parent);

    [[nodiscard]] QString system() const;
    [[nodiscard]] real::systems::WatchPlan plan() const;
    [[nodiscard]] WatchFormSettings watchSettings() const;

    /// Returns what is wrong with the input, or an empty error if the input is valid.
    [[nodiscard]] InputError inputError() const;

    /// Copies addresses that were typed in another form, if they have a URL scheme of this system.
    /// Returns true if they were copied.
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
