#include "views/panels/events/events_view.h"

#include "engine/trace/guessed_causes.h"
#include "views/common/run/error_text.h"
#include "views/common/run/event_formatter.h"
#include "views/common/run/queries/search_query.h"

#include <QApplication>
#include <QClipboard>
#include <QMenu>
#include <QVBoxLayout>

namespace lightcone::panels::events {

using common::run::EventFormatter;
using common::theme::Space;

EventsView::EventsView(const common::theme::Theme& theme, common::theme::Cursor& cursor,
                       common::run::RunView& run, QWidget* parent)
    : QWidget(parent)
    , m_cursor(cursor)
    , m_run(run)
    , m_model(theme, run)

    , m_error(new QLabel(this))
    , m_count(new QLabel(this))
    , m_progress(new QProgressBar(this))
    , m_list(new EventList(theme, m_model, this))
{
    auto* layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, Space::tight, 0, 0);
    layout->setSpacing(Space::tight);

    m_error->setProperty("kind", "bad");
    m_error->setWordWrap(true);
    m_error->setTextFormat(Qt::PlainText);
    m_error->setContentsMargins(Space::small, 0, Space::wide, 0);
    m_error->hide();
    layout->addWidget(m_error);
    m_progress->setTextVisible(false);
    m_progress->setRange(0, 1000);
    m_progress->hide();
    layout->addWidget(m_progress);
    layout->addWidget(m_list, 1);
    m_count->setProperty("kind", "small");
    m_count->setIndent(Space::small);
    layout->addWidget(m_count);

    connect(m_list, &EventList::rowChosen, this, [this](int chosen) {
        if (const auto event = m_model.eventAt(chosen)) {
            m_cursor.setEvent(event, m_run.timeOf(event));
            if (m_run.hasEvent(event) && (*m_run.trace())[event].kind == trace::Kind::Send) {
                m_cursor.setMessage(event);
            }
        }
    });
    connect(m_list, &EventList::contextMenuRequested, this, &EventsView::showMenu);
    connect(&cursor, &common::theme::Cursor::changed, this, &EventsView::followCursor);
    connect(&m_model, &EventModel::progressed, this, &EventsView::showProgress);
    connect(&m_model, &QAbstractItemModel::rowsInserted, this, &EventsView::showProgress);
    showProgress();
}

void EventsView::filterBy(const QString& question)
{
    if (m_model.setFilter(question)) {
        followCursor();
    }
}

void EventsView::followCursor()
{
    m_list->setCurrentRow(m_model.rowOf(m_cursor.event()));
    // Announce the row to screen readers after a single step, but not during playback.
    if (m_list->hasFocus() && !m_run.snapshot().running && m_run.hasEvent(m_cursor.event())
        && (*m_run.trace())[m_cursor.event()].at == m_cursor.instant()) {
        m_list->announceCurrentRow();
    }
}

void EventsView::showProgress()
{
    const auto rows = EventFormatter::countText(static_cast<std::uint64_t>(m_model.rowCount()));
    m_count->setText(
        m_model.filter().isEmpty()
            ? tr("%Ln events", nullptr, m_model.rowCount())
            : tr("%1 of %Ln events", nullptr, static_cast<int>(m_run.eventCount())).arg(rows));
    m_error->setText(common::run::errorMessage(fail(m_model.queryError().toStdString())));
    m_error->setHidden(m_model.queryError().isEmpty());
    const auto progress = m_model.progress();
    m_progress->setVisible(progress.has_value());
    if (progress) {
        m_progress->setValue(static_cast<int>(*progress * 1000));
    }
    if (m_cursor.followsEnd() || m_list->currentRow() < 0) {
        followCursor();
    }
}

void EventsView::showMenu(const QModelIndex& index, const QPoint& at)
{
    QMenu menu;
    const auto question = index.data(EventModel::FilterRole).toString();
    const auto now = m_model.filter();
    if (!question.isEmpty()) {
        const auto joined = [&](const QString& word) {
            return now.isEmpty() ? question : QStringLiteral("(%1) %2 %3").arg(now, word, question);
        };
        const auto add = [&](const QString& text, const QString& filter) {
            menu.addAction(text, this, [this, filter] { emit filterRequested(filter); });
        };
        menu.addSection(question);
        add(tr("Apply as filter"), question);
        add(tr("Exclude with a filter"), QStringLiteral("not (%1)").arg(question));
        if (common::run::isEventQuery(now, m_run)) {
            add(tr("… and this"), joined(QStringLiteral("and")));
            add(tr("… or this"), joined(QStringLiteral("or")));
            add(tr("… and not this"), QStringLiteral("(%1) and not (%2)").arg(now, question));
        }
        menu.addSeparator();
    }
    if (!now.isEmpty()) {
        menu.addAction(tr("Show all events"), this, [this] { emit filterRequested({}); });
    }
    const auto cell = index.data().toString();
    const auto line = m_list->rowText(index.row());
    menu.addAction(tr("Copy the cell"), this, [cell] { QApplication::clipboard()->setText(cell); });
    menu.addAction(tr("Copy the line"), this, [line] { QApplication::clipboard()->setText(line); });
    const EventId event(index.data(EventModel::EventRole).toULongLong());
    const auto cause = m_run.hasEvent(event) ? (*m_run.trace())[event].cause : EventId{};
    if (cause) {
        menu.addSeparator();
        menu.addAction(trace::isCauseGuessed(*m_run.trace(), event) ? tr("Go to its inferred cause")
                                                                    : tr("Go to its cause"),
                       this, common::run::guardedByTrace(m_run, [this, cause] {
                           if (m_run.hasEvent(cause)) {
                               m_cursor.setEvent(cause, m_run.timeOf(cause));
                           }
                       }));
    }
    menu.exec(at);
}

} // namespace lightcone::panels::events
