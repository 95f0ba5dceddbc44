#include "views/window/stage/controls.h"

#include "views/common/run/evidence.h"
#include "views/window/parts/request_answer.h"
#include "views/window/stage/rate_slider.h"

#include <QBoxLayout>
#include <QCompleter>
#include <QKeyEvent>
#include <QLineEdit>
#include <QMenu>
#include <QPushButton>
#include <QToolButton>

namespace lightcone::window {

using common::theme::Space;
using render::ColorRole;

namespace {

constexpr int controlGap = 6;

QHBoxLayout* makeControlRow()
{
    auto* row = new QHBoxLayout;
    row->setSpacing(controlGap);
    return row;
}

/// Its row decides its width, whatever its text.
void shareRow(QWidget& control)
{
    control.setProperty("control", true);
    control.setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
}

} // namespace

Controls::Controls(const WindowContext& shared, const Actions& actions, QWidget* parent)
    : QWidget(parent)
    , m_shared(shared)
    , m_actions(actions)
    , m_acting(new QWidget(this))
{
    auto* acting = new QVBoxLayout(m_acting);
    acting->setContentsMargins(0, 0, 0, 0);
    acting->setSpacing(controlGap);
    m_answer = new RequestAnswer(shared.theme, shared.run, m_acting);
    acting->addLayout(makeActs());
    acting->addWidget(new RateSlider(shared, m_acting));
    m_requestRow = new QWidget(m_acting);
    m_requestRow->setLayout(makeRequest());
    m_requestRow->layout()->setContentsMargins(0, 0, 0, 0);
    m_requestRow->hide();
    acting->addWidget(m_requestRow);
    acting->addWidget(m_answer);

    auto* rows = new QVBoxLayout(this);
    rows->setContentsMargins(Space::wide, Space::small, Space::wide, Space::small);
    rows->setSpacing(controlGap);
    rows->addWidget(m_acting);
    rows->addLayout(makeTransport());
    m_status = new RunStatus(shared, this);
    rows->addWidget(m_status);

    connect(&shared.transport, &common::run::Transport::changed, this, &Controls::refresh);
    connect(&shared.cursor, &common::theme::Cursor::changed, this, &Controls::refresh);
    connect(&shared.run, &common::run::RunView::opened, this, &Controls::learnRequests);
    connect(&shared.theme, &common::theme::Theme::changed, this, [this] {
        m_play->setIcon({});
        refreshPlay();
    });
    learnRequests();
}

QToolButton* Controls::makeButton(QAction* action, Qt::ToolButtonStyle style)
{
    auto* button = new QToolButton(this);
    button->setDefaultAction(action);
    button->setToolButtonStyle(style);
    button->setIconSize(QSize(14, 14));
    button->setFocusPolicy(Qt::TabFocus);
    shareRow(*button);
    return button;
}

QLayout* Controls::makeActs()
{
    auto* row = makeControlRow();
    for (const auto& [id, text] :
         {std::pair("traffic", tr("Traffic")), std::pair("repair", tr("Repair all"))}) {
        if (m_actions.has(id)) {
            m_actions[id]->setIconText(text);
            row->addWidget(makeButton(m_actions[id], Qt::ToolButtonTextOnly),
                           fontMetrics().horizontalAdvance(text) + Space::section);
        }
    }
    return row;
}

QLayout* Controls::makeRequest()
{
    m_request = new QLineEdit(this);
    m_request->setFont(m_shared.theme.font(render::Typeface::Data, common::theme::Type::small));
    m_request->setAccessibleName(tr("Client request"));
    auto* completer = new QCompleter(&m_samples, this);
    completer->setCaseSensitivity(Qt::CaseInsensitive);
    m_request->setCompleter(completer);
    m_send = new QPushButton(tr("Send"), this);
    m_send->setObjectName(QStringLiteral("sendRequest"));
    shareRow(*m_request);
    shareRow(*m_send);
    connect(m_request, &QLineEdit::returnPressed, this, &Controls::sendRequest);
    connect(m_send, &QPushButton::clicked, this, &Controls::sendRequest);

    auto* row = makeControlRow();
    row->addWidget(m_request, 19);
    row->addWidget(m_send, 6);
    return row;
}

QLayout* Controls::makeTransport()
{
    auto* row = makeControlRow();
    row->addWidget(makeButton(m_actions["stepBack"], Qt::ToolButtonIconOnly), 4);

    m_play = new QPushButton(this);
    m_play->setObjectName(QStringLiteral("play"));
    m_play->setProperty("primary", true);
    m_play->setIconSize(QSize(12, 12));
    m_play->setFocusPolicy(Qt::TabFocus);
    shareRow(*m_play);
    connect(m_play, &QPushButton::clicked, m_actions["play"], &QAction::trigger);
    row->addWidget(m_play, 10);
    row->addWidget(makeButton(m_actions["step"], Qt::ToolButtonIconOnly), 4);

    m_speed = new QToolButton(this);
    m_speed->setObjectName(QStringLiteral("speed"));
    m_speed->setText(tr("Speed"));
    m_speed->setFocusPolicy(Qt::TabFocus);
    m_speed->setPopupMode(QToolButton::InstantPopup);
    shareRow(*m_speed);
    auto* speeds = new QMenu(m_speed);
    connect(speeds, &QMenu::aboutToShow, this, [this, speeds] { fillSpeeds(*speeds); });
    m_speed->setMenu(speeds);
    row->addWidget(m_speed, 6);
    return row;
}

void Controls::fillSpeeds(QMenu& menu)
{
    auto& transport = m_shared.transport;
    menu.clear();
    for (int place = common::run::Transport::paceCount - 1; place >= 0; --place) {
        auto* action =
            menu.addAction(common::run::Transport::paceText(place), this, [&transport, place] {
                transport.setByHand(false);
                transport.setPace(place);
            });
        action->setCheckable(true);
        action->setChecked(place == transport.pace() && !transport.isByHand());
    }
    menu.addSeparator();
    menu.addAction(m_actions["byHand"]);
}

void Controls::learnRequests()
{
    QStringList samples;
    if (const auto& trace = m_shared.run.trace()) {
        for (const auto& request : trace->about().card.requests) {
            samples << QString::fromStdString(request.sample);
        }
    }
    m_samples.setStringList(samples);
    m_request->setPlaceholderText(samples.isEmpty() ? tr("no requests") : samples.first());
    m_request->clear();
    refresh();
}

void Controls::showRequestRow(bool shown)
{
    m_requestRow->setVisible(shown);
}

void Controls::keyPressEvent(QKeyEvent* event)
{
    if (event->key() == Qt::Key_Escape && m_requestRow->isAncestorOf(window()->focusWidget())) {
        showRequestRow(false);
    } else {
        QWidget::keyPressEvent(event);
    }
}

void Controls::focusRequest()
{
    showRequestRow(true);
    m_request->setFocus();
    m_request->selectAll();
}

// An empty field sends the sample that it displays.
void Controls::sendRequest()
{
    auto words = m_request->text().trimmed();
    if (words.isEmpty() && !m_samples.stringList().isEmpty()) {
        words = m_samples.stringList().first();
    }
    if (!words.isEmpty() && m_shared.run.isOpen()) {
        m_answer->expect(words, m_shared.cursor.event());
        m_shared.run.act("request " + words.toStdString(), m_shared.cursor.event());
    }
}

void Controls::refresh()
{
    const auto& transport = m_shared.transport;
    const bool isReal = transport.followsRealNodes();
    m_speed->setEnabled(!isReal);
    m_speed->setToolTip(
        isReal ? tr("Real nodes run in real time; recorded events can be replayed at any speed")
            : transport.isByHand() ? tr("manual stepping")
                                   : common::run::Transport::paceText(transport.pace()));

    m_acting->setVisible(common::run::Evidence::whyFixed(m_shared.run.trace()).isEmpty());
    const auto whyNot = transport.whyNotRequest();
    for (QWidget* each : {static_cast<QWidget*>(m_request), static_cast<QWidget*>(m_send)}) {
        each->setEnabled(whyNot.isEmpty());
        each->setToolTip(
            whyNot.isEmpty()
                ? tr("Sends a client request to the cluster; to address one node, add: to n2")
                : whyNot);
    }
    refreshPlay();
}

void Controls::refreshPlay()
{
    auto* play = m_actions["play"];
    const bool playing = m_shared.transport.isPlaying();
    const auto why = m_shared.transport.whyNotPlay();
    play->setText(playing ? tr("Pause") : tr("Play"));
    play->setEnabled(playing || why.isEmpty());
    play->setToolTip(why.isEmpty() ? QStringLiteral("%1 (%2)").arg(
                         play->text(), play->shortcut().toString(QKeySequence::NativeText))
                                   : why);
    // Qt leaves too little room between icon and text.
    if (const auto text = u' ' + play->text(); m_play->text() != text || m_play->icon().isNull()) {
        m_play->setText(text);
        m_play->setIcon(m_shared.theme.icon(
            playing ? QStringLiteral("pause") : QStringLiteral("play"), ColorRole::Background));
    }
    m_play->setEnabled(playing || why.isEmpty());
    m_play->setToolTip(play->toolTip());
}

} // namespace lightcone::window
