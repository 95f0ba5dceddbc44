#include "views/panels/inspector/pending_event_model.h"

#include "engine/describe/text.h"
#include "views/common/run/event_formatter.h"
#include "views/common/theme/text.h"

#include <algorithm>

namespace lightcone::panels::inspector {

using common::run::EventFormatter;
using render::ColorRole;

namespace {

bool isSamePendingEvent(const session::Choice& one, const session::Choice& other)
{
    return one.line == other.line;
}

} // namespace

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

// Updates the rows. Existing rows stay in place as far as their order allows, which keeps the
// selection.
void PendingEventModel::refresh()
{
    auto rows = m_run.state() && m_run.trace() ? session::choicesIn(*m_run.trace(), *m_run.state())
                                               : std::vector<session::Choice>();
    m_now = m_run.state() ? m_run.state()->now : Instant{};
    m_messages = static_cast<int>(
        std::ranges::count(rows, session::Choice::Kind::Message, &session::Choice::kind));
    const bool sameRows = std::ranges::equal(rows, *m_rows, isSamePendingEvent);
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
        const auto found = std::ranges::find_if(rows, [&](const session::Choice& next) {
            return isSamePendingEvent(next, at(old.row()));
        });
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

std::string PendingEventModel::executeNowLine(int row) const
{
    const auto& next = at(row);
    if (next.message) {
        return "deliver #" + std::to_string(next.message.value);
    }
    const auto line = "fire " + m_run.trace()->about().nameOf(next.node) + " " + next.name;
    return next.about == 0 ? line : line + " about=" + std::to_string(next.about);
}

QString PendingEventModel::whenText(const session::Choice& next) const
{
    if (next.blocker == session::Choice::Blocker::Held) {
        return tr("held");
    }
    if (next.blocker == session::Choice::Blocker::LinkCut) {
        return tr("will be lost: the link is cut");
    }
    // The arrival time of a message between real nodes is unknown.
    if (next.due == Instant::max()) {
        return tr("in flight");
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
    const auto payload =
        m_run.hasEvent(next.message) ? (*m_run.trace())[next.message].payload : nullptr;
    switch (role) {
    case Qt::DisplayRole:
        switch (index.column()) {
        case What:
            if (!next.message) {
                return tr("%1 timer")
                    .arg(EventFormatter::protocolText(m_run.trace()->about(), next.name));
            }
            return payload ? QString::fromStdString(describe::brief(payload->describe(),
                                                                    m_run.trace()->about().names()))
                           : QString();
        case From:
            return name(next.from);
        case To:
            return name(next.node);
        default:
            return whenText(next);
        }
    case Qt::ToolTipRole:
        return payload
            ? plainTooltip(q(describe::toText(payload->describe(), m_run.trace()->about().names())))
            : QString();
    case Qt::ForegroundRole:
        if (index.column() == When) {
            return m_theme.colorOf(next.isLost() ? ColorRole::Bad
                                       : next.blocker == session::Choice::Blocker::Held
                                       ? ColorRole::Cursor
                                       : ColorRole::Muted);
        }
        if (index.column() == What) {
            return m_theme.colorOf(next.message ? render::colorOf(EventFormatter::toneOf(payload))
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
