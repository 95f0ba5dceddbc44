#include "views/window/stage/controls/client_controls.h"

#include "views/common/run/stepping/act_menus.h"
#include "views/window/stage/controls/rate_slider.h"

#include <QBoxLayout>
#include <QMenu>
#include <QToolButton>
#include <QWidgetAction>

namespace lightcone::window {

ClientControls::ClientControls(const WindowContext& shared, const ActionRegistry& actions,
                               QWidget* parent)
    : QWidget(parent)
    , m_shared(shared)
    , m_actions(actions)
    , m_request(new QToolButton(this))
    , m_traffic(new QToolButton(this))
    , m_trafficMenu(new QMenu(this))
    , m_rate(new RateSlider(shared, m_trafficMenu))
{
    auto* row = new QHBoxLayout(this);
    row->setContentsMargins(0, 0, 0, 0);
    row->setSpacing(common::theme::Space::tight);
    m_request->setObjectName(QStringLiteral("requestMenu"));
    m_request->setText(tr("Request") + QStringLiteral(" ▾"));
    m_request->setPopupMode(QToolButton::InstantPopup);
    m_request->setMenu(new QMenu(m_request));
    m_traffic->setObjectName(QStringLiteral("trafficSwitch"));
    m_traffic->setCheckable(true);
    m_traffic->setText(tr("Traffic %1/s").arg(5000)); // reserves the width of the highest rate
    for (auto* button : {m_request, m_traffic}) {
        button->setProperty("control", true);
        button->setFocusPolicy(Qt::TabFocus);
        button->setCursor(Qt::ArrowCursor);
        button->setFixedWidth(button->fontMetrics().horizontalAdvance(button->text())
                              + common::theme::Space::wide + common::theme::Space::tight);
        row->addWidget(button);
    }

    auto* traffic = actions["traffic"];
    m_trafficMenu->addAction(tr("Stop the traffic"), traffic, &QAction::trigger);
    auto* slider = new QWidgetAction(m_trafficMenu);
    slider->setDefaultWidget(m_rate);
    m_trafficMenu->addAction(slider);
    connect(m_traffic, &QToolButton::clicked, this, [this, traffic] {
        if (traffic->isChecked()) {
            m_trafficMenu->popup(m_traffic->mapToGlobal(QPoint(0, m_traffic->height())));
        } else {
            traffic->trigger();
        }
        refresh();
    });
    connect(m_request->menu(), &QMenu::aboutToShow, this, &ClientControls::fillRequests);
    connect(m_rate, &RateSlider::rateChanged, this, &ClientControls::refresh);
    for (const auto* id : {"traffic", "request"}) {
        connect(actions[id], &QAction::changed, this, &ClientControls::refresh);
    }
    connect(&shared.run, &common::run::RunView::actAccepted, this, &ClientControls::playIfIdle);
    refresh();
}

void ClientControls::setLesson(bool lesson)
{
    m_request->setVisible(!lesson);
    m_traffic->setVisible(!lesson);
}

void ClientControls::fillRequests()
{
    auto& menu = *m_request->menu();
    menu.clear();
    qDeleteAll(menu.findChildren<QMenu*>(Qt::FindDirectChildrenOnly));
    common::run::ActMenus::addRequestCommands(menu, m_shared.run);
    for (auto* receivers : menu.findChildren<QMenu*>(Qt::FindDirectChildrenOnly)) {
        connect(receivers, &QMenu::triggered, this,
                [this, request = receivers->title()] { emit requestSent(request); });
    }
    menu.addSeparator();
    menu.addAction(m_actions["request"]);
}

void ClientControls::refresh()
{
    const auto* request = m_actions["request"];
    m_request->setEnabled(request->isEnabled());
    m_request->setToolTip(request->isEnabled() ? tr("Sends one request from a free client")
                                               : request->toolTip());
    const auto* traffic = m_actions["traffic"];
    const auto rate = traffic->isChecked() ? m_rate->rate() : std::nullopt;
    m_traffic->setEnabled(traffic->isEnabled());
    m_traffic->setChecked(traffic->isChecked());
    m_traffic->setText(rate ? tr("Traffic %1/s").arg(*rate) : tr("Traffic"));
    m_traffic->setToolTip(!traffic->isEnabled()      ? traffic->toolTip()
                              : traffic->isChecked() ? tr("Changes the rate, or stops the traffic")
                                                     : tr("Lets the clients send requests"));
}

/// Resumes a run that has stopped for lack of events. A run without timers stops after serving its
/// last request, and the next request should continue it.
void ClientControls::playIfIdle()
{
    if (m_shared.run.snapshot().status.kind == session::Status::Kind::NothingLeft
        && !m_shared.playback.isManual() && m_shared.playback.atEnd() && !m_shared.run.staging()) {
        m_shared.playback.play();
    }
}

} // namespace lightcone::window
