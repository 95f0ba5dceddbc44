#include "views/panels/inspector/checks_view.h"

#include <QHeaderView>
#include <QVBoxLayout>

namespace lightcone::panels::inspector {

using common::theme::Space;

ChecksView::ChecksView(const common::theme::Theme& theme, common::theme::Cursor& cursor,
                       common::run::RunView& run, QWidget* parent)
    : QWidget(parent)
    , m_cursor(cursor)
    , m_run(run)
    , m_model(theme, run)
    , m_list(new QTreeView(this))
    , m_about(new QLabel(this))
{
    auto* layout = new QVBoxLayout(this);
    layout->setContentsMargins(Space::small, Space::small, Space::small, Space::small);
    layout->setSpacing(Space::small);
    m_list->setModel(&m_model);
    m_list->setRootIsDecorated(false);
    m_list->setUniformRowHeights(true);
    m_list->setAllColumnsShowFocus(true);
    m_list->setIconSize(QSize(14, 14));
    m_list->setAccessibleName(tr("Checks"));
    m_list->header()->setStretchLastSection(false);
    m_list->header()->setSectionResizeMode(CheckModel::What, QHeaderView::Stretch);
    m_list->header()->setSectionResizeMode(CheckModel::Outcome, QHeaderView::ResizeToContents);
    layout->addWidget(m_list, 1);
    m_about->setProperty("kind", "small");
    m_about->setWordWrap(true);
    m_about->setTextFormat(Qt::PlainText);
    m_about->setTextInteractionFlags(Qt::TextSelectableByMouse);
    layout->addWidget(m_about);
    connect(m_list, &QTreeView::clicked, this, &ChecksView::goToCheck);
    connect(m_list, &QTreeView::activated, this, &ChecksView::goToCheck);
    connect(m_list->selectionModel(), &QItemSelectionModel::currentChanged, this,
            &ChecksView::showExplanation);
    connect(&run, &common::run::RunView::changed, this, &ChecksView::refresh);
    connect(&run, &common::run::RunView::linearizabilityChanged, this, &ChecksView::refresh);
    refresh();
    showExplanation();
}

void ChecksView::refresh()
{
    emit countsChanged();
    showExplanation();
}

void ChecksView::showExplanation()
{
    const auto index = m_list->currentIndex();
    m_about->setText(
        index.isValid()
            ? index.siblingAtColumn(CheckModel::What).data(CheckModel::TextRole).toString()
            : tr("Select a check to see its condition and its source. A failed check takes you to "
                 "the event that violated it."));
}

void ChecksView::goToCheck(const QModelIndex& index)
{
    const EventId at(index.data(CheckModel::EventRole).toULongLong());
    if (at && m_run.trace() && at.value <= m_run.eventCount()) {
        m_cursor.setEvent(at, (*m_run.trace())[at].at);
    }
    if (const EventId finding(index.data(CheckModel::FindingRole).toULongLong()); finding) {
        emit findingChosen(finding);
    }
}

} // namespace lightcone::panels::inspector
