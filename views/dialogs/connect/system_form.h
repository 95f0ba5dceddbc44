#pragma once

#include "engine/real/systems/module.h"

#include <QLineEdit>
#include <QSpinBox>
#include <QWidget>

#include <optional>
#include <vector>

namespace lightcone::dialogs::connect {

/// Asks for the cluster of a real system, such as etcd, that is to start on this machine.
class SystemForm final : public QWidget
{
    Q_OBJECT

public:
    /// last: a cluster line; it is ignored if it is another system's.
    SystemForm(real::systems::SupportedSystem offer, const QString& last, QWidget* parent);

    /// The choices as the first line of a scenario.
    [[nodiscard]] QString clusterLine() const;

    /// Nothing while the choices cannot run.
    [[nodiscard]] const std::optional<real::systems::SystemPlan>& plan() const { return m_plan; }

    /// The programs that will start and what a cut does; or why they cannot start.
    [[nodiscard]] const QString& note() const { return m_note; }

signals:
    void changed();

private:
    void loadClusterLine(const QString& line);
    void validateInput();

    real::systems::SupportedSystem m_offer;
    std::vector<QSpinBox*> m_counts; ///< each has the name of its parameter
    QLineEdit* m_more = nullptr;
    std::optional<real::systems::SystemPlan> m_plan;
    QString m_note;
};

} // namespace lightcone::dialogs::connect
