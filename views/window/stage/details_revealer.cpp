#include "views/window/stage/details_revealer.h"

#include "views/common/run/stepping/manual_stepper.h"
#include "views/panels/topology/topology.h"

#include <QMouseEvent>
#include <QTimer>

namespace lightcone::window {

DetailsRevealer::DetailsRevealer(Stage& stage, common::run::RunView& run)
    : QObject(&stage)
    , m_stage(stage)
    , m_run(run)
    , m_cursor(run.cursor())
{
    connect(&stage, &Stage::arranged, this,
            [this] { m_covers = m_covers && m_stage.isInFront(PanelId::Details); });
    connect(&m_cursor, &common::theme::Cursor::changed, this, [this, known = EventId()]() mutable {
        const auto message = m_cursor.message();
        if (std::exchange(known, message) != message && message && mayCover()) {
            m_stage.bringForward(PanelId::Details);
            m_covers = true;
        }
    });
    connect(&run, &common::run::RunView::actAccepted, this, [this] {
        // Keep Details in front if the act came from it, so that the user sees the effect there.
        const auto& details = *m_stage.panel(PanelId::Details).content;
        if (!details.underMouse() && !details.isAncestorOf(details.window()->focusWidget())) {
            restoreCoveredPanel();
        }
    });
}

bool DetailsRevealer::eventFilter(QObject* watched, QEvent* event)
{
    const auto type = event->type();
    if (type == QEvent::MouseButtonPress || type == QEvent::MouseButtonRelease
        || type == QEvent::KeyPress) {
        auto node = m_cursor.node();
        if (const auto* nodes = qobject_cast<panels::topology::Topology*>(watched);
            nodes != nullptr && type == QEvent::MouseButtonRelease) {
            const auto at = static_cast<QMouseEvent*>(event)->position();
            const auto hit = nodes->drawing().hitTest({at.x(), at.y()}, 5);
            // A click on the already selected node counts as a new selection, unless it uses a
            // tool.
            const bool hasTool = nodes->toolbar().tool() != panels::topology::FaultTool::None;
            node = hit.kind == render::HitTarget::Kind::Node && !hasTool ? NodeId() : node;
        }
        QTimer::singleShot(0, this,
                           [this, node, at = m_cursor.event()] { revealIfChanged(node, at); });
    }
    return false;
}

/// Reveals the Details panel if the selection has changed. The arguments are the selection before
/// the click or key press.
void DetailsRevealer::revealIfChanged(NodeId node, EventId event)
{
    const bool selects = m_cursor.node()
        && (m_cursor.node() != node || (m_cursor.event() != event && !m_cursor.followsEnd()));
    if (selects && mayCover()) {
        m_stage.bringForward(PanelId::Details);
        m_covers = true;
    } else if (node && !m_cursor.node()) {
        restoreCoveredPanel();
    }
}

bool DetailsRevealer::mayCover() const
{
    return !m_stage.isInFront(PanelId::Details) && !m_run.stepper().isActive();
}

void DetailsRevealer::restoreCoveredPanel()
{
    if (std::exchange(m_covers, false)) {
        m_stage.sendBack(PanelId::Details);
    }
}

} // namespace lightcone::window
