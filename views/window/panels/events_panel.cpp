#include "views/window/panels/events_panel.h"

#include "views/window/panels/panel_set.h"
#include "views/window/stage/filter_bar.h"

namespace lightcone::window {

EventsPanel::EventsPanel(PanelSet& panels)
    : WindowPanel(panels)
    , m_view(
          new panels::events::EventsView(m_shared.theme, m_shared.cursor, m_shared.run, &m_window))
{
    setTab({.id = PanelId::Events,
            .area = PanelArea::LowerOrSide,
            .title = tr("Events"),
            .content = m_view,
            .offered = true});
}

void EventsPanel::connectTo(WindowCommands& /*commands*/)
{
    connect(&m_panels.filter(), &FilterBar::queryChanged, this,
            [this](const QString& query) { m_view->filterBy(query); });
    connect(m_view, &panels::events::EventsView::filterRequested, &m_panels,
            &PanelSet::adoptFilter);
}

} // namespace lightcone::window
