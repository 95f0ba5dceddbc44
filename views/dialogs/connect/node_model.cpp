#include "views/dialogs/connect/node_model.h"

#include "engine/trace/duration_text.h"
#include "engine/trace/silence.h"
#include "views/common/run/error_text.h"
#include "views/common/theme/text.h"

#include <algorithm>

namespace lightcone::dialogs::connect {

using render::ColorRole;
using session::LiveNode;

namespace {

ColorRole colorRoleOf(LiveNode::State state)
{
    switch (state) {
    case LiveNode::State::Connected:
        return ColorRole::Good;
    case LiveNode::State::Connecting:
    case LiveNode::State::Silent:
        return ColorRole::Cursor;
    case LiveNode::State::Unreachable:
    case LiveNode::State::Ended:
    case LiveNode::State::Refused:
        return ColorRole::Bad;
    }
    return ColorRole::Text;
}

} // namespace

NodeModel::NodeModel(const common::theme::Theme& theme, QObject* parent)
    : QAbstractTableModel(parent)
    , m_theme(theme)
{
}

void NodeModel::setNodes(const std::vector<LiveNode>& nodes, std::map<NodeId, Duration> ages)
{
    if (nodes == m_nodes && ages == m_ages) {
        return;
    }
    m_ages = std::move(ages);
    if (nodes.size() != m_nodes.size()) {
        beginResetModel();
        m_nodes = nodes;
        endResetModel();
        return;
    }
    m_nodes = nodes;
    if (!nodes.empty()) {
        emit dataChanged(index(0, 0), index(rowCount() - 1, ColumnCount - 1));
    }
}

int NodeModel::connectedCount() const
{
    return static_cast<int>(
        std::ranges::count(m_nodes, LiveNode::State::Connected, &LiveNode::state));
}

int NodeModel::rowCount(const QModelIndex& parent) const
{
    return parent.isValid() ? 0 : static_cast<int>(m_nodes.size());
}

int NodeModel::columnCount(const QModelIndex& parent) const
{
    return parent.isValid() ? 0 : ColumnCount;
}

QString NodeModel::stateText(const LiveNode& node) const
{
    switch (node.state) {
    case LiveNode::State::Connecting:
        return tr("connecting");
    case LiveNode::State::Connected:
        return tr("connected");
    case LiveNode::State::Silent:
        return tr("unresponsive");
    case LiveNode::State::Unreachable:
        return node.why == trace::noAddressReason ? tr("not polled") : tr("unreachable");
    case LiveNode::State::Ended:
        return tr("not running");
    case LiveNode::State::Refused:
        return tr("refused");
    }
    return {};
}

QString NodeModel::tooltipOf(const LiveNode& node) const
{
    QStringList lines;
    if (!node.why.empty()) {
        lines << common::run::errorMessage(fail(node.why));
    }
    lines << (node.whyNoFaults.empty()
                  ? tr("Faults can be injected.")
                  : tr("Faults cannot be injected: %1")
                        .arg(common::run::errorMessage(fail(node.whyNoFaults))));
    return lines.join(QLatin1Char('\n'));
}

QVariant NodeModel::data(const QModelIndex& index, int role) const
{
    if (!index.isValid() || index.row() >= rowCount()) {
        return {};
    }
    const auto& node = m_nodes[static_cast<std::size_t>(index.row())];
    if (role == Qt::ToolTipRole) {
        return plainTooltip(tooltipOf(node));
    }
    if (role == Qt::ForegroundRole && index.column() == State) {
        return m_theme.colorOf(node.why == trace::noAddressReason ? ColorRole::Text
                                                                  : colorRoleOf(node.state));
    }
    if (role != Qt::DisplayRole) {
        return {};
    }
    switch (index.column()) {
    case Name:
        return q(node.name);
    case State:
        return stateText(node);
    case Address:
        return q(node.address);
    case Offset:
        return node.state == LiveNode::State::Connected ? q(trace::durationText(node.clockOffset))
                                                        : QString();
    case Age: {
        const auto age = m_ages.find(node.id);
        return age == m_ages.end()      ? QString()
            : age->second == Duration{} ? tr("just now")
                                        : tr("%1 ago").arg(q(trace::durationText(age->second)));
    }
    default:
        return {};
    }
}

QVariant NodeModel::headerData(int section, Qt::Orientation orientation, int role) const
{
    if (orientation != Qt::Horizontal || role != Qt::DisplayRole) {
        return {};
    }
    switch (section) {
    case Name:
        return tr("Node");
    case State:
        return tr("Connection");
    case Address:
        return tr("Address");
    case Offset:
        return tr("Clock skew");
    case Age:
        return tr("Polled");
    default:
        return {};
    }
}

} // namespace lightcone::dialogs::connect
