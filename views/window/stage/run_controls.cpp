#include "views/window/stage/run_controls.h"

#include "engine/render/topology/offers.h"
#include "views/common/run/event_provenance.h"
#include "views/common/run/stepping/act_menus.h"
#include "views/common/theme/text.h"
#include "views/window/parts/request_outcome_label.h"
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

/// Lets the row decide the control's width, regardless of the control's text.
void shareRow(QWidget& control)
{
    control.setProperty("control", true);
    control.setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
}

} // namespace

RunControls::RunControls(const WindowContext& shared, const ActionRegistry& actions,
                         QWidget* parent)
    : QWidget(parent)
    , m_shared(shared)
    , m_actions(actions)
    , m_acting(new QWidget(this))
{
    auto* acting = new QVBoxLayout(m_acting);
    acting->setContentsMargins(0, 0, 0, 0);
    acting->setSpacing(controlGap);
    m_outcome = new RequestOutcomeLabel(shared.theme, shared.run, m_acting);
    m_messageRow = new QWidget(m_acting);
    m_messageRow->setLayout(makeMessageRow());
    m_messageRow->layout()->setContentsMargins(0, 0, 0, 0);
    acting->addWidget(m_messageRow);
    m_actRow = new QWidget(m_acting);
    auto* acts = new QVBoxLayout(m_actRow);
    acts->setContentsMargins(0, 0, 0, 0);
    acts->setSpacing(controlGap);
    acts->addLayout(makeActRow());
    acts->addWidget(new RateSlider(shared, m_actRow));
    acting->addWidget(m_actRow);
    m_requestRow = new QWidget(m_acting);
    m_requestRow->setLayout(makeRequestRow());
    m_requestRow->layout()->setContentsMargins(0, 0, 0, 0);
    m_requestRow->hide();
    acting->addWidget(m_requestRow);
    acting->addWidget(m_outcome);

    auto* rows = new QVBoxLayout(this);
    rows->setContentsMargins(Space::wide, Space::small, Space::wide, Space::small);
    rows->setSpacing(controlGap);
    rows->addWidget(m_acting);
    rows->addLayout(makePlaybackRow());
    m_status = new RunStatus(shared, this);
    rows->addWidget(m_status);

    connect(&shared.playback, &common::run::PlaybackController::changed, this,
            &RunControls::refresh);
    connect(&shared.cursor, &common::theme::Cursor::changed, this, &RunControls::refresh);
    connect(&shared.run, &common::run::RunView::opened, this, &RunControls::loadRequestSamples);
    connect(&shared.run, &common::run::RunView::actAccepted, this, &RunControls::playIfIdle);
    connect(&shared.theme, &common::theme::Theme::changed, this, [this] {
        m_play->setIcon({});
        refreshPlay();
    });
    loadRequestSamples();
}

QToolButton* RunControls::makeButton(QAction* action, Qt::ToolButtonStyle style)
{
    auto* button = new QToolButton(this);
    button->setDefaultAction(action);
    button->setToolButtonStyle(style);
    button->setIconSize(QSize(14, 14));
    button->setFocusPolicy(Qt::TabFocus);
    shareRow(*button);
    return button;
}

QLayout* RunControls::makeActRow()
{
    auto* row = makeControlRow();
    for (const auto& [id, text] :
         {std::pair("traffic", tr("Traffic")), std::pair("repair", tr("Repair all"))}) {
        if (m_actions.contains(id)) {
            m_actions[id]->setIconText(text);
            row->addWidget(makeButton(m_actions[id], Qt::ToolButtonTextOnly),
                           fontMetrics().horizontalAdvance(text) + Space::section);
        }
    }
    return row;
}

QLayout* RunControls::makeMessageRow()
{
    m_sendSample = new QToolButton(this);
    m_sendSample->setObjectName(QStringLiteral("sendSample"));
    m_sendSample->setText(tr("Send a request"));
    m_sendSample->setFocusPolicy(Qt::TabFocus);
    m_sendSample->setPopupMode(QToolButton::MenuButtonPopup);
    shareRow(*m_sendSample);
    auto* requests = new QMenu(m_sendSample);
    connect(requests, &QMenu::aboutToShow, this, [this, requests] {
        requests->clear();
        qDeleteAll(requests->findChildren<QMenu*>(Qt::FindDirectChildrenOnly));
        common::run::ActMenus::addRequestCommands(*requests, m_shared.run);
    });
    m_sendSample->setMenu(requests);
    connect(m_sendSample, &QToolButton::clicked, this, &RunControls::sendFirstSample);
    auto* row = makeControlRow();
    row->addWidget(m_sendSample, 8);
    // Qt would keep the "(M)" that a Chinese menu text has for its mnemonic.
    m_actions["byHand"]->setIconText(ActionRegistry::plainText(*m_actions["byHand"]));
    row->addWidget(makeButton(m_actions["byHand"], Qt::ToolButtonTextOnly), 7);
    for (const auto* id : {"traffic", "byHand"}) {
        connect(m_actions[id], &QAction::changed, this, [this] {
            // Hide these rows during manual stepping. The list of choices then offers the requests,
            // and the menus offer the other actions.
            const bool isStepping = m_actions["byHand"]->isChecked();
            m_actRow->setVisible(!isStepping);
            m_messageRow->setVisible(m_actions["byHand"]->isEnabled() && !isStepping
                                     && !m_actions["traffic"]->isChecked());
        });
    }
    return row;
}

