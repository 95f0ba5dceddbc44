#include "views/panels/inspector/pending_event_model.h"

#include "engine/describe/text.h"
#include "views/common/run/event_formatter.h"
#include "views/common/theme/text.h"

#include <algorithm>

namespace lightcone::panels::inspector {

using common::run::EventFormatter;
using render::ColorRole;

PendingEventModel::PendingEventModel(const common::theme::Theme& theme, common::run::RunView& run,
                                     QObject* parent)
    : QAbstractTableModel(parent)
    , m_theme(theme)
    , m_run(run)
{
    connect(&run, &common::run::RunView::stateChanged, this, &PendingEventModel::refresh);
    connect(&run, &common::run::RunView::branchChanged, this, [this] {
        beginResetModel();
        m_rows->clear();
        m_messages = 0;
        endResetModel();
    });
    refresh();
}

std::vector<PendingEventModel::PendingEvent> PendingEventModel::collectRows() const
{
    std::vector<PendingEvent> rows;
    const auto& state = m_run.state();
    if (!state || !m_run.trace()) {
        return rows;
    }
    for (const auto& flight : state->flights) {
        PendingEvent next;
        next.message = flight.message;
        next.from = flight.from;
        next.to = flight.to;
        next.due = flight.due;
        next.held = flight.held;
        next.payload = flight.payload;
        next.cut = std::ranges::any_of(state->links, [&](const trace::LinkState& link) {
            return link.cut && link.from == flight.from && link.to == flight.to;
        });
        rows.push_back(std::move(next));
    }
    for (const auto& node : state->nodes) {
        for (const auto& timer : node.timers) {
            PendingEvent next;
            next.to = node.id;
            next.timer = timer.name;
            next.about = timer.about;
            next.due = timer.due;
            rows.push_back(std::move(next));
        }
    }
    std::ranges::stable_sort(rows, {}, &PendingEvent::due);
    return rows;
}

// Keeps the selection: existing rows stay in place as far as the order allows.
void PendingEventModel::refresh()
{
    auto rows = collectRows();
    m_now = m_run.state() ? m_run.state()->now : Instant{};
    m_messages = static_cast<int>(
        std::ranges::count_if(rows, [](const PendingEvent& next) { return next.timer.empty(); }));
    const bool sameRows = rows.size() == m_rows->size()
        && std::ranges::equal(rows, *m_rows, [](const PendingEvent& a, const PendingEvent& b) {
                              return a.isSameEvent(b);
                          });
    if (sameRows) {
        *m_rows = std::move(rows);
        if (!m_rows->empty()) {
            emit dataChanged(index(0, 0), index(rowCount() - 1, ColumnCount - 1));
        }
        return;
    }
    emit layoutAboutToBeChanged();
    const auto persistent = persistentIndexList();
    QModelIndexList moved;
    for (const auto& old : persistent) {
        const auto found = std::ranges::find_if(
            rows, [&](const PendingEvent& next) { return next.isSameEvent(at(old.row())); });
        moved << (found == rows.end()
                      ? QModelIndex()
                      : createIndex(static_cast<int>(found - rows.begin()), old.column()));
    }
    *m_rows = std::move(rows);
    changePersistentIndexList(persistent, moved);
    emit layoutChanged();
}

QString PendingEventModel::name(NodeId node) const
{
    return node && m_run.trace() ? QString::fromStdString(m_run.trace()->about().nameOf(node))
                                 : QString();
}

std::string PendingEventModel::timerLabel(const PendingEvent& next) const
{
    auto words = m_run.trace()->about().nameOf(next.to) + " " + next.timer;
    return next.about == 0 ? words : words + " about=" + std::to_string(next.about);
}

std::string PendingEventModel::pickLine(int row) const
{
    const auto& next = at(row);
    return next.timer.empty() ? "pick #" + std::to_string(next.message.value)
                              : "pick " + timerLabel(next);
}

std::string PendingEventModel::executeNowLine(int row) const
{
    const auto& next = at(row);
    return next.timer.empty() ? "deliver #" + std::to_string(next.message.value)
                              : "fire " + timerLabel(next);
}

QString PendingEventModel::whenText(const PendingEvent& next) const
{
    if (next.held) {
        return tr("held by a message rule");
    }
    if (next.cut) {
        return tr("will be lost: the link is cut");
    }
    return next.due > m_now ? tr("in %1").arg(EventFormatter::durationText(next.due - m_now))
                            : tr("now");
}

int PendingEventModel::rowCount(const QModelIndex& parent) const
{
    return parent.isValid() ? 0 : static_cast<int>(m_rows->size());
}

int PendingEventModel::columnCount(const QModelIndex& parent) const
{
    return parent.isValid() ? 0 : ColumnCount;
}

QVariant PendingEventModel::data(const QModelIndex& index, int role) const
{
    if (!index.isValid() || index.row() >= rowCount()) {
        return {};
    }
    const auto& next = at(index.row());
    switch (role) {
    case Qt::DisplayRole:
        switch (index.column()) {
        case What:
            if (!next.timer.empty()) {
                return tr("%1 timer")
                    .arg(EventFormatter::protocolText(m_run.trace()->about(), next.timer));
            }
            return next.payload ? QString::fromStdString(
                       describe::brief(next.payload->describe(), m_run.trace()->about().names()))
                                : QString();
        case From:
            return name(next.from);
        case To:
            return name(next.to);
        default:
            return whenText(next);
        }
    case Qt::ToolTipRole:
        return next.payload ? plainTooltip(
                   q(describe::toText(next.payload->describe(), m_run.trace()->about().names())))
                            : QString();
    case Qt::ForegroundRole:
        if (index.column() == When) {
            return m_theme.colorOf(next.cut        ? ColorRole::Bad
                                       : next.held ? ColorRole::Cursor
                                                   : ColorRole::Muted);
        }
        if (index.column() == What) {
            return m_theme.colorOf(next.timer.empty()
                                       ? render::colorOf(EventFormatter::toneOf(next.payload))
                                       : ColorRole::Cursor);
        }
        return {};
    default:
        return {};
    }
}

QVariant PendingEventModel::headerData(int section, Qt::Orientation orientation, int role) const
{
    if (orientation != Qt::Horizontal || role != Qt::DisplayRole) {
        return {};
    }
    switch (section) {
    case What:
        return tr("What");
    case From:
        return tr("From");
    case To:
        return tr("To");
    default:
        return tr("When");
    }
}

} // namespace lightcone::panels::inspector
