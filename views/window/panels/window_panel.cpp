#include "views/window/panels/window_panel.h"

#include "views/window/panels/panel_set.h"

namespace lightcone::window {

WindowPanel::WindowPanel(PanelSet& panels)
    : QObject(&panels)
    , m_panels(panels)
    , m_shared(panels.shared())
    , m_actions(panels.actions())
    , m_stage(panels.stage())
    , m_window(*panels.stage().window())
{
}

} // namespace lightcone::window
