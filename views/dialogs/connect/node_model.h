#pragma once

#include "engine/session/session.h"
#include "views/common/theme/theme.h"

#include <QAbstractTableModel>

#include <map>
#include <vector>

namespace lightcone::dialogs::connect {

/// The real nodes of a run and the state of their connections.
class NodeModel final : public QAbstractTableModel
{
    Q_OBJECT

public:
    enum Column : std::uint8_t { Name, State, Address, Offset, Age, ColumnCount };

    explicit NodeModel(const common::theme::Theme& theme, QObject* parent = nullptr);

    /// `ages` has the age of each node's polled state.
    void setNodes(const std::vector<session::LiveNode>& nodes,
                  std::map<NodeId, Duration> ages = {});
    [[nodiscard]] int connectedCount() const;

    [[nodiscard]] int rowCount(const QModelIndex& parent = {}) const override;
    [[nodiscard]] int columnCount(const QModelIndex& parent = {}) const override;
    [[nodiscard]] QVariant data(const QModelIndex& index, int role) const override;
    [[nodiscard]] QVariant headerData(int section, Qt::Orientation orientation,
                                      int role) const override;

private:
    [[nodiscard]] QString stateText(const session::LiveNode& node) const;
    [[nodiscard]] QString tooltipOf(const session::LiveNode& node) const;

    const common::theme::Theme& m_theme;
    std::vector<session::LiveNode> m_nodes;
    std::map<NodeId, Duration> m_ages;
};

} // namespace lightcone::dialogs::connect
