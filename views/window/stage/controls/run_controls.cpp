#include "views/window/stage/controls/run_controls.h"

#include <QBoxLayout>
#include <QMenu>
#include <QPushButton>
#include <QToolButton>

namespace lightcone::window {

using common::run::PlaybackController;
using render::ColorRole;

RunControls::RunControls(const WindowContext& shared, const ActionRegistry& actions,
                         QWidget* parent)
    : QWidget(parent)
    , m_shared(shared)
    , m_actions(actions)
    , m_play(new QPushButton(this))
{
    auto* row = new QHBoxLayout(this);
    row->setContentsMargins(0, 0, 0, 0);
    row->setSpacing(6);
    // The buttons' texts change, but their widths must not.
    const auto add = [row](QAbstractButton* button, int width) {
        button->setProperty("control", true);
        button->setFocusPolicy(Qt::TabFocus);
        button->setFixedWidth(width);
        row->addWidget(button);
    };
    m_play->setObjectName(QStringLiteral("play"));
    m_play->setProperty("primary", true);
    m_play->setIconSize(QSize(12, 12));
    connect(m_play, &QPushButton::clicked, actions["play"], &QAction::trigger);
    add(m_play, 86);
    for (const auto* id : {"stepBack", "step"}) {
        auto* button = new QToolButton(this);
        button->setDefaultAction(actions[id]);
        button->setIconSize(QSize(14, 14));
        add(button, 36);
    }
    m_speed = new QToolButton(this);
    m_speed->setObjectName(QStringLiteral("speed"));
    m_speed->setAccessibleName(tr("Speed"));
    m_speed->setPopupMode(QToolButton::InstantPopup);
    m_speed->setMenu(new QMenu(m_speed));
    connect(m_speed->menu(), &QMenu::aboutToShow, this, [this] { fillSpeeds(*m_speed->menu()); });
    add(m_speed, 112);
    // Qt would keep the "(M)" that a Chinese menu text has for its mnemonic.
    actions["byHand"]->setIconText(ActionRegistry::plainText(*actions["byHand"]));
    auto* manual = new QToolButton(this);
    manual->setDefaultAction(actions["byHand"]);
    add(manual, fontMetrics().horizontalAdvance(manual->text()) + common::theme::Space::section);

    connect(&shared.playback, &PlaybackController::changed, this, &RunControls::refresh);
    connect(&shared.cursor, &common::theme::Cursor::changed, this, &RunControls::refresh);
    connect(&shared.theme, &common::theme::Theme::changed, this, [this] {
        m_play->setIcon({});
        refreshPlay();
    });
    refresh();
}

void RunControls::fillSpeeds(QMenu& menu)
{
    auto& transport = m_shared.playback;
    menu.clear();
    const auto listed = PlaybackController::listedPaces(transport.pace());
    for (const int place : std::vector(listed.rbegin(), listed.rend())) {
        auto* action =
            menu.addAction(PlaybackController::paceText(place), this, [&transport, place] {
                transport.setManual(false);
                transport.setPace(place);
            });
        action->setCheckable(true);
        action->setChecked(place == transport.pace() && !transport.isManual());
    }
    menu.addSeparator();
    menu.addActions({m_actions["faster"], m_actions["slower"]});
}

QString RunControls::shortSpeedText() const
{
    const auto& playback = m_shared.playback;
    const auto pace = PlaybackController::paceAt(
        playback.followsRealNodes() ? PlaybackController::realPace : playback.pace());
    return pace.kind == session::Pace::Kind::Unbounded ? tr("Fastest")
        : pace == session::lessonPace                  ? tr("Lesson speed")
        : pace.factor < 1 ? QStringLiteral("×1/%1").arg(qRound(1 / pace.factor))
                          : QStringLiteral("×%1").arg(pace.factor);
}

void RunControls::refresh()
{
    const auto& playback = m_shared.playback;
    const bool isReal = playback.followsRealNodes();
    m_speed->setEnabled(!isReal);
    m_speed->setText(shortSpeedText() + QStringLiteral(" ▾"));
    m_speed->setToolTip(
        isReal ? tr("Real nodes run in real time; recorded events can be replayed at any speed")
               : PlaybackController::paceText(playback.pace()));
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
