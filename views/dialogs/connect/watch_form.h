#pragma once

#include "engine/real/systems/module.h"

#include <QCheckBox>
#include <QLineEdit>
#include <QWidget>

namespace lightcone::dialogs::connect {

/// What is remembered of a watched system. It contains no secrets.
struct RememberedWatch
{
    QString addresses{};
    QString user{};
    QString authority{};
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
    WatchForm(real::systems::WatchableSystem system, const RememberedWatch& last, QWidget* parent);

    [[nodiscard]] QString system() const;
    [[nodiscard]] real::systems::WatchPlan plan() const;
    [[nodiscard]] RememberedWatch remembered() const;

    /// What is wrong with the input; empty if it can be used.
    [[nodiscard]] QString wrong() const;

    /// Goes on with addresses that were typed elsewhere, if they have a scheme of this system.
    bool takeOver(const QString& addresses);

signals:
    void changed();

private:
    void fillIn(const RememberedWatch& last);

    real::systems::WatchableSystem m_system;
    QLineEdit* m_addresses = nullptr;
    QLineEdit* m_user = nullptr;
    QLineEdit* m_password = nullptr;
    QLineEdit* m_otherPassword = nullptr;
    QLineEdit* m_group = nullptr;
    QLineEdit* m_authority = nullptr;
    QLineEdit* m_certificate = nullptr;
    QLineEdit* m_key = nullptr;
    QLineEdit* m_serverName = nullptr;
    QCheckBox* m_finds = nullptr;
};

} // namespace lightcone::dialogs::connect