void RunControls::sendFirstSample()
{
    if (const auto samples = m_samples.stringList(); !samples.isEmpty()) {
        m_outcome->trackRequest(samples.first(), m_shared.cursor.event());
        common::run::ActMenus::sendRequest(m_shared.run, samples.first().toStdString());
    }
}

/// Resumes a run that has stopped for lack of events. A run without timers stops after serving its
/// last request, and the next request should continue it.
void RunControls::playIfIdle()
{
    if (m_shared.run.snapshot().status.kind == session::Status::Kind::NothingLeft
        && !m_shared.playback.isManual() && m_shared.playback.atEnd() && !m_shared.run.staging()) {
        m_shared.playback.play();
    }
}

QLayout* RunControls::makeRequestRow()
{
    m_request = new QLineEdit(this);
    m_request->setFont(m_shared.theme.font(render::Typeface::Data, common::theme::FontSize::small));
    m_request->setAccessibleName(tr("Client request"));
    auto* completer = new QCompleter(&m_samples, this);
    completer->setCaseSensitivity(Qt::CaseInsensitive);
    m_request->setCompleter(completer);
    m_send = new QPushButton(tr("Send"), this);
    m_send->setObjectName(QStringLiteral("sendRequest"));
    shareRow(*m_request);
    shareRow(*m_send);
    connect(m_request, &QLineEdit::returnPressed, this, &RunControls::sendRequest);
    connect(m_send, &QPushButton::clicked, this, &RunControls::sendRequest);

    auto* row = makeControlRow();
    row->addWidget(m_request, 19);
    row->addWidget(m_send, 6);
    return row;
}

QLayout* RunControls::makePlaybackRow()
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

void RunControls::fillSpeeds(QMenu& menu)
{
    auto& transport = m_shared.playback;
    menu.clear();
    const auto listed = common::run::PlaybackController::listedPaces(transport.pace());
    for (const int place : std::vector(listed.rbegin(), listed.rend())) {
        auto* action = menu.addAction(common::run::PlaybackController::paceText(place), this,
                                      [&transport, place] {
                                          transport.setManual(false);
                                          transport.setPace(place);
                                      });
        action->setCheckable(true);
        action->setChecked(place == transport.pace() && !transport.isManual());
    }
    menu.addSeparator();
    menu.addActions({m_actions["faster"], m_actions["slower"]});
    menu.addSeparator();
    menu.addAction(m_actions["byHand"]);
}

void RunControls::loadRequestSamples()
{
    QStringList samples;
    if (const auto& trace = m_shared.run.trace()) {
        for (const auto& sample : render::requestSamplesOf(trace->about())) {
            samples << q(sample);
        }
    }
    m_samples.setStringList(samples);
    m_request->setPlaceholderText(samples.isEmpty() ? tr("no requests") : samples.first());
    m_request->clear();
    refresh();
}

void RunControls::showRequestRow(bool shown)
{
    m_requestRow->setVisible(shown);
}

void RunControls::keyPressEvent(QKeyEvent* event)
{
    if (event->key() == Qt::Key_Escape && m_requestRow->isAncestorOf(window()->focusWidget())) {
        showRequestRow(false);
    } else {
        QWidget::keyPressEvent(event);
    }
}

void RunControls::focusRequest()
{
    showRequestRow(true);
    m_request->setFocus();
    m_request->selectAll();
}

// Sends the typed request. If the field is empty, sends the sample that the field displays.
void RunControls::sendRequest()
{
    auto words = m_request->text().trimmed();
    if (words.isEmpty() && !m_samples.stringList().isEmpty()) {
        words = m_samples.stringList().first();
    }
    if (!words.isEmpty() && m_shared.run.isOpen()) {
        m_outcome->trackRequest(words, m_shared.cursor.event());
        m_shared.run.act("request " + words.toStdString(), m_shared.cursor.event());
    }
}

void RunControls::refresh()
{
    const auto& transport = m_shared.playback;
    const bool isReal = transport.followsRealNodes();
    m_speed->setEnabled(!isReal);
    m_speed->setToolTip(
        isReal ? tr("Real nodes run in real time; recorded events can be replayed at any speed")
            : transport.isManual() ? tr("manual stepping")
                                   : common::run::PlaybackController::paceText(transport.pace()));

    m_acting->setVisible(
        common::run::EventProvenance::readOnlyReason(m_shared.run.trace()).isEmpty());
    const auto whyNot = transport.whyCannotRequest();
    for (QWidget* each : {static_cast<QWidget*>(m_request), static_cast<QWidget*>(m_send)}) {
        each->setEnabled(whyNot.isEmpty());
        each->setToolTip(
            whyNot.isEmpty()
                ? tr("Sends a client request to the cluster; to address one node, add: to n2")
                : whyNot);
    }
    m_sendSample->setEnabled(whyNot.isEmpty());
    m_sendSample->setToolTip(
        whyNot.isEmpty()
            ? plainTooltip(tr("Sends “%1” from a free client. The arrow has other requests")
                               .arg(m_samples.stringList().value(0)))
            : whyNot);
    refreshPlay();
}

void RunControls::refreshPlay()
{
    auto* play = m_actions["play"];
    const bool playing = m_shared.playback.isPlaying();
    const auto why = m_shared.playback.whyCannotPlay();
    play->setText(playing ? tr("Pause") : tr("Play"));
    play->setEnabled(playing || why.isEmpty());
    play->setToolTip(why.isEmpty()
                         ? QStringLiteral("%1 (%2)").arg(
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
