#include "views/panels/inspector/pending_events_view.h"

#include "views/common/run/field_error.h"
#include "views/common/run/stepping/act_menus.h"

#include <QHBoxLayout>
#include <QHeaderView>
#include <QMenu>
#include <QMessageBox>
#include <QVBoxLayout>

namespace lightcone::panels::inspector {

using common::theme::Space;

PendingEventsView::PendingEventsView(const common::theme::Theme& theme,
                                     common::theme::Cursor& cursor, common::run::RunView& run,
                                     QWidget* parent)
    : QWidget(parent)
    , m_cursor(cursor)
    , m_run(run)
    , m_model(theme, run)
    , m_list(new QTreeView(this))
    , m_hint(new QLabel(this))
{
    auto* layout = new QVBoxLayout(this);
    layout->setContentsMargins(Space::small, Space::small, Space::small, Space::small);
    layout->setSpacing(Space::small);
    m_list->setModel(&m_model);
    m_list->setRootIsDecorated(false);
    m_list->setUniformRowHeights(true);
    m_list->setAllColumnsShowFocus(true);
    m_list->setContextMenuPolicy(Qt::CustomContextMenu);
    m_list->setAccessibleName(tr("Next events"));
    m_list->header()->setStretchLastSection(true);
    m_list->header()->resizeSection(PendingEventModel::What, 150);
    m_list->header()->resizeSection(PendingEventModel::From, 48);
    m_list->header()->resizeSection(PendingEventModel::To, 48);
    layout->addWidget(m_list, 1);

    auto* buttons = new QHBoxLayout;
    buttons->setSpacing(Space::tight);
    const auto add = [&](const QString& text, const QString& hint) {
        auto* button = new QPushButton(text, this);
        button->setToolTip(hint);
        button->setAutoDefault(false);
        buttons->addWidget(button);
        return button;
    };
    m_now = add(tr("Deliver"), tr("Makes this event happen now"));
    m_drop = add(tr("Drop"), tr("Drops the message"));
    m_duplicate = add(tr("Duplicate"), tr("Sends a second copy of the message"));
    m_delay = add(tr("Delay…"), tr("Delays the message"));
    layout->addLayout(buttons);
    m_hint->setProperty("kind", "small");
    m_hint->setWordWrap(true);
    layout->addWidget(m_hint);

    connect(m_now, &QPushButton::clicked, this,
            [this] { act(m_model.executeNowLine(selectedRow())); });
    connect(m_drop, &QPushButton::clicked, this, [this] { act(messageLine("drop")); });
    connect(m_duplicate, &QPushButton::clicked, this, [this] { act(messageLine("duplicate")); });
    connect(m_delay, &QPushButton::clicked, this, &PendingEventsView::askDelay);
    connect(m_list, &QTreeView::clicked, this, [this](const QModelIndex& index) {
        m_cursor.setMessage(m_model.at(index.row()).message);
    });
    connect(m_list, &QTreeView::activated, this, &PendingEventsView::pickSelected);
    connect(m_list, &QTreeView::customContextMenuRequested, this, &PendingEventsView::fillMenu);
    connect(m_list->selectionModel(), &QItemSelectionModel::currentChanged, this,
            &PendingEventsView::refresh);
    connect(&m_model, &QAbstractItemModel::layoutChanged, this, &PendingEventsView::refresh);
    connect(&m_model, &QAbstractItemModel::modelReset, this, &PendingEventsView::refresh);
    connect(&run, &common::run::RunView::changed, this, &PendingEventsView::refresh);
    refresh();
}

int PendingEventsView::selectedRow() const
{
    const int current = m_list->currentIndex().row();
    return current < m_model.rowCount() ? current : -1;
}

std::string PendingEventsView::messageLine(const char* verb) const
{
    return std::string(verb) + " #" + std::to_string(m_model.at(selectedRow()).message.value);
}

void PendingEventsView::act(const std::string& line)
{
    m_run.act(line, m_cursor.event());
}

void PendingEventsView::pickSelected()
{
    if (selectedRow() >= 0) {
        act(m_model.at(selectedRow()).line);
    }
}

void PendingEventsView::askDelay()
{
    const auto text = common::run::askDuration(
        this, tr("Delay the message"), tr("Delay, such as 20ms or 1.5s:"), QStringLiteral("20ms"));
    const auto time = parseDuration(text.toStdString());
    if (!time || selectedRow() < 0) {
        return;
    }
    act(messageLine("delay") + " " + toScenarioText(*time));
}

void PendingEventsView::fillMenu(const QPoint& at)
{
    if (selectedRow() < 0) {
        return;
    }
    const auto sent = m_model.at(selectedRow()).message;
    QMenu menu;
    menu.addAction(tr("Do this next"), this, &PendingEventsView::pickSelected)
        ->setShortcut(Qt::Key_Return);
    menu.addSeparator();
    if (!sent) {
        menu.addAction(tr("Fire now"), m_now, &QPushButton::click);
    } else {
        common::run::ActMenus::addMessageCommands(menu, m_run, sent);
        menu.addSeparator();
        menu.addAction(tr("Go to the send event"), this,
                       common::run::guardedByTrace(m_run, [this, sent] {
                           if (m_run.hasEvent(sent)) {
                               m_cursor.setEvent(sent, (*m_run.trace())[sent].at);
                           }
                       }));
    }
    menu.exec(m_list->viewport()->mapToGlobal(at));
}

void PendingEventsView::refresh()
{
    const bool any = selectedRow() >= 0;
    const bool message = any && m_model.at(selectedRow()).message;
    m_now->setEnabled(any);
    m_now->setText(any && !message ? tr("Fire now") : tr("Deliver"));
    m_drop->setEnabled(message);
    m_duplicate->setEnabled(message);
    m_delay->setEnabled(message);
    m_hint->setText(m_model.rowCount() == 0
                        ? tr("No message is in flight and no timer is set.")
                        : tr("Press Enter to make the selected row the next event."));
    emit messageCountChanged(m_model.messageCount());
}

} // namespace lightcone::panels::inspector
