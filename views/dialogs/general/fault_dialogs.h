#pragma once

#include "engine/trace/trace.h"
#include "views/common/theme/theme.h"

#include <QCheckBox>
#include <QComboBox>
#include <QDialog>
#include <QDoubleSpinBox>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>

#include <functional>
#include <vector>

namespace lightcone::dialogs::general {

/// Divides the nodes into groups for a `partition` line.
class PartitionDialog final : public QDialog
{
    Q_OBJECT

public:
    /// The selected node starts in the second group.
    PartitionDialog(const trace::RunInfo& about, NodeId selected, QWidget* parent);

    /// "partition {n1 n2} {n3 n4 n5}"; empty while there is only one group.
    [[nodiscard]] std::string scenarioLine() const;

private:
    void refresh();

    std::vector<std::string> m_names;
    std::vector<QComboBox*> m_groups;
    QLabel* m_preview;
    QPushButton* m_okButton = nullptr;
};

/// Asks for the settings of a link, for a `link` or `network` line.
class LinkDialog final : public QDialog
{
    Q_OBJECT

public:
    LinkDialog(const trace::RunInfo& about, NodeId from, NodeId to, QWidget* parent);

    /// Disables the faults that a real link cannot have.
    void disableImpossibleFaults(const std::function<bool(const std::string& line)>& isPossible);

    /// "link n1 n2 latency=50ms loss=5%".
    [[nodiscard]] std::string scenarioLine() const;

private:
    void refresh();

    QComboBox* m_from;
    QComboBox* m_to;
    QCheckBox* m_oneWay;
    QLineEdit* m_latency;
    QPushButton* m_apply = nullptr;
    QDoubleSpinBox* m_loss;
    QDoubleSpinBox* m_duplicate;
    QDoubleSpinBox* m_reorder;
    QLabel* m_preview;
};

} // namespace lightcone::dialogs::general
