#pragma once

#include "views/panels/events/events_view.h"
#include "views/window/panels/window_panel.h"

namespace lightcone::window {

/// The table of all events.
class EventsPanel final : public WindowPanel
{
    Q_OBJECT

public:
    explicit EventsPanel(PanelSet& panels);

    void connectTo(WindowCommands& commands) override;

private:
    panels::events::EventsView* m_view;
};

} // namespace lightcone::window
