#include "views/window/panels/nodes_panel.h"

namespace lightcone::window {

NodesPanel::NodesPanel(PanelSet& panels)
    : WindowPanel(panels)
    , m_view(new dialogs::connect::LiveNodesView(m_shared.theme, m_shared.run, &m_window))
{
    setTab({.id = PanelId::Nodes,
            .area = PanelArea::LowerOrSide,
            .title = tr("Nodes"),
            .content = m_view});
}

void NodesPanel::refreshTab()
{
    const auto& nodes = m_view->model();
    m_stage.setOffered(PanelId::Nodes, nodes.rowCount() > 0);
    m_stage.setTitle(PanelId::Nodes,
                     tr("Nodes %1/%2").arg(nodes.connectedCount()).arg(nodes.rowCount()));
}

} // namespace lightcone::window
