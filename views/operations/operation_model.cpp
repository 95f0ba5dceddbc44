#include "views/operations/operation_model.h"

#include "views/run/wording.h"
#include "views/theme/text.h"

#include <algorithm>
#include <utility>

namespace lightcone::operations {

using measure::OperationRow;
using run::Wording;

namespace {

Duration spentIn(const OperationRow& row, int column)
{
    const auto part = static_cast<std::size_t>(column - OperationModel::FirstSpent);
    return row.spent.*measure::spentParts.at(part).value;
}

std::int64_t sortKey(const OperationRow& row, int column)
{
    switch (column) {
    case OperationModel::Name:
        return row.asked.id.client.value;
    case OperationModel::Request:
        return row.asked.kind;
    case OperationModel::Latency:
        return row.latency.count();
    case OperationModel::Outcome:
        return row.asked.isOpen() ? -1 : static_cast<int>(row.asked.outcome);
    case OperationModel::Node:
        return row.node.value;
    case OperationModel::Tries:
        return row.asked.tries;
    case OperationModel::Begin:
        return row.asked.wanted.time_since_epoch().count();
    default:
        return spentIn(row, column).count();
    }
}

int alignmentOf(int column)
{
    const bool isNumber = column == OperationModel::Latency || column >= OperationModel::Tries;
    return ((isNumber ? Qt::AlignRight : Qt::AlignLeft) | Qt::AlignVCenter).toInt();
}

} // namespace

OperationModel::OperationModel(const theme::Theme& theme, QObject* parent)
    : QAbstractTableModel(parent)
    , m_theme(theme)
    , m_worker([this](const Order& order) {
        const auto table = std::make_shared<const Table>(find(order));
        QMetaObject::invokeMethod(
            this, [this, table] { take(table); }, Qt::QueuedConnection);
        return false;
    })
{
}

void OperationModel::select(Selection selection)
{
    m_worker.order({++m_serial, std::move(selection)});
}

void OperationModel::clear()
{
    select({}); // the worker releases its trace too
    take(std::make_shared<Table>(Table{m_serial}));
}

void OperationModel::take(std::shared_ptr<const Table> table)
{
    if (table->serial == m_serial) {
        beginResetModel();
        m_table = std::move(table);
        endResetModel();
    }
}

OperationModel::Table OperationModel::find(const Order& order)
{
    const auto& wanted = order.second;
    if (std::exchange(m_indexed, wanted.trace) != wanted.trace || m_index.size() > wanted.last) {
        m_index = {};
    }
    Table table{order.first, wanted.trace};
    if (!wanted.trace) {
        return table;
    }
    m_index.grow(*wanted.trace, wanted.last);
    auto& rows = table.rows = measure::operationRows(*wanted.trace, m_index);
    table.total = rows.size();
    if (wanted.where) {
        query::EventFilter filter(*wanted.where, wanted.trace);
        keepFitting(rows, *wanted.trace, m_index,
                    [&](EventId, const trace::Event&) { return filter.next(); });
        table.problem = filter.problem() ? filter.problem()->message : "";
    }
    if (wanted.unanswered) {
        std::erase_if(rows, [](const OperationRow& row) { return row.asked.isAnswered(); });
    }
    keepSlowest(rows, wanted.percentile);
    const int sign = wanted.order == Qt::AscendingOrder ? 1 : -1;
    std::ranges::stable_sort(
        rows, {}, [&](const OperationRow& row) { return sign * sortKey(row, wanted.column); });
    return table;
}

int OperationModel::rowCount(const QModelIndex& parent) const
{
    return parent.isValid() ? 0 : static_cast<int>(rows().size());
}

int OperationModel::columnCount(const QModelIndex& parent) const
{
    return parent.isValid() ? 0 : FirstSpent + static_cast<int>(measure::spentParts.size());
}

QString OperationModel::textOf(const OperationRow& row, int column) const
{
    const auto& about = m_table->trace->about();
    switch (column) {
    case Name:
        return q(nameOf(row, about));
    case Request:
        return Wording::content(about, (*m_table->trace)[row.asked.request]);
    case Latency:
        return Wording::time(row.latency);
    case Outcome:
        return row.asked.isOpen()
            ? tr("under way")
            : QStringList{tr("done"), tr("refused"), tr("redirected"), tr("no answer")}.value(
                static_cast<int>(row.asked.outcome));
    case Node:
        return row.node ? q(about.nameOf(row.node)) : QString();
    case Tries:
        return Wording::count(row.asked.tries);
    case Begin:
        return Wording::at(row.asked.wanted);
    default:
        return spentIn(row, column) == Duration::zero() ? QString()
                                                        : Wording::time(spentIn(row, column));
    }
}

QVariant OperationModel::data(const QModelIndex& index, int role) const
{
    if (!index.isValid()) {
        return {};
    }
    const auto& row = rows()[static_cast<std::size_t>(index.row())];
    const int column = index.column();
    if (role == Qt::DisplayRole) {
        return textOf(row, column);
    }
    if (role == Qt::TextAlignmentRole) {
        return alignmentOf(column);
    }
    if (role == Qt::ForegroundRole && column == Outcome && !row.asked.isOpen()
        && row.asked.outcome != node::Answer::Done) {
        return m_theme.colour(picture::Ink::Bad);
    }
    // A part that took most of the time stands out.
    if (role == Qt::ForegroundRole && column >= FirstSpent) {
        return m_theme.colour(spentIn(row, column) > row.latency / 2 ? picture::Ink::Cursor
                                                                     : picture::Ink::Muted);
    }
    return {};
}

QVariant OperationModel::headerData(int section, Qt::Orientation orientation, int role) const
{
    if (orientation != Qt::Horizontal) {
        return {};
    }
    switch (role) {
    case Qt::DisplayRole:
        return QStringList{tr("Operation"),  tr("Request"), tr("Latency"), tr("Outcome"),
                           tr("Node"),       tr("Tries"),   tr("Began"),   tr("Queue"),
                           tr("Lost tries"), tr("Network"), tr("Disk"),    tr("Other nodes")}
            .value(section);
    case Qt::ToolTipRole:
        return QStringList{tr("Waiting for a free client, or for its turn at the node"),
                           tr("Failed tries of the client or the node, and the pauses after them"),
                           tr("Between the client and the cluster"),
                           tr("Waiting for the node's own disk"),
                           tr("Waiting for a quorum, a backup or a backend")}
            .value(section - FirstSpent);
    default:
        return {};
    }
}

} // namespace lightcone::operations
