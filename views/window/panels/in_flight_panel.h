#pragma once

#include "views/panels/inspector/pending_events_view.h"
#include "views/window/panels/window_panel.h"

namespace lightcone::window {

/// The messages in flight. The panel has a tab on demand, and in lessons that pick messages.
class InFlightPanel final : public WindowPanel
{
    Q_OBJECT

public:
    explicit InFlightPanel(PanelSet& panels);

    void connectTo(WindowCommands& commands) override;
    void refreshTab() override;

private:
    panels::inspector::PendingEventsView* m_view;
};

} // namespace lightcone::window
