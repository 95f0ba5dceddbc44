#include "views/window/parts/live_cluster.h"

#include "views/topology/topology.h"

#include <QToolButton>
#include <QVBoxLayout>

namespace lightcone::window {
namespace {

constexpr const char* what = "cluster raft nodes=3 seed=4\n"
                             "until count(role == leader) == 1\n"
                             "request put x 1\n";

} // namespace

LiveCluster::LiveCluster(const theme::Theme& theme, const Services& services, QWidget* parent)
    : QWidget(parent)
    , m_theme(theme)
    , m_transport(m_cursor, m_run)
{
    setAccessibleName(tr("Three servers that run"));
    auto* topology = new topology::Topology(theme, m_cursor, m_run, this);
    topology->setAttribute(Qt::WA_TransparentForMouseEvents);
    topology->setFocusPolicy(Qt::NoFocus);
    topology->setMinimumSize(1, 1);
    for (auto* button : topology->findChildren<QToolButton*>()) {
        button->setFixedSize(0, 0); // nobody can click it here
    }
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(0, 0, 0, 0);
    column->addWidget(topology);
    if (auto made = services.openText(what)) {
        m_run.open(std::move(*made));
    }
    connect(&theme, &theme::Theme::changed, this, [this] {
        if (isVisible()) {
            play();
        }
    });
}

void LiveCluster::play()
{
    if (!m_run.isOpen()) {
        return;
    }
    if (!m_theme.reducedMotion()) {
        m_transport.play();
        return;
    }
    m_transport.pause();
    if (m_run.events() == 0) {
        m_transport.toEnd();
        m_run.session().runFor(std::chrono::seconds(1));
        m_run.soon();
    }
}

void LiveCluster::showEvent(QShowEvent* event)
{
    QWidget::showEvent(event);
    play();
}

void LiveCluster::hideEvent(QHideEvent* event)
{
    QWidget::hideEvent(event);
    if (m_run.isOpen()) {
        m_transport.pause();
    }
}

} // namespace lightcone::window
