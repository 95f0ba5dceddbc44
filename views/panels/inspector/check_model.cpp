#include "views/panels/inspector/check_model.h"

#include "engine/analysis/checkers/checks.h"
#include "engine/trace/capabilities.h"
#include "engine/trace/explanation.h"
#include "engine/trace/logged.h"
#include "views/common/run/event_formatter.h"
#include "views/common/theme/text.h"

#include <algorithm>

namespace lightcone::panels::inspector {

using common::run::EventFormatter;
using render::ColorRole;

CheckModel::CheckModel(const common::theme::Theme& theme, common::run::RunView& run,
                       QObject* parent)
    : QAbstractTableModel(parent)
    , m_theme(theme)
    , m_run(run)
{
    connect(&run, &common::run::RunView::changed, this, &CheckModel::refresh);
    connect(&run, &common::run::RunView::linearizabilityChanged, this, &CheckModel::refresh);
    connect(&theme, &common::theme::Theme::changed, this, [this] {
        if (!m_rows.empty()) {
            emit dataChanged(index(0, 0), index(rowCount() - 1, ColumnCount - 1));
        }
    });
    refresh();
}

std::vector<CheckModel::CheckRow> CheckModel::collectRows() const
{
    std::vector<CheckRow> rows;
    if (!m_run.trace()) {
        return rows;
    }
    for (const auto& check : m_run.snapshot().checks) {
        const auto& about = m_run.trace()->about();
        CheckRow row;
        row.name = EventFormatter::protocolText(about, check.card.name);
        if (!row.name.isEmpty()) {
            row.name[0] = row.name[0].toUpper();
        }
        row.text = EventFormatter::protocolText(about, check.card.text) + QStringLiteral("\n")
            + q(check.card.source);
        row.state = stateOf(check);
        row.at = check.recorded;
        row.examined = check.verdict.examined();
        row.how = EventFormatter::protocolText(about, check.verdict.text);
        rows.push_back(std::move(row));
        addFindings(rows, check.verdict.isViolated() ? check.recorded : EventId());
    }
    const bool hasItsOwn =
        std::ranges::any_of(m_run.snapshot().checks, [](const analysis::checkers::Check& check) {
            return check.card.name == "linearizability";
        });
    if (m_run.linearizability() && !(hasItsOwn && !m_run.linearizability()->applies)) {
        rows.push_back(linearizabilityRow(*m_run.linearizability()));
    }
    using Lesson = session::LineResult;
    for (const auto& lesson : m_run.snapshot().lineResults) {
        // Narration cannot fail, and a user's prediction does not check the run.
        if (lesson.kind != Lesson::Kind::Expect || lesson.state == Lesson::State::Narrated) {
            continue;
        }
        CheckRow row;
        row.name = q(lesson.text);
        row.text = tr("Expected by line %1 of the scenario").arg(lesson.line);
        row.state = lesson.state == Lesson::State::Passed ? State::Holds
            : lesson.state == Lesson::State::Failed       ? State::Violated
            : lesson.state == Lesson::State::NotChecked   ? State::NotChecked
                                                          : State::Pending;
        row.at = lesson.at;
        row.how = q(lesson.failureReason);
        row.expectation = true;
        rows.push_back(std::move(row));
    }
    for (const auto& remark : m_run.snapshot().warnings) {
        const auto text = EventFormatter::protocolText(m_run.trace()->about(), remark.text);
        rows.push_back({text,
                        remark.line == 0 ? text : tr("Line %1: %2").arg(remark.line).arg(text),
                        State::Remark,
                        remark.at,
                        {}});
    }
    return rows;
}

/// Adds a row for each finding of a check that runs at the end, which can report many earlier
/// events. The row of an anomaly links to the violation event, because one earlier event can be
/// part of several anomalies.
void CheckModel::addFindings(std::vector<CheckRow>& rows, EventId first) const
{
    const auto& trace = *m_run.trace();
    for (auto id = first;
         id && id.value <= m_run.eventCount() && trace[id].kind == trace::Kind::Violation;
         ++id.value) {
        const auto& event = trace[id];
        const bool earlier = event.cause && trace[event.cause].at < event.at;
        const bool anomaly = trace::explanationOf(id, event).has_value();
        const auto message = (earlier || anomaly) && event.tag == trace[first].tag && event.payload
            ? event.payload->describe()
            : describe::Value{};
        const auto* text = message.exists() ? message.find("text") : nullptr;
        if (text != nullptr && text->kind() == describe::ShapeKind::Text) {
            const auto how = EventFormatter::protocolText(trace.about(), text->asText());
            rows.push_back(
                {how.simplified(), how, State::Finding, anomaly ? id : event.cause, {}, false, id});
        }
    }
}

CheckModel::CheckRow
CheckModel::linearizabilityRow(const session::LinearizabilityResult& linearizability) const
{
    const auto& verdict = linearizability.verdict;
    CheckRow row;
    row.name = tr("Linearizable");
    row.text = tr("Each client operation takes effect at one instant between its request and its "
                  "response.")
        + QStringLiteral("\nHerlihy and Wing 1990");
    const bool gaveUp =
        verdict.status() == analysis::checkers::VerdictStatus::NotChecked && !verdict.isVacuous();
    row.state = !linearizability.applies ? State::NotApplicable
        : gaveUp
        ? State::Inconclusive
        : stateOf({{},
                   verdict,
                   {},
                   linearizability.pending || (verdict.isVacuous() && m_run.abilities().grow)});
    row.at = verdict.event;
    row.examined = verdict.examined();
    row.how = EventFormatter::protocolText(m_run.trace()->about(), verdict.text);
    return row;
}

void CheckModel::refresh()
{
    auto rows = collectRows();
    *m_hasEvents = true;
    if (rows == m_rows) {
        return;
    }
    if (rows.size() != m_rows.size()) {
        beginResetModel();
        m_rows = std::move(rows);
        endResetModel();
        return;
    }
    m_rows = std::move(rows);
    emit dataChanged(index(0, 0), index(rowCount() - 1, ColumnCount - 1));
}

int CheckModel::count(State state) const
{
    return static_cast<int>(std::ranges::count(m_rows, state, &CheckRow::state));
}

int CheckModel::holdingCount() const
{
    return count(State::Holds);
}

int CheckModel::decidedCount() const
{
    return holdingCount() + count(State::Violated);
}

int CheckModel::uncheckedCount() const
{
    return count(State::NotChecked) + count(State::Suspect);
}

CheckModel::State CheckModel::stateOf(const analysis::checkers::Check& check)
{
    if (check.pending) {
        return State::Pending;
    }
    using analysis::checkers::VerdictStatus;
    const auto status = check.verdict.status();
    return status == VerdictStatus::Violated ? State::Violated
        : status == VerdictStatus::Suspect   ? State::Suspect
        : status == VerdictStatus::Holds     ? State::Holds
                                             : State::NotChecked;
}

QIcon CheckModel::icon(const common::theme::Theme& theme, State state)
{
    switch (state) {
    case State::Holds:
        return theme.icon(QStringLiteral("held"), ColorRole::Good);
    case State::Violated:
        return theme.icon(QStringLiteral("broken"), ColorRole::Bad);
    case State::NotChecked:
        return theme.icon(QStringLiteral("not-judged"), ColorRole::Muted);
    case State::Suspect:
    case State::Remark:
        return theme.icon(QStringLiteral("not-judged"), ColorRole::Cursor);
    case State::Finding:
        return theme.icon(QStringLiteral("step"), ColorRole::Muted);
    default:
        return theme.icon(QStringLiteral("ahead"), ColorRole::Muted);
    }
}

QString CheckModel::outcomeText(const CheckRow& row) const
{
    switch (row.state) {
    case State::Holds:
        return row.expectation && row.at
            ? tr("held at event %1").arg(EventFormatter::countText(row.at.value))
            : tr("holds");
    case State::Violated:
        return row.at ? tr("violated at event %1").arg(EventFormatter::countText(row.at.value))
                      : tr("violated");
    case State::NotChecked:
        // A log lacks the evidence for the check from its beginning, so no event is named.
        return !row.at || row.expectation
                || (m_run.trace() && trace::capabilitiesOf(m_run.trace()->about()).readsLines)
            ? tr("not checked")
            : tr("not checked from event %1").arg(EventFormatter::countText(row.at.value));
    case State::Suspect:
        return row.at ? tr("suspect at event %1").arg(EventFormatter::countText(row.at.value))
                      : tr("suspect");
    case State::Pending:
        return tr("not yet checked");
    case State::Finding:
        return tr("event %1").arg(EventFormatter::countText(row.at.value));
    case State::Remark:
        return tr("remark");
    case State::Inconclusive:
        return tr("undecided");
    case State::NotApplicable:
        return tr("not applicable");
    }
    return {};
}

int CheckModel::rowCount(const QModelIndex& parent) const
{
    return parent.isValid() ? 0 : static_cast<int>(m_rows.size());
}

int CheckModel::columnCount(const QModelIndex& parent) const
{
    return parent.isValid() ? 0 : ColumnCount;
}

QVariant CheckModel::data(const QModelIndex& index, int role) const
{
    if (!index.isValid() || index.row() >= rowCount()) {
        return {};
    }
    const auto& row = m_rows[static_cast<std::size_t>(index.row())];
    switch (role) {
    case Qt::DisplayRole:
        return index.column() == What ? row.name : outcomeText(row);
    case Qt::ToolTipRole:
        return plainTooltip(data(index, TextRole).toString());
    case TextRole:
        if (row.state == State::Holds && row.examined > 0) {
            return row.text + QStringLiteral("\n\n")
                + tr("Times checked: %1").arg(EventFormatter::countText(row.examined));
        }
        return row.how.isEmpty() ? row.text : row.how + QStringLiteral("\n\n") + row.text;
    case Qt::ForegroundRole:
        if (row.state == State::Violated) {
            return m_theme.colorOf(ColorRole::Bad);
        }
        return index.column() == Outcome || row.state == State::NotChecked
            ? QVariant(m_theme.colorOf(ColorRole::Muted))
            : QVariant();
    case Qt::DecorationRole:
        return index.column() == What ? QVariant(icon(m_theme, row.state)) : QVariant();
    case FindingRole:
        return static_cast<qulonglong>(*m_hasEvents ? row.finding.value : 0);
    case EventRole:
        return static_cast<qulonglong>(*m_hasEvents ? row.at.value : 0);
    default:
        return {};
    }
}

QVariant CheckModel::headerData(int section, Qt::Orientation orientation, int role) const
{
    if (orientation != Qt::Horizontal || role != Qt::DisplayRole) {
        return {};
    }
    return section == What ? tr("Checks") : tr("Status");
}

} // namespace lightcone::panels::inspector
