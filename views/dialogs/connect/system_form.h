#pragma once

#include "engine/real/systems/module.h"

#include <QLineEdit>
#include <QSpinBox>
#include <QWidget>

#include <optional>
#include <vector>

namespace lightcone::dialogs::connect {

/// Asks for the settings of a real system's cluster, such as etcd's, to start on this machine.
class SystemForm final : public QWidget
{
    Q_OBJECT

public:
    /// `last` is the cluster line to start from. A line for another system is ignored.
    SystemForm(real::systems::SupportedSystem offer, const QString& last, QWidget* parent);

    /// Returns the form's settings as the first line of a scenario.
    [[nodiscard]] QString clusterLine() const;

    /// Returns the plan for the current settings, or nullopt if they cannot run.
    [[nodiscard]] const std::optional<real::systems::SystemPlan>& plan() const { return m_plan; }

    /// Returns a text that names the programs to start and explains what a cut does, or that says
    /// why the programs cannot start.
    [[nodiscard]] const QString& note() const { return m_note; }

signals:
    void changed();

private:
    void loadClusterLine(const QString& line);
    void validateInput();
    /// Returns the field that causes the error, or nullptr if no single field does.
    [[nodiscard]] QWidget* fieldCausing(const Error& error) const;

    real::systems::SupportedSystem m_offer;
    std::vector<QSpinBox*> m_counts; ///< each spin box is named after its parameter
    QLineEdit* m_more = nullptr;
    std::optional<real::systems::SystemPlan> m_plan;
    QString m_note;
};

} // namespace lightcone::dialogs::connect
